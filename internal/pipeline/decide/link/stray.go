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
	if f.Layer == rules.APILayer && seenOnlyByControllers(f) || isIncoming(f) {
		return len(health.Attempts(f.Lines)) <= maxLogins
	}
	return f.Last.Sub(f.Start) <= together && len(health.Attempts(f.Lines)) <= maxRequests
}

// isStray reports whether f is a few requests at the end of a long log, such as a mistyped password. They can be part
// of an incident, but are not one themselves.
func (n *network) isStray(f *finding.Failure) bool {
	from, to := n.Span(f.Lines[0].Node)
	isLong := n.to.Sub(n.from) > time.Hour || to.Sub(from) > time.Hour && n.Excerpt == nil
	return (isLong || n.hasOutage) && !f.Of.ProvisionalAt.IsZero() && isFewRequests(f)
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
			return o.Start.Sub(f.Last) <= lag && f.Last.Sub(event.Later(o.Last, final(o).Until.Time)) <= together
		}
		if n.isStray(f) && !slices.ContainsFunc(lasting, during) {
			isolated = append(isolated, f)
		} else {
			rest = append(rest, f)
		}
	}
	return rest, isolated
}
