package query

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
)

// fieldMatcher matches a field such as peerId=ctrl3 in a raw line of any log format.
type fieldMatcher struct {
	key, value string
	negated    bool
	re         *regexp.Regexp
}

var fieldTermPattern = regexp.MustCompile(`^([A-Za-z_][\w.-]*)(!?=)(.+)$`)

// parseField parses key=value and key!=value. The value may be quoted and may contain * wildcards.
//
// Every log format separates a key from its value by punctuation only, so a regular expression can match the field
// without parsing the line.
func parseField(t token) (fieldMatcher, bool) {
	m := fieldTermPattern.FindStringSubmatch(t.text)
	if m == nil {
		return fieldMatcher{}, false
	}
	f := fieldMatcher{key: m[1], value: strings.Trim(m[3], `"`), negated: t.negated != (m[2] == "!=")}
	if strings.Trim(f.value, "*") == "" {
		f.value = "*"
	}

	key := regexp.QuoteMeta(f.key)
	if i := strings.LastIndexByte(f.key, '.'); i >= 0 { // a nested field is logged under its last name
		key = "(?:" + key + "|" + regexp.QuoteMeta(f.key[i+1:]) + ")"
	}
	value := strings.ReplaceAll(regexp.QuoteMeta(f.value), `\*`, `[^"\]]*`)

	// MustCompile cannot panic, because the key and the value are quoted.
	f.re = regexp.MustCompile(`(?i)(?:^|[^\w.-])` + key + `\\?"?\s*[:=]\s*[\\\["{]*` + value + `(?:$|[^\w.:-])`)
	return f, true
}

// requiredText returns lower-case text that every matching line contains, or nil.
func (f *fieldMatcher) requiredText() []byte {
	if f.negated || !textutil.IsPrintableASCII(f.value) {
		return nil
	}
	best := ""
	for part := range strings.SplitSeq(f.value, "*") {
		if len(part) > len(best) {
			best = part
		}
	}
	if best == "" {
		return nil
	}
	return []byte(strings.ToLower(best))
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
			for _, n := range strings.Split(v, ",") {
				nodes := known.withNodesCalled(n)
				if !slices.ContainsFunc(known.Nodes, func(name string) bool { return matchAnyGlob(nodes, name) }) {
					out = append(out, "unknown node “"+n+"”; known nodes: "+strings.Join(known.Nodes, ", "))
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
