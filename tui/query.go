package tui

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/textutil"
	"zlog/rules"
)

// query is a parsed filter or search. A record matches if it satisfies every term.
//
//	word  this|that  !not  "exact text"  key=value  /regex/  ~fuzzy
//	ctrl2  error  20:00:50-20:00:58    (a name, a level, a time range; quote them to match text)
//	about=wiki  level>=warn  node=ctrl2,ctrl3  rule:raft-*  source:ctrl1*  since:10m  until:19:40
type query struct {
	text      string
	terms     []term
	warnings  []string       // about possible typos
	highlight *regexp.Regexp // finds the text to highlight; nil if no term matches text
	day       time.Time      // the date that times of day refer to
	records   []uint32       // if not nil, only these can match
}

// term is one condition of a query. It tests a record's metadata, its raw line or the rules that match it.
type term struct {
	text         string // as typed
	description  string // how the term was interpreted, for the preview
	negated      bool
	matchMeta    func(h *recordMeta) bool
	matchLine    func(line, low []byte) bool
	requiredText []byte   // lower-case text that every match contains, or nil
	isVerbatim   bool     // matchLine needs the line neither decoded nor in lower case
	ownNodes     []string // their records count as satisfying matchLine
	rule         string
	highlight    string // regular expression for the text to highlight
}

// recordMeta is the input to a term that tests a record's metadata.
type recordMeta struct {
	e    *event.Event
	node func() string
	end  time.Time // time of the last record in the log
	day  time.Time
}

// knownNames holds the names that a query can refer to.
type knownNames struct {
	nodes, sources []string
	subjects       []diagnosis.Subject
}

func (m *Model) knownNames() knownNames {
	n := knownNames{subjects: m.latest.Subjects}
	for i := range m.result.Nodes {
		n.nodes = append(n.nodes, m.result.Nodes[i].Name)
	}
	for i := range m.result.Sources {
		n.sources = append(n.sources, m.result.Sources[i].Name)
	}
	return n
}

// parseQuery parses s using the names in the current result. It returns nil for an empty query.
func (m *Model) parseQuery(s string) (*query, error) { return parseQuery(s, m.knownNames()) }

func parseQuery(s string, known knownNames) (*query, error) {
	s = strings.TrimSpace(strings.ToValidUTF8(s, "\ufffd")) // plain mode may read invalid UTF-8
	q := &query{text: s}
	if s == "" {
		return nil, nil
	}
	if isPastedLine(s) {
		q.terms = []term{exactTerm(s)}
		q.terms[0].highlight = "" // do not highlight the whole line
	} else {
		parts, err := tokenize(s)
		if err != nil {
			return nil, err
		}
		for _, t := range parts {
			parsed, err := q.parseTerm(t, known)
			if err != nil {
				return nil, err
			}
			parsed.text = t.raw
			q.terms = append(q.terms, parsed)
		}
	}
	if len(q.terms) == 0 {
		return nil, nil
	}
	var patterns []string
	for _, t := range q.terms {
		if t.highlight != "" && !t.negated {
			patterns = append(patterns, t.highlight)
		}
	}
	if len(patterns) > 0 {
		q.highlight, _ = regexp.Compile("(?i)" + strings.Join(patterns, "|")) // each part is known to be valid
	}
	return q, nil
}

// logLinePrefix matches the start of a log line in the common formats.
var logLinePrefix = regexp.MustCompile(`^(\{"|time="|\[ *\d+\.\d+\] |\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d\S* \S)`)

// isPastedLine reports whether s looks like a whole log line, which is searched for literally.
func isPastedLine(s string) bool { return logLinePrefix.MatchString(s) || len(s) > 160 }

type token struct {
	raw     string
	text    string
	exact   bool
	negated bool
}

// tokenize splits s at spaces that are not inside quotes or a /regex/.
func tokenize(s string) ([]token, error) {
	var out []token
	for s = strings.TrimLeft(s, " "); s != ""; s = strings.TrimLeft(s, " ") {
		var t token
		whole := s
		if s[0] == '!' && len(s) > 1 {
			t.negated, s = true, s[1:]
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
		t.raw = strings.TrimSpace(whole[:len(whole)-len(s)])
		if t.text != "" {
			out = append(out, t)
		}
	}
	return out, nil
}

func (q *query) parseTerm(t token, known knownNames) (term, error) {
	if t.exact {
		parsed := exactTerm(t.text)
		parsed.negated = t.negated
		return parsed, nil
	}
	parsed, ok, err := parseKeyedTerm(t.text)
	if err != nil || ok {
		parsed.negated = parsed.negated != t.negated
		return parsed, err
	}
	if parsed, ok := parseImplicitTerm(t.text, known); ok {
		parsed.negated = t.negated
		return parsed, nil
	}
	if f, ok := parseField(t); ok {
		q.checkKeyTypo(f.key, "=", "a field match")
		return term{
			description:  "field match",
			negated:      f.negated,
			requiredText: f.requiredText(),
			matchLine:    func(line, _ []byte) bool { return f.re.Match(line) },
			highlight:    regexp.QuoteMeta(f.value),
		}, nil
	}
	if key, _, ok := strings.Cut(t.text, ":"); ok {
		q.checkKeyTypo(key, ":", "plain text")
	}
	parsed, err = parseTextTerm(t.text)
	parsed.negated = t.negated
	return parsed, err
}

// exactTerm returns a term that matches s literally, ignoring case.
func exactTerm(s string) term {
	text := []byte(strings.ToLower(s))
	return term{
		text:         `"` + s + `"`,
		description:  "exact text",
		requiredText: text,
		matchLine:    func(_, low []byte) bool { return containsText(low, text) },
		highlight:    regexp.QuoteMeta(s),
	}
}

// parseTextTerm parses word, this|that, /regex/ and ~fuzzy. A word that contains regular expression metacharacters
// matches both literally and as a regular expression.
func parseTextTerm(s string) (term, error) {
	if len(s) > 2 && s[0] == '/' && s[len(s)-1] == '/' {
		re, err := regexp.Compile("(?i)" + s[1:len(s)-1])
		if err != nil {
			return term{}, fmt.Errorf("%s: %s", s, strings.TrimPrefix(err.Error(), "error parsing regexp: "))
		}
		return term{
			description: "regular expression",
			matchLine:   func(line, _ []byte) bool { return re.Match(line) },
			highlight:   s[1 : len(s)-1],
		}, nil
	}
	if letters, ok := strings.CutPrefix(strings.ToLower(s), "~"); ok && len(letters) > 1 {
		text := []byte(letters)
		return term{
			description: "fuzzy match",
			matchLine:   func(_, low []byte) bool { return matchFuzzyWord(low, text) },
		}, nil
	}
	var alternatives [][]byte
	var patterns []string
	for part := range strings.SplitSeq(s, "|") {
		if part != "" {
			alternatives = append(alternatives, []byte(strings.ToLower(part)))
			patterns = append(patterns, regexp.QuoteMeta(part))
		}
	}
	if len(alternatives) == 0 {
		alternatives, patterns = [][]byte{[]byte(s)}, []string{regexp.QuoteMeta(s)}
	}
	t := term{description: "word", highlight: strings.Join(patterns, "|")}
	if len(alternatives) == 1 {
		t.requiredText = alternatives[0]
	} else {
		t.description = "any of these words"
	}
	var re *regexp.Regexp
	if strings.ContainsAny(s, `\^$*+?()[]{}`) {
		if re, _ = regexp.Compile("(?i)" + s); re != nil {
			t.requiredText, t.description = nil, "text or regular expression"
			t.highlight += "|" + s
		}
	}
	t.matchLine = func(line, low []byte) bool {
		for _, w := range alternatives {
			if containsText(low, w) {
				return true
			}
		}
		return re != nil && re.Match(line)
	}
	return t, nil
}

// parseImplicitTerm parses s as names, a level or a time range, and reports whether it is one of those.
func parseImplicitTerm(s string, known knownNames) (term, bool) {
	if t, ok := parseSubjectTerm(s, known); ok {
		return t, true
	}
	if l := event.ParseLevel(s); l != event.LevelUnknown && s == strings.ToLower(s) {
		desc := map[event.Level]string{event.LevelWarning: "warning or above", event.LevelError: "error or above"}[l]
		if desc == "" {
			desc = "this level or above"
		}
		return term{description: desc, matchMeta: func(h *recordMeta) bool { return h.e.Level >= l }}, true
	}
	from, to, ranged := strings.Cut(s, "-")
	if !ranged {
		to = from
	}
	a, okA := parseTimeOfDay(from)
	b, okB := parseTimeOfDay(to)
	if !okA || !okB {
		return term{}, false
	}
	if !ranged {
		b += timePrecision(to) // 20:00 is the whole minute
	}
	return term{description: timeRangeTerm, matchMeta: func(h *recordMeta) bool {
		day := h.day
		from, to := day.Add(a), day.Add(b)
		if b < a {
			to = to.Add(24 * time.Hour)
		}
		return !h.e.Time.Before(from) && (h.e.Time.Before(to) || ranged && h.e.Time.Equal(to))
	}}, true
}

// timeRangeTerm is the description of a term that selects a time of day, on the date in query.day.
const timeRangeTerm = "time range"

// parseTimeOfDay parses 20:00, 20:00:50 or 20:00:50.123 as a duration since midnight.
func parseTimeOfDay(s string) (time.Duration, bool) {
	for _, layout := range []string{"15:04:05", "15:04"} {
		if t, err := time.Parse(layout, s); err == nil {
			return t.Sub(t.Truncate(24 * time.Hour)), true
		}
	}
	return 0, false
}

// timePrecision returns the precision of the time of day s: a minute for 20:00, a second for 20:00:50.
func timePrecision(s string) time.Duration {
	switch {
	case strings.Contains(s, "."):
		return time.Millisecond
	case strings.Count(s, ":") == 2:
		return time.Second
	}
	return time.Minute
}

// scan returns the conditions of q other than its rule: terms. They are not safe for concurrent use.
func (q *query) scan(m *Model) Scan {
	keep, nodeOf := q.metaFilter(m), m.latest.NodeOf
	if nodeOf == nil || !slices.ContainsFunc(q.terms, func(t term) bool { return t.ownNodes != nil }) {
		return Scan{Keep: keep, Need: q.requiredText(), Match: q.lineFilter()}
	}
	var source, stream, node string // of the record whose lines are being tested
	bound := query{terms: slices.Clone(q.terms)}
	for i, t := range q.terms {
		if t.ownNodes != nil {
			bound.terms[i].matchLine = func(line, low []byte) bool {
				return slices.Contains(t.ownNodes, node) || t.matchLine(line, low)
			}
		}
	}
	return Scan{Match: bound.lineFilter(), Keep: func(e *event.Event) bool {
		if e.Source != source || e.Stream != stream {
			source, stream = e.Source, e.Stream
			node = nodeOf(source, stream)
		}
		return keep == nil || keep(e)
	}}
}

// metaFilter returns a predicate for the terms that test record metadata, or nil if there are none.
func (q *query) metaFilter(m *Model) func(*event.Event) bool {
	var tests []term
	for _, t := range q.terms {
		if t.matchMeta != nil {
			tests = append(tests, t)
		}
	}
	if len(tests) == 0 {
		return nil
	}
	var end time.Time
	if n := m.opt.Log.Len(); n > 0 {
		end = m.opt.Log.CorrectedTime(m.opt.Log.At(n - 1))
	}
	if q.day.IsZero() { // use the cursor's date, or else the last date in the log
		if q.day = end.Truncate(24 * time.Hour); !m.cursorTime.IsZero() {
			q.day = m.cursorTime.Truncate(24 * time.Hour)
		}
	}
	nodeOf, day := m.latest.NodeOf, q.day
	h := &recordMeta{end: end, day: day} // reused, so the predicate is not safe for concurrent use
	h.node = func() string {
		if nodeOf == nil {
			return ""
		}
		return nodeOf(h.e.Source, h.e.Stream)
	}
	return func(e *event.Event) bool {
		h.e = e
		for i := range tests {
			if tests[i].matchMeta(h) == tests[i].negated {
				return false
			}
		}
		return true
	}
}

// requiredText returns lower-case text that every matching line contains, or nil. Scans search for it first, which is
// several times faster than testing each line.
func (q *query) requiredText() []byte {
	var best []byte
	for _, t := range q.terms {
		text := rules.LongestUnescaped(string(t.requiredText)) // the scan sees lines before they are decoded
		if !t.negated && len(text) > len(best) && isPrintableASCII(text) {
			best = []byte(text)
		}
	}
	return best
}

// lineFilter returns a predicate for the terms that test the raw line, or nil if there are none.
func (q *query) lineFilter() func([]byte) bool {
	var tests []term
	for _, t := range q.terms {
		if t.matchLine != nil {
			tests = append(tests, t)
		}
	}
	if len(tests) == 0 {
		return nil
	}
	var low []byte
	decodes := slices.ContainsFunc(tests, func(t term) bool { return !t.isVerbatim })
	return func(line []byte) bool {
		if decodes {
			if bytes.IndexByte(line, '\\') >= 0 { // reports show decoded text, so a term may match either form
				line = slices.Concat(line, []byte("\n"), []byte(jsonEscapes.Replace(string(line))))
			}
			low = textutil.AppendLower(low[:0], line)
		}
		for i := range tests {
			if tests[i].matchLine(line, low) == tests[i].negated {
				return false
			}
		}
		return true
	}
}

var jsonEscapes = strings.NewReplacer(`\u003e`, ">", `\u003c`, "<", `\u0026`, "&", `\"`, `"`, `\\`, `\`, `\/`, "/")

// containsText reports whether line contains text. A text that ends like an alias, such as name-2, does not match the
// start of a longer number.
func containsText(line, text []byte) bool {
	stem := bytes.TrimRight(text, "0123456789")
	if n := len(stem); n == len(text) || n < 2 || stem[n-1] != '-' || stem[n-2] < 'a' || stem[n-2] > 'z' {
		return bytes.Contains(line, text)
	}
	for {
		_, rest, found := bytes.Cut(line, text)
		if !found || len(rest) == 0 || rest[0] < '0' || rest[0] > '9' {
			return found
		}
		line = rest
	}
}

// rulePatterns returns the patterns of the query's rule: terms.
func (q *query) rulePatterns() []string {
	var out []string
	for _, t := range q.terms {
		if t.rule != "" {
			out = append(out, t.rule)
		}
	}
	return out
}
