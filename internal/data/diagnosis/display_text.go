package diagnosis

import (
	"cmp"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
)

// The fields in which a display name replaces the name of a node. Commands, IDs, paths and log text keep theirs.
var (
	nameFields = strings.Fields(`Name Node Nodes Place Member Leader Peer Clients Dialer UnreachableFrom Joiner
		Blocked Offline`)
	sentenceFields = strings.Fields(`Title Headline SharedTitle Summary Unquoted Aside Cause Caveat Statement Do Retry`)
	textFields     = slices.Concat(sentenceFields, strings.Fields(`Quotation Check Note Names What Why Reason Need
		Missing Clock Machine Hosts Danger Risk Expect Case OwnCase PartsWarning Label`))
)

// A renamer puts display names in the fields of a value.
type renamer struct {
	names       DisplayNames
	inSentences DisplayNames      // those names, and the words that redaction has left in their place
	roles       map[string]string // by display name, if that is a file
	nodes       map[string]bool   // the names that sentences have for all nodes
	services    map[string]bool   // those of them that a service has too
	mention     *regexp.Regexp    // a quotation, or one of the names
	keepsKeys   bool              // only sentences change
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

// WithDisplayText is ForPeople for a program that finds nodes by their names. Only the sentences change.
func (r *Result) WithDisplayText() *Result { return r.renamed(true) }

// ForPeople returns v, which describes the nodes of r, with their display names and in its zone. It does not modify v.
func ForPeople[T any](r *Result, v T) T { return rename(r, r.DisplayNames(), false, inZoneOf(r, v)) }

func (r *Result) renamed(keepsKeys bool) *Result {
	names := r.DisplayNames()
	out := rename(r, names, keepsKeys, r)
	for i := 0; out != r && i < len(r.Nodes); i++ {
		out.Nodes[i].DisplayName = cmp.Or(names[r.Nodes[i].Name], r.Nodes[i].DisplayName)
	}
	return out
}

func rename[T any](r *Result, names DisplayNames, keepsKeys bool, v T) T {
	rn := newRenamer(r, names, keepsKeys)
	if len(rn.inSentences) == 0 {
		return v
	}

	longestFirst := func(a, b string) int { return cmp.Or(len(b)-len(a), strings.Compare(a, b)) }
	alternatives := []string{`"[^"]*"`, "`[^`]*`"}
	for _, name := range slices.SortedFunc(maps.Keys(rn.inSentences), longestFirst) {
		alternatives = append(alternatives, regexp.QuoteMeta(name))
	}
	mention, err := regexp.Compile(strings.Join(alternatives, "|"))
	if err != nil { // a name is not valid UTF-8
		return v
	}

	rn.mention = mention
	rewriteCopy(reflect.ValueOf(&v).Elem(), "", nil, func(s, field string, _ []reflect.Value) string {
		return rn.inField(s, field)
	})
	return v
}

func newRenamer(r *Result, names DisplayNames, keepsKeys bool) renamer {
	rn := renamer{
		names: names, inSentences: maps.Clone(names), roles: map[string]string{}, nodes: map[string]bool{},
		services: map[string]bool{}, keepsKeys: keepsKeys,
	}
	for i := range r.Nodes {
		n := &r.Nodes[i]
		rn.nodes[n.Name] = true
		display := names[n.Name]
		if display == "" && n.NamedLikeService && len(n.Sources) > 0 { // only in sentences
			file := r.fileNames(n)[0]
			rn.inSentences[n.Name], rn.roles[file], rn.services[n.Name] = file, n.role(), true
		}
		if display == "" {
			continue
		}

		if n.isOwnFile(display) {
			rn.roles[display] = n.role()
		}
		if word := string(n.Word); word != "" {
			rn.inSentences[word] = display
			rn.nodes[word] = true
		}
	}
	return rn
}

// An edit returns the new text of a field, given the structs that contain it, outermost first.
type edit func(s, field string, owners []reflect.Value) string

// rewriteCopy replaces v, which is or belongs to the named field of the last owner, by a copy with edited strings.
func rewriteCopy(v reflect.Value, field string, owners []reflect.Value, change edit) {
	switch v.Kind() {
	case reflect.String:
		v.SetString(change(v.String(), field, owners))
	case reflect.Pointer:
		if !v.IsNil() {
			target := reflect.New(v.Type().Elem())
			target.Elem().Set(v.Elem())
			rewriteCopy(target.Elem(), field, owners, change)
			v.Set(target)
		}
	case reflect.Slice:
		if v.Len() > 0 {
			v.Set(reflect.AppendSlice(reflect.MakeSlice(v.Type(), 0, v.Len()), v))
		}
		for i := range v.Len() {
			rewriteCopy(v.Index(i), field, owners, change)
		}
	case reflect.Struct:
		owners = append(owners, v)
		for i := range v.NumField() {
			f := v.Type().Field(i)
			if name, isRenamed := roleOfField(v.Type(), f); isRenamed {
				rewriteCopy(v.Field(i), name, owners, change)
			}
		}
	}
}

// roleOfField returns the name by which a field is treated, and whether it can mention a node at all.
func roleOfField(owner reflect.Type, f reflect.StructField) (name string, isRenamed bool) {
	switch {
	case owner == reflect.TypeFor[Source]():
		return f.Name, f.Name == "Node"
	case owner == reflect.TypeFor[Argument]() && f.Name == "Text":
		return "Summary", true
	case owner == reflect.TypeFor[RunOn]() && f.Name == "Place":
		return "Machine", true
	}
	return f.Name, f.IsExported()
}

func (rn renamer) inField(s, field string) string {
	isText := slices.Contains(textFields, field)
	if !isText && (rn.keepsKeys || !slices.Contains(nameFields, field)) {
		return s
	}
	if field == "Machine" { // a step has it after this word
		return strings.TrimPrefix(rn.inText("on "+s, false), "on ")
	}
	if isText {
		return rn.inText(s, slices.Contains(sentenceFields, field))
	}
	if display, isName := rn.names[s]; isName {
		return display
	}
	return strings.Join(generic.Map(strings.Split(s, ", "), rn.names.Of), ", ") // a Moment can have several nodes
}

var (
	endsWithController = textutil.LazyRegexp(`(?:\b[Tt]he )?\b[Cc]ontroller $`)
	// endsWithRole has the groups for an article and a role.
	endsWithRole = textutil.LazyRegexp(`(?i)\b(?:(the|its) )?((?:(?:edge|hosting|initiating|terminating) )?` +
		`(?:controller|router|tunneler|client|process|node|member|voter|leader|peer)) $`)
	// A list that follows its role, or stands in parentheses, has only files.
	endsInList = textutil.LazyRegexp(
		`(?:\b(?i:controllers|routers|tunnelers|clients|members|voters) |\()(?:[^\s()]+(?:,| and) )*$`)
)

// inText replaces the mentions of nodes in some sentences, or in a part of one.
func (rn renamer) inText(s string, isSentence bool) string {
	var out strings.Builder
	done := 0
	for _, span := range rn.mention.FindAllStringIndex(s, -1) {
		found := nameInText{s[max(0, span[0]-contextBytes):span[0]], s[span[0]:span[1]], s[span[1]:], isSentence}
		display := rn.inSentences[found.name]
		if display == "" || !rn.isMention(found, s) {
			continue
		}

		words, replaced := rn.phrase(display, s[max(done, span[0]-contextBytes):span[0]], found.before)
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
// before" becomes "The router in before.txt".
func (rn renamer) phrase(display, unchanged, before string) (words string, replaced int) {
	role := rn.roles[display]
	switch {
	case display == theController:
		return display, len(endsWithController().FindString(unchanged))
	case role == "" || endsInList().MatchString(before):
		return display, 0
	}

	if found := endsWithRole().FindStringSubmatch(unchanged); found != nil {
		words = strings.TrimPrefix(writerIn(strings.ToLower(found[2]), display), "the")
		return cmp.Or(found[1], "the") + words, len(found[0])
	}
	return writerIn(role, display), 0
}

func (rn renamer) isMention(found nameInText, text string) bool {
	if rn.services[found.name] {
		return found.isNoService()
	}
	return found.name == text || found.isMention(rn.isNode)
}

func (rn renamer) isNode(name string) bool { return rn.nodes[name] }
