package cluster

import (
	"slices"
	"sort"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/model/nodes"
	"zlog/internal/model/raftlog"
)

// A setupLog is a short log that creates a database and starts no controller. An init container writes one.
type setupLog struct {
	writer  *nodes.Node
	created *event.Match
}

// findSetupLogs returns all setup logs, in the order of their ends.
func (raft *Raft) findSetupLogs() (all []setupLog) {
	for _, n := range raft.set.Nodes {
		isBrief := !n.First.IsZero() && n.Last.Sub(n.First) <= event.Nearby
		if !isBrief || len(n.Lifetimes) > 1 || n.Version != "" {
			continue
		}
		if i := slices.IndexFunc(n.Matches, raftlog.CreatesDatabase); i >= 0 {
			all = append(all, setupLog{n, n.Matches[i]})
		}
	}

	slices.SortStableFunc(all, func(a, b setupLog) int { return a.writer.Last.Compare(b.writer.Last) })
	return all
}

// setupsOf returns the lines with which setup logs created a database for n. Such a log names no controller, so it must
// be the last to end just before a start, and the log of n must bear it out.
func (raft *Raft) setupsOf(n *nodes.Node) (created []*event.Match) {
	all := raft.setups()
	for _, l := range n.Lifetimes {
		i := sort.Search(len(all), func(i int) bool { return all[i].writer.Last.After(l.From()) }) - 1
		if i < 0 || all[i].writer == n || l.From().Sub(all[i].writer.Last) > event.Nearby {
			continue
		}
		if behavesAsEmpty(n, l.From()) {
			created = append(created, all[i].created)
		}
	}
	return slices.Compact(created)
}

// behavesAsEmpty reports whether, soon after a start, a controller has an empty model or does not know its peers,
// before it admits any router.
func behavesAsEmpty(n *nodes.Node, start time.Time) bool {
	for _, m := range n.MatchesBetween(start, start.Add(event.Related)) {
		if showsUse(m) {
			return false
		}
		if loadsEmptyModel(m) || m.Capture(capture.UnknownRouter) != "" || m.Capture(capture.Estranged) != "" {
			return !admitsRouterBetween(n, start, m.At.Add(event.Nearby))
		}
	}
	return false
}
