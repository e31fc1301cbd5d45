package judge

import (
	"testing"
	"time"

	"zlog/internal/event"
)

func TestInterruptions_IdleTimeDoesNotCount(t *testing.T) {
	at := func(second int) time.Time {
		return time.Date(2026, 6, 12, 21, 0, second, 0, time.UTC)
	}
	e := episode{from: at(0), last: at(12090), until: at(12090), end: bySilence}
	for _, second := range []int{0, 30, 12000, 12090} {
		e.lines = append(e.lines, &event.Match{Signature: "timeout", At: at(second), LastAt: at(second)})
	}
	l := &lifecycle{idle: []interval{{at(30), at(12000)}}}
	if got := summarizeInterruptions(l.splitAtIdle(e)); got.Count != 2 || got.Longest() != 90*time.Second {
		t.Errorf("got %+v, want 2 interruptions, the longest 90s", got)
	}
}
