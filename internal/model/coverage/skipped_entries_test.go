package coverage_test

import (
	"slices"
	"testing"
	"time"

	"zlog/internal/pipeline/logtest"
)

func TestGaps_SkippedEntriesLieBetweenNearestLines(t *testing.T) {
	n := logtest.Build(slices.Concat(logtest.ConnectedPair(),
		logtest.AppliedLines("ctrl1", 10, 1, 5), logtest.AppliedLines("ctrl1", 100, 6, 25),
		logtest.AppliedLines("ctrl1", 200, 26, 30),
		logtest.AppliedLines("ctrl2", 10, 1, 5), []string{"before@ctrl2 80s", "after@ctrl2 140s"},
		logtest.AppliedLines("ctrl2", 200, 26, 30))...).Node("ctrl2")
	for second, want := range map[int]bool{40: false, 110: true, 170: false} {
		at := logtest.Start.Add(time.Duration(second) * time.Second)
		if got := n.HasHole(at, at.Add(time.Second)); got != want {
			t.Errorf("a hole at second %d: %t, want %t", second, got, want)
		}
	}
}
