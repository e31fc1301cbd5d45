package report

import (
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestFollowUp_QuotesTheHeadlineOfAResolvedFinding(t *testing.T) {
	f := &diagnosis.FollowUp{Findings: []diagnosis.FollowUpFinding{
		{Title: "a is down", Status: diagnosis.Fixed}, {Title: "b is down", Status: diagnosis.StillPresent},
	}}
	var out strings.Builder
	if err := FollowUp(&out, f, &diagnosis.Result{}, TextOptions{}); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{`Resolved: the earlier finding "a is down"`, "Still present: b is down"} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("no %q in:\n%s", want, &out)
		}
	}
}
