package history_test

import (
	"fmt"
	"testing"
	"time"

	"zlog/internal/pipeline/logtest"
)

func TestAlignClocks_IgnoresCatchUpBurst(t *testing.T) {
	entries := func(node string, from, apart float64) (out []string) {
		for i := range 8 {
			out = append(out, fmt.Sprintf("applied@%s %gs index=%d type=create", node, from+apart*float64(i), i+3))
		}
		return out
	}
	for _, x := range []struct {
		name  string
		skew  bool
		apart float64
		later float64
	}{
		{"written and replayed in a burst", false, 0.3, 30},
		{"spread out, with a clock 30s ahead", true, 3, 30},
		{"a few seconds late, as with a slow disk", false, 3, 6},
	} {
		s := logtest.Build(append(append([]string{"started@ctrl1 0s id=ctrl1", "started@ctrl2 0s id=ctrl2"}, entries("ctrl1", 5, x.apart)...), entries("ctrl2", 5+x.later, x.apart)...)...)
		if got := logtest.FactNodes(s, "clock-skew") != ""; got != x.skew {
			t.Errorf("%s: clock skew = %v, want %v", x.name, got, x.skew)
		}
	}
}

func TestAlignClocks_PairsVotesWithRejections(t *testing.T) {
	s := logtest.Build("started@ctrl1 0s id=ctrl1", "started@ctrl2 3637s id=ctrl2", "peer-connected@ctrl2 3640s peer=ctrl1 address=tls:a:1",
		"became-candidate@ctrl1 10s", "vote-refused@ctrl2 3610s address=tls:a:1", "became-candidate@ctrl1 12s", "vote-refused@ctrl2 3612s address=tls:a:1",
		"became-candidate@ctrl1 15s", "vote-refused@ctrl2 3615s address=tls:a:1", "vote-refused@ctrl2 3617s address=tls:other:1")
	if d := s.Nodes[1].Offset - s.Nodes[0].Offset; d != time.Hour || s.Nodes[0].Pairs != 3 {
		t.Errorf("the second clock is %v ahead by %d pairs, want 1h by 3", d, s.Nodes[0].Pairs)
	}
}
