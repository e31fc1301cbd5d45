package restarts

import (
	"slices"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/nodes"
	"zlog/internal/model/process"
	"zlog/internal/model/raftlog"
)

// addStuckStartFacts adds the fact start-stuck: a process logged its ID but neither opened its storage nor exited,
// while another process with that ID was running, in the same log or a different one. A log that simply ends may be
// truncated. But if it ends exactly at the startup line and another log with that ID shows open storage, the process is
// assumed to be waiting for the lock, regardless of the clocks.
func (f *finder) addStuckStartFacts(n *nodes.Node) {
	end := f.set.End()
	for i, m := range n.Matches {
		if m.Effect != effect.Started || end.Sub(m.At) < process.MaxStorageOpenDelay && !n.EndsAtStartup() {
			continue
		}
		other := logContinuesWithoutExit(n, i) || i == len(n.Matches)-1 && f.previousProcessSurvived(n, m)
		for _, o := range f.set.WithID(n.ID) {
			twin := o != n && n.ID != ""
			if twin && !other {
				other = o.RanThroughout(m.At, m.At.Add(process.MaxStorageOpenDelay)) ||
					n.EndsAtStartup() && showStorageOpened(o.Significant)
			}
		}
		opened := !other
		ended := false
	after:
		for _, o := range n.Matches[i+1:] {
			soon := o.At.Sub(m.At) <= process.MaxStorageOpenDelay
			switch o.Effect {
			case effect.Panicked, effect.Aborted, effect.StartFailed, effect.Stopping:
				ended = ended || soon
			case effect.Started:
				ended = ended || soon
				break after
			default: // at any later time, since a slow startup is not stuck
				opened = opened || o.Effect == effect.ModelOpened || raftlog.OpensStorage(o.Effect)
			}
		}
		if !opened && !ended && !n.HasHole(m.At, m.At.Add(process.MaxStorageOpenDelay)) {
			f.set.AddFact("start-stuck", n.Name, m.At, nodes.Fields("id", n.ID), m)
		}
	}
}

// logContinuesWithoutExit reports whether the log continues for more than MaxStorageOpenDelay past the startup line
// n.Matches[i], although the previous process had not logged an exit. That process must be clustered, because a
// standalone controller does not log opening its storage.
func logContinuesWithoutExit(n *nodes.Node, i int) bool {
	m := n.Matches[i]
	for k, r := range n.Lifetimes {
		if r.Start == m && (k == 0 || n.Lifetimes[k-1].Exit != process.ExitSilent) {
			return false
		}
	}
	return showStorageOpened(n.Matches[:i]) &&
		n.Matches[len(n.Matches)-1].At.Sub(m.At) > process.MaxStorageOpenDelay
}

// previousProcessSurvived reports whether the process before a startup was still running: it logged no exit, and its
// peers never lost contact with it.
func (f *finder) previousProcessSurvived(n *nodes.Node, start *event.Match) bool {
	for k, r := range n.Lifetimes {
		if k > 0 && r.Start == start {
			return n.Lifetimes[k-1].Exit == process.ExitSilent && f.raft.PeerViewOfExit(n, k-1).NeverLostContact()
		}
	}
	return false
}

// showStorageOpened reports whether any of the matches shows that a process opened its Raft storage.
func showStorageOpened(matches []*event.Match) bool {
	return slices.ContainsFunc(matches, func(m *event.Match) bool { return raftlog.OpensStorage(m.Effect) })
}
