package parser

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// What makes a gap: times that go back. Silence makes none: controllers at rest write nothing for a quarter of an hour, routers for
// half a day. That lines are missing shows only in other logs.
const (
	gapCount = 100
	gapBack  = time.Hour
)

// gaps follows a source's time and remembers its jumps back.
type gaps struct {
	first, last stamp // the earliest and the latest
	backs       []span
	begun       bool
}

type span struct{ from, to stamp }

// record takes a record's time and that of the record before it in its stream.
func (g *gaps) record(at, before stamp) {
	if !g.begun || at.clock >= event.ClockLocal && g.last.clock < event.ClockLocal {
		g.first, g.last, g.begun = at, at, true
		return
	}
	if at.clock < event.ClockLocal && g.last.clock >= event.ClockLocal {
		return
	}
	if before.clock == at.clock && at.clock >= event.ClockLocal && before.since(at) > gapBack && len(g.backs) < gapCount {
		g.backs = append(g.backs, span{before, at})
	}
	if at.before(g.first) {
		g.first = at
	}
	if g.last.before(at) {
		g.last = at
	}
}

// seen takes the time of a record that is not read itself.
func (g *gaps) seen(at stamp) {
	if at.clock == g.last.clock && g.last.before(at) {
		g.last = at
	}
}

// into writes the source's first and last time and its gaps.
func (g *gaps) into(s *diagnosis.Source) {
	s.First.Time, s.Last.Time = g.first.time(), g.last.time()
	for _, x := range g.backs {
		s.Gaps = append(s.Gaps, diagnosis.Gap{From: diagnosis.Time{Time: x.from.time()}, To: diagnosis.Time{Time: x.to.time()},
			Reason: fmt.Sprintf("clock goes back by %s", x.from.since(x.to).Round(time.Second))})
	}
	slices.SortStableFunc(s.Gaps, func(a, b diagnosis.Gap) int {
		return cmp.Or(a.From.Compare(b.From.Time), a.To.Compare(b.To.Time), cmp.Compare(a.Reason, b.Reason))
	})
	s.Gaps = s.Gaps[:min(len(s.Gaps), gapCount)]
}
