package diagnosis

import (
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"
)

func TestClone_KeepsWhatRenderingNeeds(t *testing.T) {
	r := &Result{Sources: []Source{{Host: "secret"}}, Diagnoses: []Diagnosis{{
		Evidence: []Evidence{{Message: 7}}, Remediation: []Step{{Purpose: "Reset it.", ReadOnly: true}},
		SharedTitle: "Refresh failed",
	}}}
	c := r.Clone()
	if d := c.Diagnoses[0]; d.Evidence[0].Message != 7 || !reflect.DeepEqual(d.Remediation[0], r.Diagnoses[0].Remediation[0]) {
		t.Errorf("got %+v", d)
	}
	if got := c.Diagnoses[0].TitleOfAll(); got != "Refresh failed" {
		t.Errorf("the title of all occurrences is %q", got)
	}
	if c.Diagnoses[0].Evidence[0].Line = 1; r.Diagnoses[0].Evidence[0].Line != 0 || c.Sources[0].Host != "" {
		t.Error("the copy shares memory with the original, or has its host")
	}
}

func TestClone_EveryHiddenFieldDeclaresItself(t *testing.T) {
	seen := map[reflect.Type]bool{}
	var check func(typ reflect.Type, path string, isHidden bool)
	check = func(typ reflect.Type, path string, isHidden bool) {
		switch kind := typ.Kind(); {
		case isHidden && (kind == reflect.Pointer || kind == reflect.Map || kind == reflect.Interface):
			t.Errorf("%s: a clone would share this %s with the original", path, kind)
		case kind == reflect.Pointer, kind == reflect.Slice, kind == reflect.Map:
			check(typ.Elem(), path, isHidden)
		case kind == reflect.Struct && !seen[typ]:
			seen[typ] = !isHidden
			for f := range typ.Fields() {
				name, tag, isSerialized := typ.Name()+"."+f.Name, f.Tag.Get("clone"), f.Tag.Get("json") != "-"
				switch {
				case !f.IsExported() && typ != reflect.TypeFor[time.Time]():
					t.Errorf("%s: a clone loses an unexported field", name)
				case !isSerialized && tag != "keep" && tag != "drop":
					t.Errorf(`%s: add the tag clone:"keep" or clone:"drop"`, name)
				case isSerialized && !isHidden && tag != "":
					t.Errorf("%s: a serialized field is always copied", name)
				case f.IsExported() && tag != "drop":
					check(f.Type, name, isHidden || !isSerialized)
				}
			}
		}
	}
	check(reflect.TypeFor[Result](), "Result", false)
}

func TestClone_LeavesOutPrivateValues(t *testing.T) {
	const private = "kowalczyk"
	r := &Result{
		Sources: []Source{{
			Streams: []Stream{{Dump: DumpEnds{Latest: private}}}, Pods: []PodLines{{Pod: private}},
			Listings: []Listing{{Namespace: private}}, Lost: []string{"gap"},
		}},
		Diagnoses: []Diagnosis{{Remediation: []Step{{
			PartsCommand: private, RunOn: RunOn{Hosts: []string{private}}, Script: private,
		}}}},
	}

	c := r.Clone()
	c.Sources[0].Lost[0] = "changed"

	if text := fmt.Sprintf("%+v", *c); strings.Contains(text, private) || r.Sources[0].Lost[0] != "gap" {
		t.Errorf("the copy has a private value, or shares memory with the original: %s", text)
	}
}

func TestClone_KeepsInconclusiveAnswer(t *testing.T) {
	part := Step{Level: 1}
	r := &Result{
		Excerpt:      &Excerpt{Routine: true},
		Inconclusive: []Diagnosis{{Interpreted: true, Remediation: []Step{{}, part}}},
	}

	c := r.Clone()
	if d := c.Inconclusive[0]; !c.Excerpt.Routine || !d.Interpreted || d.Remediation[1].Level != 1 {
		t.Errorf("got %+v and %+v", c.Excerpt, d)
	}
}
