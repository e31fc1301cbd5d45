package views

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/model/nodes"
)

// AddressesAt returns the addresses that each node had at a time. A controller logs the edge address of a router.
func (v *Views) AddressesAt(at time.Time) []diagnosis.NodeAddresses {
	byNode, hellos := map[string]diagnosis.NodeAddresses{}, map[string]*event.Match{}
	for _, n := range v.Nodes {
		byNode[n.Name] = addressesOf(n, at)
		for _, m := range n.Matches {
			if router := m.Capture(capture.Advertiser); router != "" && !m.At.After(at) {
				router = cmp.Or(v.Inventory.NodeName(router), router)
				hellos[router] = slices.MaxFunc([]*event.Match{m, cmp.Or(hellos[router], m)}, event.ByTime)
			}
		}
	}
	for router, m := range hellos {
		a := byNode[router]
		textutil.AppendUnique(&a.Advertises, m.Capture(capture.EdgeAddress))
		byNode[router] = a
	}

	all := []diagnosis.NodeAddresses{}
	for _, name := range textutil.SortedKeys(byNode) {
		if a := byNode[name]; len(a.Listens)+len(a.Advertises) > 0 {
			a.Node = name
			all = append(all, a)
		}
	}
	return all
}

// addressesOf returns the addresses that the last process of a node to start by a time logged.
func addressesOf(n *nodes.Node, at time.Time) (a diagnosis.NodeAddresses) {
	from, to := at, n.Last
	for _, run := range n.Lifetimes {
		if run.From().After(at) {
			to = run.From().Add(-1)
			break
		}
		from = run.From()
	}

	for _, m := range n.MatchesBetween(from, to) {
		textutil.AppendUnique(&a.Listens, m.Capture(capture.Listens))
		textutil.AppendUnique(&a.Advertises, m.Capture(capture.Advertises))
	}
	return a
}
