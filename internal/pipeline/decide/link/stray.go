package link

import (
	"cmp"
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
	if g.Status == diagnosis.Resolved {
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
	const maxRequests, maxLogins = 3, 6
	isRetriedRequest := f.Of.Retried && isRequest(f) && !f.Own
	recurs := f.Of.Periodic || f.Of.Pattern != ""
	if !isRetriedRequest || recurs {
		return false
	}
	// Dials that fail far apart can be an outage of a rarely used service. Rejected logins cannot.
	if f.Layer == rules.APILayer && seenOnlyByControllers(f) {
		return len(health.Attempts(f.Lines)) <= maxLogins
	}
	return f.Last.Sub(f.Start) <= together && len(health.Attempts(f.Lines)) <= maxRequests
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
			mayBeCause := f.Start.Sub(o.Start) <= together && o.Start.Sub(f.Start) <= lag
			if f.Layer != rules.DialLayer && !mayBeCause {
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

// dropLateStrays ends an incident before a few failed requests that follow its logged recovery, that are to other
// services, or that are one burst in a long silence. It reports whether there were any.
func (n *network) dropLateStrays(g *group) bool {
	var lines []*event.Match
	for _, f := range datedMembers(g.Members) {
		lines = append(lines, f.Lines...)
	}
	body := *g
	body.last = health.LastSteadyFailure(lines)
	if body.last.IsZero() || slices.ContainsFunc(g.Members, func(f *finding.Failure) bool {
		woke := final(f).Status == diagnosis.Resolved && len(f.Observers.OfKind(inventory.Tunneler)) == len(f.Observers)
		mayBeScan := f.Layer == rules.TrustLayer && seenOnlyByControllers(f) && len(f.Targets) == 0 && !f.Own
		return !isRequest(f) && !woke && !mayBeScan && f.Last.Sub(body.last) > event.Simultaneous
	}) {
		return false
	}
	inBody := func(m *event.Match) bool { return m.At.Sub(body.last) <= event.Simultaneous }
	failing := n.servicesIn(keep(lines, inBody))
	strays := keep(lines, func(m *event.Match) bool { return m.LastAt.Sub(body.last) > event.Simultaneous })
	late := n.servicesIn(strays)
	unrelated := g.Lead().OnDemand && min(len(failing), len(late)) > 0 && !late.Meets(failing)
	dialed, awaited := n.servicesRecovered(&body)
	recovery := cmp.Or(n.reconnectedAtEnd(&body), dialed)
	isBurst := every(strays, func(m *event.Match) bool { return g.last.Sub(m.At) <= event.Nearby })
	isolated := isBurst && min(g.last.Sub(body.last), n.witnessedUntil(g).Sub(g.last)) > event.Settled &&
		!awaited && slices.ContainsFunc(g.Members, hasSteadyDemand)
	if !unrelated && !isolated && (recovery.IsZero() || !recovery.Before(g.last)) {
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

// hasSteadyDemand reports whether the requests of f are those of a network. A single user may give up for an hour.
func hasSteadyDemand(f *finding.Failure) bool {
	return len(f.Observers) > 1 || len(f.Observers.OfKind(inventory.Controller)) > 0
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
