package cluster

import (
	"fmt"
	"math"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

// minClockJump is the smallest clock change that is reported. After a stall, lines can be out of order by half a
// second.
const minClockJump = 5 * time.Second

// maxStartupMatches is how many matched lines after a backward time jump are searched for a startup message.
const maxStartupMatches = 8

// backwardClockJumpCaveats reports logs whose timestamps go backward without a restart. Either the clock was set back
// or two logs were concatenated, and neither the order of events nor the length of a silence is reliable there.
//
//	19:02:11  19:02:40  19:01:12  19:01:30     no restart in between
func (hist *History) backwardClockJumpCaveats() []diagnosis.Unassessed {
	var out []diagnosis.Unassessed
	for _, n := range hist.Nodes {
		if before, after := n.findBackwardJump(); after != nil {
			reason := fmt.Sprintf("timestamps in the log from %s go back from %s to %s at line %d without a restart, "+
				"so the order of nearby events is uncertain. The clock may have been set back, or two logs may have "+
				"been concatenated", n.Name, event.TimeOfDay(before.Last), event.TimeOfDay(after.Time), after.Line)
			out = append(out, diagnosis.Unassessed{ID: limitBackwardJump, Reason: reason,
				Need: describeNeededClockLogs(n)})
		}
	}
	return out
}

// findBackwardJump returns the matches before and after the node's first backward jump in time, or nil.
func (n *Node) findBackwardJump() (before, after *event.Match) {
	for _, st := range n.streams {
		if before, after := st.findBackwardJump(0, math.MaxInt); after != nil {
			return before, after
		}
	}
	return nil, nil
}

// findBackwardJump returns the matches around the first backward jump in time between two line numbers, or nil.
func (st *stream) findBackwardJump(from, to int) (before, after *event.Match) {
	for i := 1; i < len(st.matches); i++ {
		a, b := st.matches[i-1], st.matches[i]
		jumpsBack := !a.Time.IsZero() && !b.Time.IsZero() && a.Time.Sub(b.Time) >= minClockJump
		if !jumpsBack || b.Line <= from || a.Line >= to {
			continue
		}
		if b.Line < a.Line { // a crash dump is added after the lines that interrupt it
			continue
		}
		restarted := false
		for _, m := range st.matches[i:min(len(st.matches), i+maxStartupMatches)] {
			isStartup := m.Effect == effect.Starting || m.Effect == effect.Started || m.Effect == effect.StartFailed
			restarted = restarted || isStartup
		}
		if !restarted {
			return a, b
		}
	}
	return nil, nil
}

func describeNeededClockLogs(n *Node) string {
	return "the clock history of " + n.Name + "'s host (timedatectl and the NTP service log)"
}

// jumpsBackward reports whether time goes backward between two line numbers.
func (st *stream) jumpsBackward(from, to int) bool {
	_, after := st.findBackwardJump(from, to)
	return after != nil
}
