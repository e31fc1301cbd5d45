package fleet

import (
	"testing"

	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
)

func TestCluster_LeadsWithCurrentIncident(t *testing.T) {
	c := newCluster("east")
	c.summarize(&diagnosis.Result{Verdict: diagnosis.Problem, Diagnoses: []diagnosis.Diagnosis{
		{ID: "old", Title: "Old", Role: diagnosis.RootCause, Severity: diagnosis.Critical, Status: diagnosis.Resolved},
		{ID: "new", Title: "New", Role: diagnosis.Contributing, Severity: diagnosis.Error, Status: diagnosis.Ongoing},
	}}, timefmt.UTC)
	if c.RootCause != "new" || c.Headline != "New" || c.Severity != diagnosis.Error {
		t.Errorf("root cause %q, headline %q, severity %q; want the ongoing finding", c.RootCause, c.Headline, c.Severity)
	}
}

func TestCluster_HasDisplayNamesOnlyInSentences(t *testing.T) {
	const id = "hub-ctrl-plane-client-identity"
	c := newCluster("east")
	c.summarize(&diagnosis.Result{
		Verdict: diagnosis.Problem,
		Nodes:   []diagnosis.Node{{Name: id, ID: id}},
		Diagnoses: []diagnosis.Diagnosis{{
			ID: "full", Headline: id + " is full", Role: diagnosis.RootCause, Severity: diagnosis.Error,
			Status: diagnosis.Ongoing, Nodes: []string{id},
		}},
	}, timefmt.UTC)
	if c.Headline != "hub is full" || len(c.Nodes) != 1 || c.Nodes[0] != id {
		t.Errorf("headline %q, nodes %q", c.Headline, c.Nodes)
	}
}
