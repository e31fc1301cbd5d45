package diagnosis

import (
	"reflect"
	"testing"
)

func TestTextOf_EveryStringDeclaresItsKind(t *testing.T) {
	seen := map[reflect.Type]bool{}
	var check func(owner reflect.Type)
	check = func(owner reflect.Type) {
		seen[owner] = true
		for f := range owner.Fields() {
			elem := f.Type
			for elem.Kind() == reflect.Pointer || elem.Kind() == reflect.Slice || elem.Kind() == reflect.Array {
				elem = elem.Elem()
			}

			_, _, isDeclared := TextOf(f)
			switch {
			case !f.IsExported():
			case elem.Kind() == reflect.Map || elem.Kind() == reflect.Interface:
				t.Errorf("%s.%s: the views cannot replace the names in a %s", owner.Name(), f.Name, elem.Kind())
			case elem == reflect.TypeFor[string]() && !isDeclared:
				t.Errorf(`%s.%s: add a tag such as text:"prose"; see TextKind`, owner.Name(), f.Name)
			case elem.Kind() == reflect.Struct && !seen[elem] && f.Tag.Get("clone") != "drop":
				check(elem)
			}
		}
	}

	for _, document := range []any{Result{}, Dial{}, NodeState{}, FollowUp{}, Preflight{}, Entity{}, Subject{}} {
		check(reflect.TypeOf(document))
	}
}
