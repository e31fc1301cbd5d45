package nodes

import (
	"slices"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/input/streams"
	"zlog/internal/model/intake"
	"zlog/internal/model/process"
)

// Where a log begins is an accident of its collection. Whatever it shows from its first line on began then or earlier.

// OpensWith reports whether a failure that a node first logged at a time was under way as its log began. pause is how
// long that failure can go without a line.
func (n *Node) OpensWith(first time.Time, pause time.Duration) bool {
	return n != nil && !n.First.IsZero() && first.Sub(n.First) <= min(pause, event.Related)
}

// MissesOnset reports whether a failure may be older than the node's first line about it. A log that opens with a
// startup does show the onset, unless that process is one turn of a crash loop, as in kubectl logs --previous.
func (n *Node) MissesOnset(first time.Time, pause time.Duration) bool {
	return n.OpensWith(first, pause) && (!n.opensWithStartup() || n.opensWithCrash(first, pause))
}

// ResumesWith is like OpensWith for the part of the log after a time at which peers lost the node. That part begins
// with the log, or with a later file that opens with a startup.
func (n *Node) ResumesWith(first time.Time, pause time.Duration, lostAt time.Time) bool {
	if n == nil {
		return false
	}
	if n.First.After(lostAt) {
		return n.OpensWith(first, pause)
	}

	loggedPastLoss := func(l *process.Lifetime) bool {
		return l.From().Before(lostAt) && l.To().Sub(lostAt) > event.Nearby
	}
	next := n.nextStart(lostAt)
	opensFile := func(st *intake.Stream) bool {
		return slices.ContainsFunc(st.Pieces, func(p *streams.Piece) bool {
			return next.Add(n.Offset).Sub(p.First).Abs() <= event.Nearby && p.First.Add(-n.Offset).After(lostAt)
		})
	}
	return !next.IsZero() && first.Sub(next).Abs() <= event.Nearby && slices.ContainsFunc(n.Streams, opensFile) &&
		!slices.ContainsFunc(n.Lifetimes, loggedPastLoss)
}

// KeptRunningFrom reports whether a process started just before a time and ran on for minutes. Its failures then have
// an onset of their own, whereas those of one turn of a crash loop stand for the earlier turns.
func (n *Node) KeptRunningFrom(first time.Time) bool {
	l := n.LifetimeAt(first)
	if l == nil || l.StartLine() == nil || first.Sub(l.From()) > event.Nearby {
		return false
	}
	return l.End() == nil || l.Ended().At.Sub(first) > event.Nearby
}

// Observed reports whether a node's log shows what it did up to a time: the log begins earlier, or with its startup.
func (s *Set) Observed(node string, at time.Time) bool {
	n := s.Node(node)
	return n == nil || n.First.Before(at) || n.opensWithStartup()
}

func (n *Node) opensWithStartup() bool {
	start := n.nextStart(time.Time{})
	return !start.IsZero() && start.Sub(n.First) <= event.Nearby
}

// opensWithCrash reports whether the first process in the log did not outlive a failure that it logged from a time on.
func (n *Node) opensWithCrash(first time.Time, pause time.Duration) bool {
	l := n.Lifetimes[0]
	if l.Shutdown() != nil {
		return false
	}

	isReplacedSoon := len(n.Lifetimes) >= process.MinLoopCrashes && n.Lifetimes[1].From().Sub(n.First) <= pause
	exitsSoon := l.End() != nil && l.Ended().At.Sub(event.Later(first, n.First)) <= event.Nearby
	return isReplacedSoon || exitsSoon
}
