package link

import (
	"maps"

	"zlog/internal/base/generic"
	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// A pair is a failing connection between two nodes. A nil end stands for all controllers together.
type pair struct {
	from, to *inventory.Entity
	class    rules.Class
}

// faultyNodes returns a small set of nodes such that every failing connection has one of them at an end. It repeatedly
// picks the node with the highest suspicion. Routers and tunnelers can use any controller, so for their connections all
// controllers count as one node.
func (n *network) faultyNodes(edges []finding.Edge) inventory.Set {
	pooled := func(e, other *inventory.Entity) *inventory.Entity {
		if e.Kind == inventory.Controller && other.Kind != inventory.Controller {
			return nil
		}
		return e.Resolve() // as in a Set, or no suspect would be at that end
	}

	left := map[pair]bool{}
	nodes := inventory.Set{}
	for _, e := range edges {
		left[pair{pooled(e.Observer, e.Target), pooled(e.Target, e.Observer), blamedClass(e)}] = true
		nodes.Add(e.Observer, e.Target)
	}

	found := inventory.Set{}
	suspects := append(nodes.Sorted(), nil)
	for len(left) > 0 {
		best := suspects[0]
		highest := -1.0
		for _, e := range suspects {
			if s := n.failingPeerScore(e, left); s > highest {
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

// blamedClass returns the class by which an edge counts against its ends. An attempt that the other end closes is as
// good as refused.
func blamedClass(e finding.Edge) rules.Class {
	if e.IsAttempt && pointsToPeer(e.Reason) {
		return rules.Refused
	}
	return e.Class
}

// failingPeerScore scores the node e by the number of peers with which its connections in left fail. A refused
// connection counts only against its target, and a target wins a tie. The controllers, for which e is nil, score less
// the more routers and tunnelers use them without failures.
func (n *network) failingPeerScore(e *inventory.Entity, left map[pair]bool) float64 {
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
