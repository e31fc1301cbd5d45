package query

import (
	"bytes"
	"path"
	"regexp"
	"slices"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
)

// fieldMatcher matches a field such as peerId=ctrl3 in a raw line of any log format.
type fieldMatcher struct {
	key     string
	values  []string // the alternatives, in which * is any text
	negated bool
	prefix  *regexp.Regexp // matches the rest of a line if it starts with one of the values
	whole   *regexp.Regexp // matches one of the values and nothing else
}

const keyPattern = `[A-Za-z_][\w.-]*`

var fieldTermPattern = regexp.MustCompile(`^(` + keyPattern + `)(!?=)(.+)$`)

// parseField parses key=value and key!=value. The value may be quoted, may contain * wildcards, and may be a list such
// as a|"b c". Without any quotes, a bar is part of the value.
func parseField(t token) (*fieldMatcher, bool) {
	m := fieldTermPattern.FindStringSubmatch(t.text)
	if m == nil {
		return nil, false
	}
	f := &fieldMatcher{key: m[1], values: []string{m[3]}, negated: t.negated != (m[2] == "!=")}
	if quotedAlternatives(m[3]) == m[3] {
		f.values = alternativePattern.FindAllString(m[3], -1)
	}
	for i, value := range f.values {
		if f.values[i] = strings.Trim(value, `"`); strings.Trim(f.values[i], "*") == "" {
			f.values[i] = "*"
		}
	}

	// MustCompile cannot panic, because the values are quoted.
	f.prefix = regexp.MustCompile(`(?i)^[\\\["{]*` + f.pattern(`[^"\]]*`) + `(?:$|[^\w.:-])`)
	f.whole = regexp.MustCompile(`(?is)^` + f.pattern(`.*`) + `$`)
	return f, true
}

// pattern returns a regular expression for the values, given one for a wildcard.
func (f *fieldMatcher) pattern(wildcard string) string {
	var patterns []string
	for _, value := range f.values {
		patterns = append(patterns, strings.ReplaceAll(regexp.QuoteMeta(value), `\*`, wildcard))
	}
	return "(?:" + strings.Join(patterns, "|") + ")"
}

// literals returns the longest text without a wildcard in each value.
func (f *fieldMatcher) literals() (all []string) {
	for _, value := range f.values {
		all = append(all, slices.MaxFunc(strings.Split(value, "*"), func(a, b string) int { return len(a) - len(b) }))
	}
	return all
}

// term returns the term that tests f.
func (f *fieldMatcher) term(known Names) Term {
	t := Term{Description: "field match", Negated: f.negated, field: f}
	literals := f.literals()
	if isDerivedKey(f.key) {
		literals = append(literals, known.idsOf(f.whole.MatchString)...)
	}

	var patterns []string
	var texts [][]byte
	for _, text := range literals {
		texts = append(texts, []byte(strings.ToLower(text)))
		if text != "" {
			patterns = append(patterns, regexp.QuoteMeta(text))
		}
	}
	t.highlight = strings.Join(patterns, "|")
	if len(texts) == 1 && len(texts[0]) > 0 && !f.negated && textutil.IsPrintableASCII(literals[0]) {
		t.requiredText = texts[0]
	}

	inLine := f.lineTest()
	if !isDerivedKey(f.key) {
		t.matchLine = func(_, low []byte) bool { return inLine(low) }
		return t
	}

	t.matchLine = func(_, low []byte) bool {
		return slices.ContainsFunc(texts, func(text []byte) bool { return bytes.Contains(low, text) })
	}
	t.matchRecord = func(keys *Keys, e *event.Event, low []byte) bool {
		if own := ownField(e, f.key); own != "" && !isObject(own) {
			return f.prefix.MatchString(own) || f.whole.MatchString(own)
		}
		return inLine(low) || slices.ContainsFunc(keys.spellings(e, f.key), f.whole.MatchString)
	}
	return t
}

// lineTest returns a function that reports whether a line in lower case has the field.
func (f *fieldMatcher) lineTest() func(low []byte) bool {
	key := newFieldPath(f.key)
	hasWildcard := strings.Contains(strings.Join(f.values, ""), "*")
	isWanted := func(rest []byte) bool {
		return f.prefix.Match(rest) || hasWildcard && f.whole.Match(enclosedValue(rest))
	}
	return func(low []byte) bool { return key.hasValue(low, isWanted) }
}

// filterKeys lists the built-in filter keys, each with an example.
var filterKeys = []struct{ name, want string }{
	{"level", "level>=warn"},
	{"node", "node=ctrl2"},
	{"rule", "rule:raft-*"},
	{"source", "source:ctrl1*"},
	{"since", "since:10m"},
	{"until", "until:19:40"},
}

// checkKeyTypo adds a warning if key looks like a misspelling of a built-in filter key. sign is the operator typed
// after key, and taken describes how the term was interpreted instead.
func (q *Query) checkKeyTypo(key, sign, taken string) {
	for _, k := range filterKeys {
		if isLikelyTypo(strings.ToLower(key), k.name) {
			q.warnings = append(q.warnings, "“"+key+sign+"” is treated as "+taken+"; did you mean "+k.want+"?")
			return
		}
	}
}

// isLikelyTypo reports whether a equals b, is one edit or transposition away from b, or is an abbreviation of b.
func isLikelyTypo(a, b string) bool {
	if a == b || len(a) < 3 {
		return a == b
	}
	for i := range min(len(a), len(b)) {
		if a[i] == b[i] {
			continue
		}
		switch {
		case a[i+1:] == b[i+1:], a[i:] == b[i+1:], a[i+1:] == b[i:]:
			return true
		case i+1 < len(a) && i+1 < len(b) && a[i] == b[i+1] && a[i+1] == b[i] && a[i+2:] == b[i+2:]:
			return true
		}
		break
	}

	if len(a) == len(b)+1 && strings.HasPrefix(a, b) {
		return true
	}

	at := 0
	for i := range len(b) {
		if at < len(a) && a[at] == b[i] {
			at++
		}
	}
	return at == len(a) && a[0] == b[0]
}

const maxListedSources = 5

// Warning describes likely mistakes in q: misspelled keys and unknown nodes or sources. It returns "" if there are
// none.
func (q *Query) Warning(known Names) string {
	out := slices.Clone(q.warnings)
	for _, t := range q.Terms {
		op, v := splitOperator(strings.TrimPrefix(strings.TrimPrefix(t.Text, "!"), "node"))
		if hasKey(strings.TrimPrefix(t.Text, "!"), "node") && op != "" && len(known.Nodes) > 0 {
			for n := range strings.SplitSeq(v, ",") {
				nodes := known.withNodesMatching(n)
				if !slices.ContainsFunc(known.Nodes, func(name string) bool { return matchAnyGlob(nodes, name) }) {
					shown := generic.Map(known.Nodes, known.displayNames.Of)
					out = append(out, "unknown node “"+n+"”; known nodes: "+strings.Join(shown, ", "))
				}
			}
		}

		if p := strings.TrimPrefix(t.Text, "!"); hasKey(p, "source") && len(known.Sources) > 0 {
			_, p = splitOperator(p[len("source"):])
			matches := func(s string) bool { return matchGlob(p, s) || matchGlob(p, path.Base(s)) }
			if !slices.ContainsFunc(known.Sources, matches) {
				out = append(out, "unknown source “"+p+"”; known sources: "+
					textutil.AndAtMost(known.Sources, maxListedSources, "more"))
			}
		}
	}
	return strings.Join(out, "; ")
}
