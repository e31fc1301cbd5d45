package restarts

import (
	"slices"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/data/event/fact"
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
	processOf := map[*event.Match]int{} // by startup line
	for k, l := range n.Lifetimes {
		processOf[l.Start()] = k
	}

	hadOpened := false // some line so far shows open storage
	for i, m := range n.Matches {
		hadOpened = hadOpened || raftlog.OpensStorage(m.Effect)
		if m.Effect != effect.Started || end.Sub(m.At) < process.MaxStorageOpenDelay && !n.EndsAtStartup() {
			continue
		}

		k := processOf[m]
		isLastLine := i == len(n.Matches)-1
		previousKeptLogging := hadOpened && logContinuesWithoutExit(n, k)
		previousRuns := previousKeptLogging || isLastLine && f.previousProcessSurvived(n, k)
		if !previousRuns && !f.runsInOtherLog(n, m) {
			continue
		}

		opened := false
		ended := false
	after:
		for _, later := range n.Matches[i+1:] {
			soon := later.At.Sub(m.At) <= process.MaxStorageOpenDelay
			switch later.Effect {
			case effect.Panicked, effect.Crashed, effect.Aborted, effect.StartFailed, effect.Stopping:
				ended = ended || soon
			case effect.Started:
				ended = ended || soon
				break after
			default: // at any later time, since a slow startup is not stuck
				opened = opened || later.Effect == effect.ModelOpened || raftlog.OpensStorage(later.Effect)
			}
		}

		if !opened && !ended && !n.HasHole(m.At, m.At.Add(process.MaxStorageOpenDelay)) {
			f.set.AddFact(fact.StartStuck, n.Name, m.At, nodes.Fields("id", n.ID), m)
		}
	}
}

// runsInOtherLog reports whether another log with the ID of n shows a process that ran when n logged start.
func (f *finder) runsInOtherLog(n *nodes.Node, start *event.Match) bool {
	if n.ID == "" {
		return false
	}

	for _, twin := range f.set.WithID(n.ID) {
		if twin == n {
			continue
		}
		if twin.RanThroughout(start.At, start.At.Add(process.MaxStorageOpenDelay)) {
			return true
		}
		if n.EndsAtStartup() && showStorageOpened(twin.Significant) {
			return true
		}
	}
	return false
}

// logContinuesWithoutExit reports whether the log continues for more than MaxStorageOpenDelay past the start of the
// node's k-th process, although the previous process had not logged an exit. That means something only if the previous
// process logged that it opened its storage, which a standalone controller does not.
func logContinuesWithoutExit(n *nodes.Node, k int) bool {
	return k > 0 && n.Lifetimes[k-1].Exit() == process.ExitSilent &&
		n.Matches[len(n.Matches)-1].At.Sub(n.Lifetimes[k].Start().At) > process.MaxStorageOpenDelay
}

// previousProcessSurvived reports whether the process before the node's k-th was still running when that started: it
// logged no exit, and its peers never lost contact with it.
func (f *finder) previousProcessSurvived(n *nodes.Node, k int) bool {
	if k == 0 || n.Lifetimes[k].Start() == nil {
		return false
	}
	before := n.Lifetimes[k-1]
	return before.Exit() == process.ExitSilent && before.Loop() == nil &&
		f.raft.PeerViewOfExit(n, k-1).NeverLostContact()
}

// showStorageOpened reports whether any of the matches shows that a process opened its Raft storage.
func showStorageOpened(matches []*event.Match) bool {
	return slices.ContainsFunc(matches, func(m *event.Match) bool { return raftlog.OpensStorage(m.Effect) })
}
