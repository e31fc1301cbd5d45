package cluster

import (
	"cmp"
	"slices"
	"zlog/internal/event/effect"
)

// Each node's log is compared with those of other nodes. A real cluster is small enough to compare all pairs. With many
// nodes, only the most informative ones are compared, to avoid quadratic time.
const (
	mostWitnesses = 24 // up to this many nodes, all pairs are compared
	leastHeard    = 4  // beyond that, this many with the most entries and this many peers
)

// selectWitnesses sets each node's witnesses, the other nodes that its log is compared with, in the order of ns.
func witnesses(ns []*Node) {
	if len(ns) <= mostWitnesses {
		for _, n := range ns {
			n.beside = slices.DeleteFunc(slices.Clone(ns), func(o *Node) bool { return o == n })
		}
		return
	}
	rank, ids, applied := map[*Node]int{}, map[string]*Node{}, map[*Node]int{}
	for i, n := range ns {
		rank[n] = i
		if n.ID != "" && ids[n.ID] == nil {
			ids[n.ID] = n
		}
		for _, st := range n.streams {
			applied[n] += len(st.applied)
		}
	}
	best := slices.Clone(ns)
	slices.SortStableFunc(best, func(a, b *Node) int { return cmp.Compare(applied[b], applied[a]) })
	best = slices.DeleteFunc(best[:leastHeard], func(n *Node) bool { return applied[n] == 0 })
	for _, n := range ns {
		met := n.inTouch(ids)
		for _, o := range best {
			if applied[n] > 0 && !slices.Contains(met, o) {
				met = append(met, o)
			}
		}
		for _, o := range met {
			if o == n {
				continue
			}
			if !slices.Contains(n.beside, o) {
				n.beside = append(n.beside, o)
			}
			if len(o.beside) < mostWitnesses && !slices.Contains(o.beside, n) {
				o.beside = append(o.beside, n)
			}
		}
	}
	for _, n := range ns {
		slices.SortFunc(n.beside, func(a, b *Node) int { return cmp.Compare(rank[a], rank[b]) })
	}
}

// connectedPeers returns the first few nodes that n logged a connect or disconnect with.
func (n *Node) inTouch(ids map[string]*Node) []*Node {
	var out []*Node
	for _, st := range n.streams {
		for _, m := range st.matches {
			if m.Effect != effect.PeerConnected && m.Effect != effect.PeerDisconnected {
				continue
			}
			if o := ids[m.Capture("peer")]; o != nil && o != n && !slices.Contains(out, o) {
				if out = append(out, o); len(out) == leastHeard {
					return out
				}
			}
		}
	}
	return out
}
