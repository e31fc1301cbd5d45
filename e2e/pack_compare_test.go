package e2e

import (
	"strings"
	"testing"

	"zlog/rules"
)

// In the chart, a clustered controller's agent listens only on TCP.
func TestRecipes_ReachTheAgentInKubernetes(t *testing.T) {
	t.Parallel()
	pack := builtInPack(t)
	in, _ := pack.InstallationDetector().ByID("kubernetes")
	for _, r := range pack.Recipes() {
		p := pack.Procedure(r, rules.Target{Version: "2.0.3", Installation: in})
		requires := strings.Join(p.Requires, "\n")
		checkText(t, requires, "", "`ziti agent \\w")
		for _, st := range append(p.Setup, p.Steps...) {
			if matchesPattern(`ziti agent (cluster|controller)`, st.Command) && !strings.Contains(st.Command+requires, "--app-addr") {
				t.Errorf("%s: %s", r.ID, st.Command)
			}
		}
	}
}

func TestRecovery_AcceptsBackupFromBeforeTheDowngrade(t *testing.T) {
	t.Parallel()
	const older, newer = `the running version or an older one`, `2.0.2 can read a backup from 2.0.3`
	checkText(t, stepsText(recipeBranch(t, "recipe-recover-without-quorum", "2.0.3", "docker")), newer, older)
	checkText(t, stepsText(recipeBranch(t, "recipe-recover-without-quorum", "2.0.2", "docker")), older, newer)
	checkText(t, stepsText(recipeBranch(t, "recipe-restore-cluster", "2.0.3", "docker")), older, newer)
}
