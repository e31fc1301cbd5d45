package link

import (
	"slices"
	"strings"
	"sync"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/dialreason"
	"zlog/internal/data/event/dialstep"
	"zlog/internal/input/inventory"
	"zlog/internal/model/change"
	"zlog/internal/model/health"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// stepsOfLayer maps a layer to the word with which pack/dial/changes.yaml says that a change can break that layer.
var stepsOfLayer = map[diagnosis.Layer]string{
	diagnosis.TrustLayer:   dialreason.NoController,
	diagnosis.ControlLayer: dialreason.NoController,
	diagnosis.APILayer:     string(dialstep.ClientLogin),
	diagnosis.LinkLayer:    dialreason.NoPath,
	diagnosis.EdgeLayer:    dialreason.NoRouter,
}

// An onset is the beginning of an incident, against which the preceding changes are weighed.
type onset struct {
	*network
	g           *group
	involved    inventory.Set          // the nodes at fault or else both ends of the failing connections
	suspects    []string               // see suspectsOf
	failing     []string               // the steps and reasons with which dials fail
	identifiers func() map[string]bool // listIdentifiers, computed once
}

// findChanges records in g the restarts and the edits of the ten minutes before the incident, and marks those that can
// have caused it. Closeness in time alone marks none.
func (n *network) findChanges(g *group) {
	if g.start.IsZero() {
		return
	}

	o := n.onsetOf(g)
	for _, c := range n.Dials.Changes().Between(g.start.Add(-lag), g.start.Add(event.Nearby)) {
		if c.IsNews() && !o.isTooLate(&c) && g.start.Sub(c.Line.At) <= event.Related && o.isInScope(&c) {
			g.Changes = append(g.Changes, finding.Change{
				Line: c.Line, Description: c.Description, Related: o.canFollow(&c), IsEdit: c.Edit != nil,
			})
		}
	}
	g.LastEdits = o.lastEdits()
	g.NewAddress = o.newAddress()
}

// lastEdits returns the edits and reloads, as the incident ended, that bear on what had failed. Without any, it returns
// the last edit of the data model whose line does not say what it was about.
func (o onset) lastEdits() (edits []finding.Change) {
	from, to, ok := o.g.repairWindow()
	if !ok {
		return nil
	}

	var anonymous []finding.Change
	for _, c := range o.Dials.Changes().Between(from, to.Add(event.Simultaneous)) {
		edit := finding.Change{Line: c.Line, Description: c.Description, Related: true}
		switch {
		case !c.IsNews() || c.IsNewHost:
		case o.canFollow(&c):
			edits = append(edits, edit)
		case c.Line.Capture(capture.Anonymous) != "" && o.mayFollowEdit():
			anonymous = []finding.Change{edit}
		}
	}
	if edits == nil {
		return anonymous
	}
	return edits
}

// mayFollowEdit reports whether the incident is of a kind that an edit of the data model can begin or end. No edit
// causes a network error, or takes a node down.
func (o onset) mayFollowEdit() bool {
	lead := o.g.Lead()
	return o.g.Fault == nil && lead.Class == "" && !lead.Own && !lead.IsFromHistory()
}

// newAddress returns the line in which a router advertises another address as the incident ends, or nil.
func (o onset) newAddress() *event.Match {
	from, to, ok := o.g.repairWindow()
	if !ok || o.g.Lead().Layer.Depth() < diagnosis.LinkLayer.Depth() || o.g.Lead().Layer == diagnosis.BackendLayer {
		return nil
	}

	for _, name := range textutil.SortedKeys(o.announcements()) {
		for _, a := range o.announcements()[name] {
			if a.since.Equal(a.At) && a.At.After(from) && !a.At.After(to) {
				return a.Match
			}
		}
	}

	for _, node := range o.History.Nodes {
		earlier := generic.Map(advertised(node, time.Time{}, from), addressOf)
		for _, m := range advertised(node, from, to) {
			if len(earlier) > 0 && !slices.Contains(earlier, addressOf(m)) {
				return m
			}
		}
	}
	return nil
}

func (n *network) onsetOf(g *group) onset {
	lead := g.Lead()
	o := onset{network: n, g: g, suspects: n.suspectsOf(g), failing: []string{stepsOfLayer[lead.Layer]}}
	o.involved = inventory.Union(lead.Targets, involvedObservers(lead))
	if g.Fault != nil && !g.Fault.Observation {
		o.involved = g.Fault.Place
	}

	for word, isCommon := range n.Dials.FailureReasons(g.start, g.last) {
		if isCommon {
			o.failing = append(o.failing, word)
		}
	}
	o.identifiers = sync.OnceValue(o.listIdentifiers)
	return o
}

// listIdentifiers returns the names, IDs and addresses of what the incident is about.
func (o onset) listIdentifiers() map[string]bool {
	services := inventory.Union(o.g.Services, o.g.Lead().Targets.OfKind(inventory.Service))
	return o.Dials.Involved(services.Names(), o.involved.Names(), o.g.start, o.g.last)
}

// isInScope reports whether a change was made in the cluster of the incident. A file of events belongs to no cluster,
// so if there are several, only its content can tell.
func (o onset) isInScope(c *change.Change) bool {
	if o.Node(c.Line.Node).Name != "" {
		return true
	}
	return c.Edit != nil && (o.Cluster == "" || o.isAbout(c.Edit))
}

// isAbout reports whether the incident shares an identity, a service or an address with an edit, or its first error has
// the ID of the edited entity.
func (o onset) isAbout(e *change.Edit) bool {
	words := strings.FieldsFunc(o.g.Lead().Lines[0].Text, func(r rune) bool {
		return strings.ContainsRune(` "\=:,/()[]{}`, r)
	})
	return e.Concerns(o.identifiers()) || slices.Contains(words, e.ID)
}

// canFollowEdit reports whether the incident can be the result of an edit that an event reports.
func (o onset) canFollowEdit(c *change.Change) bool {
	lead := o.g.Lead()
	if o.g.Fault != nil || lead.Own || lead.Of.IsClusterRule() {
		return false
	}

	if isNetworkError := lead.Class != "" && lead.Class != rules.Trust; isNetworkError {
		return lead.Layer == diagnosis.BackendLayer && c.CanBreak(string(dialstep.Server)) && o.isAbout(c.Edit)
	}
	if c.CanBreak(o.failing...) {
		return o.isAbout(c.Edit)
	}

	// A client that has lost a service does not dial it, so no step is known to fail.
	isStepKnown := slices.ContainsFunc(o.failing, func(step string) bool { return step != "" })
	return !isStepKnown && c.CanBreak(string(dialstep.Intercept)) && o.isAbout(c.Edit)
}

// isTooLate reports whether a change followed the first failure.
func (o onset) isTooLate(c *change.Change) bool {
	return c.Line.At.Sub(o.g.start) > event.Simultaneous &&
		(!c.IsLocal || !o.stoppedAtOnset(c.Line.Node, c.Line.At, o.g))
}

// canFollow reports whether the incident can be the result of a restart, a reload or an edit.
func (o onset) canFollow(c *change.Change) bool {
	g := o.g
	lead := o.g.Lead()
	isOpen := o.mayFollowEdit()

	switch {
	case g.Fault != nil && g.Fault.Trigger == c.Line: // the text of the fault describes it
		return false
	case c.Edit != nil:
		return o.canFollowEdit(c)
	case c.IsLocal && isIndependentAttempt(lead.Of) && isTyped(lead.Of): // each command starts a process
		return false
	case c.IsLocal && lead.OnDemand && o.workedAfter(c):
		return false
	case c.IsLocal:
		first, _ := o.Span(c.Line.Node)
		hasBefore := c.Line.At.Sub(first) > event.Nearby // the startup that opens a log is no change
		loop := o.History.PeriodsOf(c.Line.Node).At(c.Line.At.Add(-1)).Loop()
		if loop != nil && !loop.FirstRestart.After(c.Line.At) && !loop.FirstRestart.IsZero() { // c follows a crash
			return false
		}
		return hasBefore && o.involved[o.Inventory.Node(c.Line.Node)] && canFollowLocalChange(g, o.involved)
	// The config of a service has the address of its backend, so an edit can also cause a network error there.
	case c.Service != "":
		mayBeCause := isOpen || lead.Layer == diagnosis.BackendLayer
		return mayBeCause && c.CanBreak(o.failing...) && g.Services[o.Inventory.Find(inventory.Service, c.Service)]
	case c.Line.Follows(lead.Lines[0]): // a router logs that its renewal is done even after that has failed
		return false
	default:
		return isOpen && c.CanBreak(o.failing...)
	}
}

// workedAfter reports whether a service that fails throughout the incident was still dialed successfully after c.
func (o onset) workedAfter(c *change.Change) bool {
	return slices.ContainsFunc(o.g.Services.Names(), func(service string) bool {
		return o.Dials.WorkedOnlyBefore(service, c.Line.At.Add(event.Simultaneous), o.g.start, o.g.last)
	})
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

	isLocal := len(nodes) == 1 && lead.Layer != diagnosis.BackendLayer && !lead.Of.IsClusterRule()
	return isLocal && (!lead.Own || len(health.Attempts(lead.Lines)) >= 2)
}

// unlinkedSinceRestart asks whether dials find no route because a router has had no link since its restart. That router
// becomes the place.
func unlinkedSinceRestart(h *hypothesis) answer {
	start := h.n.Dials.UnlinkingRestart(h.g.start, h.g.last)
	if start == nil {
		return no
	}

	h.Place = inventory.NewSet(h.n.Inventory.Node(start.Node))
	h.Trigger = start
	return yes.because(start, "%s had a link until it restarted, and none afterward", start.Node)
}

// failedLinkDials asks whether link dials from or to the place failed for longer than a restart explains. Their error
// says more than the missing link.
func failedLinkDials(h *hypothesis) answer {
	for _, e := range h.edges {
		isOwn := e.Layer == diagnosis.LinkLayer && (h.Place[e.Observer] || h.Place[e.Target])
		if isOwn && e.IsAttempt && e.Line.LastAt.Sub(h.Trigger.At) > event.Nearby {
			return yes.because(e.Line, "the link dials of %s failed", e.Observer.Name)
		}
	}
	return answer{}
}

// beganToHost asks whether the node began to host a failing service just before the incident.
func beganToHost(h *hypothesis) answer {
	changes := h.n.Dials.Changes().Between(h.g.start.Add(-lag), h.g.start.Add(event.Simultaneous))
	return h.ofEach(func(node string) answer {
		for _, c := range slices.Backward(changes) {
			fails := h.g.Lead().Targets[h.n.Inventory.Find(inventory.Service, c.Service)]
			if c.IsNewHost && !c.IsRoutine && c.Line.Node == node && fails {
				h.Trigger = c.Line
				return yes.because(c.Line, "%s had just begun to host %s", node, c.Service)
			}
		}
		return no
	})
}

// othersHost asks whether each failing service has another host, at which its dials kept succeeding. Those hosts become
// the peers of the place.
func othersHost(h *hypothesis) answer {
	h.Others = inventory.Set{}
	for _, service := range h.g.Lead().Targets.OfKind(inventory.Service).Sorted() {
		hosts := service.Providers().OfKind(inventory.Tunneler).Without(h.Place)
		if tally := h.n.Dials.Tally(service.Name, h.g.start, h.g.last); len(hosts) == 0 || tally.Dials <= tally.Failed {
			return notObserved.because(nil, "no log shows that another host served %s", service.Name)
		}
		h.Others = inventory.Union(h.Others, hosts)
	}
	return yes.because(nil, "dials kept succeeding at %s", names(h.Others))
}

// concerns reports whether the line m names a node or a service of the incident, or names none at all.
func (n *network) concerns(m *event.Match, g *group) bool {
	named := n.namedIn(m)
	return len(named) == 0 || named.Intersects(g.reach)
}

// namedIn returns the entities that a line names, apart from controllers.
func (n *network) namedIn(m *event.Match) inventory.Set {
	named := inventory.Set{}
	for _, e := range n.place(m, n.Read(m)[0]).entities {
		e = e.Resolve()
		if e != nil && e.Kind != inventory.Controller {
			named.Add(e)
		}
	}
	return named
}
