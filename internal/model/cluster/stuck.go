package cluster

import (
	"slices"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

// maxStorageOpenDelay is how long a process may take to open its storage before it counts as stuck. It normally takes
// well under a second.
const maxStorageOpenDelay = 8 * time.Second

// addStuckStartFacts adds the fact start-stuck: a process logged its ID but neither opened its storage nor exited,
// while another process with that ID was running, in the same log or a different one. A log that simply ends may be
// truncated. But if it ends exactly at the startup line and another log with that ID shows open storage, the process is
// assumed to be waiting for the lock, regardless of the clocks.
func (hist *History) addStuckStartFacts(n *Node) {
	end := hist.End()
	for i, m := range n.Matches {
		if m.Effect != effect.Started || end.Sub(m.At) < maxStorageOpenDelay && !n.endsAtStartup() {
			continue
		}
		other := n.logContinuesWithoutExit(i) || i == len(n.Matches)-1 && hist.previousProcessSurvived(n, m)
		for _, o := range hist.nodesWithID(n.ID) {
			twin := o != n && n.ID != ""
			if twin && !other {
				other = o.RanThroughout(m.At, m.At.Add(maxStorageOpenDelay)) || n.endsAtStartup() && o.everOpenedStorage()
			}
		}
		opened := !other
		ended := false
	after:
		for _, o := range n.Matches[i+1:] {
			soon := o.At.Sub(m.At) <= maxStorageOpenDelay
			switch o.Effect {
			case effect.Panicked, effect.Aborted, effect.StartFailed, effect.Stopping:
				ended = ended || soon
			case effect.Started:
				ended = ended || soon
				break after
			default: // at any later time, since a slow startup is not stuck
				opened = opened || o.Effect == effect.ModelOpened || opensStorage(o.Effect)
			}
		}
		if !opened && !ended && !n.hasHole(m.At, m.At.Add(maxStorageOpenDelay)) {
			hist.addFact("start-stuck", n.Name, m.At, fields("id", n.ID), m)
		}
	}
}

// logContinuesWithoutExit reports whether the log continues for more than maxStorageOpenDelay past the startup line
// n.matches[i], although the previous process had not logged an exit. That process must be clustered, because a
// standalone controller does not log opening its storage.
func (n *Node) logContinuesWithoutExit(i int) bool {
	m := n.Matches[i]
	for k, r := range n.Lifetimes {
		if r.Start == m && (k == 0 || n.Lifetimes[k-1].Exit != ExitSilent) {
			return false
		}
	}
	clustered := false
	for _, o := range n.Matches[:i] {
		clustered = clustered || opensStorage(o.Effect)
	}
	return clustered && n.Matches[len(n.Matches)-1].At.Sub(m.At) > maxStorageOpenDelay
}

// previousProcessSurvived reports whether the process before a startup was still running: it logged no exit, and its
// peers never lost contact with it.
func (hist *History) previousProcessSurvived(n *Node, start *event.Match) bool {
	for k, r := range n.Lifetimes {
		if k > 0 && r.Start == start {
			return n.Lifetimes[k-1].Exit == ExitSilent && hist.peerViewOfExit(n, k-1).neverLostContact()
		}
	}
	return false
}

// opensStorage reports whether an effect shows that a clustered controller has opened its storage.
func opensStorage(what effect.Effect) bool {
	return what == effect.StorageOpened || what == effect.Configured || what == effect.Blank
}

// everOpenedStorage reports whether any process of the node opened its Raft storage.
func (n *Node) everOpenedStorage() bool {
	return slices.ContainsFunc(n.Significant, func(m *event.Match) bool { return opensStorage(m.Effect) })
}

// endsAtStartup reports whether the stream's source ends exactly at the startup line with the process's ID.
func (s *stream) endsAtStartup() bool {
	if len(s.matches) == 0 || len(s.applied) > 0 {
		return false
	}
	last := s.matches[len(s.matches)-1]
	return last.Effect == effect.Started && last.Last.Equal(s.pieces[len(s.pieces)-1].Last)
}
