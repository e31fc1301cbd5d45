package nodes

import (
	"slices"
	"sort"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/intake"
	"zlog/internal/model/raftlog"
)

// A log that ends when a member is lost may be that of the member's old container. It may also be that of an idle
// follower, whose last line is the entry in which the leader records the loss:
//
//	leader     ─a─a─ lost ctrl3 ─a────────
//	follower   ─a─a──────────────a┤
//	old ctrl3  ─a─a┤
//	new ctrl3                        ├ started as ctrl3 ───

func (s *idSearch) bySuccessor(log *idClues) []string {
	if log.hasStartup { // the process failed before it logged its ID, so no peer can have lost it
		return nil
	}

	var lost []string
	isWitnessed, wasLeader := false, false
	for _, witness := range s.others(log) {
		for _, m := range witness.lossesAround(log.lastStream().Last, raftlog.MaxDetectionTime) {
			id := m.Capture(capture.Peer)
			if !log.peers[id] {
				textutil.AppendUnique(&lost, id)
				isWitnessed = isWitnessed || witness.seesRestart(m, s.owner(id))
				wasLeader = wasLeader || witness.lostLeaderAround(id, m.LoggedAt)
			}
		}
	}

	if !isWitnessed || s.contradicts(log, lost[0]) {
		return nil
	}
	// However idle a follower is, it logs the election that follows the loss of its leader.
	if !log.endsWithExit() && !wasLeader && s.mayBeBystander(log, lost[0]) {
		return nil
	}
	return s.ifCandidate(log, lost)
}

// seesRestart reports whether the log next, which may be nil, begins after a loss, and while c still runs. When a whole
// cluster stops, the last member to do so is lost by nobody.
func (c *idClues) seesRestart(loss *event.Match, next *idClues) bool {
	if next == nil {
		return false
	}
	start := next.Streams[0].First
	return loss.LoggedAt.Sub(start) <= event.Simultaneous && c.covers(start, event.Simultaneous)
}

// endsWithExit reports whether the log shows that its last process ended.
func (c *idClues) endsWithExit() bool {
	last := c.lastStream()
	return c.shutdown != nil || slices.ContainsFunc(last.Matches, func(m *event.Match) bool {
		isExit := exitEffects[m.Effect] || m.Effect == effect.Aborted || m.Effect == effect.RestartDue || reportsExit(m)
		return isExit && last.Last.Sub(m.LoggedAt) <= raftlog.MaxDetectionTime
	})
}

// mayBeBystander reports whether a member other than the lost one may have written a log, because no other log
// accounts for that member.
func (s *idSearch) mayBeBystander(log *idClues, lost string) bool {
	bystanders := generic.Filter(s.candidates(log), func(id string) bool { return id != lost })
	unmatched := 0
	for _, o := range s.others(log) {
		if o.ID != "" || !o.isMember() {
			continue
		}

		candidates := s.candidates(o)
		if len(candidates) == 0 && len(log.peers) == 0 { // no log names the writer of o, so others may be unnamed too
			return true
		}
		if textutil.Intersect(candidates, bystanders) && !slices.Contains(candidates, lost) {
			unmatched++
		}
	}
	return unmatched < len(bystanders)
}

// outlives reports whether a log has an entry that every witness applied only after it had lost the member whose log
// next is. That proves nothing if the member was the leader, since followers learn of its last entries late.
func (s *idSearch) outlives(log, next *idClues) bool {
	own := log.lastStream().Applied
	if len(own) == 0 || log.wasLeader {
		return false
	}

	isWitnessed := false
	for _, witness := range s.others(log) {
		loss := witness.lossBefore(next, log.lastStream().Last)
		if loss == nil {
			continue
		}
		if witness.lostLeaderAround(next.ID, loss.LoggedAt) {
			return false
		}

		if index := witness.firstIndexAfter(loss.LoggedAt); index > own[len(own)-1].Index {
			return false
		} else if index > 0 {
			isWitnessed = true
		}
	}
	return isWitnessed
}

// lossBefore returns the last line near a time in which c lost a member before its log next begins, or nil.
func (c *idClues) lossBefore(next *idClues, near time.Time) *event.Match {
	for _, m := range slices.Backward(c.lossesAround(near, event.Nearby)) {
		if m.Capture(capture.Peer) == next.ID && m.LoggedAt.Sub(next.Streams[0].First) <= event.Simultaneous {
			return m
		}
	}
	return nil
}

// lostLeaderAround reports whether c lost a named leader at about a time.
func (c *idClues) lostLeaderAround(leader string, at time.Time) bool {
	return slices.ContainsFunc(c.follows, func(m *event.Match) bool {
		isThen := m.LoggedAt.Sub(at).Abs() <= raftlog.MaxDetectionTime
		return isThen && m.Effect == effect.LostLeader && m.Capture(capture.Leader) == leader
	})
}

// firstIndexAfter returns the index of the first entry that c applied soon after a time, or 0. An entry that a
// restarted process applies again does not count.
func (c *idClues) firstIndexAfter(at time.Time) uint64 {
	i := slices.IndexFunc(c.Streams, func(st *intake.Stream) bool {
		return len(st.Applied) > 0 && st.Applied[len(st.Applied)-1].At().After(at)
	})
	if i < 0 {
		return 0
	}

	all := c.Streams[i].Applied
	k := sort.Search(len(all), func(k int) bool { return all[k].At().After(at) })
	if all[k].At().Sub(at) > raftlog.MaxDetectionTime || k > 0 && all[k].Index <= all[k-1].Index {
		return 0
	}
	return all[k].Index
}
