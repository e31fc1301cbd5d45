package clock_test

import (
	"fmt"
	"testing"
	"time"

	"zlog/internal/model/history/historytest"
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
		s := historytest.Build(append(append([]string{"ctrl1 0 started id=ctrl1", "ctrl2 0 started id=ctrl2"}, entries("ctrl1", 5, x.apart)...), entries("ctrl2", 15, x.apart)...)...)
		if got := historytest.FactNodes(s, "clock-skew") != ""; got != x.skew {
			t.Errorf("%s: clock skew = %v, want %v", x.name, got, x.skew)
		}
	}
}

func TestAlignClocks_PairsVotesWithRejections(t *testing.T) {
	s := historytest.Build("ctrl1 0 started id=ctrl1", "ctrl2 3637 started id=ctrl2", "ctrl2 3640 peer-connected peer=ctrl1 address=tls:a:1",
		"ctrl1 10 became-candidate", "ctrl2 3610 vote-refused address=tls:a:1", "ctrl1 12 became-candidate", "ctrl2 3612 vote-refused address=tls:a:1",
		"ctrl1 15 became-candidate", "ctrl2 3615 vote-refused address=tls:a:1", "ctrl2 3617 vote-refused address=tls:other:1")
	if d := s.Nodes[1].Offset - s.Nodes[0].Offset; d != time.Hour || s.Nodes[0].Pairs != 3 {
		t.Errorf("the second clock is %v ahead by %d pairs, want 1h by 3", d, s.Nodes[0].Pairs)
	}
}
