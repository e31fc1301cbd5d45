package tui

import (
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

// The index can be complete long before the analysis.
func TestHeadline_IsPreliminaryUntilAllIsAnalyzed(t *testing.T) {
	for _, r := range []diagnosis.Result{
		{Verdict: diagnosis.Healthy},
		{Verdict: diagnosis.Problem, Diagnoses: []diagnosis.Diagnosis{findingAt("a", "", 1, 5)}},
	} {
		s := newTestScreen(t, 80, 24)
		preview := r
		s.send(updateMsg{ok: true, update: Update{Result: &preview, Share: 0.25}})
		if top, _, _ := strings.Cut(s.text(), "\n"); !strings.Contains(top, "Preliminary: ") || strings.Contains(top, "✔") {
			t.Errorf("the preview has the headline %q", top)
		}

		s.send(updateMsg{ok: true, update: Update{Result: &r, Share: 1}})
		if strings.Contains(s.text(), "Preliminary") {
			t.Errorf("the final answer is marked:\n%s", s.text())
		}
	}
}
