package link

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/model/connection"
	"zlog/internal/model/health"
	"zlog/internal/model/nodes"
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

// connectionRecoveries lists the connections of the lead's layer that went down during g, on the nodes that log g.
func (n *network) connectionRecoveries(g *group) (recoveries health.Recoveries) {
	observers, involved := inventory.Set{}, inventory.Set{}
	for _, f := range g.Members {
		observers = inventory.Union(observers, f.Observers)
		involved = inventory.Union(involved, f.Observers, f.Targets)
	}

	names := involved.Names()
	for _, name := range observers.Names() {
		node := n.History.Node(name)
		if node == nil {
			continue
		}

		spans := node.Connections.After(g.start.Add(-together))
		spans = spans[:len(spans)-len(spans.After(g.last.Add(event.Simultaneous)))]
		drops := generic.Filter(spans, func(s *health.Span) bool {
			isBystander := node.Kind() == diagnosis.Controller && !slices.Contains(names, s.Peer)
			endedBefore := !s.Until.IsZero() && s.Until.Before(g.start)
			return s.State == connection.Down && isOfLayer(s, g.Lead().Layer) && !isBystander && !endedBefore
		})

		for _, ofOne := range generic.Group(drops, func(s *health.Span) connection.Key { return s.Key }) {
			recoveries = append(recoveries, n.recoveryOf(node, ofOne...))
		}
		if len(drops) == 0 && (g.Lead().Layer == diagnosis.LinkLayer || node.Kind() == diagnosis.Controller) {
			recoveries = append(recoveries, n.attemptRecoveries(g, node)...)
		}
	}
	return recoveries.WithRepeatedDrops()
}

// firstUp returns the line with which the first fitting one of some spans of a node came up, or nil.
func (n *network) firstUp(node *nodes.Node, spans health.Spans, fits func(*health.Span) bool) *event.Match {
	for _, s := range spans {
		if s.State == connection.Up && s.Witness == "" && fits(s) {
			return n.proofOfSpan(node, s)
		}
	}
	return nil
}

func isOfLayer(s *health.Span, layer diagnosis.Layer) bool {
	return slices.Contains(connectionsOfLayer[layer], s.Kind)
}

// attemptRecoveries lists the connections that failed in g without having been up: the links that a router dialed, or
// the routers that a controller rejected, once it has accepted one of them.
func (n *network) attemptRecoveries(g *group, node *nodes.Node) (recoveries health.Recoveries) {
	kind, failures := diagnosis.RouterLink, generic.Filter(g.Members, isLinkFailure)
	if g.Lead().Layer != diagnosis.LinkLayer {
		kind, failures = diagnosis.ControlChannel, g.Members[:1]
	}

	last := map[string]time.Time{}
	for _, f := range failures {
		for _, e := range generic.Filter(f.Edges, func(e finding.Edge) bool { return e.Observer.Name == node.Name }) {
			last[e.Target.Name] = event.Later(last[e.Target.Name], e.Line.LastAt)
		}
	}
	for _, peer := range textutil.SortedKeys(last) {
		down := connection.Event{Kind: kind, Peer: peer, Time: last[peer]}
		recoveries = append(recoveries, n.recoveryOf(node, &health.Span{Event: down}))
		recoveries[len(recoveries)-1].IsNeeded = false
	}
	if kind == diagnosis.ControlChannel {
		return recoveries.IfAnyBack()
	}
	return recoveries
}

// recoveryOf returns what became of a connection of a node after it went down once or more.
func (n *network) recoveryOf(node *nodes.Node, drops ...*health.Span) health.Recovery {
	down := drops[len(drops)-1]
	e := health.Recovery{Name: node.Name, IsNeeded: down.Kind == diagnosis.ControlChannel}
	if node.Kind() == diagnosis.Controller {
		e.Name = down.Peer
	}

	writer, spans := n.spansAfter(node, down)
	for _, s := range spans {
		switch {
		case e.Line == nil && s.State == connection.Up:
			e.Status, e.Line = health.Back, n.proofOfSpan(writer, s)
		case e.Line == nil && s.State == connection.Removed:
			e.Status, e.Line, e.Says = health.Retired, s.SuccessLine(writer.Name), "The connection was removed"
		case e.Line != nil && e.Status != health.Retired && s.Time.Sub(e.Line.At) <= event.Unrelated:
			n.noteDrop(&e, writer, s)
		}
	}

	// One that had come back before is not back for good until it has stayed up for longer than it did then.
	if before := drops[max(0, len(drops)-2)]; e.Status == health.Back && before != down && before.Recovery != nil {
		_, end := n.Span(node.Name)
		if isSingleDrop := len(drops) == 2 && isBriefDrop(down) && !isBriefDrop(before); isSingleDrop {
			e.Drops = append(e.Drops, down.Time) // so that a later one is a repeat
		} else if event.Later(end, n.to).Sub(e.Line.At) < down.Time.Sub(before.Until) {
			e.NoteLoss(down)
		}
	}

	if e.Line == nil && down.Until.IsZero() && !n.HidesSuccesses(node.Name) {
		e.Status = health.Missing
	}
	if peer := n.unlessRetired(health.Recovery{Name: down.Peer}, down.Time, false); e.Line == nil && peer.Line != nil {
		return peer
	}
	return n.unlessRetired(e, down.Time, false)
}

// spansAfter returns the later spans of a connection that was down, and the node that logged them: the same one or, if
// its log has none, the peer.
func (n *network) spansAfter(node *nodes.Node, down *health.Span) (*nodes.Node, health.Spans) {
	with := func(of *nodes.Node, peer string, after time.Time) health.Spans {
		return generic.Filter(of.Connections.After(after), func(s *health.Span) bool {
			mayBeSamePeer := s.Peer == peer || s.Peer == "" || peer == ""
			return s.Kind == down.Kind && mayBeSamePeer
		})
	}

	own, peer := with(node, down.Peer, down.Time), n.History.Node(down.Peer)
	if len(own) > 0 || peer == nil {
		return node, own
	}
	return peer, with(peer, node.Name, event.Later(down.Time, down.Last))
}

func isBriefDrop(s *health.Span) bool {
	return s.Recovery != nil && s.Until.Sub(s.Time) <= event.Nearby
}

// noteDrop records in e if s loses its connection again, and no planned stop of the peer explains that. A redial is no
// relapse, and neither is a brief drop by itself, unless errors follow.
func (n *network) noteDrop(e *health.Recovery, node *nodes.Node, s *health.Span) {
	isPlanned := n.History.PeriodsOf(s.Peer).At(s.Time.Add(event.Simultaneous)).State == diagnosis.MemberStopped
	if s.State != connection.Down || isPlanned {
		return
	}

	maxRedial := 10 * time.Second // a client waits for some seconds, whereas a router redials at once
	if s.Kind == diagnosis.ControlChannel {
		maxRedial = event.Simultaneous
	}
	isError := func(m *event.Match) bool { return m.Level >= event.LevelError }
	e.Drops = append(e.Drops, s.Time)
	switch {
	case len(s.Attempts) <= 1 && cmp.Or(s.Until, node.Last).Sub(s.Time) <= maxRedial:
	case isBriefDrop(s) && !slices.ContainsFunc(node.MatchesBetween(s.Time.Add(maxRedial), s.Until), isError):
		e.BriefDrop = s
	default:
		e.NoteLoss(s)
	}
}

// proofOfSpan returns the line that best shows a connection of a node coming up. For a router's control channel, that
// is the controller's, which names the router.
func (n *network) proofOfSpan(node *nodes.Node, up *health.Span) *event.Match {
	for _, controller := range n.History.Controllers() {
		for _, s := range controller.Connections.After(up.Time.Add(-event.Simultaneous)) {
			if up.Kind != diagnosis.ControlChannel || s.Time.Sub(up.Time) > event.Simultaneous {
				break
			}
			if s.State == connection.Up && s.Peer == node.Name && s.Success != nil {
				return s.SuccessLine(controller.Name)
			}
		}
	}
	return up.SuccessLine(node.Name)
}
