package restarts_test

import (
	"fmt"
	"testing"

	"zlog/internal/pipeline/logtest"
)

func TestKilled_NotReportedAfterSnapshotRestore(t *testing.T) {
	for applied, want := range map[string]string{"snapshot-applied@ctrl1 5s": "ctrl1", "snapshot-applied@ctrl1 18s": ""} {
		lines := []string{"started@ctrl1 0s id=ctrl1", "started@ctrl2 0s id=ctrl2", applied, "noise@ctrl1 22s", "peer-connected@ctrl2 2s peer=ctrl1",
			"peer-disconnected@ctrl2 22.1s peer=ctrl1", "unreachable@ctrl2 27s peer=ctrl1 why=refused", "noise@ctrl2 40s"}
		if got := logtest.FactNodes(logtest.Build(lines...), "killed"); got != want {
			t.Errorf("%s, and it does not come back: killed %q, want %q", applied, got, want)
		}
		if got := logtest.FactNodes(logtest.Build(append(lines, "started@ctrl1 30s id=ctrl1")...), "killed"); got != want {
			t.Errorf("%s, and it comes back: killed %q, want %q", applied, got, want)
		}
	}
}

// A controller that was added with a wrong address refuses connections there while it runs.
func TestKilled_NotReportedIfNeverReachable(t *testing.T) {
	for contact, want := range map[string]string{"peer-connected@ctrl2 2s peer=ctrl1": "ctrl1", "noise@ctrl2 2s": ""} {
		s := logtest.Build("started@ctrl1 0s id=ctrl1", "started@ctrl2 0s id=ctrl2", contact, "noise@ctrl1 22s",
			"unreachable@ctrl2 27s peer=ctrl1 why=refused", "noise@ctrl2 40s")
		if got := logtest.FactNodes(s, "killed"); got != want {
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
			lines = append(lines, fmt.Sprintf("applied@ctrl1 %ds index=%d type=x", 3+i, 3+i), fmt.Sprintf("applied@ctrl2 %ds index=%d type=x", 3+i, 3+i),
				fmt.Sprintf("applied@ctrl3 %ds index=%d type=x", 3+i, 3+i))
		}
		lines = append([]string{"started@ctrl3 0s id=ctrl3", "peer-connected@ctrl3 2s peer=ctrl1", "noise@ctrl3 22s", "started@ctrl1 0s id=ctrl1", "started@ctrl2 0s id=ctrl2", "peer-connected@ctrl2 2s peer=ctrl1"}, append(lines, "noise@ctrl1 22s")...)
		if lost != "" {
			lines = append(lines, "peer-disconnected@ctrl2 "+lost+"s peer=ctrl1", "peer-connected@ctrl2 41s peer=ctrl1")
		}
		if got := logtest.FactNodes(logtest.Build(append(lines, "started@ctrl1 40s id=ctrl1", "storage-opened@ctrl1 40.1s", "noise@ctrl1 50s", "noise@ctrl2 50s")...), "killed"); got != want {
			t.Errorf("lost at %q: killed %q, want %q", lost, got, want)
		}
	}
}

func TestReturned_RouterRestartsCleanly(t *testing.T) {
	for name, c := range map[string]struct {
		lines []string
		want  string
	}{
		"stopped and started":       {[]string{"router-starting@er 0s", "router-stopping@er 9s", "router-starting@er 12s", "router-starting@er 12.1s", "noise@er 20s"}, "er"},
		"did not start again":       {[]string{"router-starting@er 0s", "router-stopping@er 9s", "noise@er 9.1s"}, ""},
		"exited without a shutdown": {[]string{"router-starting@er 0s", "noise@er 9s", "router-starting@er 12s"}, ""},
		"in a controller's process": {[]string{"started@er 0s id=er", "router-starting@er 1s", "router-stopping@er 9s", "stopped@er 9.1s", "started@er 12s id=er", "router-starting@er 13s"}, ""},
		"starts after a controller": {[]string{"started@er 0s id=er", "router-starting@er 1s", "noise@er 90s"}, ""},
	} {
		s := logtest.Build(c.lines...)
		if got := logtest.FactNodes(s, "returned"); got != c.want {
			t.Errorf("%s: returned on %q, want %q", name, got, c.want)
		}
		if got := logtest.FactNodes(s, "killed"); got != "" {
			t.Errorf("%s: killed on %q", name, got)
		}
		if n := s.Nodes[0]; n.HasController && n.Lifetimes[0].Start() == nil || name == "starts after a controller" && len(n.Lifetimes) != 1 {
			t.Errorf("%s: %d runs", name, len(n.Lifetimes))
		}
	}
}

func TestKilled_LogBeginsMidway(t *testing.T) {
	const restart = "started@c1 300s id=c1; storage-opened@c1 300.1s; noise@c1 320s"
	for _, x := range []struct{ name, log, want string }{
		{"it had applied an entry", "applied@c1 10s index=40 type=x;" + restart, "c1"},
		{"a grep for entries and startups", "applied@c1 10s index=40 type=x; started@c1 300s id=c1", ""},
		{"it had run for minutes", "peer-connected@c1 10s peer=c2; peer-connected@c1 200s peer=c3;" + restart, "c1"},
		{"it shut down", "applied@c1 10s index=40 type=x; stopping@c1 200s;" + restart, ""},
		{"a few chosen lines", "peer-connected@c1 10s peer=c2; peer-connected@c1 200s peer=c3; started@c1 300s id=c1", ""},
		{"a setup command ran first", "model-opened@c1 280s;" + restart, ""},
	} {
		if got := logtest.FactNodes(logtest.Build(x.log), "killed"); got != x.want {
			t.Errorf("%s: killed %q, want %q", x.name, got, x.want)
		}
	}
}
