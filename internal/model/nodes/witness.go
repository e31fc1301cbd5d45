package nodes

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/input/streams"
	"zlog/internal/model/clock"
)

// Each node's log is compared with those of other nodes. A real cluster is small enough to compare all pairs. With many
// nodes, only the most informative ones are compared, to avoid quadratic time.
const (
	maxWitnesses      = 24 // up to this many nodes, all pairs are compared
	witnessSampleSize = 4  // beyond that, this many with the most entries and this many peers
)

// selectWitnesses sets each node's witnesses, the other nodes that its log is compared with, in the order of ns.
func selectWitnesses(ns []*Node) {
	if len(ns) <= maxWitnesses {
		for _, n := range ns {
			n.Witnesses = slices.DeleteFunc(slices.Clone(ns), func(o *Node) bool { return o == n })
		}
		return
	}

	rank := map[*Node]int{}
	ids := map[string]*Node{}
	applied := map[*Node]int{}
	for i, n := range ns {
		rank[n] = i
		if n.ID != "" && ids[n.ID] == nil {
			ids[n.ID] = n
		}
		for _, st := range n.Streams {
			applied[n] += len(st.Applied)
		}
	}

	best := slices.Clone(ns)
	slices.SortStableFunc(best, func(a, b *Node) int { return cmp.Compare(applied[b], applied[a]) })
	best = slices.DeleteFunc(best[:witnessSampleSize], func(n *Node) bool { return applied[n] == 0 })

	for _, n := range ns {
		candidates := n.connectedPeers(ids)
		for _, o := range best {
			if applied[n] > 0 && !slices.Contains(candidates, o) {
				candidates = append(candidates, o)
			}
		}

		for _, o := range candidates {
			if o == n {
				continue
			}
			if !slices.Contains(n.Witnesses, o) {
				n.Witnesses = append(n.Witnesses, o)
			}
			if len(o.Witnesses) < maxWitnesses && !slices.Contains(o.Witnesses, n) {
				o.Witnesses = append(o.Witnesses, n)
			}
		}
	}

	for _, n := range ns {
		slices.SortFunc(n.Witnesses, func(a, b *Node) int { return cmp.Compare(rank[a], rank[b]) })
	}
}

// connectedPeers returns the first few nodes that n logged a connect or disconnect with.
func (n *Node) connectedPeers(ids map[string]*Node) []*Node {
	var out []*Node
	for m := range n.Lines() {
		if m.Effect != effect.PeerConnected && m.Effect != effect.PeerDisconnected {
			continue
		}
		if o := ids[m.Capture(capture.Peer)]; o != nil && o != n && !slices.Contains(out, o) {
			out = append(out, o)
			if len(out) == witnessSampleSize {
				return out
			}
		}
	}
	return out
}

// AlignClocks gives the nodes of one cluster their clock offsets. offsets applies to the logs whose clocks cannot be
// compared.
func AlignClocks(nodes []*Node, traffic []*clock.Traffic, offsets map[streams.Key]time.Duration) {
	selectWitnesses(nodes)
	logs, witnesses := clockLogs(nodes, func(_, _ *Node) bool { return true })
	clock.Align(logs, witnesses, traffic)

	for _, n := range nodes {
		if !n.IsMeasured() { // the evidence may lie after the time range
			n.Offset = cmp.Or(n.Offset, offsets[n.Streams[0].Pieces[0].Key])
		}
	}
	clock.PlaceUndated(logs, traffic)
}

// DetectClockJumps sets each node's Jump and Skew. Nodes that are in different clusters are not compared.
func (s *Set) DetectClockJumps(inDifferentClusters func(a, b *Node) bool) {
	clock.DetectJumps(clockLogs(s.Nodes, func(n, o *Node) bool {
		return (o.ID != n.ID || n.ID == "") && !inDifferentClusters(o, n)
	}))
}

// clockLogs returns the logs of some nodes, and for each those of the witnesses that it may be compared with.
func clockLogs(ns []*Node, mayCompare func(n, witness *Node) bool) ([]*clock.Log, clock.Witnesses) {
	var logs []*clock.Log
	witnesses := clock.Witnesses{}
	for _, n := range ns {
		logs = append(logs, &n.Log)
		for _, o := range n.Witnesses {
			if mayCompare(n, o) {
				witnesses[&n.Log] = append(witnesses[&n.Log], &o.Log)
			}
		}
	}
	return logs, witnesses
}
