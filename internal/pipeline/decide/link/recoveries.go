package link

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/input/inventory"
	"zlog/internal/model/cluster"
	"zlog/internal/model/health"
	"zlog/internal/model/nodes"
	"zlog/internal/model/raftlog"
	"zlog/internal/model/status"
	"zlog/internal/model/subject"
	"zlog/internal/pipeline/decide/finding"
)

// listRecoveries lists what failed at the cause of g. For each, the latest evidence about the same operation decides
// what became of it, from whichever log. The list has the first kind of subject that g has, from the closest to the
// cause to the farthest, and the services that failed again.
func (n *network) listRecoveries(g *group) (recoveries health.Recoveries) {
	for _, list := range []func(*group) health.Recoveries{
		n.processRecoveries, n.memberRecoveries, n.connectionRecoveries, n.hostRecoveries,
	} {
		if recoveries = list(g); len(recoveries) > 0 {
			break
		}
	}

	services := n.serviceRecoveries(g)
	needsDial := g.Lead().Layer == diagnosis.BackendLayer && len(services) > 0
	hasDial := g.Lead().Layer == diagnosis.DialLayer && len(services.With(health.Back)) > 0
	if len(recoveries) == 0 && !needsDial && !hasDial {
		recoveries = n.operationRecoveries(g)
	}

	isSilent := len(recoveries.With(health.Unseen)) == len(recoveries)
	switch line := n.recoveryByRule(g); {
	case isSilent && line != nil && !needsDial && !hasDial:
		recoveries = health.Recoveries{{Name: line.Node, Status: health.Back, Line: line}}
	case len(recoveries) == 0, isSilent && services.IsComplete():
		return services
	}
	return append(recoveries, services.With(health.Relapsed)...)
}

// recoveryByRule returns the line with which the rule or the claim of the lead ended g, or nil. A start is no proof,
// because every turn of a restart loop logs one.
func (n *network) recoveryByRule(g *group) *event.Match {
	lead := g.Lead()
	ended := lead.LastOccurrence()
	if ended.Status != diagnosis.Resolved {
		return nil
	}

	for _, m := range slices.Backward(event.Logged(lead.Of.Recoveries...)) {
		isAtEnd := !m.At.Before(ended.From.Time) && m.At.Sub(ended.Until.Time) <= event.Nearby
		if isAtEnd && !finding.IsBareStart(m.Effect) && !slices.Contains(lead.Lines, m) {
			return m
		}
	}
	return nil
}

// lastLines returns the last of some lines for each key, in the order of the keys.
func lastLines(lines []*event.Match, key func(*event.Match) string) []*event.Match {
	last := map[string]*event.Match{}
	for _, m := range event.Logged(lines...) {
		if k := key(m); last[k] == nil || !m.LastAt.Before(last[k].LastAt) {
			last[k] = m
		}
	}
	return generic.Map(textutil.SortedKeys(last), func(k string) *event.Match { return last[k] })
}

func nodeOf(m *event.Match) string { return m.Node }

// processRecoveries lists the processes that exited.
func (n *network) processRecoveries(g *group) (recoveries health.Recoveries) {
	lead := g.Lead()
	if !lead.Of.IsExit() && lead.Layer != diagnosis.ProcessLayer {
		return nil
	}

	for _, last := range lastLines(lead.Lines, nodeOf) {
		node := n.History.Node(last.Node)
		if node == nil || !slices.Contains(lead.Observers.Names(), node.Name) {
			continue
		}

		e := health.Recovery{Name: node.Name, IsNeeded: !isClient(node)}
		failed := event.Earlier(last.LastAt, endOf(lead)) // a rule also quotes later lines
		switch sign := node.Process.After(failed.Add(-event.Simultaneous)); {
		case sign.Condition == subject.Working:
			e.Status, e.Line = health.Back, cmp.Or(n.laterSuccess(g, last), sign.Line)
			if finding.IsBareStart(e.Line.Effect) { // the proof is that it stayed up, which no line shows
				start := *e.Line
				start.Text = ""
				e.Line, e.Says = &start, sign.Says
			}
			n.noteAbsence(&e, e.Line.At)
		case sign.Condition == subject.Failing:
			e.Status = health.Missing
		case sign.Line == nil && n.laterSuccess(g, last) != nil: // the process never exited
			e.Status, e.Line = health.Back, n.laterSuccess(g, last)
		}
		recoveries = append(recoveries, n.unlessRetired(e, failed, false))
	}
	return recoveries
}

func isClient(node *nodes.Node) bool {
	return node.Kind() != diagnosis.Router && node.Kind() != diagnosis.Controller
}

// firstWork returns the first line after a time in which a process connects or takes part in its cluster, or nil.
func (n *network) firstWork(node *nodes.Node, after time.Time) *event.Match {
	isFresh := func(at time.Time) bool { // much later, the work of the same process says nothing
		l := node.LifetimeAt(at)
		return at.Sub(after) <= event.Nearby || l != nil && l.From().After(after)
	}

	connects := func(s *health.Span) bool { return isFresh(s.Time) && isOfLayer(s, diagnosis.ProcessLayer) }
	if line := n.firstUp(node, node.Connections.After(after), connects); line != nil {
		return line
	}
	for _, m := range node.MatchesBetween(after, nodes.Never) {
		if raftlog.GainsLeader(m) && isFresh(m.At) {
			return m.Quotable()
		}
	}
	return n.firstUp(node, n.History.RaftSpans(node).After(after), func(s *health.Span) bool { return isFresh(s.Time) })
}

// memberRecoveries lists the members that a cluster missed. The history of the cluster decides the status, so none is
// needed: a quorum can be back without them.
func (n *network) memberRecoveries(g *group) (recoveries health.Recoveries) {
	disruption := g.Lead().Of.Disruption()
	if disruption == nil {
		return nil
	}

	for _, name := range cluster.Names(disruption.Members) {
		e := health.Recovery{Name: name}
		if state := status.Of(n.History, status.Member{Name: name}, g.start); state.Condition == subject.Working {
			e.Line, e.Says = state.Line, state.Says
		} else if node := n.History.Node(name); node != nil && state.Condition == subject.Unknown {
			e.Line = n.firstWork(node, g.Lead().Start) // an idle cluster applies no entries
		}
		if e.Line != nil {
			e.Status = health.Back
			n.noteAbsence(&e, endOf(g.Lead()))
		}
		recoveries = append(recoveries, e)
	}
	return recoveries
}

// noteAbsence records in e if its node, which was back at a time, was soon away again without an orderly stop.
func (n *network) noteAbsence(e *health.Recovery, back time.Time) {
	for _, p := range n.History.PeriodsOf(e.Name) {
		isUnplanned := p.State.IsAway() && p.State != diagnosis.MemberStopped && p.State != diagnosis.MemberExited
		if isUnplanned && p.AwaySince.After(back) && p.AwaySince.Sub(back) <= event.Unrelated {
			e.NoteRelapse(p.AwaySince, e.Name+" was lost again")
		}
	}
}

// unlessRetired returns e, or else that its node is gone for good: a router that was deleted well after it failed, or a
// client that was shut down. Stopping a host brings no service back, unless other hosts take its dials.
func (n *network) unlessRetired(e health.Recovery, failed time.Time, hasStandIn bool) health.Recovery {
	if e.Line != nil || e.Name == "" {
		return e
	}

	router := n.Inventory.Find(inventory.Router, e.Name)
	for _, m := range n.OfEffect(effect.RouterDeleted) {
		isOwn := router != nil && router == n.Inventory.Find(inventory.Router, m.Capture(capture.RouterIDField))
		if isOwn && m.At.Sub(failed) > event.Simultaneous {
			e.Status, e.Line, e.Says = health.Retired, m, diagnosis.WithRole("Router", e.Name)+" was deleted"
			e.IsNeeded, e.MayBeReplaced = true, true
		}
	}

	node := n.History.Node(e.Name)
	isLoggedClient := node != nil && isClient(node) && node.LastLifetime() != nil
	if isLoggedClient && (hasStandIn || !n.Dials.IsHost(e.Name)) {
		if stop := node.LastLifetime().Shutdown(); stop != nil && stop.At.After(failed) {
			e.Status, e.Line, e.Says = health.Retired, stop, e.Name+" was shut down"
		}
	}
	return e
}

// operationRecoveries lists the nodes of the lead, if one of them later connected or succeeded in the same operation.
// It leaves out those that only relayed the failure of another's dial, bind or handshake.
func (n *network) operationRecoveries(g *group) (recoveries health.Recoveries) {
	lead, lines := g.Lead(), g.Lead().Lines
	for _, f := range g.Members[1:] {
		if len(lead.Alerts) > 0 && f.Layer.IsConnection() { // the peers that rejected a certificate
			lines = slices.Concat(lines, f.Lines)
		}
	}
	connectsAtEnd := func(s *health.Span) bool {
		isAtEnd := s.Time.Sub(event.Later(g.last, endOf(lead))) <= event.Nearby
		isLikeLead := isAtEnd && isOfLayer(s, lead.Layer)
		return isLikeLead && (s.Kind != diagnosis.HostedService || g.mayConcern(s.Peer))
	}

	for _, last := range lastLines(lines, nodeOf) {
		node := cmp.Or(n.History.Node(last.Node), &nodes.Node{})
		line := cmp.Or(n.laterSuccess(g, last), leaderAfter(lead, node, last))
		if node.Kind() != diagnosis.Controller {
			line = cmp.Or(n.firstUp(node, node.Connections.After(last.LastAt.Add(-1)), connectsAtEnd), line)
		}

		switch {
		case line != nil:
			recoveries = append(recoveries, health.Recovery{Name: last.Node, Status: health.Back, Line: line})
		case lead.Layer == diagnosis.BindLayer && !n.Dials.IsHost(last.Node):
		case lead.Layer == diagnosis.DialLayer && !isClient(node):
		case len(lead.Alerts) == 0 || last.Node != lead.Alerts[0].Node:
			recoveries = append(recoveries, health.Recovery{Name: last.Node})
		}
	}
	return recoveries.IfAnyBack()
}

// laterSuccess returns the first line after a failure in which its node succeeded in the same operation, with the same
// peer or service, or nil.
func (n *network) laterSuccess(g *group, failure *event.Match) (first *event.Match) {
	for _, m := range n.SuccessesFor(failure) {
		isEarliest := first == nil || m.At.Before(first.At)
		if m.Text != "" && m.At.After(failure.LastAt) && isEarliest && g.mayConcern(m.Capture(capture.Service)) {
			first = m
		}
	}

	// A resolver listens again, and then fails its self-test.
	beginsLater := func(f *finding.Failure) bool { return f.Start.After(first.At) }
	needsSpan := g.Lead().Layer.IsConnection() && len(g.Lead().Alerts) == 0
	if first == nil || needsSpan || slices.ContainsFunc(g.Members, beginsLater) {
		return nil
	}
	return first
}

// mayConcern reports whether a service, which may be "", can be one of those of g.
func (g *group) mayConcern(service string) bool {
	return service == "" || len(g.Services) == 0 || slices.Contains(g.Services.Names(), service)
}

// endOf returns when the last occurrence of f ended, or was last seen.
func endOf(f *finding.Failure) time.Time {
	o := f.LastOccurrence()
	return o.End()
}
