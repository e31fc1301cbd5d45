package rules

import (
	"slices"
	"strings"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// A signature can say by `texts` which statements it explains. Of all that fit a record one is taken, the one that says most:
//
//	message, values ─► whose constant words stand in it, all and in order? ─► the best by place, length and program
//
// They are looked for in records of level warning and above, and in those without a level, which are parsed in any case. So there may
// be thousands, and the prefilter knows none of them.

// statements are the texts and stacks of all signatures.
type statements struct {
	texts  *lookup
	frames *lookup
	all    []saidBy
}

// saidBy is whose a statement is: one text of a signature, or the stack that it is known by.
type saidBy struct {
	signature int
	text      *Text // nil for a stack
}

// statement is what is compared of one; it is made when the lookup first finds it.
type statement struct {
	signature int
	parts     []string
	size      int  // letters that do not vary
	short     bool // too short to count as a part of a message
	weak      bool // it counts only if no other stands there
	file      string
	level     event.Level
	program   string
	frames    []string // of a known crash; parts is then nil
	panic     string
}

// shortText is how many constant letters a text needs to be recognised within a longer message.
const shortText = 14

// newStatements collects the texts of signatures.
func newStatements(sigs []*Signature) *statements {
	s := &statements{}
	var texts, frames []literal
	add := func(to *[]literal, by saidBy, text string) {
		if len(text) >= shortestLiteral {
			*to = append(*to, literal{text, len(s.all)})
			s.all = append(s.all, by)
		}
	}
	for i, sig := range sigs {
		if len(sig.Frames) > 0 { // its texts stand in other lines, and say nothing without the stack
			add(&frames, saidBy{signature: i}, longestRun(sig.Frames))
			continue
		}
		for j := range sig.Texts {
			t := &sig.Texts[j]
			if t.mark != "" {
				add(&texts, saidBy{i, t}, t.mark)
			} else {
				add(&texts, saidBy{i, t}, strings.TrimSpace(longestRun(t.parts())))
			}
		}
	}
	s.texts, s.frames = newLookup(texts), newLookup(frames)
	return s
}

// longestRun gives the longest run of letters in some texts that is written as it is in every format.
func longestRun(texts []string) (longest string) {
	for _, t := range texts {
		if run := PlainRun(t); len(strings.TrimSpace(run)) > len(strings.TrimSpace(longest)) {
			longest = run
		}
	}
	return longest
}

// markTexts notes by which letters the lookup finds each text, so that who loads the compiled pack need not choose them.
func (s *Set) markTexts() {
	all := s.statements()
	for _, b := range all.texts.all {
		all.all[b.owner].text.mark = b.text[b.at : b.at+blockSize]
	}
	for _, l := range all.texts.few.texts {
		all.all[l.owner].text.mark = l.text
	}
}

// statement gives one by its number.
func (m *Matcher) statement(i int) *statement {
	st := m.statements[i]
	if st == nil {
		if m.statements == nil {
			m.statements = map[int]*statement{}
		}
		st = m.set.statements().all[i].statement(m.set)
		m.statements[i] = st
	}
	return st
}

func (by saidBy) statement(set *Set) *statement {
	sig := set.Signatures[by.signature]
	st := &statement{signature: by.signature, program: sig.Program, panic: sig.Panic}
	if t := by.text; t != nil {
		st.parts, st.file, st.level, st.weak = t.parts(), t.File, event.ParseLevel(t.Level), t.Weak
		st.size = letters(st.parts)
		st.short = st.size < shortText
	} else {
		st.frames, st.size = sig.Frames, len(strings.Join(sig.Frames, ""))
	}
	return st
}

// candidate is a statement that occurs in a record.
type candidate struct {
	*statement
	score int    // see statement.fits
	depth int    // 0 in the message, higher in an error field; -1 if it is not part of the error chain
	value string // the message or field in which it occurs
}

// encloses reports whether inner is further down the record's error chain than c: in a deeper field, in place of one of
// c's wildcards, or in a link that follows c.
func (c *candidate) encloses(inner *candidate) bool {
	if c.depth < 0 || inner.depth != c.depth {
		return c.depth >= 0 && inner.depth > c.depth
	}
	_, end, _ := find(c.value, c.parts)
	if after := c.value[end:]; strings.HasPrefix(after, ": ") || strings.HasPrefix(after, " (") {
		end = len(c.value)
	}
	first := slices.IndexFunc(c.parts, func(p string) bool { return p != "" })
	_, rest, _ := strings.Cut(c.value[:end], c.parts[first])
	// If c itself spells out the inner text, c is the more specific of the two.
	return within(rest, inner.parts, false) && !within(strings.Join(c.parts, "%s"), inner.parts, false)
}

// explanation is the search for the signature that explains a record best.
type explanation struct {
	*event.Event
	set     *Set
	best    candidate // its statement is nil if there is none yet
	defects []candidate
}

// explainedBy returns the statement that explains a record best, and the known bugs that the record matches.
func (m *Matcher) explainedBy(e *event.Event) explanation {
	x := explanation{Event: e, set: m.set, defects: m.defects[:0]}
	for _, st := range m.in(e.Msg) {
		if m.set.writes(st.program, e.Program) {
			x.weigh(st, e.Msg, 0)
		}
	}
	// An error travels from the program that raised it to others.
	if relayed := handedOn(e.Msg); relayed != "" {
		for _, st := range m.in(relayed) {
			x.weigh(st, e.Msg, 0)
		}
	}
	for i := range e.Fields {
		f := &e.Fields[i]
		for _, st := range m.in(f.Value) {
			depth := slices.Index(errorFields, f.Key)
			if depth >= 0 {
				depth++
			}
			x.weigh(st, f.Value, depth)
		}
	}
	if hasStack(e.Text) {
		m.found = m.set.statements().frames.find(e.Text, m.found[:0])
		for _, h := range m.found {
			x.weigh(m.statement(h.owner), "", -1)
		}
	}
	m.defects = x.defects
	return x
}

// in gives the statements whose text stands in a value, until it is called again.
func (m *Matcher) in(value string) []*statement {
	m.stand = m.stand[:0]
	m.found = m.set.statements().texts.find(value, m.found[:0])
	for _, h := range m.found {
		if st := m.statement(h.owner); within(value, st.parts, st.short) {
			m.stand = append(m.stand, st)
		}
	}
	return m.stand
}

// handedOn gives the words of another program that a line repeats. Others have a field for them; clients in C put them into the message:
//
//	failed to connect, reason=service 5xTq has no terminators
//	API request[/enroll] failed code[X] message[The supplied csr could not be processed]
func handedOn(msg string) string {
	for _, mark := range []string{"reason=", "message["} {
		if _, told, ok := strings.Cut(msg, mark); ok {
			return told
		}
	}
	return ""
}

// weigh considers a statement that occurs in value, which is the part of the record at the given depth.
func (x *explanation) weigh(st *statement, value string, depth int) {
	c := candidate{statement: st, score: st.fits(x.set, x.Event), depth: depth, value: value}
	if c.score <= 0 {
		return
	}
	// A short text such as "cannot open %s: %s" is known by its source file. In a record without one, it must be the
	// whole message.
	if st.short && st.file != "" && x.File == "" && !strings.HasPrefix(value, st.parts[0]) {
		return
	}
	switch {
	case x.set.Signatures[st.signature].Defect != nil:
		x.defects = append(x.defects, c)
	case x.best.statement == nil || x.beats(&c, &x.best):
		x.best = c
	}
}

// beats reports whether a explains the record better than b. A specific error beats the message that wraps it.
// Otherwise the higher score wins.
func (x *explanation) beats(a, b *candidate) bool {
	if inner, outer := x.wraps(b, a), x.wraps(a, b); inner != outer {
		return inner
	}
	return a.score > b.score || a.score == b.score && a.signature < b.signature
}

// wraps reports whether outer only carries inner, which names the cause. An informational message is not a mere
// wrapper: its rule says that the program carries on whatever the error is.
func (x *explanation) wraps(outer, inner *candidate) bool {
	return outer.encloses(inner) && x.specific(inner) && x.set.Signatures[outer.signature].Severity != diagnosis.Info
}

// specific reports whether a statement names a cause by itself. That of another program counts only if the program is
// a server, whose errors reach its clients; otherwise the same words are more likely a coincidence.
func (x *explanation) specific(c *candidate) bool {
	sig := x.set.Signatures[c.signature]
	quotable := x.set.writes(c.program, x.Program) || c.program == "controller" || c.program == "router"
	return quotable && !c.weak && !c.short && !sig.Vague && sig.Severity != diagnosis.Info
}

// fits says how well a statement that stands in a record explains it, 0 for not at all.
func (st *statement) fits(set *Set, e *event.Event) int {
	if st.level != 0 && e.Level != 0 && st.level != e.Level && !(st.level < event.LevelWarning && e.Level > st.level) {
		return 0
	}
	own := set.writes(st.program, e.Program)
	if e.Loose {
		if !own || !st.saysLoose(e.Msg) {
			return 0
		}
		return 4 * st.size
	}
	if st.frames != nil {
		// A log that begins with lines of a library is from whatever program has it built in.
		if !own && !set.writes(e.Program, st.program) || !st.stack(e.Text) {
			return 0
		}
		return 2 * st.size
	}
	// The CLI serves no other program, so none can be quoting its errors.
	if !own && (st.short || st.program == "cli") {
		return 0
	}
	if st.panic != "" && !strings.Contains(e.Text, st.panic) {
		return 0
	}
	placed := st.file != "" && strings.HasSuffix(placeOf(e.File), st.file)
	if st.file != "" && e.File != "" && !placed && st.short {
		return 0
	}
	if st.weak {
		return 1
	}
	score := 4 * st.size
	if placed {
		score += 1000
	}
	if st.program == e.Program {
		score += 2
	}
	return score
}

// crashes says whether a text tells of a crash. A caught panic is told in the line before its stack.
func crashes(text string) bool {
	return strings.Contains(text, "panic: ") || strings.Contains(text, "fatal error: ")
}

// stackWords are those of which one stands in each text with a stack: in those that crashes looks for, too.
var stackWords = newHandful([]literal{{text: "panic: "}, {text: "fatal error: "}, {text: "goroutine "}})

func hasStack(text string) bool {
	var room [8]hit
	return strings.HasPrefix(text, "#") || len(stackWords.find(text, room[:0])) > 0 // the first is of a program in C
}

// stack says whether the functions of a known crash stand in a text, and its words. A module's version is no part of a function's name.
func (st *statement) stack(text string) bool {
	if !hasStack(text) { // the function that wrote an ordinary line is no stack
		return false
	}
	told := crashes(text)
	if st.panic != "" && told && !strings.Contains(strings.ToLower(text), strings.ToLower(st.panic)) {
		return false
	}
	if strings.Contains(text, "/v") {
		text = withoutVersions(text)
	}
	for _, f := range st.frames {
		if !strings.Contains(text, f) {
			return false
		}
	}
	return true
}

// withoutVersions takes the major versions out of the names of packages: github.com/openziti/channel/v4.(*impl).rx.
func withoutVersions(text string) string {
	var b strings.Builder
	b.Grow(len(text))
	for {
		i := strings.Index(text, "/v")
		if i < 0 {
			b.WriteString(text)
			return b.String()
		}
		end := i + 2
		for end < len(text) && text[end] >= '0' && text[end] <= '9' {
			end++
		}
		if end == i+2 || end < len(text) && text[end] != '/' && text[end] != '.' {
			b.WriteString(text[:end])
		} else {
			b.WriteString(text[:i])
		}
		text = text[end:]
	}
}

// placeOf gives a file as printed, without its line.
func placeOf(file string) string {
	if i := strings.LastIndexByte(file, ':'); i > 0 {
		return file[:i]
	}
	return file
}

// writes says whether lines of a program's may be written by a part, such as those of an SDK that a router has built in.
func (s *Set) writes(program, part string) bool {
	if program == part || program == "" || part == "" {
		return true
	}
	for _, in := range s.programs[program] {
		if in == part || in == "*" {
			return true
		}
	}
	return false
}
