package diagnosis

import "testing"

func TestRestoreLineNumbers(t *testing.T) {
	r := Result{
		Sources:      []Source{{Name: "a", ReversedLines: 10}, {Name: "b"}},
		Diagnoses:    []Diagnosis{{Evidence: []Evidence{{Source: "a", Line: 1}, {Source: "b", Line: 1}}}},
		Events:       []Moment{{Source: "a", Line: 10}},
		Unrecognized: []Unknown{{Source: "a", Line: 4}},
	}
	r.RestoreLineNumbers()
	if e := r.Diagnoses[0].Evidence; e[0].Line != 10 || e[1].Line != 1 || r.Events[0].Line != 1 || r.Unrecognized[0].Line != 7 {
		t.Errorf("%+v", r)
	}
}
