package link

import (
	"maps"
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
)

// A suspects function returns the place at which an explanation puts the fault, or nil if the incident has no such
// place.
type suspects func(*hypothesis) *finding.Fault

// eitherSide suspects the nodes that the failing connections have in common.
func eitherSide(h *hypothesis) *finding.Fault { return h.located }

// targets suspects the nodes to which connections fail. It needs at least two logs, because one log does not show why
// its node cannot reach a peer.
func targets(h *hypothesis) *finding.Fault {
	if h.outbound || len(h.n.Nodes) < 2 {
		return nil
	}
	return h.located
}

// onlyController suspects the controller whose log was provided, if the attempts of its peers lead to it under any
// name.
func onlyController(h *hypothesis) *finding.Fault {
	if len(h.routes) == 0 || h.routes[0].to.Kind != inventory.Controller {
		return nil
	}

	target := h.n.loggedTarget(h.routes[0].edges[0])
	if target == nil {
		return nil
	}

	fault := faultOfRoutes(generic.Filter(h.routes, func(r *route) bool { return r.to == h.routes[0].to }))
	fault.Place, fault.Others = inventory.NewSet(target), fault.Place
	return fault
}

// observers suspects the nodes whose own outbound connections fail. With only one log, that node must fail to reach
// several peers.
func observers(h *hypothesis) *finding.Fault {
	if !h.outbound || len(h.n.Nodes) < 2 && len(h.located.Others) < 2 {
		return nil
	}
	return h.located
}

// dialers suspects the nodes that open the failing connections, whichever end those connections have in common.
func dialers(h *hypothesis) *finding.Fault {
	if h.located == nil || h.outbound {
		return h.located
	}
	return &finding.Fault{Place: h.located.Others, Others: h.located.Place, Edges: h.located.Edges}
}

// listeners suspects the nodes that the failing connections lead to, whichever end those connections have in common.
func listeners(h *hypothesis) *finding.Fault {
	if !h.outbound || len(h.n.Nodes) < 2 {
		return targets(h)
	}
	return &finding.Fault{Place: h.located.Others, Others: h.located.Place, Edges: h.located.Edges}
}

// host suspects the tunneler that hosts the failing services, if there is only one.
func host(h *hypothesis) *finding.Fault {
	found := inventory.Set{}
	for service := range h.g.Lead().Targets.OfKind(inventory.Service) {
		maps.Copy(found, service.Providers().OfKind(inventory.Tunneler))
	}

	if len(found) > 1 || len(h.n.Nodes) < 2 {
		return nil
	}
	return &finding.Fault{Place: found}
}

// reporters applies if the pack has a fault that is named after an error at the lead's layer, such as a full disk. It
// suspects the nodes that log the error or, if the error is about their peer, that peer.
func reporters(h *hypothesis) *finding.Fault {
	lead := h.g.Lead()
	for _, f := range h.g.Members {
		namesFault := f.Layer == lead.Layer && f.Reason != nil && h.n.Rules.FaultText(f.Reason.ID) != nil
		if !namesFault || lead.IsFromHistory() {
			continue
		}

		fault := &finding.Fault{ID: f.Reason.ID, Reason: f.Reason, Place: inventory.Set{}}
		isOwn := f.Reason.Owner == "self"
		for _, m := range f.Lines {
			r := h.n.readings[m]
			hasReason := r != nil && r.reason == f.Reason
			if hasReason && (!isOwn || !h.n.relaysError(m)) {
				fault.Place.Add(h.n.Inventory.Node(m.Node))
			}
		}

		if !isOwn {
			fault.Others = fault.Place
			fault.Place = lead.Targets
			withReason := generic.Filter(f.Edges, func(e finding.Edge) bool { return e.Reason == f.Reason })
			fault.Edges = slices.Concat(withReason, lead.Edges)
		}

		if len(fault.Place) > 0 {
			return fault
		}
	}
	return nil
}

// relaysError reports whether the error in m may be another node's. Every hop passes on the error of a dial.
func (n *network) relaysError(m *event.Match) bool {
	kind := n.Inventory.Node(m.Node).Kind
	isOtherKind := kind == inventory.Router || kind == inventory.Tunneler
	return n.readings[m].layer == diagnosis.DialLayer || isOtherKind && n.Rules.IsControllerError(m.Text)
}

// rejecters suspects the controllers that reject routers.
func rejecters(h *hypothesis) *finding.Fault {
	lead := h.g.Lead()
	return &finding.Fault{
		Place: lead.Observers.OfKind(inventory.Controller), Others: lead.Targets.OfKind(inventory.Router),
		IsShared: true,
	}
}

// displaced suspects the nodes whose timestamps are far from those of the others.
func displaced(h *hypothesis) *finding.Fault {
	fault := &finding.Fault{Place: inventory.Set{}}
	for _, f := range h.g.Members {
		if f.Displaced && !h.g.Lead().IsFromHistory() {
			maps.Copy(fault.Place, f.Observers)
		}
	}
	return fault
}

// misdated suspects the only node that logs the lead, if its log is dated more than 30 days from every other log.
func misdated(h *hypothesis) *finding.Fault {
	lead := h.g.Lead()
	if len(lead.Observers) != 1 || h.located == nil || len(h.located.Edges) == 0 {
		return nil
	}

	name := lead.Observers.Sorted()[0].Name
	first, last := h.n.Span(name)
	compared := false
	for _, other := range h.n.History.Nodes {
		if other.Name == name || !event.HasDate(other.First) || !event.HasDate(first) {
			continue
		}
		if first.Sub(other.Last) <= maxLogAge && other.First.Sub(last) <= maxLogAge {
			return nil
		}
		compared = true
	}

	if !compared {
		return nil
	}
	return &finding.Fault{Place: lead.Observers, Others: lead.Targets, Edges: h.located.Edges, Outbound: true}
}

// maxLogAge is how far apart the dates of logs that were collected together can be, if their clocks are right.
const maxLogAge = 30 * 24 * time.Hour

// allRouters suspects every router that has a log, for a question that then finds the one at fault.
func allRouters(h *hypothesis) *finding.Fault {
	return &finding.Fault{Place: h.n.Inventory.Nodes().OfKind(inventory.Router)}
}

// failingHosts suspects the nodes that fail to connect to a backend server, if the incident begins there.
func failingHosts(h *hypothesis) *finding.Fault {
	lead := h.g.Lead()
	fault := &finding.Fault{Place: inventory.Set{}}
	for _, m := range lead.Lines {
		if r := h.n.readings[m]; r != nil && r.layer == diagnosis.BackendLayer && lead.Layer == diagnosis.BackendLayer {
			fault.Place.Add(h.n.Inventory.Node(m.Node))
		}
	}
	return fault
}

// losingController suspects the controllers that lost routers, without an error, as the incident began.
func losingController(h *hypothesis) *finding.Fault {
	fault := &finding.Fault{Place: inventory.Set{}, Others: inventory.Set{}}
	for _, e := range h.g.Lead().Edges {
		isLoss := e.Observer.Kind == inventory.Controller && e.Layer == diagnosis.ControlLayer && e.Reason == nil
		if isLoss && e.Line.At.Sub(h.g.start) < together {
			fault.Place.Add(e.Observer)
			fault.Others.Add(e.Target)
			fault.Edges = append(fault.Edges, e)
		}
	}
	return fault
}
