package pack

import (
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/rules"
)

// In the chart, a clustered controller's agent listens only on TCP.
func TestRecipes_ReachTheAgentInKubernetes(t *testing.T) {
	t.Parallel()
	pack := zlogtest.Rules(t)
	in, _ := pack.InstallationDetector().ByID("kubernetes")
	for _, r := range pack.Recipes() {
		if strings.Contains(r.Title, "a standalone controller") {
			continue
		}

		p := pack.Procedure(r, rules.Target{Version: "2.0.3", Installation: in})
		requires := strings.Join(p.Requires, "\n")
		zlogtest.CheckText(t, requires, "", "`ziti agent \\w")
		for _, st := range append(p.Setup, p.Steps...) {
			if zlogtest.Matches(`ziti agent (cluster|controller)`, st.Command) && !strings.Contains(st.Command+requires, "--app-addr") {
				t.Errorf("%s: %s", r.ID, st.Command)
			}
		}
	}
}

func TestRecovery_AcceptsBackupFromBeforeTheDowngrade(t *testing.T) {
	t.Parallel()
	const older, newer = `the running version or an older one`, `2.0.2 can read a backup from any 2.0 release`
	zlogtest.CheckText(t, zlogtest.StepsText(recipeBranch(t, "recipe-recover-without-quorum", "2.0.3", "docker")), newer, older)
	zlogtest.CheckText(t, zlogtest.StepsText(recipeBranch(t, "recipe-recover-without-quorum", "2.0.2", "docker")), older, newer)
	zlogtest.CheckText(t, zlogtest.StepsText(recipeBranch(t, "recipe-restore-cluster", "2.0.3", "docker")), older, newer)
}
