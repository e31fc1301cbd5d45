package report

import (
	"regexp"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestIssue_LeadsWithItsIncident(t *testing.T) {
	r := &diagnosis.Result{Verdict: diagnosis.Problem}
	for _, name := range []string{"wiki", "crm"} {
		r.Diagnoses = append(r.Diagnoses, diagnosis.Diagnosis{
			ID: name, Headline: "Dials to " + name + " failed", Summary: strings.Repeat("The cause is long. ", 50),
			Severity: diagnosis.Error, Role: diagnosis.RootCause, Status: diagnosis.Resolved,
			Evidence: []diagnosis.Evidence{
				{Source: "a.log", Line: 1, Signature: "a", Text: "an echo", Key: true},
				{Source: "a.log", Line: 2, Signature: "b", Text: "the proof", Note: "decides"},
			},
		})
		r.Crashes = append(r.Crashes, diagnosis.Crash{
			Node: name, Kind: diagnosis.Crashed, Text: strings.Repeat("boom ", 50), Source: "b.log", Line: 1,
		})
	}
	var post, quiet strings.Builder
	if err := Issue(&post, Page{Result: r}, "t.zip", 1, &diagnosis.Manifest{}); err != nil {
		t.Fatal(err)
	}
	want := regexp.MustCompile(`(?s)^## 🟡 Dials to wiki failed\n.*wiki crashed.*crm crashed.*the proof.*an echo`)
	if !want.MatchString(post.String()) {
		t.Error(post.String())
	}
	if err := Text(&quiet, r, TextOptions{Quiet: true}); err != nil || !strings.Contains(quiet.String(), "wiki") {
		t.Errorf("the quiet answer is %q, %v", quiet.String(), err)
	}
}
