package cluster

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/nodes"
)

// maxRepairPause is how long a removed and stopped controller may still be waiting for its reset, as overnight.
const maxRepairPause = 20 * time.Hour

// Retirement returns when a controller left for good after its fault at since, and the line that shows it. The
// controller is down and no member, and the cluster has replaced it or has long carried on without it. Otherwise, line
// is nil.
func (raft *Raft) Retirement(name string, since time.Time) (at time.Time, line *event.Match) {
	r := raft.roster
	n, mb := raft.set.Controller(name), r.named(name)
	line = r.departureOf(n, mb)
	if line == nil || mayStillRun(n, line) {
		return time.Time{}, nil
	}

	at = event.Later(event.Later(line.At, since.Add(1)), n.Last)
	wasReplaced := r.gainedMemberAfter(event.Earlier(since, line.At), mb) && r.workedAfter(at, mb)
	if !wasReplaced && !r.workedAfter(at.Add(maxRepairPause), mb) {
		return time.Time{}, nil
	}
	return at, line
}

// departureOf returns the line that removed a controller or, if no log shows it as a member, that of its orderly
// shutdown. A new controller that merely fails to start has not been given up. mb and the result may be nil.
func (r *roster) departureOf(n *nodes.Node, mb *member) *event.Match {
	now := r.configurationAt(nodes.Never)
	var shutdown *event.Match
	if l := n.LastLifetime(); l != nil && now.listed && now.seatOf(mb) == nil {
		shutdown = l.Shutdown()
	}
	return cmp.Or(r.removalOf(mb, nodes.Never), shutdown)
}

// mayStillRun reports whether the log of n shows no exit, and its peers had not lost it by its departure. A removed
// member can serve its old data without logging anything.
func mayStillRun(n *nodes.Node, departure *event.Match) bool {
	if len(n.Lifetimes) == 0 || n.LastPeriod().State.IsDown() {
		return false
	}
	return n.Last.After(departure.At) || !n.Periods.At(departure.At.Add(-1)).State.IsAway()
}

// gainedMemberAfter reports whether a current member other than former first joined the others after a time.
func (r *roster) gainedMemberAfter(at time.Time, former *member) bool {
	return slices.ContainsFunc(r.changes, func(c change) bool {
		mb := r.named(c.Member)
		isNew := c.Kind == diagnosis.Joined && c.line.At.After(at) && r.configurationAt(at).seatOf(mb) == nil
		isFounder := func() bool { return len(r.configurationAt(c.line.At).seats) < 2 }
		return isNew && !isFounder() && mb != former && r.configurationAt(nodes.Never).seatOf(mb) != nil
	})
}

// workedAfter reports whether a current member other than former applied an entry after a time.
func (r *roster) workedAfter(at time.Time, former *member) bool {
	return slices.ContainsFunc(r.configurationAt(nodes.Never).seats, func(s seat) bool {
		return s.member != former && !s.writeAfter(at).IsZero()
	})
}
