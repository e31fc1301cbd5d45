package link

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/decide/finding"
	"zlog/internal/event"
	"zlog/internal/inventory"
	"zlog/rules"
)

// The faults that pack/shared/network.yaml describes.
const (
	refusing        = "refusing"
	down            = "down"
	cutOff          = "cut-off"
	outboundBlocked = "outbound-blocked"
	portBlocked     = "port-blocked"
	localDNS        = "dns-local"
	missingName     = "dns-name"
	inboundTLS      = "tls-inbound"
	unexplainedTLS  = "tls-inbound-unexplained"
	outboundTLS     = "tls-outbound"
	wrongClock      = "clock"
)

// blame finds the fault behind an incident, or returns nil if its lead says all that is known.
func (n *network) blame(g *group) *finding.Fault {
	if lead := g.Lead(); fromHistory(lead) || lead.Of.IsConclusiveBug() {
		return nil
	}
	return cmp.Or(n.statedFault(g), n.clockFault(g), n.connectionFault(g))
}

// connectionFault finds the fault that best explains the failing connections of an incident, or returns nil. Many
// observers failing toward one target blame the target. One node failing toward everything blames that node.
func (n *network) connectionFault(g *group) *finding.Fault {
	lead := g.Lead()
	edges, class := edgesOf(g)
	if len(edges) == 0 || !lead.Layer.IsConnection() {
		return nil
	}
	fault, outbound := n.locate(edges, class)
	switch {
	case len(fault.Place.Names()) == 0, lead.Own && !outbound:
		return nil
	case outbound:
		fault.ID = outboundFault(fault, class, edges)
	default:
		fault.ID = n.inboundFault(g, fault, class, edges)
	}
	// One log shows only that a node cannot reach anything, and not why it cannot reach one peer.
	alone := len(n.Nodes) < 2 && (fault.ID != cutOff && fault.ID != localDNS || len(fault.Others) < 2)
	if fault.ID == "" || alone {
		return nil
	}
	return fault
}

// edgesOf returns the failing connections that belong to the core of an incident, and their prevailing class of error.
func edgesOf(g *group) ([]finding.Edge, rules.Class) {
	var edges []finding.Edge
	for _, f := range g.Members {
		if inventory.Union(f.Observers, f.Targets).Meets(g.core) || f.Layer == g.Lead().Layer {
			edges = append(edges, f.Edges...)
		}
	}
	if g.Lead().Class == rules.Trust {
		return edges, rules.Trust
	}
	votes := map[errorKind]int{}
	for _, e := range edges {
		votes[errorKind{class: e.Class}] += max(e.Line.Count, 1)
	}
	return edges, mostTelling(votes).class
}

// locate returns a fault with its place, and whether it is the connections from there that fail.
func (n *network) locate(edges []finding.Edge, class rules.Class) (fault *finding.Fault, outbound bool) {
	shows := func(e finding.Edge) bool { return e.Class == class || class == rules.Trust && e.Class == rules.TLS }
	// A controller that loses a router logs no error, but it is a witness all the same.
	witnessed := func(e finding.Edge) bool { return shows(e) || e.Layer == rules.ControlLayer && e.Class == "" }
	place := n.culprits(keep(edges, witnessed))
	fault = &finding.Fault{Place: inventory.Set{}, Others: inventory.Set{}}
	fault.Edges = keep(edges, func(e finding.Edge) bool { return shows(e) && place[e.Observer] && !place[e.Target] })
	if outbound = len(fault.Edges) > 0 && class != "" && class != rules.Refused; !outbound {
		fault.Edges = slices.Concat(
			keep(edges, func(e finding.Edge) bool { return shows(e) && place[e.Target] }),
			keep(edges, func(e finding.Edge) bool {
				return class == rules.Silence && e.Class == "" && place[e.Target]
			}))
	}
	for _, e := range fault.Edges {
		at, other := e.Target, e.Observer
		if outbound {
			at, other = other, at
		}
		fault.Place.Add(at)
		fault.Others.Add(other)
	}
	return fault, outbound
}

// statedFault returns the fault that an error at the lead's layer states, such as a full disk, or nil. It is on the
// nodes that log the error or, if the error is about their peer, on that.
func (n *network) statedFault(g *group) *finding.Fault {
	lead := g.Lead()
	for _, f := range g.Members {
		if f.Layer != lead.Layer || f.Reason == nil || n.Rules.FaultText(f.Reason.ID) == nil {
			continue
		}
		fault := &finding.Fault{ID: f.Reason.ID, Reason: f.Reason, Place: inventory.Set{}}
		for _, m := range f.Lines {
			if r := n.readings[m]; r != nil && r.reason == f.Reason &&
				(r.layer != rules.DialLayer || f.Reason.Owner != "self") { // every hop passes on the error of a dial
				fault.Place.Add(n.Inventory.Node(m.Node))
			}
		}
		if f.Reason.Owner != "self" {
			fault.Place, fault.Others, fault.Edges = lead.Targets, fault.Place, lead.Edges
		}
		if len(fault.Place) > 0 {
			return fault
		}
	}
	return nil
}

// clockFault blames the clock of a node whose timestamps are displaced, if it rejects something as expired or not yet
// valid. It returns nil if there is no such node.
func (n *network) clockFault(g *group) *finding.Fault {
	text := n.Rules.FaultText(wrongClock)
	fault := &finding.Fault{ID: wrongClock, Place: inventory.Set{}}
	for _, f := range keep(g.Members, func(f *finding.Failure) bool { return f.Displaced && text != nil }) {
		if slices.ContainsFunc(f.Lines, func(m *event.Match) bool {
			r := n.readings[m]
			return r != nil && r.reason != nil && slices.Contains(text.Reasons, r.reason.ID)
		}) {
			fault.Place = inventory.Union(fault.Place, f.Observers)
		}
	}
	if len(fault.Place) == 0 {
		return nil
	}
	return fault
}

// outboundFault names the fault of nodes whose own connections fail.
func outboundFault(fault *finding.Fault, class rules.Class, edges []finding.Edge) string {
	switch class {
	case rules.Trust, rules.TLS:
		return outboundTLS
	case rules.DNS:
		return localDNS
	case rules.Silence:
		if len(layersAt(fault.Place, edges)) == 1 {
			return outboundBlocked
		}
		return cutOff
	}
	return ""
}

// inboundFault names the fault of nodes to which connections fail.
func (n *network) inboundFault(g *group, fault *finding.Fault, class rules.Class, edges []finding.Edge) string {
	layers := layersAt(fault.Place, edges)
	switch class {
	case rules.Trust, rules.TLS:
		if len(fault.Others) < 2 { // with one client, the fault may as well be there
			return ""
		}
		if text := n.Rules.FaultText(unexplainedTLS); text != nil && class == rules.TLS && every(fault.Edges,
			func(e finding.Edge) bool { return e.Reason != nil && slices.Contains(text.Reasons, e.Reason.ID) }) {
			return unexplainedTLS
		}
		return inboundTLS
	case rules.DNS:
		return missingName
	case rules.Refused:
		return refusing
	case rules.Silence:
		if n.restarted(fault.Place, g) && !reconnects(fault.Place, edges) {
			return down
		}
		// A controller would have noticed if the node itself were gone.
		watched := !layers[rules.RaftLayer] && !layers[rules.ControlLayer] &&
			len(n.Inventory.Nodes().OfKind(inventory.Controller)) > 0
		running := watched || slices.ContainsFunc(edges, func(e finding.Edge) bool { return fault.Place[e.Observer] })
		if len(layers) == 1 && running || n.keptRunning(fault.Place, g) {
			return portBlocked
		}
		if (len(layers) > 1 || len(fault.Others) > 1) && !reconnects(fault.Place, edges) {
			return down
		}
	case "":
		if layers[rules.ControlLayer] && g.Lead().Layer == rules.ControlLayer && len(fault.Others) > 1 &&
			!reconnects(fault.Place, edges) && !n.keptRunning(fault.Place, g) {
			return down
		}
	}
	return ""
}

// restarted reports whether the logs of some nodes show that they started as an incident ended.
func (n *network) restarted(place inventory.Set, g *group) bool {
	return n.History != nil && every(place.Sorted(), func(e *inventory.Entity) bool {
		start := n.History.NextStart(e.Name, g.last.Add(-lag))
		return e.Logged && !start.IsZero() && start.Sub(g.last) < lag
	})
}

// keptRunning reports whether the logs of some nodes show that they ran during an incident.
func (n *network) keptRunning(place inventory.Set, g *group) bool {
	return n.History != nil && g.last.Sub(g.start) > lag && every(place.Sorted(), func(e *inventory.Entity) bool {
		return e.Logged && n.History.RanThrough(e.Name, g.start, g.last.Add(-lag/2))
	})
}

// reconnects reports whether a controller loses one of some routers again and again, which shows that it is running.
func reconnects(place inventory.Set, edges []finding.Edge) bool {
	const minLosses = 3
	losses, last := map[pair]int{}, map[pair]time.Time{}
	for _, e := range edges {
		p := pair{from: e.Observer, to: e.Target}
		if e.Observer.Kind == inventory.Controller && e.Layer == rules.ControlLayer && place[e.Target] &&
			e.Line.At.Sub(last[p]) > event.Nearby {
			if losses[p], last[p] = losses[p]+1, e.Line.At; losses[p] == minLosses {
				return true
			}
		}
	}
	return false
}

// layersAt returns the layers at which connections to or from some nodes fail.
func layersAt(place inventory.Set, edges []finding.Edge) map[rules.Layer]bool {
	layers := map[rules.Layer]bool{}
	for _, e := range edges {
		if place[e.Observer] || place[e.Target] {
			layers[e.Layer] = true
		}
	}
	return layers
}

// keep returns a copy of the elements for which holds is true.
func keep[T any](list []T, holds func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(list), func(v T) bool { return !holds(v) })
}
