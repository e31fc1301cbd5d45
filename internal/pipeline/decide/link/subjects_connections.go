package link

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/model/connection"
	"zlog/internal/model/health"
	"zlog/internal/model/nodes"
	"zlog/internal/model/status"
	"zlog/internal/model/subject"
	"zlog/internal/pipeline/decide/finding"
)

// connectionsOfLayer lists the kinds of connection whose return shows that a layer works again.
var connectionsOfLayer = map[diagnosis.Layer][]diagnosis.LinkKind{
	diagnosis.ProcessLayer: {diagnosis.ControlChannel, diagnosis.Authentication, diagnosis.EdgeRouter},
	diagnosis.TrustLayer:   {diagnosis.ControlChannel, diagnosis.Authentication, diagnosis.EdgeRouter},
	diagnosis.ControlLayer: {diagnosis.ControlChannel},
	diagnosis.APILayer:     {diagnosis.Authentication},
	diagnosis.LinkLayer:    {diagnosis.RouterLink},
	diagnosis.EdgeLayer:    {diagnosis.EdgeRouter},
	diagnosis.BindLayer:    {diagnosis.HostedService},
}

// A loss is a connection of a node that failed in an incident.
type loss struct {
	node        *nodes.Node
	first, last *health.Span // the spans in which it was down; made up if it has only failed attempts
	since       time.Time    // its first failure
	layer       diagnosis.Layer
	isState     bool // it stays down until a line shows otherwise
}

// connectionsOf returns the connections that failed in g: those of the layer of its lead, and the others.
func (n *network) connectionsOf(g *group, in *health.Incident) (ofLead, others []health.Subject) {
	losses := n.lossesIn(g)
	all := generic.Map(losses, func(l loss) health.Subject { return n.subjectOfLoss(g, l) })

	var firstBack time.Time
	isLinkBack := false
	seenBack := map[string]time.Time{} // by a controller
	for i, l := range losses {
		if !all[i].IsBack() {
			continue
		}
		at := all[i].Fate().At
		isLinkBack = isLinkBack || l.layer == diagnosis.LinkLayer
		if at.After(g.last) {
			firstBack = event.Earlier(cmp.Or(firstBack, at), at)
		}
		if l.node.Kind() == diagnosis.Controller {
			seenBack[all[i].Name] = at
		}
	}

	// After a fault in another layer, one link is enough for the services, and a dial proves that there is one.
	isDialed := func(service string) bool { return !n.Dials.RecoveryOf(service, g.start, g.last).Dialed.IsZero() }
	needsLink := !isLinkBack && len(g.Services) > 0 && !slices.ContainsFunc(g.Services.Names(), isDialed)
	for i, l := range losses {
		s := all[i]
		s.ShowsReturn, s.Lasts = n.watchOf(g, in, l, firstBack)
		s.IsNeeded = s.IsNeeded || l.layer == diagnosis.LinkLayer && (needsLink || g.Lead().Layer == l.layer)

		isOfLead := l.layer == g.Lead().Layer && l.layer != diagnosis.DialLayer
		isKnown := l.last.Kind != "" || l.isState || s.IsBack() && l.layer.IsConnection()
		returnedAfterItsLog := s.IsOpen() && !s.Lasts && seenBack[s.Name].After(n.History.EndOf(s.Name))
		if isOfLead && isKnown && !returnedAfterItsLog {
			ofLead = append(ofLead, s)
		} else {
			others = append(others, s)
		}
	}

	// Some successes begin no span.
	for _, f := range datedMembers(g.Members) {
		if o := f.LastOccurrence(); f.Layer.IsConnection() && o.Until.After(o.Last.Time) && g.isAtOnset(f.Start) {
			others = append(others, health.Subject{Record: stateOf(f).Record, IsPrerequisite: true})
		}
	}
	return ofLead, append(others, n.newLinks(g)...)
}

// isAtOnset reports whether a connection that was lost at a time broke as g began. A later loss may be unrelated.
func (g *group) isAtOnset(at time.Time) bool {
	return at.Sub(g.start) <= max(together, g.last.Sub(g.start)/4)
}

// subjectOfLoss returns a connection that failed in g, with its record.
func (n *network) subjectOfLoss(g *group, l loss) health.Subject {
	kinds := connectionsOfLayer[l.layer]
	if l.first.Kind != "" {
		kinds = []diagnosis.LinkKind{l.first.Kind}
	}

	_, end := n.Span(l.node.Name)
	s := health.Subject{
		Name: l.node.Name, Record: status.RecordFrom(n.History, l.node, l.first, kinds), Failed: l.last.Time,
		WatchedUntil:   event.Later(end, n.to),
		IsNeeded:       l.last.Kind == diagnosis.ControlChannel && l.layer == g.Lead().Layer,
		IsPrerequisite: l.layer != diagnosis.BindLayer && g.isAtOnset(l.since) || l.layer == diagnosis.DialLayer,
	}
	if l.node.Kind() == diagnosis.Controller || l.layer == diagnosis.LinkLayer && l.last.Peer != "" {
		s.Name = l.last.Peer
	}
	if back := s.Fate().Sign; n.Wakings[l.node.Name].Contain(back.At, back.At) {
		back.At = event.Later(s.Failed, l.last.Last) // the fault ended while the laptop slept
		s.Record = s.Record.With(back)
	}
	return n.unlessRetired(s, l.last.Peer, l.node.Name)
}

// watchOf reports whether the log of a node would show the return of a connection, and whether it goes on for long
// enough to show that there is none: until another is back, if one is. The log of a controller or a router goes on in
// silence, unless it ends amid retries.
func (n *network) watchOf(g *group, in *health.Incident, l loss, firstBack time.Time) (showsReturn, lasts bool) {
	_, end := n.Span(l.node.Name)
	goesOn := !end.Before(event.Later(firstBack, g.last))
	kind := n.Inventory.Node(l.node.Name).Kind
	isServer := kind == inventory.Controller || kind == inventory.Router
	if !l.isState || n.HidesSuccesses(l.node.Name) || !isServer && !goesOn {
		return false, false
	}

	switch {
	case !mayLast(g.Lead(), l.last.Kind):
		return true, false
	case l.layer == diagnosis.LinkLayer: // a router waits for up to an hour before it redials
		return true, true
	case in.IsCutShort && !n.needsSuccess(g.Lead()):
		return true, false
	}
	return true, goesOn || firstBack.IsZero()
}

// mayLast reports whether a connection that stays down can keep the incident of a lead ongoing. An excerpt may lack its
// return, and a node whose retries have stopped may no longer want it. The success that ended the lead stands for it,
// except that the reconnect to one controller seems to end the failures toward all.
func mayLast(lead *finding.Failure, kind diagnosis.LinkKind) bool {
	switch o := lead.LastOccurrence(); {
	case o.Status != diagnosis.Resolved:
		return o.Status == diagnosis.Ongoing
	case o.FellSilent:
		return !lead.Of.Retried
	}
	return kind == diagnosis.ControlChannel || kind == diagnosis.RouterLink
}

// newLinks returns the links that the routers at fault got as the failures stopped. Links back off for longer than a
// control channel.
func (n *network) newLinks(g *group) (all []health.Subject) {
	routers := inventory.Set{}
	for _, f := range g.Members {
		if f.Layer == diagnosis.ControlLayer {
			routers = inventory.Union(routers, f.Targets.OfKind(inventory.Router))
		}
	}
	for _, router := range routers.Names() {
		if line := n.Dials.NextLinkUp(router, g.last); line != nil && line.At.Sub(g.last) <= together {
			record := subject.NewRecord(subject.Works(line, router+" got a link"))
			all = append(all, health.Subject{Name: router, Record: record, IsPrerequisite: true})
		}
	}
	return all
}

// lossesIn returns the connections of the observers of g that went down during it, and those that they only tried.
func (n *network) lossesIn(g *group) (all []loss) {
	observers, involved := inventory.Set{}, inventory.Set{}
	layerOf := map[diagnosis.LinkKind]diagnosis.Layer{}
	for _, f := range slices.Backward(datedMembers(g.Members)) {
		observers = inventory.Union(observers, f.Observers)
		involved = inventory.Union(involved, f.Observers, f.Targets)
		for _, kind := range connectionsOfLayer[f.Layer] {
			layerOf[kind] = f.Layer
		}
	}

	// A client notices a dead edge connection only as its dials stop timing out.
	until := g.last.Add(event.Simultaneous)
	isOfOneClient := g.Lead().OnDemand && len(g.Lead().Targets) == 0 && len(observers) == 1 && len(layerOf) == 0
	if isOfOneClient && event.Later(n.witnessedUntil(g), n.to).Sub(g.last) > together {
		layerOf[diagnosis.EdgeRouter], until = diagnosis.DialLayer, g.last.Add(event.Nearby)
	}

	type key struct {
		node, peer string
		layer      diagnosis.Layer
	}
	isListed, names := map[key]bool{}, involved.Names()
	for _, name := range observers.Names() {
		node := n.History.Node(name)
		if node == nil {
			continue
		}

		spans := node.Connections.After(g.start.Add(-together))
		drops := generic.Filter(spans[:len(spans)-len(spans.After(until))], func(s *health.Span) bool {
			isBystander := node.Kind() == diagnosis.Controller && !slices.Contains(names, s.Peer)
			endedBefore := !s.Until.IsZero() && s.Until.Before(g.start)
			return s.State == connection.Down && layerOf[s.Kind] != "" && !isBystander && !endedBefore
		})
		for _, ofOne := range generic.Group(drops, func(s *health.Span) connection.Key { return s.Key }) {
			last := ofOne[len(ofOne)-1]
			staysDown := last.Until.IsZero() || isClient(node) && len(node.StartedBetween(last.Time, nodes.Never)) == 0
			all = append(all, loss{node, ofOne[0], last, ofOne[0].Time, layerOf[last.Kind], staysDown})
			isListed[key{name, last.Peer, layerOf[last.Kind]}] = true
		}
	}

	attempts := map[key]*health.Span{}
	for _, f := range datedMembers(g.Members) {
		for _, e := range f.Edges {
			k, node := key{e.Observer.Name, e.Target.Name, f.Layer}, n.History.Node(e.Observer.Name)
			if node == nil || isListed[k] || isListed[key{k.node, "", k.layer}] || e.Line.At.IsZero() {
				continue
			}
			if attempts[k] == nil {
				attempts[k] = &health.Span{Peer: k.peer}
				isState := (n.needsSuccess(f) || isLinkFailure(f)) && f.LastOccurrence().Status == diagnosis.Ongoing
				all = append(all, loss{node, attempts[k], attempts[k], e.Line.At, f.Layer, isState})
			}
			attempts[k].Time = event.Later(attempts[k].Time, e.Line.LastAt)
		}
	}
	return all
}

// isLinkFailure reports whether f is about router links themselves, and not about the dials that need them.
func isLinkFailure(f *finding.Failure) bool { return f.Layer == diagnosis.LinkLayer && !f.OnDemand }
