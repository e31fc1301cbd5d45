package summary

import (
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestLinkConsequences_PrefersTheFindingThatNamesTheEffect(t *testing.T) {
	r := &diagnosis.Result{Diagnoses: []diagnosis.Diagnosis{
		{ID: "down", Role: diagnosis.RootCause, Severity: diagnosis.Error},
		{ID: "down", Role: diagnosis.RootCause, Severity: diagnosis.Error, Explains: []string{"dial"}},
		{ID: "dial", Role: diagnosis.Consequence, ExplainedBy: "down"},
		{ID: "loop", Role: diagnosis.Consequence, ExplainedBy: "loop"},
	}}
	if got := LinkConsequences(r); len(got) != 1 || got[&r.Diagnoses[2]] != &r.Diagnoses[1] {
		t.Errorf("got %v, want only dial, caused by the second finding", got)
	}
}
