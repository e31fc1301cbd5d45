package link

import (
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/fact"
	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// limitedLayers are the layers of the kinds of connection that can have a limit.
var limitedLayers = map[diagnosis.LinkKind]diagnosis.Layer{
	diagnosis.RaftPeer: diagnosis.RaftLayer, diagnosis.ControlChannel: diagnosis.ControlLayer,
	diagnosis.RouterLink: diagnosis.LinkLayer, diagnosis.EdgeRouter: diagnosis.EdgeLayer,
}

func layerOfLimit(limit *event.Match) diagnosis.Layer {
	return limitedLayers[diagnosis.LinkKind(limit.Capture(capture.ConnectionType))]
}

// limitedDialers suspects the nodes whose connections keep ending after the same time, if those are what the lead is
// about. The trigger is the fact about the first such connection.
func limitedDialers(h *hypothesis) *finding.Fault {
	lead := h.g.Lead()
	if lead.Own || lead.Account || len(h.routes) > 0 {
		return nil
	}

	involved := inventory.Union(lead.Observers, lead.Targets)
	limits := generic.Filter(h.n.Of(fact.ConnectionLimit.ID), func(f *event.Match) bool {
		coversLead := f.At.Sub(lead.Start) <= lag && lead.Last.Sub(f.LastAt) <= lag && f.At.Before(lead.Last)
		hasEnd := involved[h.n.Inventory.Node(f.Node)] || slices.Contains(involved.Names(), f.Capture(capture.Peer))
		return layerOfLimit(f) == lead.Layer && coversLead && hasEnd || slices.Contains(lead.Of.Facts(), f)
	})
	if len(limits) == 0 {
		return nil
	}

	fault := &finding.Fault{Place: inventory.Set{}, Others: inventory.Set{}, Limit: limits[0]}
	for _, f := range limits {
		if f.Capture(capture.For) == limits[0].Capture(capture.For) {
			e := h.n.edgeOfLimit(f)
			fault.Place.Add(e.Observer)
			fault.Others.Add(e.Target)
			if e.Target != nil {
				fault.Edges = append(fault.Edges, e)
			}
		}
	}
	return fault
}

// edgeOfLimit returns the first cut of a connection with a limit. Its target is nil if no line names the peer.
func (n *network) edgeOfLimit(limit *event.Match) finding.Edge {
	layer := layerOfLimit(limit)
	observer := n.Inventory.Node(limit.Node)
	kind := inventory.Router
	if layer == diagnosis.RaftLayer || layer == diagnosis.ControlLayer && observer.Kind != inventory.Controller {
		kind = inventory.Controller
	}

	target := n.Inventory.Add(rules.Reference{Kind: string(kind), ID: limit.Capture(capture.Peer)}, "")
	return finding.Edge{Observer: observer, Target: target, Layer: layer, Line: limit.Because[0]}
}

// endAfterSameTime states what limitedDialers has found.
func endAfterSameTime(h *hypothesis) answer {
	return yes.because(h.Limit.Because[0], "%s connections of %s each lasted %s", h.Limit.Capture("times"), h.Limit.Node,
		h.Limit.Capture(capture.For))
}
