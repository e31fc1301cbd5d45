package link

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/model/health"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// isInterruption reports whether an incident alarmed only because the logs of its observers end, and other logs show
// that it was brief. A laptop logs nothing after its last failed dial.
func (n *network) isInterruption(g *group) bool {
	if !isProvisional(g) || final(g.Lead()).Status == diagnosis.Resolved {
		return false
	}
	if g.Status == diagnosis.Resolved || n.mayBeWaking(g) {
		return true
	}
	passing := every(g.Members, func(f *finding.Failure) bool {
		isUsersOwnAttempt := f.Layer == rules.APILayer && !seenOnlyByControllers(f)
		mayBeTransient := (f.Vague || f.OnDemand) && !isUsersOwnAttempt
		return isIncoming(f) || mayBeTransient
	})
	wasBrief := passing && g.last.Sub(g.start) <= event.Nearby
	return wasBrief && n.End != nil && n.End("").Sub(g.last) > event.Related
}

// mayBeWaking reports whether one tunneler in the full logs of a network has had no DNS for a moment, as a laptop does
// when it wakes. A log of warnings has no line for the recovery.
func (n *network) mayBeWaking(g *group) bool {
	observers := inventory.Set{}
	for _, f := range g.Members {
		if !isRequest(f) { // its routers also reject its expired API session
			maps.Copy(observers, f.Observers)
		}
	}
	isOneTunneler := len(observers) == 1 && len(observers.OfKind(inventory.Tunneler)) == 1
	lacksDNS := slices.ContainsFunc(g.Members, func(f *finding.Failure) bool { return f.Class == rules.DNS })
	isFull := len(n.Nodes) > 2 && n.Excerpt == nil && n.History != nil && g.start.Sub(n.History.Begin()) > time.Hour
	return isOneTunneler && lacksDNS && isFull && g.last.Sub(g.start) <= event.Nearby
}

// isProvisional reports whether an incident alarms only because the logs end too soon to show that it is brief.
func isProvisional(g *group) bool {
	return every(g.Members, func(f *finding.Failure) bool { return !f.Of.ProvisionalAt.IsZero() })
}

// isIncoming reports whether f is a router's failure to accept an edge connection, which it logs only when a client
// makes one.
func isIncoming(f *finding.Failure) bool {
	return f.Layer == rules.EdgeLayer && len(f.Observers.OfKind(inventory.Router)) == len(f.Observers)
}

func isRequest(f *finding.Failure) bool { return f.OnDemand || f.Vague || isIncoming(f) }

func isFewRequests(f *finding.Failure) bool {
	const maxRequests = 3
	isRetriedRequest := f.Of.Retried && isRequest(f) && !f.Own
	recurs := f.Of.Periodic || f.Of.Pattern != ""
	if !isRetriedRequest || recurs {
		return false
	}
	// Dials that fail far apart can be an outage of a rarely used service. Rejected logins cannot.
	areLogins := f.Layer == rules.APILayer && seenOnlyByControllers(f)
	return (areLogins || f.Last.Sub(f.Start) <= event.Nearby) && len(health.Attempts(f.Lines)) <= maxRequests
}

// isStray reports whether f is a few requests at the end of a long log, such as a mistyped password. They can be part
// of an incident, but are not one themselves.
func (n *network) isStray(f *finding.Failure) bool {
	from, to := n.Span(f.Lines[0].Node)
	isLong := n.to.Sub(n.from) > time.Hour || to.Sub(from) > time.Hour && n.Excerpt == nil
	return isLong && !f.Of.ProvisionalAt.IsZero() && isFewRequests(f)
}

// splitIsolated separates the stray failures during which nothing else fails, so that they reopen no incident.
func (n *network) splitIsolated(all []*finding.Failure) (rest, isolated []*finding.Failure) {
	lasting := keep(all, func(f *finding.Failure) bool { return !isFewRequests(f) })
	for _, f := range all {
		during := func(o *finding.Failure) bool {
			if f.Layer != rules.DialLayer && f.Start.Sub(o.Start) > together { // too late to be its cause
				return false
			}
			return o.Start.Sub(f.Last) <= lag && f.Start.Sub(event.Later(o.Last, final(o).Until.Time)) <= together
		}
		if n.isStray(f) && !slices.ContainsFunc(lasting, during) {
			isolated = append(isolated, f)
		} else {
			rest = append(rest, f)
		}
	}
	return rest, isolated
}

// dropLateStrays ends an incident before a few failed requests that follow its logged recovery, or that are to other
// services. It reports whether there were any.
func (n *network) dropLateStrays(g *group) bool {
	var lines []*event.Match
	for _, f := range datedMembers(g.Members) {
		lines = append(lines, f.Lines...)
	}
	body := *g
	body.last = health.LastSteadyFailure(lines)
	if body.last.IsZero() || slices.ContainsFunc(g.Members, func(f *finding.Failure) bool {
		woke := final(f).Status == diagnosis.Resolved && len(f.Observers.OfKind(inventory.Tunneler)) == len(f.Observers)
		return !isRequest(f) && !woke && f.Last.Sub(body.last) > event.Simultaneous
	}) {
		return false
	}
	inBody := func(m *event.Match) bool { return m.At.Sub(body.last) <= event.Simultaneous }
	failing := n.servicesIn(keep(lines, inBody))
	late := n.servicesIn(keep(lines, func(m *event.Match) bool { return m.LastAt.Sub(body.last) > event.Simultaneous }))
	unrelated := g.Lead().OnDemand && min(len(failing), len(late)) > 0 && !late.Meets(failing)
	dialed, _ := n.servicesRecovered(&body)
	recovery := cmp.Or(n.reconnectedAtEnd(&body), dialed)
	if !unrelated && (recovery.IsZero() || !recovery.Before(g.last)) {
		return false
	}
	g.last = body.last
	for _, f := range datedMembers(g.Members) {
		if kept := keep(f.Lines, inBody); len(kept) > 0 {
			f.Lines = kept
			n.characterize(f)
		}
	}
	return true
}

// servicesIn returns the services that some lines mention.
func (n *network) servicesIn(lines []*event.Match) inventory.Set {
	found := inventory.Set{}
	for _, m := range lines {
		for _, e := range cmp.Or(n.readings[m], &reading{}).entities {
			found.Add(e.Resolve())
		}
	}
	return found.OfKind(inventory.Service)
}
