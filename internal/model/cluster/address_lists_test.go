package cluster_test

import (
	"fmt"
	"testing"
	"time"

	"zlog/internal/pipeline/logtest"
)

// Without the leader's log, only the addresses that a follower sends to its routers show a removal.
func TestAddressLists_ShowRemoval(t *testing.T) {
	for index, want := range map[int]string{20: "ctrl1 voter, ctrl2 voter", 5: "ctrl1 voter, ctrl2 voter, ctrl3 voter"} {
		h := logtest.Build("started@ctrl2 0s id=ctrl2", stored("ctrl2 5s", 10, 1, 2, 3),
			fmt.Sprintf(`addresses-listed@ctrl2 5m index=%d addresses=["tls:10.0.0.1:6262","tls:10.0.0.2:6262"]`, index),
			"noise@ctrl2 10m")
		if got := membersAt(h, 6*time.Minute); got != want {
			t.Errorf("a list with index %d: %s, want %s", index, got, want)
		}
	}
}
