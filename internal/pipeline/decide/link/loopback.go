package link

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/base/logic"
	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// isRefusedAtLoopback asks whether connections to one node are refused at a loopback address.
func isRefusedAtLoopback(h *hypothesis) answer {
	if h.class != rules.Refused || len(h.Place) != 1 || len(h.Edges) == 0 {
		return no
	}

	e := h.Edges[len(h.Edges)-1]
	if host := h.n.dialedHost(e); inventory.IsLoopback(host) {
		return yes.because(e.Line, "%s dialed the loopback address %s", e.Observer.Name, host)
	}
	return no
}

// servedOthers asks whether the node was running, or another node connected to it as the failures began and logged no
// loss of that connection. The log of an idle tunneler can end there.
func servedOthers(h *hypothesis) answer {
	running := wasRunning(h)
	if running.is != logic.Unknown {
		return running
	}

	target := h.Place.Sorted()[0].Name
	for _, e := range h.peersOf(h.Others) {
		at := h.n.History.NextConnect(e.Name, target, h.g.start.Add(-together))
		end := h.n.History.EndOf(e.Name)
		if !at.IsZero() && at.Sub(h.g.start) <= together && h.n.History.StayedConnected(e.Name, target, at, end) {
			return yes.because(nil, "%s connected to %s at about the same time", e.Name, target)
		}
	}
	return running
}

// reachedLoopback asks whether a refused node shares its host with other nodes: it had been connected to the place
// before, or to a peer that advertises a loopback address.
func reachedLoopback(h *hypothesis) answer {
	for _, e := range h.Others.Sorted() {
		peers := slices.Concat(h.Place.Sorted(), h.n.Inventory.Nodes().Sorted(), e.Providers().Sorted())
		for _, peer := range peers {
			at := h.n.History.NextConnect(e.Name, peer.Name, time.Time{})
			wasConnected := !at.IsZero() && at.Before(h.g.last)
			if wasConnected && (h.Place[peer] || inventory.IsLoopback(peer.Host)) {
				return yes.because(nil, "%s had been connected to %s", e.Name, peer.Name)
			}
		}
	}
	return answer{}
}

// dialedHost returns the host of the address that a failing connection leads to, or "" if no line shows it.
func (n *network) dialedHost(e finding.Edge) string {
	host, _ := n.Rules.AddressIn(e.Line.Text)
	return cmp.Or(e.Host, host, e.Target.Host)
}
