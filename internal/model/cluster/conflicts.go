package cluster

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

// addHistoryConflictFacts adds the fact history-conflict: two nodes applied different commands at the same Raft index.
func (hist *History) addHistoryConflictFacts() {
	type first struct {
		a appliedEntry
		n *Node
		s *stream
	}
	if len(hist.Nodes) < 2 {
		return
	}
	seen := map[uint64]first{}
	reported := map[string]bool{}
	for _, n := range hist.Nodes {
		for _, st := range n.streams {
			for _, a := range st.applied {
				o, ok := seen[a.index]
				if !ok {
					seen[a.index] = first{a, n, st}
					continue
				}
				conflicts := o.n != n && o.a.kind != a.kind && a.kind != 0
				if !conflicts || reported[o.n.Name+"\x00"+n.Name] {
					continue
				}
				if hist.InDifferentClusters(o.n, n) || !hist.HaveInteracted(o.n, n) {
					continue
				}
				reported[o.n.Name+"\x00"+n.Name] = true
				here, there := hist.entryLine(n, st, a), hist.entryLine(o.n, o.s, o.a)
				if there.At.After(here.At) { // attribute the fact to the node that applied its entry last
					here, there = there, here
				}
				captures := fields("index", strconv.Itoa(int(a.index)), "other", there.Node)
				hist.addFact("history-conflict", here.Node, here.At, captures, here, there)
			}
		}
	}
}

// entryLine returns a match that stands for the line in which n applied an entry.
func (hist *History) entryLine(n *Node, st *stream, a appliedEntry) *event.Match {
	at := a.at().Add(-n.Offset)
	return &event.Match{
		Signature: "applied-entry", Node: n.Name, Source: st.key.Source, Stream: st.key.Stream, Line: a.line,
		Time: a.at(), At: at, Last: a.at(), LastAt: at, Count: 1,
		Text: "index " + strconv.Itoa(int(a.index)) + ": " + hist.commandNames[a.kind],
	}
}

// InDifferentClusters reports whether two nodes are known to be in separate clusters: each has a cluster ID or appears
// in a Raft configuration, and no configuration contains both.
func (hist *History) InDifferentClusters(a, b *Node) bool {
	hasKnownCluster := func(n *Node) bool { return n.ClusterID != "" || len(n.configIDs) > 0 }
	containsB := func(id int) bool {
		_, found := slices.BinarySearch(b.configIDs, id)
		return found
	}
	return hasKnownCluster(a) && hasKnownCluster(b) && !slices.ContainsFunc(a.configIDs, containsB)
}

// indexMemberships sets each node's configIDs to the configurations that it logged or appears in. A configuration that
// one node logs repeatedly has a single ID.
func (hist *History) indexMemberships() {
	type list struct{ node, servers string }
	known := map[list]bool{}
	for _, m := range hist.Memberships {
		l := list{m.Node, m.Match.Capture("servers") + m.Match.Capture("list")}
		if known[l] {
			continue
		}
		known[l] = true
		number := m.Match.Seq
		addTo := func(n *Node) {
			if n != nil && (len(n.configIDs) == 0 || n.configIDs[len(n.configIDs)-1] != number) {
				n.configIDs = append(n.configIDs, number)
			}
		}
		addTo(hist.Node(m.Node))
		for _, sv := range m.Servers {
			for _, n := range hist.nodesWithID(sv.ID) {
				addTo(n)
			}
		}
	}
	for _, n := range hist.Nodes {
		slices.Sort(n.configIDs)
	}
}

// HaveInteracted reports whether two nodes share a cluster ID, or one logged the other as a peer, member or leader.
// Otherwise they may belong to unrelated clusters, whose entries are expected to differ.
func (hist *History) HaveInteracted(a, b *Node) bool {
	if a.ClusterID != "" && a.ClusterID == b.ClusterID {
		return true
	}
	names := func(n, o *Node) bool {
		for _, m := range n.Matches {
			for _, k := range []string{"peer", "member", "leader"} {
				if v := m.Capture(k); v != "" && v == o.ID {
					return true
				}
			}
			if v := m.Capture("address"); v != "" && v == o.Address {
				return true
			}
			for _, sv := range ParseServers(m.Capture("servers")) {
				if sv.ID == o.ID || sv.Address != "" && sv.Address == o.Address {
					return true
				}
			}
		}
		return false
	}
	return names(a, b) || names(b, a)
}

// applyResultDelay is how long a log must continue after its last entry to show that the entry did not fail. Entries
// are applied in sequence, within milliseconds.
const applyResultDelay = time.Second

// addApplyDisagreementFacts adds the fact apply-disagreement: an entry failed on one node and succeeded on another. An
// entry is logged before its result is known, so success requires that the log continues.
func (hist *History) addApplyDisagreementFacts() {
	failed := map[uint64]*event.Match{} // the first failure at each index
	for _, m := range hist.Significant {
		if i := parseUint(m.Capture("index")); m.Effect == effect.ApplyFailed && i > 0 {
			failed[i] = cmp.Or(failed[i], m)
		}
	}
	reported := map[string]bool{}
	for _, n := range hist.Nodes {
		for _, st := range n.streams {
			for k, a := range st.applied {
				failure := failed[a.index]
				if failure == nil || reported[n.Name] {
					continue
				}
				if k == len(st.applied)-1 && n.Last.Sub(a.at().Add(-n.Offset)) < applyResultDelay {
					continue
				}
				if n.failedAt(a.index) || n.hasHole(n.First, n.Last) {
					continue // it failed here too, or the error may be in a gap
				}
				reported[n.Name] = true
				captures := fields("index", strconv.Itoa(int(a.index)), "other", n.Name,
					"error", failure.Capture("error"))
				at := event.Later(failure.At, a.at().Add(-n.Offset))
				hist.addFact("apply-disagreement", failure.Node, at, captures, failure)
			}
		}
	}
}

func (n *Node) failedAt(index uint64) bool {
	return slices.ContainsFunc(n.streams, func(st *stream) bool { return st.failed[index] })
}

// Bootstraps returns, for each controller whose current data comes from a cluster that it bootstrapped, the line that
// shows it.
func (hist *History) Bootstraps() []*event.Match {
	var lines []*event.Match
	for _, n := range hist.Nodes {
		var shown *event.Match
		for _, m := range n.Matches {
			switch m.Effect {
			case effect.Blank:
				shown = nil
			case effect.Founded:
				shown = m
			case effect.Configured:
				// After a restart, the member list of a controller that has stayed alone is the only trace.
				if members := ParseServers(m.Capture("servers")); shown == nil && len(members) == 1 &&
					members[0].ID == n.ID {
					shown = m
				}
			}
		}
		if shown != nil {
			lines = append(lines, shown)
		}
	}
	return lines
}
