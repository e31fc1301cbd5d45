package views

import (
	"strings"
	"testing"
	"time"

	"zlog/internal/data/event/effect"
)

func TestVersion_FromReadOnlyLine(t *testing.T) {
	v := buildHistory(string(effect.ReadOnly) + "@ctrl1 10s peer=ctrl2 version=v1.6.9 local=v1.6.8")
	if node, state := v.View().Nodes[0], v.StatesAt(v.End())[0]; node.Version != "v1.6.8" ||
		state.Version != "v1.6.8" {
		t.Errorf("the node has %q and its state %q, want v1.6.8", node.Version, state.Version)
	}
}

func TestVersion_UnknownBeforeTheFirstLoggedStart(t *testing.T) {
	v := buildHistory("cluster-id@ctrl1 0s cluster=a", "stopping@ctrl1 600s",
		"started@ctrl1 610s id=ctrl1 version=v1.6.9")
	for after, want := range map[time.Duration]string{time.Minute: "", time.Hour: "v1.6.9"} {
		if got := v.StatesAt(v.Begin().Add(after))[0].Version; got != want {
			t.Errorf("after %v: got %q, want %q", after, got, want)
		}
	}
}

func TestState_LinkShowsTimeOfLastChange(t *testing.T) {
	s := buildHistory("started@ctrl1 0s id=ctrl1", "started@ctrl2 0s id=ctrl2", "peer-connected@ctrl1 5s peer=ctrl2", "unreachable@ctrl1 20s peer=ctrl2",
		"unreachable@ctrl1 25s peer=ctrl2", "peer-connected@ctrl1 50s peer=ctrl2", "replicating@ctrl1 55s peer=ctrl2", "waiting@ctrl2 60s")
	for after, want := range map[int]string{3: "unknown not logged", 10: "yes since 19:00:05", 40: "no since 19:00:20", 58: "yes since 19:00:50"} {
		for _, st := range s.StatesAt(s.Begin().Add(time.Duration(after) * time.Second)) {
			if st.Node == "ctrl1" && (len(st.Links) != 1 || !strings.HasPrefix(st.Links[0].Up+" "+st.Links[0].Why, want)) {
				t.Errorf("after %d s: %+v, want %s", after, st.Links, want)
			}
		}
	}
}
