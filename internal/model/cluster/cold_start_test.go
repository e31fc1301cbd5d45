package cluster_test

import (
	"testing"

	"zlog/internal/pipeline/logtest"
)

func TestQuorumLost_NotReportedForColdStart(t *testing.T) {
	for _, x := range []struct {
		name, before, after, want string
	}{
		{"it stopped cleanly and finds a leader", "stopping", "became-follower@ctrl1 50s leader=ctrl2", ""},
		{"it applies an entry and no line names the leader", "stopping", "applied@ctrl1 50s index=9 type=1", ""},
		{"it was killed", "peer-connected", "became-follower@ctrl1 50s leader=ctrl2", "ctrl1"},
		{"it finds none", "stopping", "waiting@ctrl1 50s", "ctrl1"},
		{"it finds one too late", "stopping", "became-follower@ctrl1 150s leader=ctrl2", "ctrl1"},
	} {
		s := logtest.Build("started@ctrl1 0s id=ctrl1", "configured@ctrl1 1s servers=["+logtest.ThreeVoters+"]", x.before+"@ctrl1 10s",
			"started@ctrl1 20s id=ctrl1", "lost-leader@ctrl1 25s", "became-candidate@ctrl1 26s",
			"unreachable@ctrl1 27s peer=ctrl2 why=refused", "unreachable@ctrl1 27s peer=ctrl3 why=refused", "became-candidate@ctrl1 40s", x.after)
		if got := logtest.FactNodes(s, "quorum-lost"); got != x.want {
			t.Errorf("%s: quorum-lost on %q, want %q", x.name, got, x.want)
		}
	}
}
