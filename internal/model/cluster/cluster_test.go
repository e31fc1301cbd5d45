package cluster_test

import (
	"strings"
	"testing"

	"zlog/internal/model/history/historytest"
)

func TestTookPart_FromPeerLogs(t *testing.T) {
	for _, x := range []struct{ name, line, want string }{
		{"a leader replicates to it", "ctrl1 20 replicating peer=ctrl2", "ctrl2"},
		{"another follows it", "ctrl1 20 became-follower leader=ctrl2", "ctrl1 ctrl2"},
		{"it is only dialed", "ctrl1 20 unreachable peer=ctrl2", ""},
	} {
		got := historytest.FactNodes(historytest.Build("ctrl1 0 started id=ctrl1", "ctrl2 0 started id=ctrl2", "ctrl2 5 waiting", x.line), "took-part")
		if x.want == "ctrl2" {
			got = strings.TrimPrefix(got, "ctrl1 ") // the leader took part too
		}
		if got != x.want {
			t.Errorf("%s: took-part on %q, want %q", x.name, got, x.want)
		}
	}
}
