package link

import (
	"cmp"
	"fmt"
	"time"

	"zlog/internal/pipeline/decide/finding"
)

// findSchedules marks the incidents that return with one cause at a steady interval, at least three times. They become
// the occurrences of one finding, whichever message leads each. groups must be in order of their start.
func findSchedules(groups []*group) {
	const minTurns = 3
	byCause := map[string][]*group{}
	for _, g := range groups {
		cause := fmt.Sprint(g.Lead().Of.ID, g.core.Names())
		if g.Fault != nil {
			cause = fmt.Sprint(g.Fault.ID, g.Fault.Place.Names())
		}
		byCause[cause] = append(byCause[cause], g)
	}

	for _, turns := range byCause {
		if len(turns) < minTurns {
			continue
		}

		schedule := scheduleOf(turns)
		for i := 0; schedule != nil && i < len(turns); i++ {
			turns[i].Schedule = schedule
			turns[i].lastTurn = turns[len(turns)-1]
		}
	}
}

// finding returns the candidate that reports g: its lead or, if g has a schedule, the lead of the last incident on it.
func (g *group) finding() *finding.Linked { return cmp.Or(g.lastTurn, g).Lead().Of }

// scheduleOf returns the schedule on which some incidents begin, or nil if they have none.
func scheduleOf(turns []*group) *finding.Schedule {
	first, last := turns[0], turns[len(turns)-1]
	s := &finding.Schedule{Since: first.start}
	s.Every = last.start.Sub(first.start) / time.Duration(len(turns)-1)

	for i, g := range turns[1:] {
		if (g.start.Sub(turns[i].start) - s.Every).Abs() > min(s.Every/20, lag) {
			return nil
		}
	}
	return s
}
