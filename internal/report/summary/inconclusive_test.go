package summary

import (
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestOf_UnknownErrorNamesItsReason(t *testing.T) {
	r := &diagnosis.Result{Verdict: diagnosis.NotAssessable, Reason: diagnosis.UnknownErrors, Sources: []diagnosis.Source{{Name: "a.log", Lines: 3, Events: 3, Format: "pfxlog-json"}}, Unrecognized: []diagnosis.Unknown{
		{Level: "error", Count: 2, Source: "a.log", Line: 2, Text: "could not push the ledger: connection refused", Because: "connection refused"},
		{Level: "warning", Count: 1, Source: "a.log", Line: 3, Text: "no route to host", Because: "no route to host"},
	}}
	a := ForResult(r)
	if !strings.Contains(a.Headline, "connection refused") {
		t.Errorf("%q: %q", a.Headline, a.Explanation)
	}
}

func TestInputProblem_EvidenceDoesNotCountAsUnparsed(t *testing.T) {
	r := &diagnosis.Result{Sources: []diagnosis.Source{
		{Name: "ctrl1.log", Format: "pfxlog-json", Lines: 12, Events: 12},
		{Name: "ctrl1.pem", Format: "certificates", Evidence: true, Lines: 120, Events: 1, Continuation: 119},
	}}
	if headline, _ := inputProblem(r); headline != "" {
		t.Errorf("headline = %q, want none", headline)
	}
}
