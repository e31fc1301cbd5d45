package cmd

import "testing"

func TestGCPercent_LeavesRoomBeyondTheCeiling(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		live, ceiling uint64 // in MiB
		want          int
	}{{40, 0, 300}, {150, 0, 100}, {240, 0, 50}, {300, 0, 40}, {40, 170, 300}, {100, 170, 70}, {170, 170, 40}, {900, 170, 40}} {
		if got := gcPercent(c.live<<20, c.ceiling<<20); got != c.want {
			t.Errorf("%d MiB below %d may grow by %d%%, want %d%%", c.live, c.ceiling, got, c.want)
		}
	}
}
