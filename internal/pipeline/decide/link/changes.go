package link

import (
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/model/health"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// stepsOfLayer maps a layer to the word with which pack/dial/changes.yaml says that a change can break that layer.
var stepsOfLayer = map[rules.Layer]string{
	rules.TrustLayer: "no-controller", rules.ControlLayer: "no-controller", rules.APILayer: "client-login",
	rules.LinkLayer: "no-path", rules.EdgeLayer: "no-router",
}

// findChanges records in g the restarts and the edits of the ten minutes before the incident, and marks the changes
// that can have caused it. Closeness in time alone marks none.
func (n *network) findChanges(g *group) {
	if g.start.IsZero() {
		return
	}
	lead := g.Lead()
	involved := inventory.Union(lead.Targets, involvedObservers(lead))
	if g.Fault != nil && !g.Fault.Observation {
		involved = g.Fault.Place
	}
	failing := n.Dials.FailureReasons(g.start, g.last)
	failing[stepsOfLayer[lead.Layer]] = true
	// An edit of the data model cannot cause a network error, or take a node down.
	hasKnownCause := g.Fault != nil || lead.Class != "" || lead.Own
	isOpen := !hasKnownCause && !fromHistory(lead)
	for _, c := range n.Dials.Changes(g.start.Add(-event.Related), g.start.Add(event.Nearby)) {
		isLate := c.Line.At.Sub(g.start) > event.Simultaneous &&
			(!c.IsLocal || !n.stoppedAtOnset(c.Line.Node, c.Line.At, g))
		if isLate || n.Node(c.Line.Node).Name == "" {
			continue
		}
		related := slices.ContainsFunc(c.Affects, func(step string) bool { return failing[step] })
		switch {
		case c.IsLocal:
			first, _ := n.Span(c.Line.Node)
			hasBefore := c.Line.At.Sub(first) > event.Nearby // the startup that opens a log is no change
			related = hasBefore && involved[n.Inventory.Node(c.Line.Node)] && canFollowLocalChange(g, involved)
		// The config of a service has the address of its backend, so an edit can also cause a network error there.
		case c.Service != "":
			mayBeCause := isOpen || lead.Layer == rules.BackendLayer
			related = related && mayBeCause && g.Services[n.Inventory.Find(inventory.Service, c.Service)]
		default:
			related = related && isOpen
		}
		g.Changes = append(g.Changes, finding.Change{Line: c.Line, Description: c.Description, Related: related})
	}
}

// stoppedAtOnset reports whether the node's start at the given time completes a restart that began, with an orderly
// shutdown, no later than the first failure of g. A start that follows a crash or the first failure is no cause.
func (n *network) stoppedAtOnset(node string, start time.Time, g *group) bool {
	before := n.History.PeriodsOf(node).At(g.start.Add(event.Simultaneous))
	return start.Sub(g.start) <= event.Nearby && before.State == diagnosis.MemberStopped
}

// canFollowLocalChange reports whether a restart or a reload of the involved node can have caused the incident. That is
// not so if several nodes are involved, if packets are lost, or if the fault already has its own line.
func canFollowLocalChange(g *group, involved inventory.Set) bool {
	nodes := involved.OfKind(inventory.Controller, inventory.Router, inventory.Tunneler)
	lead := g.Lead()
	hasTrigger := g.Fault != nil && g.Fault.Trigger != nil
	losesPackets := g.Fault != nil && len(g.Fault.Edges) > 0 && g.Fault.Edges[0].Class == rules.Silence
	if hasTrigger || losesPackets || lead.Class == rules.Silence {
		return false
	}
	isLocal := len(nodes) == 1 && lead.Layer != rules.BackendLayer && !isClusterRule(lead.Of)
	return isLocal && (!lead.Own || len(health.Attempts(lead.Lines)) >= 2)
}
