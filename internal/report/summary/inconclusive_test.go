package summary

import (
	"strings"
	"testing"

	"zlog/internal/diagnosis"
)

// TestWhyAnUnknownErrorFailedIsTold: its words are new, and what they end with is not.
func TestWhyAnUnknownErrorFailedIsTold(t *testing.T) {
	r := &diagnosis.Result{Verdict: diagnosis.NotAssessable, Sources: []diagnosis.Source{{Name: "a.log", Lines: 3, Events: 3, Format: "pfxlog-json"}}, Unrecognised: []diagnosis.Unknown{
		{Level: "error", Count: 2, Source: "a.log", Line: 2, Text: "could not push the ledger: connection refused", Because: "nothing listens on that port"},
		{Level: "warning", Count: 1, Source: "a.log", Line: 3, Text: "no route to host", Because: "no way leads there"},
	}}
	a := Of(r)
	if !strings.Contains(a.Why, "nothing listens on that port") || strings.Contains(a.Why, "no way leads there") {
		t.Errorf("%q: %q", a.Head, a.Why)
	}
}
