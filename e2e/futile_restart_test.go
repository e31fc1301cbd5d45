package e2e

import (
	"strings"
	"testing"
)

func TestFutileRestart_NewTerminatorDoesNotRepairBackend(t *testing.T) {
	t.Parallel()
	logs := rowFixture{Logs: map[string][]string{
		"gw": {
			"08:50 tunneler-starts gw er1", "08:50:01 hosts wiki", "09:00..09:20/20s backend-fails wiki connection_timed_out",
			"09:20:10 tunneler-stops", "09:20:13 tunneler-starts gw er1", "09:20:14 hosts wiki",
		},
		"anna": {
			"08:50 tunneler-starts anna er1", "09:20:11 no-terminator wiki", "09:20:25 tunneler-runs",
			"09:00..09:20/20s dial-fails wiki failed_to_establish_connection_with_terminator_(rejected_by_application)",
		},
		"ctrl1": {"08:50 router-accepted er1", "09:20:11 circuit-fails wiki", "09:20:15 terminator-created er1 wiki"},
	}}
	got := listFaults(diagnoseFiles(t, logs.files(t, readRowFile[string](t, "messages"))))
	if len(got) != 1 || !strings.HasPrefix(got[0], "ongoing 09:00") {
		t.Errorf("got %q, want one ongoing incident", got)
	}
}
