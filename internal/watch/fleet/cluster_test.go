package fleet

import (
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestCluster_LeadsWithCurrentIncident(t *testing.T) {
	c := newCluster("east")
	c.summarize(&diagnosis.Result{Verdict: diagnosis.Problem, Diagnoses: []diagnosis.Diagnosis{
		{ID: "old", Title: "Old", Role: diagnosis.RootCause, Severity: diagnosis.Critical, Status: diagnosis.Resolved},
		{ID: "new", Title: "New", Role: diagnosis.Contributing, Severity: diagnosis.Error, Status: diagnosis.Ongoing},
	}})
	if c.RootCause != "new" || c.Headline != "New" || c.Severity != diagnosis.Error {
		t.Errorf("root cause %q, headline %q, severity %q; want the ongoing finding", c.RootCause, c.Headline, c.Severity)
	}
}
