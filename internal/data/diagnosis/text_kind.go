package diagnosis

import (
	"reflect"
	"slices"
	"strings"
)

// A TextKind says where the text of a string field comes from, which decides how it is redacted. The field declares it
// in a tag, such as text:"prose". An option may follow, as in text:"prose,sentence"; see TextForm.
type TextKind uint8

// The kinds, in the order of kindTags.
const (
	LogText     TextKind = iota // anything from the logs; also the kind of a field without a valid tag
	FixedText                   // written by zlog or a rule, never taken from the logs
	NodeText                    // the name of a node or cluster
	FileText                    // a file name
	RuleText                    // written by a rule, with captured values filled in
	QuotingText                 // written by a rule, and may also quote log text
	ProseText                   // written by zlog around values from the logs
	CommandText                 // a shell command
	RecordText                  // a log record, possibly clipped
	IDText                      // a generated ID
	NumberText                  // a number or version
)

// A TextForm says what a view does with the names of nodes and the times in a string field. Its kind implies the form,
// unless the tag has one as an option.
type TextForm uint8

// The forms, in the order of formTags.
const (
	Verbatim     TextForm = iota // nothing changes
	KeyForm                      // a node keeps the name by which programs know it; the form of CommandText
	NameForm                     // one or more nodes, which people see under their display names; the form of NodeText
	PhraseForm                   // it may mention nodes and times; the form of RuleText, QuotingText and ProseText
	SentenceForm                 // like PhraseForm, but capitalized
)

var (
	kindTags = []string{"log", "fixed", "node", "file", "rule", "quoting", "prose", "command", "record", "id", "number"}
	formTags = []string{"verbatim", "key", "name", "phrase", "sentence"}

	impliedForms = map[TextKind]TextForm{
		CommandText: KeyForm, NodeText: NameForm, RuleText: PhraseForm, QuotingText: PhraseForm, ProseText: PhraseForm,
	}
)

// TextOf returns what a field declares about its text, and whether it has a valid tag.
func TextOf(f reflect.StructField) (kind TextKind, form TextForm, isDeclared bool) {
	kindTag, formTag, hasForm := strings.Cut(f.Tag.Get("text"), ",")
	k, i := slices.Index(kindTags, kindTag), slices.Index(formTags, formTag)
	switch {
	case k < 0, hasForm && i < 0:
		return LogText, Verbatim, false
	case hasForm:
		return TextKind(k), TextForm(i), true
	}
	return TextKind(k), impliedForms[TextKind(k)], true
}

// An edit returns the new text of a field, given the structs that contain it, outermost first.
type edit func(s string, form TextForm, owners []reflect.Value) string

// rewritten returns a copy of v in which each string that is not Verbatim is edited. One outside any struct is a name.
func rewritten[T any](v T, change edit) T {
	rewrite(reflect.ValueOf(&v).Elem(), NameForm, nil, change)
	return v
}

// rewrite replaces v, which is or belongs to a field of the last owner, by a copy with edited strings.
func rewrite(v reflect.Value, form TextForm, owners []reflect.Value, change edit) {
	switch v.Kind() {
	case reflect.String:
		if form != Verbatim && v.Len() > 0 {
			v.SetString(change(v.String(), form, owners))
		}
	case reflect.Pointer, reflect.Interface:
		if v.IsNil() {
			return
		}
		target := reflect.New(v.Elem().Type())
		target.Elem().Set(v.Elem())
		rewrite(target.Elem(), form, owners, change)
		if v.Kind() == reflect.Interface {
			target = target.Elem()
		}
		v.Set(target)
	case reflect.Slice:
		if v.Len() > 0 {
			v.Set(reflect.AppendSlice(reflect.MakeSlice(v.Type(), 0, v.Len()), v))
		}
		for i := range v.Len() {
			rewrite(v.Index(i), form, owners, change)
		}
	case reflect.Struct:
		owners = append(owners, v)
		for i := range v.NumField() {
			f := v.Type().Field(i)
			_, form, _ := TextOf(f)
			isUnseen := form == Verbatim && f.Tag.Get("clone") == "drop" // such as the streams of a source
			if f.IsExported() && !isUnseen {
				rewrite(v.Field(i), form, owners, change)
			}
		}
	}
}
