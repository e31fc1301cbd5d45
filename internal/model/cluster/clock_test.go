package cluster

import (
	"fmt"
	"testing"
)

func TestAlignClocks_IgnoresCatchUpBurst(t *testing.T) {
	entries := func(node string, from, apart float64) (out []string) {
		for i := range 8 {
			out = append(out, fmt.Sprintf("%s %g applied index=%d type=create", node, from+apart*float64(i), i+3))
		}
		return out
	}
	for _, x := range []struct {
		name  string
		skew  bool
		apart float64
	}{
		{"written and replayed in a burst", false, 0.3},
		{"spread out, with a clock 10s ahead", true, 3},
	} {
		s := buildHistory(append(append([]string{"ctrl1 0 started id=ctrl1", "ctrl2 0 started id=ctrl2"}, entries("ctrl1", 5, x.apart)...), entries("ctrl2", 15, x.apart)...)...)
		if got := factNodes(s, "clock-skew") != ""; got != x.skew {
			t.Errorf("%s: clock skew = %v, want %v", x.name, got, x.skew)
		}
	}
}
