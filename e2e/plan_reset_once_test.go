package e2e

import (
	"path/filepath"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
)

func TestOperations_NoControllerIsResetTwice(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"add-initialized-cluster-id", "add-initialized-other-root", "add-joiner-initialized"} {
		for _, d := range zlogtest.Diagnose(t, "", filepath.Join("testdata", "membership", name)).Diagnoses {
			resets := map[string]string{} // the number of the step or choice, by member
			for _, st := range d.Remediation {
				if st.Impact != diagnosis.ImpactReset {
					continue
				}

				number, _, _ := strings.Cut(st.Number, ".")
				number = strings.TrimRight(number, "abc")
				if earlier := resets[st.Member]; earlier != "" && earlier != number {
					t.Errorf("%s, %s: steps %s and %s both reset %s", name, d.ID, earlier, number, st.Member)
				}
				resets[st.Member] = number
			}

			if d.ID == "cluster-join-failed" && strings.Count(planOf(&d), "zlog compare ") != 1 {
				t.Errorf("%s: the data is not compared exactly once:\n%s", name, planOf(&d))
			}
			if d.ID == "cluster-id-mismatch" && len(resets) != 2 {
				t.Errorf("%s: the plan can reset %v, want either controller", name, resets)
			}
		}
	}
}
