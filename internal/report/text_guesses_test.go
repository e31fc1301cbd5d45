package report

import (
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestText_ObservedFaultKeepsItsFirstCause(t *testing.T) {
	for kind, want := range map[diagnosis.ArgumentKind]bool{diagnosis.Observed: true, diagnosis.Supported: false} {
		d := newFinding("lost", diagnosis.Ongoing, 0)
		d.Fault, d.Reasoning = "lost-together", []diagnosis.Argument{{Kind: kind}}
		d.Alternatives = []diagnosis.AlternativeCause{{Cause: "The path failed.", Check: "test the port."}}
		d.Remediation = []diagnosis.Step{{Do: strings.Repeat("Fill the screen. ", 200)}}
		r := &diagnosis.Result{Verdict: diagnosis.Problem, Diagnoses: []diagnosis.Diagnosis{d}}
		if got := renderText(t, r, TextOptions{}); strings.Contains(got, "Check: test the port.") != want {
			t.Errorf("%s: got:\n%s", kind, got)
		}
	}
}
