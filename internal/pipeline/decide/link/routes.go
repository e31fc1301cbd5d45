package link

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/model/health"
	"zlog/internal/model/process"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// minAttempts is how many attempts, over at least a minute, make an error more than the side effect of a restart.
const minAttempts = 3

// A routeKey identifies the connections that one node opens to another at one layer.
type routeKey struct {
	ends
	layer diagnosis.Layer
}

// A route is a connection whose attempts keep failing, with the error that speaks for it.
type route struct {
	routeKey
	reason   *rules.Reason  // nil if no rule knows the error
	edges    []finding.Edge // the lines with that error, in order
	attempts []time.Time    // when it was logged
	isFinal  bool           // a command or a start failed, so one attempt is enough
}

func routeKeyOf(e finding.Edge) routeKey { return routeKey{ends{e.Observer, e.Target}, e.Layer} }

// routesOf returns the connections of an incident whose attempts keep failing, those with the most attempts first.
func (n *network) routesOf(g *group) []*route {
	isDuring := func(m *event.Match) bool { return g.start.Sub(m.LastAt) <= together && m.At.Sub(g.last) <= together }
	var lines []*event.Match
	for _, f := range g.Members {
		lines = append(append(lines, f.Lines...), generic.Filter(f.Of.Supporting, isDuring)...)
	}

	edges := n.attemptsAmong(lines)
	if len(edges) == 0 && g.Lead().Layer == diagnosis.RaftLayer {
		end := event.Later(g.last, g.Lead().LastOccurrence().Until.Time)
		edges = n.attemptsAmong(n.readPeerDials(g.start.Add(-together), end))
	}
	touchesCore := func(e finding.Edge) bool { return g.core[e.Observer] || g.core[e.Target] }
	lead := g.Lead().Of
	return n.findRoutes(generic.Filter(edges, touchesCore), g.isOngoing(), lead.FailedCommand || lead.Attempt() != nil)
}

// attemptsAmong returns an edge for each of some lines that is a failed attempt to connect, whichever signature has it.
func (n *network) attemptsAmong(lines []*event.Match) []finding.Edge {
	var attempts []*event.Match
	var seen event.LineSet
	for _, m := range lines {
		if n.readings[m] == nil || !seen.Add(m.Position()) {
			continue
		}
		if attempt := n.asAttempt(m); attempt != nil {
			attempts = append(attempts, attempt)
		}
	}

	all := finding.Failure{Targets: inventory.Set{}}
	n.read(generic.Filter(attempts, func(m *event.Match) bool { return n.readings[m] == nil }))
	for _, m := range attempts {
		if r := n.readings[m]; r != nil {
			addTargets(&all, n.Inventory.Node(m.Node), m, r)
		}
	}
	return all.Edges
}

// asAttempt returns the match of the signature of a dialer on the line of m, or nil.
func (n *network) asAttempt(m *event.Match) *event.Match {
	if n.readings[m].isAttempt {
		return m
	}

	for _, sig := range n.dialerSignatures {
		for _, twin := range between(n.Of(sig.ID), m.At, m.At) {
			if twin.Position() == m.Position() {
				return twin
			}
			if m.At.IsZero() {
				break // the search would be quadratic
			}
		}
	}
	return nil
}

// readPeerDials reads and returns the failed dials between controllers in a period. Those that recover within minutes
// are no finding, although the loss of the leader that they cause is.
func (n *network) readPeerDials(from, to time.Time) (lines []*event.Match) {
	for _, sig := range n.dialerSignatures {
		if n.Rules.LayerOf(sig) == diagnosis.RaftLayer {
			lines = append(lines, between(n.Of(sig.ID), from, to)...)
		}
	}
	n.read(lines)
	return lines
}

// between returns those of some sorted lines that begin within a period.
func between(lines []*event.Match, from, to time.Time) []*event.Match {
	lines = lines[sort.Search(len(lines), func(i int) bool { return !lines[i].At.Before(from) }):]
	return lines[:sort.Search(len(lines), func(i int) bool { return lines[i].At.After(to) })]
}

// findRoutes returns the connections among some edges whose attempts keep failing, those with the most attempts first.
func (n *network) findRoutes(edges []finding.Edge, isOngoing, isCommand bool) (routes []*route) {
	var keys []routeKey
	byKey := map[routeKey][]finding.Edge{}
	for _, e := range edges {
		if !e.IsAttempt {
			continue
		}
		key := routeKeyOf(e)
		if byKey[key] == nil {
			keys = append(keys, key)
		}
		byKey[key] = append(byKey[key], e)
	}

	for _, key := range keys {
		own := byKey[key]
		slices.SortStableFunc(own, func(a, b finding.Edge) int { return event.ByTime(a.Line, b.Line) })
		isFinal := isCommand || n.endsInFailedStart(own[len(own)-1].Line)
		if r := decideError(splitByError(own, isFinal), isOngoing); r != nil {
			routes = append(routes, r)
		}
	}
	slices.SortStableFunc(routes, func(a, b *route) int { return cmp.Compare(len(b.attempts), len(a.attempts)) })
	return routes
}

// endsInFailedStart reports whether the process that logged an attempt had just started, and then exited with an error.
func (n *network) endsInFailedStart(attempt *event.Match) bool {
	l := n.History.PeriodsOf(attempt.Node).At(attempt.At).Process
	if l == nil || l.End() == nil || l.Exit() == process.ExitClean || l.StartLine() == nil {
		return false
	}
	return l.End().At.Sub(l.From()) <= together
}

// splitByError returns one route for each error among the ordered lines of a connection. One attempt can leave several
// lines, of which only the most telling count: a rejected certificate, and not the EOF that follows it.
func splitByError(edges []finding.Edge, isFinal bool) (all []*route) {
	for len(edges) > 0 {
		isLater := func(e finding.Edge) bool { return e.Line.At.Sub(edges[0].Line.At) > time.Second }
		end := slices.IndexFunc(edges, isLater)
		if end < 0 {
			end = len(edges)
		}

		best := slices.MaxFunc(edges[:end], func(a, b finding.Edge) int { return detailOf(a) - detailOf(b) })
		for _, e := range edges[:end] {
			if detailOf(e) < detailOf(best) {
				continue
			}
			i := slices.IndexFunc(all, func(r *route) bool { return isSameError(r.reason, e.Reason) })
			if i < 0 {
				i = len(all)
				all = append(all, &route{routeKey: routeKeyOf(e), reason: e.Reason, isFinal: isFinal})
			}
			all[i].edges = append(all[i].edges, e)
		}
		edges = edges[end:]
	}

	for _, r := range all {
		r.attempts = health.Attempts(r.lines())
	}
	return all
}

// detailOf ranks the lines of one attempt by how much their errors tell.
func detailOf(e finding.Edge) int {
	return generic.Btoi(e.Reason != nil) + generic.Btoi(e.Class == rules.Trust)
}

// isSameError reports whether two errors, which may be unknown, are one. Timing decides whether a connection that the
// peer closes ends with EOF or with a reset.
func isSameError(a, b *rules.Reason) bool { return a == b || pointsToPeer(a) && pointsToPeer(b) }

// decideError returns the error that speaks for a connection, given all its errors, or nil if none persists. That is
// the most lasting error or, during an outage, the most lasting of those that no other has replaced.
func decideError(errors []*route, isOngoing bool) *route {
	persistent := generic.Filter(errors, func(r *route) bool { return r.persistsIn(r.attempts) })
	isCurrent := func(r *route) bool {
		return !slices.ContainsFunc(persistent, func(next *route) bool {
			return next.persistsIn(generic.Filter(next.attempts, r.last().Before))
		})
	}
	if isOngoing {
		persistent = generic.Filter(persistent, isCurrent)
	}

	// A timeout of the whole attempt does not say which stage stalled, whereas a failed lookup in between does.
	isVague := func(r *route) bool {
		isOffline := r.reason != nil && r.reason.Owner == "self" // which also fails the lookups
		return r.class() == rules.Silence && !isOffline && slices.ContainsFunc(persistent, func(o *route) bool {
			return o.class().NamesCause() && o.first().Before(r.last()) && r.first().Before(o.last())
		})
	}
	persistent = generic.Filter(persistent, func(r *route) bool { return !isVague(r) })
	if len(persistent) == 0 {
		return nil
	}
	return slices.MaxFunc(persistent, func(a, b *route) int {
		return cmp.Or(cmp.Compare(timeWith(a, errors), timeWith(b, errors)), len(a.attempts)-len(b.attempts))
	})
}

// timeWith returns for how long r was the latest of the errors of its connection. Retries back off, so a count would
// favor the first error.
func timeWith(r *route, errors []*route) (total time.Duration) {
	for _, at := range r.attempts {
		var next time.Time
		for _, e := range errors {
			i := sort.Search(len(e.attempts), func(i int) bool { return e.attempts[i].After(at) })
			if i < len(e.attempts) {
				next = event.Earlier(cmp.Or(next, e.attempts[i]), e.attempts[i])
			}
		}
		if !next.IsZero() {
			total += min(next.Sub(at), lag)
		}
	}
	return total
}

// persistsIn reports whether some of the attempts of r are enough to go by.
func (r *route) persistsIn(attempts []time.Time) bool {
	if r.isFinal {
		return len(attempts) > 0
	}
	return len(attempts) >= minAttempts && attempts[len(attempts)-1].Sub(attempts[0]) >= event.Nearby
}

func (r *route) lines() []*event.Match {
	return generic.Map(r.edges, func(e finding.Edge) *event.Match { return e.Line })
}

func (r *route) first() time.Time { return r.edges[0].Line.At }

func (r *route) last() time.Time {
	if len(r.attempts) == 0 { // the lines have no timestamps
		return r.first()
	}
	return r.attempts[len(r.attempts)-1]
}

func (r *route) class() rules.Class { return r.edges[0].Class }

// withoutEffects returns a copy of edges in which only the error that speaks for each of some routes remains. The loss
// of such a connection, the sends that time out while it is down and its other errors still show that it failed.
func withoutEffects(edges []finding.Edge, routes []*route) []finding.Edge {
	byKey := map[routeKey]*route{}
	for _, r := range routes {
		byKey[r.routeKey] = r
	}

	edges = slices.Clone(edges)
	for i, e := range edges {
		if r := byKey[routeKeyOf(e)]; r != nil && r.overrules(e) {
			edges[i].Class, edges[i].Reason, edges[i].IsAttempt = "", nil, false
		}
	}
	return edges
}

// overrules reports whether a line about the connection of r has an error that does not count beside that of r.
func (r *route) overrules(e finding.Edge) bool {
	if e.Class == rules.Resource || isSameError(e.Reason, r.reason) {
		return false
	}
	if e.Class == rules.Trust && (r.class() == rules.TLS || !e.IsAttempt) { // it says why the handshakes fail
		return false
	}
	return e.Class != r.class() || e.Class == ""
}

// faultOfRoutes returns the fault whose place is the dialers of some routes, and whose edges are their attempts.
func faultOfRoutes(routes []*route) *finding.Fault {
	fault := &finding.Fault{Place: inventory.Set{}, Others: inventory.Set{}, OfAttempts: true}
	for _, r := range routes {
		fault.Place.Add(r.from)
		fault.Others.Add(r.to)
		fault.Edges = append(fault.Edges, r.edges...)
	}
	return fault
}
