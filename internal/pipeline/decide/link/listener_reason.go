package link

import (
	"slices"
	"sort"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
)

// listenersReason returns the first line in which a node says why it closed the connections of g, or nil. Their dialers
// saw only EOF. Such a handshake error is routine, since any scanner causes one, so the same one must coincide with
// each of several attempts to reach that node, and must have begun with them.
func (n *network) listenersReason(g *group) *event.Match {
	const minAttempts = 3

	attempts := n.attemptsOf(g)
	closed := generic.Filter(attempts, func(e finding.Edge) bool { return pointsToPeer(e.Reason) })
	if len(closed) < minAttempts || 2*len(closed) <= len(attempts) {
		return nil
	}
	slices.SortStableFunc(closed, func(a, b finding.Edge) int { return event.ByTime(a.Line, b.Line) })

	for _, id := range n.IDs() {
		sig := n.Rules.Signature(id)
		if sig == nil || sig.Category != "certificates" || sig.Severity != diagnosis.Info || len(sig.Steps.Get()) == 0 {
			continue
		}

		lines := n.Of(id)
		isOlder := func(m *event.Match) bool {
			isJustBefore := g.start.Sub(m.At) > event.Simultaneous && g.start.Sub(m.LastAt) < event.Nearby
			return isJustBefore && m.Node == closed[0].Target.Name
		}
		coincides := func(e finding.Edge) bool { return otherEndOf(e, lines) != nil }
		if generic.Every(closed, coincides) && !slices.ContainsFunc(lines, isOlder) {
			return otherEndOf(closed[0], lines)
		}
	}
	return nil
}

// attemptsOf returns the failed attempts to connect that followed the onset of g, including those that a rule quotes.
func (n *network) attemptsOf(g *group) []finding.Edge {
	var all finding.Failure
	all.Targets = inventory.Set{}
	for _, f := range g.Members {
		for _, m := range slices.Concat(f.Lines, f.Of.Supporting) {
			isRetry := m.At.Sub(g.start) > event.Simultaneous && !m.At.After(g.last)
			if r := n.readings[m]; r != nil && r.reason != nil && isRetry {
				addTargets(&all, n.Inventory.Node(m.Node), m, r)
			}
		}
	}
	return all.Edges
}

// otherEndOf returns the warning or error, among some sorted lines, that the target of an attempt logged at that time.
func otherEndOf(attempt finding.Edge, lines []*event.Match) *event.Match {
	at := attempt.Line.At
	later := sort.Search(len(lines), func(i int) bool { return lines[i].At.Sub(at) > time.Second })
	for _, m := range slices.Backward(lines[:later]) {
		if m.Node != attempt.Target.Name {
			continue
		}
		if m.Level >= event.LevelWarning && at.Sub(m.LastAt) <= time.Second {
			return m
		}
		break
	}
	return nil
}
