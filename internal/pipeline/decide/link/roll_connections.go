package link

import (
	"cmp"
	"maps"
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

// rollOfConnections lists the connections of the lead's layer that went down during g, on the nodes that log g.
func (n *network) rollOfConnections(g *group) (roll health.Roll) {
	observers, involved := inventory.Set{}, inventory.Set{}
	for _, f := range g.Members {
		maps.Copy(observers, f.Observers)
		involved = inventory.Union(involved, f.Observers, f.Targets)
	}

	names := involved.Names()
	for _, name := range observers.Names() {
		node := n.History.Node(name)
		if node == nil {
			continue
		}

		drops := map[connection.Key]health.Spans{}
		var keys []connection.Key
		spans := node.Connections.After(g.start.Add(-together))
		for _, s := range spans[:len(spans)-len(spans.After(g.last.Add(event.Simultaneous)))] {
			isBystander := node.Kind() == diagnosis.Controller && !slices.Contains(names, s.Peer)
			isOfLayer := slices.Contains(connectionsOfLayer[g.Lead().Layer], s.Kind)
			endedBefore := !s.Until.IsZero() && s.Until.Before(g.start)
			if s.State != connection.Down || !isOfLayer || isBystander || endedBefore {
				continue
			}

			if drops[s.Key] == nil {
				keys = append(keys, s.Key)
			}
			drops[s.Key] = append(drops[s.Key], s)
		}

		for _, key := range keys {
			roll = append(roll, n.returnAfterDrops(node, drops[key]))
		}
		if len(keys) == 0 && g.Lead().Layer == diagnosis.LinkLayer {
			roll = append(roll, n.rollOfFailedLinks(g, node)...)
		}
	}
	return roll
}

// rollOfFirstConnections lists the nodes of the lead if they had never been connected, as before an enrollment or a
// browser login, and one of them connected as its failures stopped.
func (n *network) rollOfFirstConnections(g *group) (roll health.Roll) {
	kinds := connectionsOfLayer[g.Lead().Layer]
	for _, last := range lastLines(g.Lead().Lines, nodeOf) {
		node := n.History.Node(last.Node)
		if node == nil || node.Kind() == diagnosis.Controller {
			continue
		}

		e := health.Return{Name: node.Name}
		for _, s := range node.Connections.After(last.LastAt.Add(-1)) {
			isAtEnd := s.Time.Sub(event.Later(g.last, endOf(g.Lead()))) <= event.Nearby
			isUp := s.State == connection.Up && s.Witness == ""
			if e.Line == nil && isAtEnd && isUp && slices.Contains(kinds, s.Kind) {
				e.Fate, e.Line = health.Back, n.proofOfSpan(node, s)
			}
		}
		roll = append(roll, e)
	}

	if len(roll.With(health.Back)) == 0 {
		return nil
	}
	return roll
}

// rollOfFailedLinks lists the links that a node failed to dial in g. One that was never up has no span.
func (n *network) rollOfFailedLinks(g *group, node *nodes.Node) (roll health.Roll) {
	last := map[string]time.Time{}
	for _, f := range generic.Filter(g.Members, isLinkFailure) {
		for _, e := range generic.Filter(f.Edges, func(e finding.Edge) bool { return e.Observer.Name == node.Name }) {
			last[e.Target.Name] = event.Later(last[e.Target.Name], e.Line.LastAt)
		}
	}

	for _, peer := range textutil.SortedKeys(last) {
		down := connection.Event{Key: connection.Key{Kind: diagnosis.RouterLink, Peer: peer}, Time: last[peer]}
		roll = append(roll, n.returnOf(node, &health.Span{Event: down}))
	}
	return roll
}

// returnAfterDrops returns what became of a connection that went down once or more. One that had come back before is
// not back for good until it has stayed up for longer than it did then.
func (n *network) returnAfterDrops(node *nodes.Node, drops health.Spans) health.Return {
	last := drops[len(drops)-1]
	e := n.returnOf(node, last)
	if e.Fate != health.Back || len(drops) == 1 {
		return e
	}

	if before := drops[len(drops)-2]; before.Recovery != nil {
		_, end := n.Span(node.Name)
		if event.Later(end, n.to).Sub(e.Line.At) < last.Time.Sub(before.Until) {
			e.NoteRelapse(last.Time, e.Name+lostAgain)
		}
	}
	return e
}

const lostAgain = " lost its connection again"

// returnOf returns what became of a connection of a node after it was down.
func (n *network) returnOf(node *nodes.Node, down *health.Span) health.Return {
	e := health.Return{Name: node.Name, IsNeeded: down.Kind == diagnosis.ControlChannel}
	if node.Kind() == diagnosis.Controller {
		e.Name = down.Peer
	}

	for _, s := range node.Connections.After(down.Time) {
		hasOtherPeer := s.Peer != down.Peer && s.Peer != "" && down.Peer != ""
		switch {
		case s.Kind != down.Kind || hasOtherPeer:
		case e.Line == nil && s.State == connection.Up:
			e.Fate, e.Line = health.Back, n.proofOfSpan(node, s)
		case e.Line == nil && s.State == connection.Removed:
			e.Fate, e.Line, e.Says = health.Retired, successOf(node, s), "The connection was removed"
		case e.Line != nil && e.Fate != health.Retired && n.isRelapse(node, s, e.Line.At):
			e.NoteRelapse(s.Time, e.Name+lostAgain)
		}
	}

	if e.Line == nil && down.Until.IsZero() && !n.HidesSuccesses(node.Name) {
		e.Fate = health.Missing
	}
	if peer := n.unlessRetired(health.Return{Name: down.Peer}, down.Time); e.Line == nil && peer.Line != nil {
		return peer
	}
	return n.unlessRetired(e, down.Time)
}

// isRelapse reports whether s is more than a dropped connection, soon after the connection was back, and no planned
// stop of the peer explains it.
func (n *network) isRelapse(node *nodes.Node, s *health.Span, back time.Time) bool {
	if s.State != connection.Down || s.Time.Sub(back) > event.Unrelated {
		return false
	}

	maxReconnect := 10 * time.Second // a client waits for some seconds, whereas a router redials at once
	if s.Kind == diagnosis.ControlChannel {
		maxReconnect = event.Simultaneous
	}
	lasted := cmp.Or(s.Until, node.Last).Sub(s.Time)
	isPlanned := n.History.PeriodsOf(s.Peer).At(s.Time.Add(event.Simultaneous)).State == diagnosis.MemberStopped
	return (len(s.Attempts) > 1 || lasted > maxReconnect) && !isPlanned
}

// proofOfSpan returns the line that best shows a connection of a node coming up. For a router's control channel, that
// is the controller's, which names the router.
func (n *network) proofOfSpan(node *nodes.Node, up *health.Span) *event.Match {
	if up.Kind != diagnosis.ControlChannel || node.Kind() == diagnosis.Controller {
		return successOf(node, up)
	}

	for _, name := range n.Inventory.Nodes().OfKind(inventory.Controller).Names() {
		controller := n.History.Node(name)
		if controller == nil {
			continue
		}
		for _, s := range controller.Connections.After(up.Time.Add(-event.Simultaneous)) {
			if s.Time.Sub(up.Time) > event.Simultaneous {
				break
			}
			if s.State == connection.Up && s.Peer == node.Name && s.Success != nil {
				return successOf(controller, s)
			}
		}
	}
	return successOf(node, up)
}

// successOf returns the line with which a span of a node began, on the common clock.
func successOf(node *nodes.Node, s *health.Span) *event.Match {
	line := *cmp.Or(s.Success, &event.Match{Source: s.Source, Line: s.Line})
	line.Node = cmp.Or(s.Witness, node.Name)
	line.At = s.Time
	line.LastAt = s.Time
	line.Count = 1
	return &line
}
