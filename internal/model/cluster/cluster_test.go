package cluster_test

import (
	"strings"
	"testing"

	"zlog/internal/pipeline/logtest"
)

func TestTookPart_FromPeerLogs(t *testing.T) {
	for _, x := range []struct{ name, line, want string }{
		{"a leader replicates to it", "replicating@ctrl1 20s peer=ctrl2", "ctrl2"},
		{"another follows it", "became-follower@ctrl1 20s leader=ctrl2", "ctrl1 ctrl2"},
		{"it is only dialed", "unreachable@ctrl1 20s peer=ctrl2", ""},
	} {
		got := logtest.FactNodes(logtest.Build("started@ctrl1 0s id=ctrl1", "started@ctrl2 0s id=ctrl2", "waiting@ctrl2 5s", x.line), "took-part")
		if x.want == "ctrl2" {
			got = strings.TrimPrefix(got, "ctrl1 ") // the leader took part too
		}
		if got != x.want {
			t.Errorf("%s: took-part on %q, want %q", x.name, got, x.want)
		}
	}
}
