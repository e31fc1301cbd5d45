package parser

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// A gap is recorded when the clock jumps back. Silence is not a gap: an idle controller logs nothing for 15 minutes,
// and a router for half a day. Only other logs can show that lines are missing.
const (
	maxGaps         = 100
	minBackwardJump = time.Hour
)

// timeRangeTracker tracks the time range of a source and the points at which its clock jumps back.
type timeRangeTracker struct {
	first, last   timestamp // the earliest and latest times seen
	backwardJumps []timeRange
	started       bool
}

type timeRange struct{ from, to timestamp }

// record adds a record's time, at, to the time range and notes whether the clock jumped back. before is the time of the
// previous record in the same stream.
func (t *timeRangeTracker) record(at, before timestamp) {
	if !t.started || at.clock >= event.ClockLocal && t.last.clock < event.ClockLocal {
		t.first, t.last, t.started = at, at, true
		return
	}
	if at.clock < event.ClockLocal && t.last.clock >= event.ClockLocal {
		return
	}
	if before.clock == at.clock && at.clock >= event.ClockLocal && before.since(at) > minBackwardJump &&
		len(t.backwardJumps) < maxGaps {
		t.backwardJumps = append(t.backwardJumps, timeRange{before, at})
	}
	if at.before(t.first) {
		t.first = at
	}
	if t.last.before(at) {
		t.last = at
	}
}

// extend advances the end of the time range for lines that are not parsed as records.
func (t *timeRangeTracker) extend(at timestamp) {
	if at.clock == t.last.clock && t.last.before(at) {
		t.last = at
	}
}

// writeTo stores the time range and the gaps in s.
func (t *timeRangeTracker) writeTo(s *diagnosis.Source) {
	s.First.Time, s.Last.Time = t.first.time(), t.last.time()
	s.Uptime = t.first.clock == event.ClockStart
	for _, x := range t.backwardJumps {
		s.Gaps = append(s.Gaps, diagnosis.Gap{
			From:   diagnosis.Time{Time: x.from.time()},
			To:     diagnosis.Time{Time: x.to.time()},
			Reason: fmt.Sprintf("clock goes back by %s", x.from.since(x.to).Round(time.Second)),
		})
	}
	slices.SortStableFunc(s.Gaps, func(a, b diagnosis.Gap) int {
		return cmp.Or(a.From.Compare(b.From.Time), a.To.Compare(b.To.Time), cmp.Compare(a.Reason, b.Reason))
	})
	s.Gaps = s.Gaps[:min(len(s.Gaps), maxGaps)]
}
