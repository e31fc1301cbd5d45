package link

import (
	"cmp"
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/model/health"
	"zlog/internal/model/nodes"
	"zlog/internal/model/status"
	"zlog/internal/model/subject"
	"zlog/internal/pipeline/decide/finding"
)

// recoveryByRule returns the line with which the rule or the claim of the lead ended g, or nil. A start is no proof,
// because every turn of a restart loop logs one.
func (n *network) recoveryByRule(g *group) *event.Match {
	lead := g.Lead()
	ended := lead.LastOccurrence()
	for _, m := range slices.Backward(event.Logged(lead.Of.Recoveries...)) {
		isAtEnd := !m.At.Before(ended.From.Time) && m.At.Sub(ended.Until.Time) <= event.Nearby
		if isAtEnd && !finding.IsBareStart(m.Effect) && !slices.Contains(lead.Lines, m) {
			return m
		}
	}
	return nil
}

// operationsOf returns the nodes of the lead, if one of them later connected or succeeded in the same operation. It
// leaves out those that only relayed the failure of another's dial, bind or handshake.
func (n *network) operationsOf(g *group) (all []health.Subject) {
	lead, lines := g.Lead(), g.Lead().Lines
	for _, f := range g.Members[1:] {
		if len(lead.Alerts) > 0 && f.Layer.IsConnection() { // the peers that rejected a certificate
			lines = slices.Concat(lines, f.Lines)
		}
	}
	ended := lead.LastOccurrence()
	connectsAtEnd := func(s *health.Span) bool {
		isAtEnd := s.Time.Sub(event.Later(g.last, ended.End())) <= event.Nearby
		isLikeLead := isAtEnd && slices.Contains(connectionsOfLayer[lead.Layer], s.Kind)
		return isLikeLead && (s.Kind != diagnosis.HostedService || g.mayConcern(s.Peer))
	}

	isAnyBack := false
	for _, last := range lastLines(lines, nodeOf) {
		node := cmp.Or(n.History.Node(last.Node), &nodes.Node{})
		line := cmp.Or(n.laterSuccess(g, last), leaderAfter(lead, node, last))
		if node.Kind() != diagnosis.Controller {
			later := node.Connections.After(last.LastAt.Add(-1))
			line = cmp.Or(status.FirstUp(n.History, node, later, connectsAtEnd), line)
		}

		switch {
		case line != nil:
			isAnyBack = true
			all = append(all, health.Subject{Name: last.Node, Record: subject.NewRecord(subject.Works(line, ""))})
		case lead.Layer == diagnosis.BindLayer && !n.Dials.IsHost(last.Node):
		case lead.Layer == diagnosis.DialLayer && !isClient(node):
		case len(lead.Alerts) == 0 || last.Node != lead.Alerts[0].Node:
			all = append(all, health.Subject{Name: last.Node})
		}
	}
	if !isAnyBack { // the logs may not show such returns
		return nil
	}
	return all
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
