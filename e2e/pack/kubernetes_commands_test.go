package pack

import (
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

// Without --reuse-values, an upgrade keeps only the values in its file, so that must be a saved copy of them all.
func TestPackCommands_KeepHelmValues(t *testing.T) {
	t.Parallel()
	for _, c := range plainCommands(t) {
		command := zlogtest.OneLine(c.command)
		keepsValues := zlogtest.Matches(`reuse-values|-f (release|saved)-values\.yaml`, command)
		if zlogtest.Matches(`helm [^&;|]*upgrade`, command) && !keepsValues {
			t.Errorf("%s: %s drops the release's values", c.ruleID, command)
		}
	}
}

// A pod that waits for a line must not be given a file, whose first line it would swallow.
func TestPackCommands_TemporaryPodWaitsForInput(t *testing.T) {
	t.Parallel()
	kubernetes := posixInstallations(zlogtest.Rules(t), "ziti-router-7d9c6bb5f4-x2x9k")["kubernetes"]
	for script, waits := range map[string]bool{
		"@in-data ls": true, "@in-identities ls": true, "@move-data raft": true, "@test-port ctrl1 1280": true,
		"@in-data tee x < backup.db": false, "@in-identities tee x < identity.json": false,
	} {
		got, _ := kubernetes.Command(script, "v1.6.8")
		if !strings.Contains(got, " run ") || strings.Contains(got, "read -r _") != waits || strings.Contains(got, "echo |") != waits {
			t.Errorf("%s becomes %s", script, got)
		}
	}
}
