package cluster_test

import (
	"slices"
	"testing"

	"zlog/internal/pipeline/logtest"
)

func TestDataLoss_RequiresAppliedEntry(t *testing.T) {
	begin := slices.Concat(logtest.ConnectedPair(), []string{"configured@ctrl1 1s servers=[" + logtest.ThreeVoters + "]", "blank@ctrl2 1s",
		"peer-connected@ctrl1 2s peer=ctrl2 address=tls:10.0.0.2:6262", "peer-connected@ctrl2 2s peer=ctrl1 address=tls:10.0.0.1:6262",
		"peer-disconnected@ctrl1 4s peer=ctrl2 address=tls:10.0.0.2:6262", "peer-disconnected@ctrl2 4s peer=ctrl1 address=tls:10.0.0.1:6262",
		"peer-connected@ctrl1 6s peer=ctrl2 address=tls:10.0.0.2:6262", "peer-connected@ctrl2 6s peer=ctrl1 address=tls:10.0.0.1:6262"})
	end := []string{"stopping@ctrl2 20s", "stopped@ctrl2 20s", "started@ctrl2 21s id=ctrl2", "blank@ctrl2 22s", "stopping@ctrl2 60s", "stopping@ctrl1 60s"}
	for _, x := range []struct{ name, line, lost string }{
		{"added, but stopped before the first entry", "applied@ctrl1 8s index=7 type=Update", ""},
		{"it had applied one", "applied@ctrl2 8s index=7 type=Update", "ctrl2"},
	} {
		if got := logtest.FactNodes(logtest.Build(slices.Concat(begin, []string{x.line}, end)...), "blank-again"); got != x.lost {
			t.Errorf("%s: blank again %q, want %q", x.name, got, x.lost)
		}
	}
}
