package judge

import (
	"testing"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/model/health"
	"zlog/internal/pipeline/decide/link"
)

func TestInterruptions_IdleTimeDoesNotCount(t *testing.T) {
	at := func(second int) time.Time {
		return time.Date(2026, 6, 12, 21, 0, second, 0, time.UTC)
	}
	e := health.Outage{From: at(0), Last: at(12090), Until: at(12090), End: health.Silence}
	for _, second := range []int{0, 30, 12000, 12090} {
		e.Lines = append(e.Lines, &event.Match{Signature: "timeout", At: at(second), LastAt: at(second)})
	}
	l := &lifecycle{idle: []interval{{at(30), at(12000)}}}
	if got := link.BriefFailures(l.splitAtIdle(e)).Summarize(nil); got.Count != 2 || got.Longest() != 90*time.Second {
		t.Errorf("got %+v, want 2 interruptions, the longest 90s", got)
	}
}
