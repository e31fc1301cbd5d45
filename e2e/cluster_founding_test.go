package e2e

import (
	"path/filepath"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
)

// The cases are runs of lab/raft in which separately bootstrapped controllers are joined.
// says is the advice on whose data to keep.
func TestCluster_SeparateBootstraps(t *testing.T) {
	t.Parallel()
	const joined = "two-bootstrapped-clusters-joined"
	for _, x := range []struct{ name, want, says string }{
		{"mismatch-rejected", "cluster-id-mismatch ongoing", "keep ctrl2's data"},
		{"mismatch-repaired", "cluster-id-mismatch over", ""},
		{"joined-never-reset", joined + " ongoing", "keep ctrl1's data, because it had more writes"},
		{"joined-repaired", joined + " over", ""},
		{"joined-three", joined + " ongoing", "do not show whose data to keep"},
		{"joined-without-leader", joined + " ongoing", ""},
	} {
		r := zlogtest.Diagnose(t, "", filepath.Join("testdata", "founding", x.name))
		if got := incidentsOf(r); got != x.want || !strings.Contains(r.Diagnoses[0].Summary, x.says) {
			t.Errorf("%s: %s: %s\nwant %s: %s", x.name, got, r.Diagnoses[0].Summary, x.want, x.says)
		}
		for _, d := range r.Diagnoses {
			if d.Status == diagnosis.Ongoing && strings.HasSuffix(x.want, "over") {
				t.Errorf("%s: %s outlasts the reset", x.name, d.ID)
			}
			for _, step := range d.Remediation {
				if strings.Contains(step.Machine, "{") {
					t.Errorf("%s: a step runs on %q", x.name, step.Machine)
				}
			}
		}
	}
}
