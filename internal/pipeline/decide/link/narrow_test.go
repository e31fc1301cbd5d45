package link

import (
	"testing"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
)

func TestNarrow_DropsTheRecurrenceOfAnotherIncident(t *testing.T) {
	start := time.Date(2025, 6, 16, 17, 0, 0, 0, time.UTC)
	for after, kept := range map[time.Duration]bool{0: true, 4 * time.Hour: false} {
		c := &finding.Linked{}
		c.Recurrence = &finding.Recurrence{From: start.Add(after)}
		narrow(c, []*event.Match{{At: start, LastAt: start.Add(time.Hour), Count: 6}})
		if (c.Recurrence != nil) != kept {
			t.Errorf("a recurrence that starts after %v: got %+v", after, c.Recurrence)
		}
	}
}
