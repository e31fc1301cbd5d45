package diagnosis

import (
	"encoding/json"
	"reflect"
	"sync"
)

// Clone returns a deep copy of r that renders as r does, and that is safe to redact and share.
//
// The copy has the serialized fields, as a saved report has them. Every other field declares whether it is copied, with
// the tag clone:"keep" or clone:"drop". Keep a field that a view reads. Drop one with raw text or with a name that
// redaction does not know, such as Source.Host. A kept struct is copied without the fields that it drops itself.
// Node.StepHost is the exception: it is set here, and redaction removes it.
func (r *Result) Clone() *Result {
	data, err := json.Marshal(r)
	if err != nil {
		panic(err) // every Result can be serialized
	}
	clone := &Result{}
	if err := json.Unmarshal(data, clone); err != nil {
		panic(err)
	}

	restoreKept(reflect.ValueOf(clone), reflect.ValueOf(r))
	hosts := r.stepHosts()
	for i := range clone.Nodes {
		clone.Nodes[i].StepHost = hosts[clone.Nodes[i].Name]
	}
	return clone
}

// restoreKept gives to, a copy of from that was made through JSON, the fields that are kept but not serialized.
func restoreKept(to, from reflect.Value) {
	switch from.Kind() {
	case reflect.Pointer:
		if !from.IsNil() && !to.IsNil() {
			restoreKept(to.Elem(), from.Elem())
		}
	case reflect.Slice:
		for i := range min(from.Len(), to.Len()) {
			restoreKept(to.Index(i), from.Index(i))
		}
	case reflect.Struct:
		for _, f := range clonedFieldsOf(from.Type()) {
			if f.isSerialized {
				restoreKept(to.Field(f.index), from.Field(f.index))
			} else {
				copyKept(to.Field(f.index), from.Field(f.index))
			}
		}
	}
}

// copyKept sets to, which is zero, to a deep copy of from without the dropped fields.
func copyKept(to, from reflect.Value) {
	switch {
	case from.Kind() == reflect.Slice && !from.IsNil():
		to.Set(reflect.MakeSlice(from.Type(), from.Len(), from.Len()))
		for i := range from.Len() {
			copyKept(to.Index(i), from.Index(i))
		}
	case from.Kind() == reflect.Struct && len(clonedFieldsOf(from.Type())) > 0:
		for _, f := range clonedFieldsOf(from.Type()) {
			copyKept(to.Field(f.index), from.Field(f.index))
		}
	default: // a scalar or a time; a test rules out pointers and maps
		to.Set(from)
	}
}

type clonedField struct {
	index        int
	isSerialized bool
}

// clonedFields caches the results of clonedFieldsOf, by type.
var clonedFields sync.Map

// clonedFieldsOf returns the exported fields of a struct that a clone has.
func clonedFieldsOf(t reflect.Type) []clonedField {
	if cached, ok := clonedFields.Load(t); ok {
		return cached.([]clonedField)
	}

	var fields []clonedField
	for i := range t.NumField() {
		f := t.Field(i)
		isSerialized, tag := f.Tag.Get("json") != "-", f.Tag.Get("clone")
		isWanted := tag == "keep" || isSerialized && tag != "drop"
		if f.IsExported() && isWanted {
			fields = append(fields, clonedField{i, isSerialized})
		}
	}
	clonedFields.Store(t, fields)
	return fields
}
