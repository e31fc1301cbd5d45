package cluster

import (
	"testing"
	"time"

	"zlog/internal/event/effect"
)

func TestVersion_FromReadOnlyLine(t *testing.T) {
	hist := buildHistory("ctrl1 10 " + string(effect.ReadOnly) + " peer=ctrl2 version=v1.6.9 local=v1.6.8")
	if node, state := hist.View().Nodes[0], hist.StatesAt(hist.End())[0]; node.Version != "v1.6.8" ||
		state.Version != "v1.6.8" {
		t.Errorf("the node has %q and its state %q, want v1.6.8", node.Version, state.Version)
	}
}

func TestVersion_UnknownBeforeTheFirstLoggedStart(t *testing.T) {
	hist := buildHistory("ctrl1 0 cluster-id cluster=a", "ctrl1 600 stopping",
		"ctrl1 610 started id=ctrl1 version=v1.6.9")
	for after, want := range map[time.Duration]string{time.Minute: "", time.Hour: "v1.6.9"} {
		if got := hist.StatesAt(hist.Begin().Add(after))[0].Version; got != want {
			t.Errorf("after %v: got %q, want %q", after, got, want)
		}
	}
}
