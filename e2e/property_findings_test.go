package e2e

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
)

// describeDecision returns what was decided about some logs, without any wording: the verdict, and a line for each
// finding with its ID, role, cause, status, start and confidence.
func describeDecision(r *diagnosis.Result) string {
	lines := []string{string(r.Verdict)}
	for _, d := range r.Diagnoses {
		role, start := string(d.Role), "-"
		if d.ExplainedBy != "" {
			role += " of " + d.ExplainedBy
		}
		if !d.From.IsZero() {
			start = d.From.UTC().Format("01-02T15:04:05")
		}
		lines = append(lines, fmt.Sprintf("  %s: %s, %s, from %s, %s", d.ID, role, d.Status, start, d.Confidence))
	}
	return strings.Join(lines, "\n") + "\n"
}

func TestFindings_Golden(t *testing.T) {
	t.Parallel()
	var got strings.Builder
	for _, dir := range fixtureDirs(t) {
		fmt.Fprintf(&got, "%s: %s", filepath.ToSlash(dir), describeDecision(zlogtest.DiagnoseFixture(t, dir)))
	}
	checkGolden(t, "e2e/testdata/findings.golden", got.String())
}
