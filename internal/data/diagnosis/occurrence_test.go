package diagnosis

import (
	"slices"
	"testing"
)

func TestIncidents_SplitsCurrentFromEarlier(t *testing.T) {
	r := Result{Diagnoses: []Diagnosis{
		{ID: "ongoing", Role: RootCause, Severity: Error, Status: Ongoing},
		{ID: "over", Role: Contributing, Severity: Error, Status: Resolved},
		{ID: "stale", Role: Contributing, Severity: Warning, Status: UnknownStatus, Stale: true},
		{ID: "effect", Role: Consequence, Severity: Error, Status: Ongoing, ExplainedBy: "ongoing"},
		{ID: "orphan", Role: Consequence, Severity: Error, Status: Ongoing, ExplainedBy: "filtered-out"},
		{ID: "restart", Role: Transient, Severity: Info, Status: Resolved},
	}}
	ids := func(ds []*Diagnosis) (out []string) {
		for _, d := range ds {
			out = append(out, d.ID)
		}
		return out
	}
	current, earlier := r.Incidents()
	if want := []string{"ongoing", "orphan"}; !slices.Equal(ids(current), want) {
		t.Errorf("current = %v, want %v", ids(current), want)
	}
	if want := []string{"over", "stale"}; !slices.Equal(ids(earlier), want) {
		t.Errorf("earlier = %v, want %v", ids(earlier), want)
	}
}
