package nodes

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/connection"
	"zlog/internal/model/intake"
	"zlog/internal/model/process"
)

// The lines of a process can end before the process does: its log was saved early, or a rotated file is missing. Its
// shutdown is then missing too, which must not be taken for a kill.

// maxUnloggedEntries is how many Raft indexes in a row may pass without a line. Elections and changes of membership
// take one each.
const maxUnloggedEntries = 10

// SkipsEntriesAfter reports whether a process applied Raft entries after its last line. The next process resumes where
// that one stopped, unless it gets a snapshot or new data.
func (n *Node) SkipsEntriesAfter(l *process.Lifetime) bool {
	var before []intake.Entry // the last two
	for at, entry := range n.Applied() {
		if !at.After(l.To()) {
			before = append(before[max(0, len(before)-1):], entry)
			continue
		}
		if len(before) < 2 || !n.resumesDataOf(l, at) {
			return false
		}

		usual := max(1, indexStep(before[0], before[1])) // a filter may have kept only some entries
		return indexStep(before[1], entry)-usual > maxUnloggedEntries
	}
	return false
}

// indexStep returns how far the index advances between two consecutive lines of a log.
func indexStep(from, to intake.Entry) int { return int(to.Index) - int(from.Index) - int(to.Omitted) }

// resumesDataOf reports whether the process that runs at a time is the first after l to start, and has the data of l.
func (n *Node) resumesDataOf(l *process.Lifetime, at time.Time) bool {
	ranBetween := func(o *process.Lifetime) bool { return o != l && !o.Failed() && o != n.LifetimeAt(at) }
	replacesData := func(m *event.Match) bool {
		return m.Effect == effect.SnapshotReceived || m.Effect == effect.SnapshotApplied || m.Effect == effect.Blank
	}
	return !slices.ContainsFunc(n.StartedBetween(l.To(), at), ranBetween) &&
		!slices.ContainsFunc(n.MatchesBetween(l.To(), at.Add(event.Simultaneous)), replacesData)
}

// MissesRenewal reports whether the lines of a process lack a renewal that was due before a peer's connection to it
// closed. A controller with subscribed routers is never idle for long.
func (s *Set) MissesRenewal(n *Node, l *process.Lifetime) bool {
	next := Never
	if after := n.LifetimeAfter(l); after != nil {
		next = after.From()
	}
	due, isExpected := n.renewalDue(l, next)
	if !isExpected {
		return false
	}

	closed := s.closedByPeer(n, l.To(), next)
	if closed.IsZero() {
		closed = s.closedByRouter(n, l.To(), next)
	}
	return closed.Sub(due) > event.Nearby
}

// closedByPeer returns when, between two times, the other controllers lost an open connection to n for good, or the
// zero time.
func (s *Set) closedByPeer(n *Node, from, to time.Time) time.Time {
	if lost := s.finalContactLoss(n, from, to); s.ClosesConnection(lost, n) {
		return lost.At
	}
	return time.Time{}
}

// ClosesConnection reports whether a line about the loss of n, which may be nil, comes with the end of a connection.
// That shows n to have been connected until then, even if the connect precedes the log.
func (s *Set) ClosesConnection(lost *event.Match, n *Node) bool {
	if lost == nil {
		return false
	}

	next := s.SignificantBetween(lost.At, lost.At.Add(event.Simultaneous))
	return slices.ContainsFunc(next, func(m *event.Match) bool {
		return m.Effect == effect.PeerDisconnected && m.Node == lost.Node && s.PeerOf(m) == n
	})
}

// closedByRouter returns when, between two times, a router first lost its control channel to n, or the zero time.
func (s *Set) closedByRouter(n *Node, from, to time.Time) (first time.Time) {
	for _, router := range s.Nodes {
		for _, e := range router.ConnectionEvents {
			at := e.Time.Add(-router.Offset)
			isLoss := e.Kind == diagnosis.ControlChannel && e.State == connection.Down && e.Peer == n.ID && n.ID != ""
			if isLoss && from.Sub(at) <= event.Simultaneous && at.Before(to) {
				first = event.Earlier(cmp.Or(first, at), at)
			}
		}
	}
	return first
}

// maxRenewalPause is twice the five minutes for which a router subscribes to the data model.
const maxRenewalPause = 10 * time.Minute

// renewalDue returns when a process would have logged its next renewal, if routers renewed their subscriptions
// regularly up to its last line. next is the start of the following process.
func (n *Node) renewalDue(l *process.Lifetime, next time.Time) (due time.Time, isExpected bool) {
	until := func(t time.Time) int {
		return sort.Search(len(n.Renewals), func(i int) bool { return n.Renewals[i].Add(-n.Offset).After(t) })
	}
	own := n.Renewals[until(l.From().Add(-1)):until(event.Later(next, l.From()))]
	if len(own) == 0 {
		return due, false
	}

	last := own[len(own)-1]
	var pause time.Duration
	for i := len(own) - 1; i > 0 && last.Sub(own[i]) <= maxRenewalPause; i-- {
		pause = max(pause, own[i].Sub(own[i-1]))
	}
	due = last.Add(pause - n.Offset)

	lostRouter := slices.ContainsFunc(n.ConnectionEvents, func(e connection.Event) bool {
		isThen := last.Sub(e.Time) <= event.Simultaneous && e.Time.Add(-n.Offset).Before(next)
		return isThen && e.Kind == connection.FromRouter && e.State == connection.Down
	})
	isRegular := pause > event.Nearby && pause <= maxRenewalPause
	return due, isRegular && !lostRouter && l.To().Sub(due) <= event.Nearby
}
