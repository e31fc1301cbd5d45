package cmd

import (
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestSelectFinding_KeepsConsequences(t *testing.T) {
	t.Parallel()
	made := func() *diagnosis.Result {
		d := func(id string, role diagnosis.Role, by string) diagnosis.Diagnosis {
			return diagnosis.Diagnosis{ID: id, Role: role, Severity: diagnosis.Error, ExplainedBy: by}
		}
		return &diagnosis.Result{Verdict: diagnosis.Problem, Diagnoses: []diagnosis.Diagnosis{d("a", diagnosis.RootCause, ""), d("b", diagnosis.RootCause, ""),
			d("a1", diagnosis.Consequence, "a"), d("b1", diagnosis.Consequence, "b")}}
	}
	for n, want := range []string{"a b a1 b1 ", "a a1 ", "b b1 "} {
		r, got := made(), ""
		if err := selectFinding(r, n); err != nil {
			t.Fatal(err)
		}
		for _, d := range r.Diagnoses {
			got += d.ID + " "
		}
		if got != want {
			t.Errorf("finding %d: %s, want %s", n, got, want)
		}
	}
	if err := selectFinding(made(), 3); err == nil || err.Error() != "--finding 3: the report has 2 findings" {
		t.Error(err)
	}
}
