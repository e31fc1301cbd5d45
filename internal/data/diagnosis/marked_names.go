package diagnosis

import (
	"maps"
	"reflect"
	"strings"
)

// NameMark ends the name of a node that could be an ordinary word. It is a control character, so that no text of zlog
// has it, and marked names sort as they would without it. See the package comment.
const NameMark = "\x1d"

// Unmarked returns a name, or zlog's own text, with the names by which programs, filters and files know the nodes.
func Unmarked(s string) string { return strings.ReplaceAll(s, NameMark, "") }

// WithRole returns a name after its role. People read "router er1", but "the router in before.txt".
func WithRole(role, name string) string {
	if !strings.Contains(name, NameMark) {
		return role + " " + name
	}
	return NameMark + role + " " + NameMark + Bare(name)
}

// Bare returns some names in the form to which no view adds a role, as in "routers er1 and before.txt".
func Bare(names string) string { return strings.ReplaceAll(names, NameMark, NameMark+NameMark) }

// ForPrograms returns v with Unmarked text in each field that can name a node. It does not modify v.
func ForPrograms[T any](v T) T {
	return rewritten(v, func(s string, _ TextForm, _ []reflect.Value) string { return Unmarked(s) })
}

// ReplaceMarked gives the marked nodes new names wherever r mentions them. to has the new names, with their marks.
func (r *Result) ReplaceMarked(to map[string]string) {
	if len(to) == 0 {
		return
	}

	names := maps.Clone(to)
	for _, name := range to { // "node-1" ends with the name "1"
		names[name] = name
	}

	var pairs []string
	for _, name := range longestFirst(names) {
		pairs = append(pairs, name, names[name])
	}
	replacer := strings.NewReplacer(pairs...)
	*r = rewritten(*r, func(s string, _ TextForm, _ []reflect.Value) string { return replacer.Replace(s) })
}
