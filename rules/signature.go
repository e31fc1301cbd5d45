package rules

import (
	"hash/maphash"
	"regexp"
	"slices"
	"strings"
	"time"

	"zlog/internal/event"
)

// Match gives every signature that the event matches, in rule order. The matches are the caller's, if the event's
// strings are.
func (s *Set) Match(e *event.Event) []*event.Match {
	m := Matcher{set: s}
	return m.Match(e)
}

// Matcher matches event after event with the same memory. It is for one goroutine.
type Matcher struct {
	set        *Set
	found      []hit
	candidates []int
	defects    []candidate
	matches    []event.Match
	out        []*event.Match
	statements map[int]*statement // by number, those that were found
	stand      []*statement       // see in
	recall     *recall            // what matched records that came before; nil to remember nothing
	readText   bool               // one of the signatures that were tried last looks at the record as it was written, with its time
}

// Matcher gives a Matcher.
func (s *Set) Matcher() *Matcher {
	return &Matcher{set: s, recall: &recall{seed: maphash.MakeSeed()}}
}

// Match gives every signature that the event matches, in rule order. The matches are valid until the next call, and
// their strings are the event's; see event.Keeper.
func (m *Matcher) Match(e *event.Event) []*event.Match {
	n := 0
	if e.Loose {
		n = m.matchLoose(e)
	} else if !mayAlarm(e) { // its marks tell in little time
		n = m.matchRecord(e)
	} else if known := m.recall.of(e); known == nil {
		n = m.matchRecord(e)
	} else if known.key != "" {
		n = m.again(e, known.matches)
	} else if n = m.matchRecord(e); !m.readText {
		m.recall.keep(known, m.matches[:n], m.set)
	}
	m.out = m.out[:0]
	for i := range n {
		m.out = append(m.out, &m.matches[i])
	}
	return m.out
}

// matchRecord makes the matches of a record, and gives how many there are.
func (m *Matcher) matchRecord(e *event.Event) int {
	n, done := 0, -1
	m.readText = false
	for _, i := range m.look(e) {
		w := &m.set.alternatives[i]
		if w.signature == done {
			continue
		}
		sig := m.set.Signatures[w.signature]
		m.readText = m.readText || sig.readsText
		if !w.test.holds(e) {
			continue
		}
		done = w.signature // whichever other way holds
		if anyHolds(sig.Unless, e) {
			continue
		}
		n = m.add(sig, e, n)
	}
	if mayAlarm(e) {
		n = m.explain(e, n)
	}
	return n
}

// mayAlarm says whether a record is a warning or worse, a crash, or has no level.
func mayAlarm(e *event.Event) bool {
	return e.Level == event.LevelUnknown || e.Level >= event.LevelWarning
}

// again makes the matches of a record that differs only in its time from one that had some.
func (m *Matcher) again(e *event.Event, known []recalledMatch) int {
	for n := range known {
		to := m.room(n)
		if known[n].takesText {
			known[n].match(e, to)
			continue
		}
		to.Signature, to.Effect, to.Captures = known[n].ID, known[n].Effect, append(to.Captures[:0], known[n].captures...)
		locate(to, e)
	}
	return len(known)
}

// room gives the match number n, to be filled.
func (m *Matcher) room(n int) *event.Match {
	if n == len(m.matches) {
		m.matches = append(m.matches, event.Match{})
	}
	return &m.matches[n]
}

// add makes the match number n of an event, and gives how many there are.
func (m *Matcher) add(sig *Signature, e *event.Event, n int) int {
	sig.match(e, m.room(n))
	return n + 1
}

// innermostMark is the capture that marks a known bug's match when its text is inside that of the record's signature.
const innermostMark = "innermost"

// explain adds the known bugs that the event matches and the signature whose text explains it best.
func (m *Matcher) explain(e *event.Event, n int) int {
	x := m.explainedBy(e)
	addOnce := func(signature int) bool {
		sig := m.set.Signatures[signature]
		for i := range n {
			if m.matches[i].Signature == sig.ID {
				return false
			}
		}
		n = m.add(sig, e, n)
		return true
	}
	for i := range x.defects {
		bug := &x.defects[i]
		if addOnce(bug.signature) && x.best.statement != nil && x.wraps(&x.best, bug) {
			m.matches[n-1].Captures = append(m.matches[n-1].Captures, event.Field{Key: innermostMark, Value: "true"})
		}
	}
	if x.best.statement != nil {
		addOnce(x.best.signature)
	} else if cut := m.cutShort(e); cut >= 0 {
		addOnce(cut)
	}
	return n
}

// tests gives the alternatives of a signature, and those for its texts that no warning writes.
func (sig *Signature) tests() []*Test {
	var out []*Test
	for i := range sig.When {
		out = append(out, &sig.When[i])
	}
	for i := range sig.Texts {
		if sig.Texts[i].quiet() {
			out = append(out, sig.Texts[i].test())
		}
	}
	return out
}

// Tests gives a signature as tests alone, for who looks for its lines elsewhere: of a text its words in the message or the error.
func (sig *Signature) Tests() []*Test {
	out := sig.tests()[:len(sig.When)]
	for i := range sig.Texts {
		for _, field := range []string{"msg", "error"} {
			t := sig.Texts[i].test()
			for j := range t.Fields {
				t.Fields[j].Field = field
			}
			if file := sig.Texts[i].File; file != "" {
				t.Fields = append(t.Fields, FieldTest{Field: "file", Text: file})
			}
			out = append(out, t)
		}
	}
	return out
}

// alternative is one test of a signature.
type alternative struct {
	signature int
	test      *Test
}

// look gives the numbers of the ways in which the record may match a signature, rising, each once: those whose literal stands in
// it, by the prefilter's marks if it looked at the record. A short literal would cost the prefilter a second pass over all
// lines, so those that let no record pass are looked for here.
func (m *Matcher) look(e *event.Event) []int {
	m.candidates, m.found = m.candidates[:0], m.found[:0]
	if mayAlarm(e) {
		m.found = m.set.short.find(e.Text, m.found)
	}
	if e.Marked {
		for _, i := range e.Marks {
			m.candidate(i)
		}
	} else {
		m.found = m.set.finder().find(e.Text, m.found)
	}
	for _, h := range m.found {
		m.candidate(h.owner)
	}
	return m.candidates
}

func (m *Matcher) candidate(i int) {
	if at, has := slices.BinarySearch(m.candidates, i); !has {
		m.candidates = slices.Insert(m.candidates, at, i)
	}
}

func (sig *Signature) holds(e *event.Event) bool {
	return anyHolds(sig.When, e) && !anyHolds(sig.Unless, e)
}

func anyHolds(tests []Test, e *event.Event) bool {
	for i := range tests {
		if tests[i].holds(e) {
			return true
		}
	}
	return false
}

// locate fills in where and when a match was, part by part: while the collector marks, writing a whole match takes several times as long.
func locate(m *event.Match, e *event.Event) {
	m.Source, m.Stream = e.Source, e.Stream
	m.Line, m.Time, m.Last, m.Clock, m.Level, m.Silence = e.Line, e.Time, e.Time, e.Clock, e.Level, e.Silence
	m.Text, m.Count = clip(e.Text), 1
	m.Node, m.At, m.LastAt, m.Because, m.Seq = "", time.Time{}, time.Time{}, nil, 0
}

// match fills m.
func (sig *Signature) match(e *event.Event, m *event.Match) {
	m.Signature, m.Effect, m.Captures = sig.ID, sig.Effect, m.Captures[:0]
	locate(m, e)
	if len(sig.Harmless) > 0 {
		if met := sig.circumstances(e); met != "" {
			m.Captures = append(m.Captures, event.Field{Key: harmlessMark, Value: met})
		}
	}
	if len(sig.Capture) == 0 {
		return
	}
	for i := range sig.Capture {
		if v := sig.Capture[i].value(e); v != "" {
			m.Captures = append(m.Captures, event.Field{Key: sig.Capture[i].Name, Value: v})
		}
	}
}

// clip gives a record for evidence: at most 4 KiB of it, cut at a line's end where there is one. A longer one is copied,
// so that the rest is not kept.
func clip(text string) string {
	const most = 4 << 10
	if len(text) <= most {
		return text
	}
	text = strings.Clone(text[:most])
	if nl := strings.LastIndexByte(text, '\n'); nl > most/2 {
		text = text[:nl]
	}
	return strings.ToValidUTF8(text, "") + " …"
}

// loud says whether a test can hold only for records of level warning and above, or for dumps.
func (t *Test) loud() bool {
	begins := false
	for i := range t.Fields {
		f := &t.Fields[i]
		if f.levels != 0 {
			return t.levelled()
		}
		begins = begins || f.Field == "msg" && f.Op == OpPrefix && DumpHead.MatchString(f.Text)
	}
	return begins
}

// levelled says whether it is a test of the level that makes a test loud.
func (t *Test) levelled() bool {
	const loud = 1<<event.LevelWarning | 1<<event.LevelError | 1<<event.LevelFatal | 1<<event.LevelPanic
	for i := range t.Fields {
		if l := t.Fields[i].levels; l != 0 && l&^loud == 0 {
			return true
		}
	}
	return false
}

// DumpHead is how the first line of a dump begins.
var DumpHead = regexp.MustCompile(`^(panic: |fatal error: |unexpected fault address|SIG[A-Z]+: |runtime: out of memory)`)

// literal gives the longest run of bytes that stands in every raw line that meets the test, whatever the format and
// wrapper: bytes that no encoder escapes. "" if there is none.
func (t *Test) literal() string {
	best, _ := t.longest(nil)
	return best
}

// longest is literal without one of the tests. It gives the test that the run is of, nil if it is the hint.
func (t *Test) longest(without *FieldTest) (best string, of *FieldTest) {
	best = t.hint
	for i := range t.Fields {
		f := &t.Fields[i]
		if f != without && (f.Op == OpContains || f.Op == OpIs || f.Op == OpPrefix || f.Op == OpSuffix) {
			if run := PlainRun(f.Text); len(run) > len(best) && f.Field != "level" {
				best, of = run, f
			}
		}
	}
	return best, of
}

// mark gives what the prefilter says where the literal stands.
func (t *Test) mark() event.Mark {
	m := event.Mark{Weak: t.loud()}
	run, of := t.longest(nil)
	if t.hint != "" || of == nil { // the fields are not in the line as they are
		return m
	}
	m.Begins = (of.Op == OpIs || of.Op == OpPrefix) && run == of.Text && isWord(run[0]) && classes[run[0]]&inNumber == 0
	if besides, by := t.longest(of); by != nil && by.Field != "program" && len(besides) >= shortestLiteral {
		m.Besides = besides
	}
	return m
}

// PlainRun gives the longest part of s without bytes that JSON, HTML-safe JSON or Go's %q write differently.
func PlainRun(s string) string {
	best, from := "", 0
	for i := 0; i <= len(s); i++ {
		if i < len(s) && s[i] >= ' ' && s[i] <= '~' && !escapes[s[i]] {
			continue
		}
		if i-from > len(best) {
			best = s[from:i]
		}
		from = i + 1
	}
	return best
}

// escapes are the bytes that one of them writes differently.
var escapes = [256]bool{'"': true, '\\': true, '/': true, '<': true, '>': true, '&': true, '\'': true}
