package restarts_test

import (
	"fmt"
	"testing"

	"zlog/internal/model/history/historytest"
)

func TestKilled_NotReportedAfterSnapshotRestore(t *testing.T) {
	for applied, want := range map[string]string{"ctrl1 5 snapshot-applied": "ctrl1", "ctrl1 18 snapshot-applied": ""} {
		lines := []string{"ctrl1 0 started id=ctrl1", "ctrl2 0 started id=ctrl2", applied, "ctrl1 22 noise", "ctrl2 2 peer-connected peer=ctrl1",
			"ctrl2 22.1 peer-disconnected peer=ctrl1", "ctrl2 27 unreachable peer=ctrl1 why=refused", "ctrl2 40 noise"}
		if got := historytest.FactNodes(historytest.Build(lines...), "killed"); got != want {
			t.Errorf("%s, and it does not come back: killed %q, want %q", applied, got, want)
		}
		if got := historytest.FactNodes(historytest.Build(append(lines, "ctrl1 30 started id=ctrl1")...), "killed"); got != want {
			t.Errorf("%s, and it comes back: killed %q, want %q", applied, got, want)
		}
	}
}

// A controller that was added with a wrong address refuses connections there while it runs.
func TestKilled_NotReportedIfNeverReachable(t *testing.T) {
	for contact, want := range map[string]string{"ctrl2 2 peer-connected peer=ctrl1": "ctrl1", "ctrl2 2 noise": ""} {
		s := historytest.Build("ctrl1 0 started id=ctrl1", "ctrl2 0 started id=ctrl2", contact, "ctrl1 22 noise",
			"ctrl2 27 unreachable peer=ctrl1 why=refused", "ctrl2 40 noise")
		if got := historytest.FactNodes(s, "killed"); got != want {
			t.Errorf("%s: killed %q, want %q", contact, got, want)
		}
	}
}

// Peers lose contact within milliseconds of a killed process's last line. A peer that died at the same time logs
// nothing.
func TestKilled_PeerLosesContactAfterLastLine(t *testing.T) {
	for lost, want := range map[string]string{"22.09": "ctrl1", "22.3": "ctrl1", "": ""} {
		var lines []string
		for i := range 5 { // entries that align the clocks
			lines = append(lines, fmt.Sprintf("ctrl1 %d applied index=%d type=x", 3+i, 3+i), fmt.Sprintf("ctrl2 %d applied index=%d type=x", 3+i, 3+i),
				fmt.Sprintf("ctrl3 %d applied index=%d type=x", 3+i, 3+i))
		}
		lines = append([]string{"ctrl3 0 started id=ctrl3", "ctrl3 2 peer-connected peer=ctrl1", "ctrl3 22 noise", "ctrl1 0 started id=ctrl1", "ctrl2 0 started id=ctrl2", "ctrl2 2 peer-connected peer=ctrl1"}, append(lines, "ctrl1 22 noise")...)
		if lost != "" {
			lines = append(lines, "ctrl2 "+lost+" peer-disconnected peer=ctrl1", "ctrl2 41 peer-connected peer=ctrl1")
		}
		if got := historytest.FactNodes(historytest.Build(append(lines, "ctrl1 40 started id=ctrl1", "ctrl1 40.1 storage-opened", "ctrl1 50 noise", "ctrl2 50 noise")...), "killed"); got != want {
			t.Errorf("lost at %q: killed %q, want %q", lost, got, want)
		}
	}
}

func TestReturned_RouterRestartsCleanly(t *testing.T) {
	for name, c := range map[string]struct {
		lines []string
		want  string
	}{
		"stopped and started":       {[]string{"er 0 router-starting", "er 9 router-stopping", "er 12 router-starting", "er 12.1 router-starting", "er 20 noise"}, "er"},
		"did not start again":       {[]string{"er 0 router-starting", "er 9 router-stopping", "er 9.1 noise"}, ""},
		"exited without a shutdown": {[]string{"er 0 router-starting", "er 9 noise", "er 12 router-starting"}, ""},
		"in a controller's process": {[]string{"er 0 started id=er", "er 1 router-starting", "er 9 router-stopping", "er 9.1 stopped", "er 12 started id=er", "er 13 router-starting"}, ""},
		"starts after a controller": {[]string{"er 0 started id=er", "er 1 router-starting", "er 90 noise"}, ""},
	} {
		s := historytest.Build(c.lines...)
		if got := historytest.FactNodes(s, "returned"); got != c.want {
			t.Errorf("%s: returned on %q, want %q", name, got, c.want)
		}
		if got := historytest.FactNodes(s, "killed"); got != "" {
			t.Errorf("%s: killed on %q", name, got)
		}
		if n := s.Nodes[0]; n.HasController && n.Lifetimes[0].Start == nil || name == "starts after a controller" && len(n.Lifetimes) != 1 {
			t.Errorf("%s: %d runs", name, len(n.Lifetimes))
		}
	}
}
