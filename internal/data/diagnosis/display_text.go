package diagnosis

import (
	"cmp"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
)

// A renamer puts display names in the fields of a value.
type renamer struct {
	names       DisplayNames
	inSentences DisplayNames      // those names, and the files of the nodes that are named like a service
	roles       map[string]string // by display name, if that is a file
	mention     *regexp.Regexp    // a quotation, or one of the names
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
func (r *Result) WithDisplayText() *Result { return r.renamed(true) }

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
	for _, n := range r.Nodes {
		n.Name = Unmarked(n.Name)
		if names[n.Name] == "" && n.NamedLikeService && len(n.Sources) > 0 {
			rn.inSentences[n.Name] = r.fileNames(&n)[0]
		}
		if display := rn.inSentences[n.Name]; display != "" && n.isOwnFile(display) {
			rn.roles[display] = n.role()
		}
	}

	alternatives := []string{`"[^"]*"`, "`[^`]*`"}
	for _, name := range generic.Filter(longestFirst(rn.inSentences), utf8.ValidString) {
		pattern := regexp.QuoteMeta(name) + NameMark
		if names[name] != "" && !isWordOrNumber(name) { // such as that of a pod, which is a name even without a mark
			pattern += "?"
		}
		alternatives = append(alternatives, pattern)
	}
	rn.mention = regexp.MustCompile(strings.Join(alternatives, "|"))
	return rewritten(v, rn.inField)
}

func longestFirst(names map[string]string) []string {
	byLength := func(a, b string) int { return cmp.Or(len(b)-len(a), cmp.Compare(a, b)) }
	return slices.SortedFunc(maps.Keys(names), byLength)
}

func isWordOrNumber(name string) bool {
	return strings.TrimFunc(name, unicode.IsLetter) == "" || strings.TrimFunc(name, unicode.IsDigit) == ""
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

var (
	// A name stays inside a longer name or a path, and where a sentence needs a pod, an ID or a file.
	joinsBefore = textutil.LazyRegexp(`(?:[\w./:=@-]|\b(?:[Pp]od|[Cc]ontainer|ID|[Ss]ervice|file) )$`)
	joinsAfter  = textutil.LazyRegexp(`^(?:[\w/@-]|[.:,]\w)`)

	endsWithController = textutil.LazyRegexp(`(?:\b[Tt]he )?\b[Cc]ontroller $`)
	// endsWithRole has the groups for an article and a role.
	endsWithRole = textutil.LazyRegexp(`(?i)\b(?:(the|its) )?` +
		`((?:(?:edge|hosting|initiating|terminating|SDK|zrok|ziti) )?` +
		`(?:controller|router|tunneler|client|process|application|command|node|member|voter|leader|peer)) $`)
	// A list that follows its role, or stands in parentheses, has only files.
	endsInList = textutil.LazyRegexp(
		`(?:\b(?i:controllers|routers|tunnelers|clients|members|voters) |\()(?:[^\s()]+(?:,| and) )*$`)
)

// contextBytes is how much text before a name those patterns need.
const contextBytes = 60

// inText replaces the names of nodes in some sentences, or in a part of one.
func (rn renamer) inText(s string, isSentence bool) string {
	var out strings.Builder
	done := 0
	for _, span := range rn.mention.FindAllStringIndex(s, -1) {
		display := rn.inSentences[Unmarked(s[span[0]:span[1]])]
		before, after := s[max(0, span[0]-contextBytes):span[0]], s[span[1]:]
		if display == "" || joinsBefore().MatchString(before) || joinsAfter().MatchString(after) {
			continue
		}

		words, replaced := rn.phrase(display, s[max(done, span[0]-contextBytes):span[0]], before, after)
		start := span[0] - replaced
		opens := start == 0 && isSentence || strings.HasSuffix(s[:start], ". ")
		if opens && (words != display || display == theController) {
			words = textutil.Capitalize(words)
		}
		out.WriteString(s[done:start] + words)
		done = span[1]
	}
	return out.String() + s[done:]
}

// phrase returns the words for a display name, and how much of the unchanged text before it they replace: "Router
// before" becomes "The router in before.txt". A possessive, which a user's rule may have, follows the file alone.
func (rn renamer) phrase(display, unchanged, before, after string) (words string, replaced int) {
	role := rn.roles[display]
	switch {
	case display == theController:
		return display, len(endsWithController().FindString(unchanged))
	case role == "" || endsInList().MatchString(before) || strings.HasPrefix(after, "'s"):
		return display, 0
	}

	if found := endsWithRole().FindStringSubmatch(unchanged); found != nil {
		role = strings.Replace(strings.ToLower(found[2]), "sdk", "SDK", 1)
		words = strings.TrimPrefix(writerIn(role, display), "the")
		return cmp.Or(found[1], "the") + words, len(found[0])
	}
	return writerIn(role, display), 0
}
