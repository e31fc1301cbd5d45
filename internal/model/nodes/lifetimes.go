package nodes

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/process"
)

// LifetimeAt returns the last process that started at or before t, or nil.
func (n *Node) LifetimeAt(t time.Time) *process.Lifetime {
	if i := sort.Search(len(n.Lifetimes), func(i int) bool { return n.Lifetimes[i].From.After(t) }); i > 0 {
		return n.Lifetimes[i-1]
	}
	return nil
}

// LastLifetime returns the lifetime of n's last process, or nil if none is known.
func (n *Node) LastLifetime() *process.Lifetime {
	if len(n.Lifetimes) == 0 {
		return nil
	}
	return n.Lifetimes[len(n.Lifetimes)-1]
}

// FirstStartup returns the startup line of the first of n's processes that has one, or nil.
func (n *Node) FirstStartup() *event.Match {
	for _, r := range n.Lifetimes {
		if r.Start != nil {
			return r.Start
		}
	}
	return nil
}

// IsFirstLine reports whether m is the first line of one of the node's processes.
func (n *Node) IsFirstLine(m *event.Match) bool {
	i := sort.Search(len(n.Lifetimes), func(i int) bool { return !n.Lifetimes[i].From.Before(m.At) })
	for ; i < len(n.Lifetimes) && n.Lifetimes[i].From.Equal(m.At); i++ {
		if n.Lifetimes[i].FirstLine == m {
			return true
		}
	}
	return false
}

// RanThroughout reports whether one process of the node is known to have run for the whole period.
func (n *Node) RanThroughout(from, to time.Time) bool {
	return slices.ContainsFunc(n.Lifetimes, func(r *process.Lifetime) bool {
		return !r.From.After(from) && !r.To.Before(to)
	})
}

// LastShutdown returns the first line of a node's last orderly shutdown before a time, or nil.
func (s *Set) LastShutdown(node string, before time.Time) (stop *event.Match) {
	for _, m := range cmp.Or(s.Node(node), &Node{}).Significant {
		stops := m.Effect == effect.Stopping || m.Effect == effect.RouterStopping
		if !stops || !m.At.Before(before) {
			continue
		}
		if stop == nil || m.At.Sub(stop.At) > event.Nearby {
			stop = m
		}
	}
	return stop
}

// NextStart returns when a node's log first shows a startup after a time. It is zero if there is none.
func (s *Set) NextStart(node string, after time.Time) time.Time {
	if n := s.Node(node); n != nil {
		for _, m := range n.Matches {
			if effect.IsStartup(m.Effect) && m.At.After(after) {
				return m.At
			}
		}
	}
	return time.Time{}
}

// Observed reports whether a node's log shows what it did up to a time: the log begins earlier, or with its startup.
func (s *Set) Observed(node string, at time.Time) bool {
	n := s.Node(node)
	if n == nil || n.First.Before(at) {
		return true
	}
	start := s.NextStart(node, time.Time{})
	return !start.IsZero() && start.Sub(n.First) <= event.Nearby
}

// findLifetimes divides the node's log into process lifetimes.
func (n *Node) findLifetimes() {
	n.HasController = slices.ContainsFunc(n.Matches, func(m *event.Match) bool {
		return m.Effect == effect.Started || m.Effect == effect.Blank
	})
	n.Lifetimes = process.Split(n.Matches, n.HasController)
	n.extendLifetimesToEntries()
	if last := n.LastLifetime(); last != nil {
		last.To = event.Later(n.Last, last.To)
	}
}

// extendLifetimesToEntries extends each process lifetime to cover the Raft log entries that the process applied, which
// are stored separately from the matches.
func (n *Node) extendLifetimesToEntries() {
	for _, st := range n.Streams {
		i := 0
		for _, a := range st.Applied {
			at := a.At().Add(-n.Offset)
			for i+1 < len(n.Lifetimes) && !n.Lifetimes[i+1].From.After(at) {
				i++
			}
			if i < len(n.Lifetimes) && !n.Lifetimes[i].From.After(at) {
				n.Lifetimes[i].To = event.Later(n.Lifetimes[i].To, at)
			}
		}
	}
}
