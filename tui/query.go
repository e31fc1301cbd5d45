package tui

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"zlog/internal/event"
)

// query is a parsed filter or search. A record matches if it satisfies every term.
//
//	word  this|that  !not  "exact text"  key=value  /regex/  ~fuzzy
//	ctrl2  error  20:00:50-20:00:58    (a node, a level, a time range; quote them to match text)
//	level>=warn  node=ctrl2,ctrl3  rule:raft-*  source:ctrl1*  since:10m  until:19:40
type query struct {
	text   string
	terms  []term
	doubts []string       // about possible typos
	paint  *regexp.Regexp // finds the text to highlight; nil if no term matches text
	day    time.Time      // the date that times of day refer to
}

// term is one condition of a query. It tests a record's metadata, its raw line or the rules that match it.
type term struct {
	text  string // as typed
	says  string // how the term was interpreted, for the preview
	not   bool
	head  func(h *heads) bool
	match func(line, low []byte) bool
	need  []byte // lower-case text that every match contains, or nil
	rule  string
	shows string // regular expression for the text to highlight
}

// recordMeta is the input to a term that tests a record's metadata.
type heads struct {
	e    *event.Event
	node func() string
	end  time.Time // time of the last record in the log
	day  time.Time
}

// knownNames holds the node and source names that a query can refer to.
type names struct{ nodes, sources []string }

func (m *Model) names() names {
	var n names
	for i := range m.result.Nodes {
		n.nodes = append(n.nodes, m.result.Nodes[i].Name)
	}
	for i := range m.result.Sources {
		n.sources = append(n.sources, m.result.Sources[i].Name)
	}
	return n
}

// parseQuery parses s using the names in the current result. It returns nil for an empty query.
func (m *Model) parse(s string) (*query, error) { return parseQuery(s, m.names()) }

func parseQuery(s string, known names) (*query, error) {
	s = strings.TrimSpace(strings.ToValidUTF8(s, "\ufffd")) // plain mode may read invalid UTF-8
	q := &query{text: s}
	if s == "" {
		return nil, nil
	}
	if pasted(s) {
		q.terms = []term{exactly(s)}
		q.terms[0].shows = "" // do not highlight the whole line
	} else {
		parts, err := tokens(s)
		if err != nil {
			return nil, err
		}
		for _, t := range parts {
			made, err := q.term(t, known)
			if err != nil {
				return nil, err
			}
			made.text = t.typed
			q.terms = append(q.terms, made)
		}
	}
	if len(q.terms) == 0 {
		return nil, nil
	}
	var shows []string
	for _, t := range q.terms {
		if t.shows != "" && !t.not {
			shows = append(shows, t.shows)
		}
	}
	if len(shows) > 0 {
		q.paint, _ = regexp.Compile("(?i)" + strings.Join(shows, "|")) // each part is known to be valid
	}
	return q, nil
}

// logLinePrefix matches the start of a log line in the common formats.
var pastedLine = regexp.MustCompile(`^(\{"|time="|\[ *\d+\.\d+\] |\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d\S* \S)`)

// isPastedLine reports whether s looks like a whole log line, which is searched for literally.
func pasted(s string) bool { return pastedLine.MatchString(s) || len(s) > 160 }

type token struct {
	typed string
	text  string
	exact bool
	not   bool
}

// tokenize splits s at spaces that are not inside quotes or a /regex/.
func tokens(s string) ([]token, error) {
	var out []token
	for s = strings.TrimLeft(s, " "); s != ""; s = strings.TrimLeft(s, " ") {
		var t token
		whole := s
		if s[0] == '!' && len(s) > 1 {
			t.not, s = true, s[1:]
		}
		end := strings.IndexByte(s, ' ')
		if end < 0 {
			end = len(s)
		}
		switch {
		case s[0] == '"':
			n := strings.IndexByte(s[1:], '"')
			if n < 0 {
				return nil, fmt.Errorf(`missing closing quote`)
			}
			t.text, t.exact, s = s[1:n+1], true, s[n+2:]
		case s[0] == '/' && len(s) > 1 && strings.IndexByte(s[1:], '/') > 0:
			n := strings.IndexByte(s[1:], '/') + 2
			t.text, s = s[:n], s[n:]
		default:
			if at := strings.Index(s, `="`); at >= 0 && at < end { // key="more words"
				n := strings.IndexByte(s[at+2:], '"')
				if n < 0 {
					return nil, fmt.Errorf(`missing closing quote`)
				}
				end = at + 3 + n
			}
			t.text, s = s[:end], s[end:]
		}
		t.typed = strings.TrimSpace(whole[:len(whole)-len(s)])
		if t.text != "" {
			out = append(out, t)
		}
	}
	return out, nil
}

func (q *query) term(t token, known names) (term, error) {
	if t.exact {
		made := exactly(t.text)
		made.not = t.not
		return made, nil
	}
	made, ok, err := keyed(t.text)
	if err != nil || ok {
		made.not = made.not != t.not
		return made, err
	}
	if made, ok := itself(t.text, known); ok {
		made.not = t.not
		return made, nil
	}
	if f, ok := parseField(t); ok {
		q.suspect(f.key, "=", "a field match")
		return term{says: "field match", not: f.not, need: f.need(), match: func(line, _ []byte) bool { return f.re.Match(line) }, shows: regexp.QuoteMeta(f.value)}, nil
	}
	if key, _, ok := strings.Cut(t.text, ":"); ok {
		q.suspect(key, ":", "plain text")
	}
	made, err = words(t.text)
	made.not = t.not
	return made, err
}

// exactTerm returns a term that matches s literally, ignoring case.
func exactly(s string) term {
	text := []byte(strings.ToLower(s))
	return term{text: `"` + s + `"`, says: "exact text", need: text, match: func(_, low []byte) bool { return bytes.Contains(low, text) }, shows: regexp.QuoteMeta(s)}
}

// parseTextTerm parses word, this|that, /regex/ and ~fuzzy. A word that contains regular expression metacharacters
// matches both literally and as a regular expression.
func words(s string) (term, error) {
	if len(s) > 2 && s[0] == '/' && s[len(s)-1] == '/' {
		re, err := regexp.Compile("(?i)" + s[1:len(s)-1])
		if err != nil {
			return term{}, fmt.Errorf("%s: %s", s, strings.TrimPrefix(err.Error(), "error parsing regexp: "))
		}
		return term{says: "regular expression", match: func(line, _ []byte) bool { return re.Match(line) }, shows: s[1 : len(s)-1]}, nil
	}
	if letters, ok := strings.CutPrefix(strings.ToLower(s), "~"); ok && len(letters) > 1 {
		text := []byte(letters)
		return term{says: "fuzzy match", match: func(_, low []byte) bool { return fuzzyWord(low, text) }}, nil
	}
	var any [][]byte
	var shows []string
	for part := range strings.SplitSeq(s, "|") {
		if part != "" {
			any = append(any, []byte(strings.ToLower(part)))
			shows = append(shows, regexp.QuoteMeta(part))
		}
	}
	if len(any) == 0 {
		any, shows = [][]byte{[]byte(s)}, []string{regexp.QuoteMeta(s)}
	}
	t := term{says: "word", shows: strings.Join(shows, "|")}
	if len(any) == 1 {
		t.need = any[0]
	} else {
		t.says = "any of these words"
	}
	var re *regexp.Regexp
	if strings.ContainsAny(s, `\^$*+?()[]{}`) {
		if re, _ = regexp.Compile("(?i)" + s); re != nil {
			t.need, t.says = nil, "text or regular expression"
			t.shows += "|" + s
		}
	}
	t.match = func(line, low []byte) bool {
		for _, w := range any {
			if bytes.Contains(low, w) {
				return true
			}
		}
		return re != nil && re.Match(line)
	}
	return t, nil
}

// parseImplicitTerm parses s as node names, a level or a time range, and reports whether it is one of those.
func itself(s string, known names) (term, bool) {
	parts := strings.Split(s, "|")
	if !slices.ContainsFunc(parts, func(p string) bool { return !slices.Contains(known.nodes, p) }) {
		return term{says: "logged by " + strings.Join(parts, " or "), head: func(h *heads) bool { return anyWild(parts, h.node()) }}, true
	}
	if l := event.ParseLevel(s); l != event.LevelUnknown && len(parts) == 1 && s == strings.ToLower(s) {
		says := map[event.Level]string{event.LevelWarning: "warning or above", event.LevelError: "error or above"}[l]
		if says == "" {
			says = "this level or above"
		}
		return term{says: says, head: func(h *heads) bool { return h.e.Level >= l }}, true
	}
	from, to, ranged := strings.Cut(s, "-")
	if !ranged {
		to = from
	}
	a, okA := dayTime(from)
	b, okB := dayTime(to)
	if !okA || !okB {
		return term{}, false
	}
	if !ranged {
		b += lasts(to) // 20:00 is the whole minute
	}
	return term{says: "time range", head: func(h *heads) bool {
		day := h.day
		from, to := day.Add(a), day.Add(b)
		if b < a {
			to = to.Add(24 * time.Hour)
		}
		return !h.e.Time.Before(from) && (h.e.Time.Before(to) || ranged && h.e.Time.Equal(to))
	}}, true
}

// parseTimeOfDay parses 20:00, 20:00:50 or 20:00:50.123 as a duration since midnight.
func dayTime(s string) (time.Duration, bool) {
	for _, layout := range []string{"15:04:05", "15:04"} {
		if t, err := time.Parse(layout, s); err == nil {
			return t.Sub(t.Truncate(24 * time.Hour)), true
		}
	}
	return 0, false
}

// timePrecision returns the precision of the time of day s: a minute for 20:00, a second for 20:00:50.
func lasts(s string) time.Duration {
	switch {
	case strings.Contains(s, "."):
		return time.Millisecond
	case strings.Count(s, ":") == 2:
		return time.Second
	}
	return time.Minute
}

// metaFilter returns a predicate for the terms that test record metadata, or nil if there are none.
func (q *query) keep(m *Model) func(*event.Event) bool {
	var tests []term
	for _, t := range q.terms {
		if t.head != nil {
			tests = append(tests, t)
		}
	}
	if len(tests) == 0 {
		return nil
	}
	var end time.Time
	if n := m.opt.Log.Len(); n > 0 {
		end = m.opt.Log.Moment(m.opt.Log.At(n - 1))
	}
	if q.day.IsZero() { // use the cursor's date, or else the last date in the log
		if q.day = end.Truncate(24 * time.Hour); !m.at.IsZero() {
			q.day = m.at.Truncate(24 * time.Hour)
		}
	}
	nodeOf, day := m.now.NodeOf, q.day
	h := &heads{end: end, day: day} // reused, so the predicate is not safe for concurrent use
	h.node = func() string {
		if nodeOf == nil {
			return ""
		}
		return nodeOf(h.e.Source, h.e.Stream)
	}
	return func(e *event.Event) bool {
		h.e = e
		for i := range tests {
			if tests[i].head(h) == tests[i].not {
				return false
			}
		}
		return true
	}
}

// requiredText returns lower-case text that every matching line contains, or nil. Scans search for it first, which is
// several times faster than testing each line.
func (q *query) need() []byte {
	var best []byte
	for _, t := range q.terms {
		if !t.not && len(t.need) > len(best) && plainASCII(string(t.need)) {
			best = t.need
		}
	}
	return best
}

// lineFilter returns a predicate for the terms that test the raw line, or nil if there are none.
func (q *query) match() func([]byte) bool {
	var tests []term
	for _, t := range q.terms {
		if t.match != nil {
			tests = append(tests, t)
		}
	}
	if len(tests) == 0 {
		return nil
	}
	var low []byte
	return func(line []byte) bool {
		low = lower(low[:0], line)
		for i := range tests {
			if tests[i].match(line, low) == tests[i].not {
				return false
			}
		}
		return true
	}
}

// rules returns the patterns of the query's rule: terms.
func (q *query) rules() []string {
	var out []string
	for _, t := range q.terms {
		if t.rule != "" {
			out = append(out, t.rule)
		}
	}
	return out
}
