// Package query implements the filter language of zlog search, the TUI and the MCP server.
package query

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/base/timefmt"
	"zlog/internal/base/timespec"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/rules"
)

// Query is a parsed filter or search. A record matches if it satisfies every term.
//
//	word  this|"that text"  !not  "exact text"  key=value  key>2  /regex/  ~fuzzy
//	ctrl2  error  20:00:50-20:00:58    (a name, a level, a time range; quote them to match text)
//	about=wiki  level>=warn  node=ctrl2,ctrl3  rule:raft-*  source:ctrl1*  since:10m  until:19:40
type Query struct {
	Text      string
	Terms     []Term
	warnings  []string       // about possible typos
	Highlight *regexp.Regexp // finds the text to highlight; nil if no term matches text
	Day       time.Time      // the date that times of day refer to; see DayOf
	known     Names
	Records   []uint32 // if not nil, only these can match
}

// Term is one condition of a query. It tests a record's metadata, its raw line or the rules that match it.
type Term struct {
	Text        string // as typed
	Description string // how the term was interpreted, for the preview
	Negated     bool
	matchMeta   func(h *recordMeta) bool
	matchLine   func(line, low []byte) bool
	// matchRecord is the test if it is set. A line can then satisfy it only if it satisfies matchLine.
	matchRecord  func(keys *Keys, e *event.Event, low []byte) bool
	field        *fieldMatcher // set for key=value
	requiredText []byte        // lower-case text that every match contains, or nil
	isVerbatim   bool          // matchLine needs the line neither decoded nor in lower case
	ownNodes     []string      // their records count as satisfying matchLine
	testsTime    bool          // matchMeta depends on when the log begins or ends
	bound        timespec.Spec // of since: or until:
	isStart      bool          // the term is since:
	rule         string
	highlight    string // regular expression for the text to highlight
}

// IsInterpreted reports whether the term was taken for a level, a time or a node rather than for text.
func (t *Term) IsInterpreted() bool { return t.matchMeta != nil || t.ownNodes != nil }

// TestsTime reports whether the term selects a time.
func (t *Term) TestsTime() bool { return t.testsTime }

// recordMeta is the input to a term that tests a record's metadata.
type recordMeta struct {
	e          *event.Event
	node       func() string
	begin, end time.Time // of the log
	day        time.Time
	isLastDay  bool // the log ends on day
	resolved   map[timespec.Spec]time.Time
	ranges     map[timespec.Range][2]time.Time
	periods    map[timesOfDay][2]time.Time
}

// resolve returns the time that spec stands for in the log.
func (h *recordMeta) resolve(spec timespec.Spec) time.Time {
	at, ok := h.resolved[spec]
	if !ok {
		at = spec.Resolve(h.begin, h.end)
		h.resolved[spec] = at
	}
	return at
}

// Names holds the names that a query can refer to.
type Names struct {
	Nodes, Sources []string
	Subjects       []diagnosis.Subject
	Rules          *rules.Set          // say which service, client, peer or address a record is about; may be nil
	Zone           timefmt.Zone        // of the times in a query
	otherNames     map[string][]string // by node: what an answer calls it, and its former names
	displayNames   diagnosis.DisplayNames
}

// withNodesMatching adds to some globs the nodes that also go by a name that one of them matches.
func (known Names) withNodesMatching(globs ...string) []string {
	matches := func(name string) bool { return matchAnyGlob(globs, name) }
	hasMatch := func(node string) bool { return slices.ContainsFunc(known.otherNames[node], matches) }
	return slices.Concat(globs, generic.Filter(known.Nodes, hasMatch))
}

// withNodesCalled adds to some names those of the nodes that also go by one of them.
func (known Names) withNodesCalled(names ...string) []string {
	for _, node := range known.Nodes {
		if textutil.Intersect(names, known.otherNames[node]) {
			names = append(names, node)
		}
	}
	return names
}

// NamesIn returns the names in a result, and those of some subjects.
func NamesIn(r *diagnosis.Result, subjects []diagnosis.Subject, set *rules.Set) Names {
	n := Names{Subjects: subjects, Rules: set, Zone: r.Zone, otherNames: map[string][]string{}}
	n.displayNames = r.DisplayNames()
	for i := range r.Nodes {
		name := diagnosis.Unmarked(r.Nodes[i].Name)
		n.Nodes = append(n.Nodes, name)
		n.otherNames[name] = r.Nodes[i].OtherNames
	}

	for i := range r.Sources {
		n.Sources = append(n.Sources, r.Sources[i].Name)
	}
	return n
}

// A SyntaxError says what is wrong with a term, and where the term begins.
type SyntaxError struct {
	Query  string
	Offset int // in bytes
	Err    error
}

// Error implements error.
func (e *SyntaxError) Error() string { return e.Err.Error() }

// Column returns the position of the term in characters, starting at 1.
func (e *SyntaxError) Column() int { return utf8.RuneCountInString(e.Query[:e.Offset]) + 1 }

var (
	errOpenQuote          = errors.New(`missing closing quote; write "exact text" or key="two words"`)
	errFieldAsAlternative = errors.New(`a bar cannot join a field to another term; write key="a"|"b" for its values`)
)

// Parse parses a query. It returns nil if s has no terms. Its error is a *SyntaxError.
func Parse(s string, known Names) (*Query, error) {
	s = strings.TrimSpace(strings.ToValidUTF8(s, "\ufffd")) // plain mode may read invalid UTF-8
	q := &Query{Text: s, known: known}
	if s == "" {
		return nil, nil
	}

	if isPastedLine(s) {
		q.Terms = []Term{exactTerm(s)}
		q.Terms[0].highlight = "" // do not highlight the whole line
	} else {
		parts, err := tokenize(s)
		if err != nil {
			return nil, err
		}
		for _, t := range parts {
			parsed, err := q.parseTerm(t, known)
			if err != nil {
				return nil, &SyntaxError{s, t.offset, err}
			}
			parsed.Text = t.raw
			q.Terms = append(q.Terms, parsed)
		}
	}
	if len(q.Terms) == 0 {
		return nil, nil
	}

	if err := q.pairTimeBounds(); err != nil {
		return nil, err
	}

	q.compileHighlight()
	return q, nil
}

// All returns a query without terms, which matches every record.
func All(known Names) *Query { return &Query{known: known} }

// With returns a query that has other terms, but otherwise the settings of q.
func (q *Query) With(terms ...Term) *Query { return &Query{Terms: terms, Day: q.Day, known: q.known} }

// compileHighlight sets q.Highlight from the terms.
func (q *Query) compileHighlight() {
	var patterns []string
	for _, t := range q.Terms {
		if t.highlight != "" && !t.Negated {
			patterns = append(patterns, t.highlight)
		}
	}
	if len(patterns) > 0 {
		q.Highlight, _ = regexp.Compile("(?i)" + strings.Join(patterns, "|")) // each part is known to be valid
	}
}

// logLinePrefix matches the start of a log line in the common formats.
var logLinePrefix = regexp.MustCompile(`^(\{"|time="|\[ *\d+\.\d+\] |\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d\S* \S)`)

// isPastedLine reports whether s looks like a whole log line, which is searched for literally.
func isPastedLine(s string) bool {
	listsPhrases := strings.Contains(s, `"|`) || strings.Contains(s, `|"`)
	return logLinePrefix.MatchString(s) || len(s) > 160 && !listsPhrases
}

type token struct {
	raw          string
	offset       int // of raw in the query
	text         string
	exact        bool
	alternatives []string // set if some of them are in quotes, which they keep
	negated      bool
}

const (
	alternative = `(?:"[^"]+"|[^\s"|]+)`
	listOfTwo   = alternative + `(?:\|` + alternative + `)+`
)

var (
	alternativePattern = regexp.MustCompile(alternative)
	phrasePattern      = regexp.MustCompile(`"[^"]*"`)
	fieldAfterBar      = regexp.MustCompile(`\|` + keyPattern + `!?=`)
	listPattern        = regexp.MustCompile(`^` + listOfTwo)
	fieldListPattern   = regexp.MustCompile(`^` + keyPattern + `!?=` + listOfTwo)
)

// quotedAlternatives returns the start of s if it is a list such as "log not found"|timeout, and otherwise "".
func quotedAlternatives(s string) string {
	list := listPattern.FindString(s)
	if !strings.Contains(list, `"`) || s[0] == '/' || fieldListPattern.MatchString(s) {
		return ""
	}
	return list
}

// hasFieldAsAlternative reports whether a term such as "a b"|key=c has both phrases and a field after a bar.
func hasFieldAsAlternative(term string) bool {
	withoutPhrases := phrasePattern.ReplaceAllString(term, "x")
	return withoutPhrases != term && term[0] != '/' && fieldAfterBar.MatchString(withoutPhrases)
}

// tokenize splits query at spaces that are not inside quotes or a /regex/.
func tokenize(query string) ([]token, error) {
	var out []token
	for s := strings.TrimLeft(query, " "); s != ""; s = strings.TrimLeft(s, " ") {
		t := token{offset: len(query) - len(s)}
		whole := s
		if s[0] == '!' && len(s) > 1 {
			t.negated = true
			s = s[1:]
		}

		end := strings.IndexByte(s, ' ')
		if end < 0 {
			end = len(s)
		}
		switch list := quotedAlternatives(s); {
		case list != "":
			t.text, s = list, s[len(list):]
			t.alternatives = alternativePattern.FindAllString(list, -1)
		case s[0] == '"':
			n := strings.IndexByte(s[1:], '"')
			if n < 0 {
				return nil, &SyntaxError{query, t.offset, errOpenQuote}
			}
			t.text = s[1 : n+1]
			t.exact = true
			s = s[n+2:]
		case s[0] == '/' && len(s) > 1 && strings.IndexByte(s[1:], '/') > 0:
			n := strings.IndexByte(s[1:], '/') + 2
			t.text, s = s[:n], s[n:]
		default:
			if field := fieldListPattern.FindString(s); strings.Contains(field, `"`) {
				end = len(field)
			} else if at := strings.Index(s, `="`); at >= 0 && at < end { // key="more words"
				n := strings.IndexByte(s[at+2:], '"')
				if n < 0 {
					return nil, &SyntaxError{query, t.offset, errOpenQuote}
				}
				end = at + 3 + n
			}
			t.text, s = s[:end], s[end:]
		}

		if !t.exact && hasFieldAsAlternative(t.text+strings.SplitN(s, " ", 2)[0]) {
			return nil, &SyntaxError{query, t.offset, errFieldAsAlternative}
		}
		t.raw = strings.TrimSpace(whole[:len(whole)-len(s)])
		if t.text != "" {
			out = append(out, t)
		}
	}
	return out, nil
}

func (q *Query) parseTerm(t token, known Names) (Term, error) {
	if t.alternatives != nil {
		parsed, err := anyOfTerm(t.alternatives, known)
		parsed.Negated = t.negated
		return parsed, err
	}
	if t.exact {
		parsed := exactTerm(t.text)
		parsed.Negated = t.negated
		return parsed, nil
	}

	parsed, ok, err := parseKeyedTerm(t.text, known)
	if err != nil || ok {
		parsed.Negated = parsed.Negated != t.negated
		return parsed, err
	}

	if parsed, ok := parseImplicitTerm(t.text, known); ok {
		parsed.Negated = t.negated
		return parsed, nil
	}

	if f, ok := parseField(t); ok {
		q.checkKeyTypo(f.key, "=", "a field match")
		return f.term(known), nil
	}

	if parsed, ok := q.parseComparison(t.text); ok {
		parsed.Negated = t.negated
		return parsed, nil
	}

	if key, _, ok := strings.Cut(t.text, ":"); ok {
		q.checkKeyTypo(key, ":", "plain text")
	}
	parsed, err = parseTextTerm(t.text)
	parsed.Negated = t.negated
	return parsed, err
}

// exactTerm returns a term that matches s literally, ignoring case.
func exactTerm(s string) Term {
	text := []byte(strings.ToLower(s))
	return Term{
		Text:         `"` + s + `"`,
		Description:  "exact text",
		requiredText: text,
		matchLine:    func(_, low []byte) bool { return containsText(low, text) },
		highlight:    regexp.QuoteMeta(s),
	}
}

// anyOfTerm returns a term for a list of phrases in quotes and words.
func anyOfTerm(alternatives []string, known Names) (Term, error) {
	t := Term{Description: "any of these texts"}
	var parts []Term
	var patterns []string
	for _, text := range alternatives {
		part, isSubject := parseSubjectTerm(text, known)
		var err error
		if text[0] == '"' {
			part = exactTerm(strings.Trim(text, `"`))
		} else if !isSubject {
			part, err = parseTextTerm(text)
		}
		if err != nil {
			return t, err
		}
		parts = append(parts, part)
		patterns = append(patterns, part.highlight)
		t.ownNodes = append(t.ownNodes, part.ownNodes...)
	}

	t.highlight = strings.Join(slices.DeleteFunc(patterns, func(p string) bool { return p == "" }), "|")
	t.matchLine = func(line, low []byte) bool {
		return slices.ContainsFunc(parts, func(part Term) bool { return part.matchLine(line, low) })
	}
	return t, nil
}

// parseTextTerm parses word, this|that, /regex/ and ~fuzzy. A word that contains regular expression metacharacters
// matches both literally and as a regular expression.
func parseTextTerm(s string) (Term, error) {
	if len(s) > 2 && s[0] == '/' && s[len(s)-1] == '/' {
		re, err := regexp.Compile("(?i)" + s[1:len(s)-1])
		if err != nil {
			why, _, _ := strings.Cut(strings.TrimPrefix(err.Error(), "error parsing regexp: "), ": `(?i)")
			return Term{}, fmt.Errorf(`%s: %s; to match text, write "%s"`, s, why, s[1:len(s)-1])
		}
		return Term{
			Description: "regular expression",
			matchLine:   func(line, _ []byte) bool { return re.Match(line) },
			highlight:   s[1 : len(s)-1],
		}, nil
	}

	if letters, ok := strings.CutPrefix(strings.ToLower(s), "~"); ok && len(letters) > 1 {
		return fuzzyTerm(letters), nil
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
		alternatives = [][]byte{[]byte(s)}
		patterns = []string{regexp.QuoteMeta(s)}
	}

	t := Term{Description: "word", highlight: strings.Join(patterns, "|")}
	if len(alternatives) == 1 {
		t.requiredText = alternatives[0]
	} else {
		t.Description = "any of these words"
	}

	var re *regexp.Regexp
	if strings.ContainsAny(s, `\^$*+?()[]{}`) {
		re, _ = regexp.Compile("(?i)" + s)
		if re != nil {
			t.requiredText = nil
			t.Description = "text or regular expression"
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
func parseImplicitTerm(s string, known Names) (Term, bool) {
	if t, ok := parseSubjectTerm(s, known); ok {
		return t, true
	}

	if l := event.ParseLevel(s); l != event.LevelUnknown && s == strings.ToLower(s) {
		desc := map[event.Level]string{event.LevelWarning: "warning or above", event.LevelError: "error or above"}[l]
		if desc == "" {
			desc = "this level or above"
		}
		return Term{Description: desc, matchMeta: func(h *recordMeta) bool { return h.e.Level >= l }}, true
	}

	from, to, ranged := strings.Cut(s, "-")
	if !ranged {
		to = from
	}
	start, startOK := ParseTimeOfDay(from)
	end, endOK := ParseTimeOfDay(to)
	if !startOK || !endOK {
		return Term{}, false
	}
	if !ranged {
		end += timePrecision(to) // 20:00 is the whole minute
	}

	span := timesOfDay{start: start, end: end, includesEnd: ranged, zone: known.Zone}
	return Term{Description: TimeRangeTerm, testsTime: true, matchMeta: span.contains}, true
}

// RulePatterns returns the patterns of the query's rule: terms.
func (q *Query) RulePatterns() []string {
	var out []string
	for _, t := range q.Terms {
		if t.rule != "" {
			out = append(out, t.rule)
		}
	}
	return out
}

// AsPhrase returns a query for the text of q as one phrase, or nil if q is a single term or uses operators.
func (q *Query) AsPhrase() *Query {
	usesOperator := func(t Term) bool { return t.Negated || strings.ContainsAny(t.Text, `"|=<>~`) || t.Text[0] == '/' }
	if len(q.Terms) < 2 || slices.ContainsFunc(q.Terms, usesOperator) {
		return nil
	}
	phrase, err := Parse(`"`+q.Text+`"`, Names{})
	if err != nil {
		return nil
	}
	return phrase
}
