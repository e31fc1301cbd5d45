package cluster_test

import (
	"slices"
	"testing"

	"zlog/internal/pipeline/logtest"
)

func TestRemovedRunning_LeaderRemovesItself(t *testing.T) {
	two := "servers=[{Suffrage:Voter~ID:ctrl2~Address:tls:10.0.0.2:6262}~{Suffrage:Voter~ID:ctrl3~Address:tls:10.0.0.3:6262}]"
	begin := []string{"started@ctrl1 0s id=ctrl1", "started@ctrl2 0s id=ctrl2", "configured@ctrl1 1s servers=[" + logtest.ThreeVoters + "]", "became-leader@ctrl1 2s",
		"members-changed@ctrl1 20s command=3 member=ctrl1 " + two}
	for _, x := range []struct{ name, end, goesOn string }{
		{"process keeps running", "other@ctrl1 70s", "ctrl1"},
		{"it is stopped", "stopping@ctrl1 25s", ""},
	} {
		if got := logtest.FactNodes(logtest.Build(slices.Concat(begin, []string{x.end, "other@ctrl2 71s"})...), "removed-running"); got != x.goesOn {
			t.Errorf("%s: removed and running %q, want %q", x.name, got, x.goesOn)
		}
	}
}
