package diagnosis

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"zlog/internal/base/generic"
)

// A renamer puts display names in the fields of a value.
type renamer struct {
	names       DisplayNames
	inSentences DisplayNames      // those names, and the files of the nodes that are named like a service
	roles       map[string]string // by display name, if that is a file
	mention     *regexp.Regexp    // see mentionOf
	keepsKeys   bool              // only sentences get display names
}

// ForPeople returns r with display names in place of default or accidental ones, and with the times in its
// sentences in r.Zone. It does not modify r.
func (r *Result) ForPeople() *Result {
	out := inZoneOf(r, r)
	if out != r {
		out.HasLocalTimes = true
	}
	return out.renamed(false).withStepHosts()
}

// WithDisplayText is ForPeople for a program that finds nodes by their names. The other fields are as in ForPrograms.
func (r *Result) WithDisplayText() *Result {
	out := *r.renamed(true)
	out.Nodes = WithoutOutputs(out.Nodes)
	return &out
}

// WithoutOutputs returns a copy of nodes without those that only stand for the platform's output.
func WithoutOutputs(nodes []Node) []Node {
	return slices.DeleteFunc(slices.Clone(nodes), func(n Node) bool { return n.IsOutput })
}

// ForPeople returns v, which describes the nodes of r, with their display names and in its zone. It does not modify v.
func ForPeople[T any](r *Result, v T) T { return rename(r, r.DisplayNames(), false, inZoneOf(r, v)) }

func (r *Result) renamed(keepsKeys bool) *Result {
	names := r.DisplayNames()
	out := rename(r, names, keepsKeys, r)
	for i := 0; out != r && i < len(r.Nodes); i++ {
		out.Nodes[i].DisplayName = cmp.Or(names[Unmarked(r.Nodes[i].Name)], r.Nodes[i].DisplayName)
	}
	return out
}

func rename[T any](r *Result, names DisplayNames, keepsKeys bool, v T) T {
	if len(names) == 0 && !slices.ContainsFunc(r.Nodes, func(n Node) bool { return n.Name != Unmarked(n.Name) }) {
		return v
	}

	rn := renamer{names: names, inSentences: maps.Clone(names), roles: map[string]string{}, keepsKeys: keepsKeys}
	sources := r.indexSources()
	for _, n := range r.Nodes {
		n.Name = Unmarked(n.Name)
		if names[n.Name] == "" && n.NamedLikeService && len(n.Sources) > 0 {
			rn.inSentences[n.Name] = sources.fileNames(&n)[0]
		}
		if display := rn.inSentences[n.Name]; display != "" && n.isOwnFile(display) {
			rn.roles[display] = n.role()
		}
	}

	var alternatives []string
	for _, name := range generic.Filter(longestFirst(rn.inSentences), utf8.ValidString) {
		marks := NameMark + "+"
		if base, _, _ := strings.Cut(name, " ("); ShortName(base) != base { // a generated name is never a word
			marks = NameMark + "*"
		}
		alternatives = append(alternatives, regexp.QuoteMeta(name)+marks)
	}
	rn.mention = regexp.MustCompile(fmt.Sprintf(mentionOf, strings.Join(alternatives, "|")))
	return rewritten(v, rn.inField)
}

func longestFirst(names map[string]string) []string {
	byLength := func(a, b string) int { return cmp.Or(len(b)-len(a), cmp.Compare(a, b)) }
	return slices.SortedFunc(maps.Keys(names), byLength)
}

func (rn renamer) inField(s string, form TextForm, _ []reflect.Value) string {
	switch {
	case form >= PhraseForm:
		return Unmarked(rn.inText(s, form == SentenceForm))
	case form == KeyForm, rn.keepsKeys:
		return Unmarked(s)
	case rn.names[Unmarked(s)] != "":
		return rn.names.Of(s)
	}
	return strings.Join(generic.Map(strings.Split(s, ", "), rn.names.Of), ", ") // a Moment can have several nodes
}

// mentionOf is the pattern for a quotation or one of some names. The groups are the role from WithRole and the name,
// between two that show the name to be part of a longer name or a path, or that of a pod, a service or a file.
const mentionOf = `"[^"]*"|` + "`[^`]*`|" + `([\w./:=@-]|\b(?:[Pp]od|[Cc]ontainer|ID|[Ss]ervice|file) )??` +
	`(?:` + NameMark + `(\w[\w -]*) ` + NameMark + `)?(%s)([\w/@-]|[.:,]\w)?`

// inText replaces the names of nodes in some sentences, or in a part of one.
func (rn renamer) inText(s string, isSentence bool) string {
	var out strings.Builder
	done := 0
	for _, at := range rn.mention.FindAllStringSubmatchIndex(s, -1) {
		group := func(i int) string { return s[max(at[2*i], 0):max(at[2*i+1], 0)] }
		if group(3) == "" || group(1)+group(4) != "" {
			continue
		}

		words := rn.phrase(group(2), group(3))
		if at[0] == 0 && isSentence || strings.HasSuffix(s[:at[0]], ". ") || strings.HasSuffix(s[:at[0]], "? ") {
			words = CapitalizeRole(words)
		}
		out.WriteString(s[done:at[0]] + words)
		done = at[1]
	}
	return out.String() + s[done:]
}

// phrase returns the words for a name with its marks, and for the role that it was given, which may be "".
func (rn renamer) phrase(role, name string) string {
	display := rn.inSentences[Unmarked(name)]
	switch kind := rn.roles[display]; {
	case display == theController:
		return display
	case kind != "" && role != "":
		role = strings.NewReplacer("the ", "", "its ", "", "sdk", "SDK").Replace(strings.ToLower(role))
		return writerIn(role, display)
	case kind != "" && strings.Count(name, NameMark) == 1:
		return writerIn(kind, display)
	}
	return strings.TrimSpace(role + " " + display)
}
