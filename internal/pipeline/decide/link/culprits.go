package link

import (
	"maps"

	"zlog/internal/base/generic"
	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// A pair is a failing connection between two nodes, where nil stands for the controllers as a whole.
type pair struct {
	from, to *inventory.Entity
	class    rules.Class
}

// culprits returns the fewest nodes that touch every failing connection, chosen greedily. To routers and tunnelers, all
// controllers are one node.
func (n *network) culprits(edges []finding.Edge) inventory.Set {
	pooled := func(e, other *inventory.Entity) *inventory.Entity {
		if e.Kind == inventory.Controller && other.Kind != inventory.Controller {
			return nil
		}
		return e
	}
	left := map[pair]bool{}
	nodes := inventory.Set{}
	for _, e := range edges {
		left[pair{pooled(e.Observer, e.Target), pooled(e.Target, e.Observer), e.Class}] = true
		nodes.Add(e.Observer, e.Target)
	}
	found := inventory.Set{}
	suspects := append(nodes.Sorted(), nil)
	for len(left) > 0 {
		best := suspects[0]
		highest := -1.0
		for _, e := range suspects {
			if s := n.suspicion(e, left); s > highest {
				best = e
				highest = s
			}
		}
		maps.DeleteFunc(left, func(p pair, _ bool) bool { return p.from == best || p.to == best })
		found.Add(best)
		for i := 0; best == nil && i < len(edges); i++ {
			if edges[i].Target.Kind == inventory.Controller {
				found.Add(edges[i].Target)
			}
		}
	}
	return found
}

// suspicion scores a node by the number of peers with which its connections fail. A refusal counts only against the
// target, which also wins a tie. The controllers count for less the more nodes use them without complaint.
func (n *network) suspicion(e *inventory.Entity, left map[pair]bool) float64 {
	peers := map[*inventory.Entity]bool{}
	targeted := false
	for p := range left {
		if p.to == e {
			peers[p.from] = true
			targeted = targeted || p.class != ""
		} else if p.from == e && p.class != rules.Refused {
			peers[p.to] = true
		}
	}
	score := float64(len(peers))
	kinds := map[inventory.Kind]int{}
	for p := range peers {
		if p != nil {
			kinds[p.Kind]++
		}
	}
	if e == nil && len(kinds) == len(peers) {
		users := len(n.Inventory.Nodes().OfKind(inventory.Router, inventory.Tunneler))
		score *= score / float64(max(len(peers), users, 1))
	}
	return score + 0.01*float64(generic.Btoi(targeted))
}
