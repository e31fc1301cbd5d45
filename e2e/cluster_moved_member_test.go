package e2e

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
)

var clusterCommand = regexp.MustCompile(`ziti agent cluster ([a-z-]+)(?:.* (--voter=\S+))?`)

// OpenZiti removes a member before it adds it again, and adds a voter by default. The logs are simulated.
func TestMovedMember_StepsSpareLeaderAndKeepSuffrage(t *testing.T) {
	t.Parallel()
	for dir, want := range map[string]string{
		"e2e/testdata/moved/leader-of-three": "transfer-leadership, list, add --voter=true",
		"e2e/testdata/moved/leader-of-two":   "", // the other voter cannot be elected
		"e2e/testdata/moved/non-voter":       "add --voter=false",
		"testdata/raft/not-listening":        "add --voter=false",
		"testdata/raft/moved":                "list, add --voter=true",
	} {
		d := zlogtest.Diagnose(t, "", dir).Diagnoses[0]
		var later []diagnosis.Step
		if i := zlogtest.StepWith(d.Remediation, "later, first start or add voters"); i >= 0 {
			later = zlogtest.PartsOf(d.Remediation, d.Remediation[i].Number)
			zlogtest.CheckText(t, zlogtest.StepsText(later), `a majority of the voters runs without it.*while the controller leads.*cluster add `, "")
		}

		var got []string
		for _, step := range d.Remediation {
			isLater := slices.ContainsFunc(later, func(part diagnosis.Step) bool { return part.Number == step.Number })
			if step.Purpose == diagnosis.ToConfirm || isLater {
				continue
			}
			for _, m := range clusterCommand.FindAllStringSubmatch(step.Command, -1) {
				got = append(got, strings.TrimSpace(m[1]+" "+m[2]))
			}
		}
		if d.ID != "advertise-address-changed" || len(d.Remediation) == 0 || strings.Join(got, ", ") != want {
			t.Errorf("%s: %s with the commands %q, want %q", dir, d.ID, got, want)
		}
	}
}
