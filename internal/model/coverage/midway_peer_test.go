package coverage_test

import (
	"slices"
	"testing"

	"zlog/internal/pipeline/logtest"
)

// The peer's log begins after it connected, so only its disconnect shows that the two were connected.
func TestKilled_NotReportedIfMidwayPeerShowsMoreEntries(t *testing.T) {
	const lost = "noise@ctrl2 14s; peer-disconnected@ctrl1 30s peer=ctrl2; unreachable@ctrl1 31s peer=ctrl2 why=refused; noise@ctrl1 90s"
	for _, x := range []struct {
		name, then, killed string
		lastIndex          int
	}{
		{"it lacks entries and restarts", "started@ctrl2 60s id=ctrl2; storage-opened@ctrl2 61s", "", 9},
		{"it has them and restarts", "started@ctrl2 60s id=ctrl2; storage-opened@ctrl2 61s", "ctrl2", 14},
		{"it lacks entries and stays down", "noise@ctrl1 91s", "", 9},
		{"it has them and stays down", "noise@ctrl1 91s", "ctrl2", 14},
	} {
		s := logtest.Build(slices.Concat(logtest.AppliedLines("ctrl1", 10, 5, 14),
			logtest.AppliedLines("ctrl2", 10, 5, x.lastIndex), []string{lost, x.then})...)
		if got := logtest.FactNodes(s, "killed"); got != x.killed {
			t.Errorf("%s: killed %q, want %q", x.name, got, x.killed)
		}
	}
}
