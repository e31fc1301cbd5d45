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
	textFields = strings.Fields(`Title Headline SharedTitle Summary Quotation Unquoted Aside Cause Caveat Check
		Statement Note Names What Why Reason Need Missing Clock Do Machine Hosts Danger Risk Retry Expect Case OwnCase
		PartsWarning Label`)
)

// A renamer puts display names in the fields of a value.
type renamer struct {
	names     DisplayNames
	mention   *regexp.Regexp // a quotation, or one of the names
	keepsKeys bool           // only sentences change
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
func ForPeople[T any](r *Result, v T) T { return rename(r.DisplayNames(), false, inZoneOf(r, v)) }

func (r *Result) renamed(keepsKeys bool) *Result {
	names := r.DisplayNames()
	out := rename(names, keepsKeys, r)
	for i := 0; out != r && i < len(r.Nodes); i++ {
		out.Nodes[i].DisplayName = cmp.Or(names[r.Nodes[i].Name], r.Nodes[i].DisplayName)
	}
	return out
}

func rename[T any](names DisplayNames, keepsKeys bool, v T) T {
	if len(names) == 0 {
		return v
	}

	longestFirst := func(a, b string) int { return cmp.Or(len(b)-len(a), strings.Compare(a, b)) }
	alternatives := []string{`"[^"]*"`, "`[^`]*`"}
	for _, name := range slices.SortedFunc(maps.Keys(names), longestFirst) {
		alternatives = append(alternatives, regexp.QuoteMeta(name))
	}
	mention, err := regexp.Compile(strings.Join(alternatives, "|"))
	if err != nil { // a name is not valid UTF-8
		return v
	}

	rn := renamer{names, mention, keepsKeys}
	rewriteCopy(reflect.ValueOf(&v).Elem(), "", nil, func(s, field string, _ []reflect.Value) string {
		return rn.inField(s, field)
	})
	return v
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
	if display, isName := rn.names[s]; isName {
		return display
	}
	if isText {
		return rn.inText(s)
	}
	return strings.Join(generic.Map(strings.Split(s, ", "), rn.names.Of), ", ") // a Moment can have several nodes
}

var (
	// A name is no mention of its node inside a longer name or a path, or where a sentence needs the pod or the ID.
	joinsBefore = textutil.LazyRegexp(`(?:[\w./:=@-]|\b(?:[Pp]od|[Cc]ontainer|ID) )$`)
	joinsAfter  = textutil.LazyRegexp(`^(?:[\w/@-]|[.:]\w)`)

	// A word such as "client" is a name only where the noun would be capitalized, or would have an article.
	opensClause = textutil.LazyRegexp(`(?:^|[.;] |\b(?:[Cc]ontroller|[Rr]outer|when|while) )$`)
	opensObject = textutil.LazyRegexp(`(?:\(|[,:] |\b(?:and|at|by|for|from|of|[Oo]n|reach|to|with) )$`)
	endsObject  = textutil.LazyRegexp(`^(?:$|[,.:;)]|'s\b| (?:\(|(?:and|are|as|at|for|ha[ds]|is|to|was|were|\w+ed)\b))`)

	endsWithKind = textutil.LazyRegexp(`(?:\b[Tt]he )?\b[Cc]ontroller $`)
)

// contextBytes is how much text before a name decides whether it is one.
const contextBytes = 20

// inText replaces the mentions of nodes in some sentences.
func (rn renamer) inText(s string) string {
	var out strings.Builder
	done := 0
	for _, span := range rn.mention.FindAllStringIndex(s, -1) {
		name, before, after := s[span[0]:span[1]], s[max(0, span[0]-contextBytes):span[0]], s[span[1]:]
		display := rn.names[name]
		if display == "" || !isMention(before, name, after) {
			continue
		}

		start := span[0]
		if display == theController { // and not "Controller the controller"
			start = max(done, start-len(endsWithKind().FindString(before)))
			if start == 0 || strings.HasSuffix(s[:start], ". ") {
				display = textutil.Capitalize(display)
			}
		}
		out.WriteString(s[done:start] + display)
		done = span[1]
	}
	return out.String() + s[done:]
}

// isMention reports whether a name refers to its node, given the text around it.
func isMention(before, name, after string) bool {
	if joinsBefore().MatchString(before) || joinsAfter().MatchString(after) {
		return false
	}
	isWord := !strings.ContainsAny(name, " -")
	if !isWord || opensClause().MatchString(before) {
		return true
	}
	return opensObject().MatchString(before) && endsObject().MatchString(after)
}
