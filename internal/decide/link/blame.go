package link

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"zlog/internal/decide/finding"
	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/inventory"
	"zlog/rules"
)

// blame finds the fault behind an incident, or returns nil if its lead says all that is known. It records in g the
// explanations that it has tested.
func (n *network) blame(g *group) *finding.Fault {
	switch lead := g.Lead(); {
	case isClusterRule(lead.Of) || lead.Of.IsConclusiveBug():
		return nil
	case fromHistory(lead): // a rule about one node's view may miss that all nodes have it
		fault := n.explain(g)
		if fault == nil || fault.Place.Meets(lead.Observers) || len(lead.Observers.OfKind(inventory.Controller)) > 0 {
			g.Arguments = nil
			return nil
		}
		return fault
	}
	if fault := cmp.Or(n.statedFault(g), n.clockFault(g)); fault != nil {
		return fault
	}
	return n.explain(g)
}

// suspects says where an explanation places the fault.
type suspects int

const (
	targets   suspects = iota // the nodes to which connections fail
	observers                 // the nodes whose own connections fail
	hosts                     // the tunneler that hosts the failing services
)

// explain returns the first explanation that survives the logs or, failing that, an observation.
func (n *network) explain(g *group) *finding.Fault {
	lead := g.Lead()
	base := hypothesis{n: n, g: g}
	base.edges, base.class = edgesOf(g)
	places := map[suspects]*finding.Fault{hosts: {Place: commonHost(g)}}
	located, side := n.locate(base.edges, base.class)
	if lead.Layer.IsConnection() && (!lead.Own || side == observers) {
		places[side] = located
	}
	g.Arguments = nil
	var found *finding.Fault
	for _, x := range explanations {
		place := places[x.at]
		if place == nil || len(place.Place.Names()) == 0 || n.Rules.FaultText(x.fault) == nil || !n.canPlace(x, place) {
			continue
		}
		h, fault := base, *place
		h.Fault, fault.ID = &fault, x.fault
		argument := x.test(&h)
		if argument == nil || found != nil && argument.Result != diagnosis.Refuted {
			continue
		}
		if g.Arguments = append(g.Arguments, *argument); argument.Result == diagnosis.Supported {
			found = &fault
		}
	}
	if base.Fault = places[side]; found != nil || base.Fault == nil || len(n.Nodes) < 2 {
		return found
	}
	return base.observation(side)
}

// canPlace reports whether there are enough logs for an explanation. One log shows that its node cannot reach anything,
// but not why it cannot reach one peer.
func (n *network) canPlace(x explanation, place *finding.Fault) bool {
	return len(n.Nodes) > 1 || x.at == observers && len(place.Others) > 1 && len(x.requires) == 1
}

// observation describes failing connections that no explanation fits. It returns nil if the lead says as much.
func (h *hypothesis) observation(side suspects) *finding.Fault {
	fault := *h.Fault
	if lost := routersLostTogether(h.g); lost != nil {
		return lost
	}
	switch {
	case len(fault.Place.Names()) == 0 || len(fault.Others.Names()) == 0 || h.class != rules.Silence:
		return nil
	case reconnected(h).is == yes:
		fault.ID = unstable
	case side == targets:
		fault.Place, fault.Others = fault.Others, fault.Place
		fallthrough
	default:
		fault.ID = cannotConnect
	}
	fault.Observation = true
	return &fault
}

// routersLostTogether returns the observation that one controller lost several routers at once, or nil. The routers
// can take a quarter of an hour to notice.
func routersLostTogether(g *group) *finding.Fault {
	const minRouters = 3
	fault := &finding.Fault{ID: lostRouters, Place: inventory.Set{}, Others: inventory.Set{}, Observation: true}
	for _, e := range g.Lead().Edges {
		if e.Observer.Kind == inventory.Controller && e.Layer == rules.ControlLayer && e.Reason == nil &&
			e.Line.At.Sub(g.start) < together {
			fault.Place.Add(e.Observer)
			fault.Others.Add(e.Target)
			fault.Edges = append(fault.Edges, e)
		}
	}
	if len(fault.Place) != 1 || len(fault.Others) < minRouters {
		return nil
	}
	return fault
}

// commonHost returns the tunneler that hosts all failing services of an incident, if they have no other.
func commonHost(g *group) inventory.Set {
	found := inventory.Set{}
	for service := range g.Lead().Targets.OfKind(inventory.Service) {
		maps.Copy(found, service.Providers().OfKind(inventory.Tunneler))
	}
	if len(found) > 1 {
		return nil
	}
	return found
}

// edgesOf returns the failing connections that account for an incident, and their prevailing class of error: that
// with which most connections failed for longest.
func edgesOf(g *group) ([]finding.Edge, rules.Class) {
	var edges []finding.Edge
	for _, f := range g.Members {
		if inventory.Union(f.Observers, f.Targets).Meets(g.core) || f.Layer == g.Lead().Layer {
			edges = append(edges, f.Edges...)
		}
	}
	edges = withoutBystanders(g, edges)
	if g.Lead().Class == rules.Trust {
		return edges, rules.Trust
	}
	type moment struct {
		pair
		minute time.Time
	}
	votes, seen := map[errorKind]int{}, map[moment]bool{}
	for _, e := range edges {
		if m := (moment{pair{e.Observer, e.Target, e.Class}, e.Line.At.Truncate(time.Minute)}); !seen[m] {
			seen[m] = true
			votes[errorKind{class: e.Class}] += 1 + int(e.Line.LastAt.Sub(e.Line.At).Minutes())
		}
	}
	return edges, mostTelling(votes).class
}

// withoutBystanders drops the connections to nodes that became unreachable only in the middle of an incident, briefly
// or by a restart. They did not cause it.
func withoutBystanders(g *group, edges []finding.Edge) []finding.Edge {
	first, last := map[*inventory.Entity]time.Time{}, map[*inventory.Entity]time.Time{}
	closed := inventory.Set{} // its first failure is no timeout, which can take many minutes to be noticed
	for _, e := range edges {
		if at := first[e.Target]; at.IsZero() || e.Line.At.Before(at) {
			first[e.Target], closed[e.Target] = e.Line.At, e.Class == "" || e.Class == rules.Refused
		}
		last[e.Target] = event.Later(last[e.Target], e.Line.LastAt)
	}
	isEarly := func(e *inventory.Entity) bool { return !first[e].IsZero() && first[e].Sub(g.start) <= together/2 }
	kept := keep(edges, func(e finding.Edge) bool {
		brief := last[e.Target].Sub(first[e.Target]) < g.last.Sub(g.start)/10
		isOwnView := isEarly(e.Observer) && !brief
		isTimeout := !closed[e.Target] && (!brief || g.core[e.Observer])
		return isEarly(e.Target) || isOwnView || isTimeout
	})
	if len(kept) == 0 {
		return edges
	}
	return kept
}

// locate returns the place of a fault, and on which side of the failing connections that is. Many observers failing
// toward one target blame the target. One node failing toward everything blames that node.
func (n *network) locate(edges []finding.Edge, class rules.Class) (*finding.Fault, suspects) {
	shows := func(e finding.Edge) bool { return e.Class == class || class == rules.Trust && e.Class == rules.TLS }
	// A controller that loses a router logs no error, but it is a witness all the same.
	witnessed := func(e finding.Edge) bool { return shows(e) || e.Layer == rules.ControlLayer && e.Class == "" }
	place, side := n.culprits(keep(edges, witnessed)), observers
	fault := &finding.Fault{Place: inventory.Set{}, Others: inventory.Set{}}
	fault.Edges = keep(edges, func(e finding.Edge) bool { return shows(e) && place[e.Observer] && !place[e.Target] })
	if len(fault.Edges) == 0 || class == "" || class == rules.Refused {
		side = targets
		fault.Edges = slices.Concat(
			keep(edges, func(e finding.Edge) bool { return shows(e) && place[e.Target] }),
			keep(edges, func(e finding.Edge) bool {
				return class == rules.Silence && e.Class == "" && place[e.Target]
			}))
	}
	for _, e := range fault.Edges {
		at, other := e.Target, e.Observer
		if side == observers {
			at, other = other, at
		}
		fault.Place.Add(at)
		fault.Others.Add(other)
	}
	return fault, side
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
