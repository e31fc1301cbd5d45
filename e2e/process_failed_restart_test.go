package e2e

import (
	"strings"
	"testing"

	"zlog/internal/pipeline/analysistest"
)

// Starting the controller is the first step for a silent exit, but it is futile once a restart has failed.
func TestSilentExit_YieldsToFailedRestart(t *testing.T) {
	t.Parallel()
	const killed = "ctrl1: 08:00 controller-starts ctrl1, 08:18 applies 40 UpdateTerminatorCmd, 08:19 applies 41 UpdateTerminatorCmd, 08:25 controller-starts ctrl1"
	for next, want := range map[string]string{
		"08:25:01 fatal":                "unknown-error",
		"08:25:01 controller-lacks-san": "certificate-hostname-mismatch",
		"08:26 applies 42 UpdateTerminatorCmd, 08:40 applies 43 UpdateTerminatorCmd": "killed-without-trace",
	} {
		lead := diagnoseFiles(t, analysistest.Files(t, killed+", "+next)).Diagnoses[0]
		if !strings.HasPrefix(lead.ID, want) || lead.Past() != (want == "killed-without-trace") {
			t.Errorf("%s: %s leads with status %q, want %s", next, lead.ID, lead.Status, want)
		}
	}
}
