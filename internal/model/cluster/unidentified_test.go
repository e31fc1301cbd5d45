package cluster_test

import (
	"slices"
	"testing"

	"zlog/internal/model/cluster"
	"zlog/internal/pipeline/logtest"
)

// The logs begin during a partition, and fit several assignments of IDs.
func TestUnmatchedLogs_ShowPartition(t *testing.T) {
	cutOff := func(log string, peers ...string) []string {
		lines := []string{"became-candidate@" + log + " 0s 200s 8s"}
		for _, id := range peers {
			lines = append(lines, "unreachable@"+log+" 5s 200s 8s why=timeout peer="+id+" address=tls:"+id+".corp.example:6262")
		}
		return lines
	}
	leader := func(peers ...string) (lines []string) {
		for _, id := range peers {
			lines = append(lines, "unreachable@a 1s 200s 10s why=timeout peer="+id+" address=tls:"+id+".corp.example:6262")
		}
		return append([]string{"contact-missed@a 0s peer=" + peers[0]}, lines...)
	}

	for _, x := range []struct {
		name  string
		lines []string
		want  []string
	}{
		{"one of three", slices.Concat(leader("c3"), cutOff("x", "c1", "c2")), []string{"c3"}},
		{"two of five", slices.Concat(leader("c4", "c5"), cutOff("x", "c1", "c2", "c3"), cutOff("y", "c1", "c2", "c3")), []string{"x", "y"}},
	} {
		hist := logtest.Build(x.lines...)
		disruption := hist.DisruptionIn(hist.Facts)
		if disruption == nil || logtest.FactNodes(hist, "partition") == "" {
			t.Errorf("%s: no partition", x.name)
			continue
		}
		if got := cluster.Names(disruption.Members); !slices.Equal(got, x.want) || disruption.IsOver() {
			t.Errorf("%s: cut off %v, over %t; want %v", x.name, got, disruption.IsOver(), x.want)
		}
		if away := logtest.FactNodes(hist, "member-away"); away != "" {
			t.Errorf("%s: %s also reports a member as away", x.name, away)
		}
	}
}

// After a restore, all members exit together, and one is the first to come back.
func TestLostQuorum_NotWhileAllRestartForSnapshot(t *testing.T) {
	for _, x := range []struct{ back, elected, want string }{{"110.5s", "116s", ""}, {"290s", "295s", "ctrl3"}} {
		lines := append(ledByCtrl1("ctrl1", "ctrl2", "ctrl3"), "applied@ctrl3 99.9s index=40 type=x",
			"restart-due@ctrl3 99.9s", "started@ctrl3 110s id=ctrl3",
			"became-candidate@ctrl3 115s "+x.elected+" 5s", "became-leader@ctrl3 "+x.elected, "noise@ctrl3 400s")
		for _, id := range []string{"ctrl1", "ctrl2"} {
			lines = append(lines, "applied@"+id+" 100s index=40 type=x", "restart-due@"+id+" 100s", "started@"+id+" "+x.back+" id="+id,
				"became-follower@"+id+" "+x.elected+" leader=ctrl3", "noise@"+id+" 400s")
		}

		if got := logtest.FactNodes(logtest.Build(lines...), "quorum-lost"); got != x.want {
			t.Errorf("the others are back at %s: quorum lost on %q, want %q", x.back, got, x.want)
		}
	}
}
