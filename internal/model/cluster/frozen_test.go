package cluster_test

import (
	"testing"

	"zlog/internal/pipeline/logtest"
)

func TestFrozen_IdleNodeIsNotStalled(t *testing.T) {
	quiet := []string{"started@ctrl1 0s id=ctrl1", "became-leader@ctrl1 2s", "started@ctrl2 0s id=ctrl2", "became-follower@ctrl2 5s leader=ctrl1"}
	for _, x := range []struct {
		name, want, back string
		lines            []string
	}{
		{"both log the disconnect simultaneously", "", "", []string{"peer-disconnected@ctrl2 50s peer=ctrl1", "connection-broke@ctrl1 50.1s silence=30s"}},
		{"peer lost contact long before", "ctrl1", "", []string{"peer-disconnected@ctrl2 28s peer=ctrl1", "connection-broke@ctrl1 50.1s silence=30s"}},
		{"peer lost contact briefly", "", "", []string{"contact-missed@ctrl2 49s peer=ctrl1", "stepped-down@ctrl1 50.1s silence=30s"}},
		{"both stall and resume together", "ctrl1", "", []string{"lost-leader@ctrl2 50s leader=ctrl1 silence=30s", "stepped-down@ctrl1 50.1s silence=30s"}},
		{"both idle, with a very short leader timeout", "", "", []string{"lost-leader@ctrl2 50s leader=ctrl1 silence=30s",
			"contact-missed@ctrl1 50.1s peer=ctrl2 elapsed=44 silence=30s", "stepped-down@ctrl1 50.1s"}},
		{"both idle, link down for a while", "", "peer-connected@ctrl1 62s peer=ctrl2", []string{"lost-leader@ctrl2 50s leader=ctrl1 silence=30s", "stepped-down@ctrl1 50.1s silence=30s"}},
	} {
		back := "peer-connected@ctrl1 51s peer=ctrl2"
		if x.back != "" {
			back = x.back
		}
		lines := append(append(append([]string{}, quiet...), x.lines...), back)
		if got := logtest.FactNodes(logtest.Build(lines...), "frozen"); got != x.want {
			t.Errorf("%s: frozen on %q, want %q", x.name, got, x.want)
		}
	}
}
