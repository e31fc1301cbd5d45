package cluster

import (
	"cmp"
	"slices"
	"zlog/internal/event/effect"
)

// A node's log is held against those of others: what they applied when, what they saw of it. Clusters have a handful of controllers, and
// each can be held against each. Of very many the ones that tell the most do, or a thousand logs would take a thousand times as long each.
const (
	mostWitnesses = 24 // up to so many all are held against all
	leastHeard    = 4  // of more, so many that have the longest raft logs, and so many that it was in touch with
)

// witnesses gives each node those that it is held against, itself left out, and keeps them in the order of all.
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

// inTouch gives the first few nodes with which a node's log tells of a connection.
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
