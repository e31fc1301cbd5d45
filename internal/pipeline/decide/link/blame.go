package link

import (
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// blame finds the fault behind an incident, or returns nil if its lead says all that is known. It records in g the
// explanations that it has tested.
func (n *network) blame(g *group) *finding.Fault {
	lead := g.Lead()
	if isClusterRule(lead.Of) || lead.Of.IsConclusiveBug() {
		return nil
	}
	fault := n.explain(g)
	if !fromHistory(lead) || fault != nil && fault.IsShared {
		return fault
	}
	// A rule about one node's view stands, unless it misses that all nodes have that view.
	if fault == nil || fault.Place.Meets(lead.Observers) || len(lead.Observers.OfKind(inventory.Controller)) > 0 {
		g.Arguments = nil
		return nil
	}
	return fault
}

// explain returns the first explanation that survives the logs or, failing that, an observation.
func (n *network) explain(g *group) (found *finding.Fault) {
	base := hypothesis{n: n, g: g}
	base.edges, base.class = edgesOf(g)
	located := n.locate(base.edges, base.class)
	if lead := g.Lead(); lead.Layer.IsConnection() && (!lead.Own || located.Outbound) {
		base.located = located
		base.outbound = located.Outbound
	}
	g.Arguments = nil
	for _, x := range explanations {
		argument := x.test(base)
		if argument == nil || found != nil && argument.Result != diagnosis.Refuted {
			continue
		}
		g.Arguments = append(g.Arguments, *argument)
		if argument.Result == diagnosis.Supported {
			found = argument.Fault
		}
	}
	for i := 0; found == nil && len(n.Nodes) > 1 && i < len(observations); i++ {
		if argument := observations[i].test(base); argument != nil && argument.Result == diagnosis.Supported {
			found = argument.Fault
			found.Observation = true
		}
	}
	return found
}

// edgesOf returns the failing connections that account for an incident, and their prevailing class of error: that
// with which most connections failed for longest.
func edgesOf(g *group) ([]finding.Edge, rules.Class) {
	var edges []finding.Edge
	for _, f := range g.Members {
		if inventory.Union(f.Observers, f.Targets).Meets(g.core) {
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
	votes := map[errorKind]int{}
	seen := map[moment]bool{}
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
			first[e.Target] = e.Line.At
			closed[e.Target] = e.Class == "" || e.Class == rules.Refused
		}
		last[e.Target] = event.Later(last[e.Target], e.Line.LastAt)
	}
	isEarly := func(e *inventory.Entity) bool { return !first[e].IsZero() && first[e].Sub(g.start) <= together/2 }
	kept := generic.Filter(edges, func(e finding.Edge) bool {
		brief := last[e.Target].Sub(first[e.Target]) < g.last.Sub(g.start)/10
		return isEarly(e.Target) || !brief && (isEarly(e.Observer) || !closed[e.Target])
	})
	if len(kept) == 0 {
		return edges
	}
	return kept
}

// locate returns the place of a fault. Many observers failing toward one target blame the target. One
// node failing toward everything blames that node.
func (n *network) locate(edges []finding.Edge, class rules.Class) *finding.Fault {
	shows := func(e finding.Edge) bool { return e.Class == class || class == rules.Trust && e.Class == rules.TLS }
	// A controller that loses a router logs no error, but it is a witness all the same.
	witnessed := func(e finding.Edge) bool { return shows(e) || e.Layer == rules.ControlLayer && e.Class == "" }
	place := n.culprits(generic.Filter(edges, witnessed))
	fault := &finding.Fault{Place: inventory.Set{}, Others: inventory.Set{}}
	fault.Edges = generic.Filter(edges,
		func(e finding.Edge) bool { return shows(e) && place[e.Observer] && !place[e.Target] })
	outbound := len(fault.Edges) > 0 && class != "" && class != rules.Refused
	if !outbound {
		fault.Edges = slices.Concat(
			generic.Filter(edges, func(e finding.Edge) bool { return shows(e) && place[e.Target] }),
			generic.Filter(edges, func(e finding.Edge) bool {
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
	fault.Outbound = outbound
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
