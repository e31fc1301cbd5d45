package diagnosis_test

import (
	"reflect"
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestForPrograms_ChangesNoLogText(t *testing.T) {
	finding := func(name string) diagnosis.Diagnosis {
		return diagnosis.Diagnosis{
			Summary: name + " stopped.", Nodes: []string{name}, Impact: &diagnosis.Impact{Services: []string{marked("out†")}},
			Evidence: []diagnosis.Evidence{{Node: name, Source: marked("out†.txt"), Text: marked("out† of memory")}},
		}
	}
	d := finding(marked("out†"))

	if got := diagnosis.ForPrograms[any](&d); !reflect.DeepEqual(*got.(*diagnosis.Diagnosis), finding("out")) {
		t.Errorf("got %+v", got)
	}
	if !reflect.DeepEqual(d, finding(marked("out†"))) {
		t.Errorf("the original changed: %+v", d)
	}
}

func TestReplaceMarked_LeavesNewNamesAndWords(t *testing.T) {
	r := &diagnosis.Result{Diagnoses: []diagnosis.Diagnosis{{Summary: marked("1† and node-1† lost 1 link before†.")}}}

	r.ReplaceMarked(map[string]string{marked("1†"): marked("node-2†"), marked("before†"): marked("node-1†")})

	if got := r.Diagnoses[0].Summary; got != marked("node-2† and node-1† lost 1 link node-1†.") {
		t.Errorf("got %q", got)
	}
}
