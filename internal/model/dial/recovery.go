package dial

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/dialreason"
	"zlog/internal/model/connection"
	"zlog/internal/model/health"
)

// A route selects the dials of one client to one service. An empty field selects all.
type route struct{ service, client string }

// Recovery returns when any log first shows that the dials which failed at the end of the episode e work again, or the
// zero time.
func (n *Network) Recovery(e *health.Outage) (at time.Time) {
	failures := n.failuresBefore(e.Lines[len(e.Lines)-1], min(e.Last.Sub(e.From), health.RetryGap))
	routes := map[route]string{}
	for i, o := range failures {
		if i == len(failures)-1 {
			if o.service == "" && o.capture(capture.To) != "" { // the client's next success may end at another router
				return time.Time{}
			}
			routes[o.route()] = o.reason
		}
		if o.service != "" { // any client's success counts, because the others may not dial again
			routes[route{service: o.service}] = o.reason
		}
	}
	if _, unnamed := routes[route{}]; unnamed {
		return time.Time{}
	}

	for r, reason := range routes {
		next := firstKnown(e.NextSuccess(n.successesOn(r)), n.nextRepair(r.service, reason, e))
		if next.IsZero() && r.service == "" {
			next = n.recoveryOfClient(r, e)
		}
		if next.IsZero() {
			return time.Time{}
		}
		at = event.Later(at, next)
	}
	return at
}

// recoveryOfClient returns the first success on a route without a service after the intermittent failures e, if too
// many succeeded in a row to be chance. Otherwise it returns the zero time.
func (n *Network) recoveryOfClient(r route, e *health.Outage) time.Time {
	times := n.successesOn(r)
	until := n.lastLine
	failures := n.logOf(e.Lines[len(e.Lines)-1]).failures
	isLater := func(i int) bool { return failures[i].lastTime().Sub(e.Last) > event.Simultaneous }
	if i := sort.Search(len(failures), isLater); i < len(failures) {
		until = failures[i].firstTime()
	}

	after := func(t time.Time) int { return sort.Search(len(times), func(i int) bool { return times[i].After(t) }) }
	first, end := after(e.Last), after(until.Add(-maxAbortDelay)) // the last dials may yet be aborted
	isProven := isRecovery(len(health.Attempts(e.Lines)), first-after(e.From), end-first)
	if !isProven || until.Sub(e.Last) <= health.RetryGap {
		return time.Time{}
	}
	return times[first]
}

// A ServiceRecovery is what the logs show about a service after some of its dials failed.
type ServiceRecovery struct {
	// Dialed is the first success that proves the recovery, or zero. A lucky dial within a failing period is none.
	Dialed time.Time
	// At is the first sign of a recovery, or zero. It precedes Dialed if the missing terminator or router came back.
	At time.Time
}

// RecoveryOf returns whether and when a service worked again after the failures from one time to another.
func (n *Network) RecoveryOf(service string, from, last time.Time) (rec ServiceRecovery) {
	reason := ""
	r := route{service: n.names.Services.Name(service)}
	l := n.outcomeLogOf(service)
	if i := l.index(last.Add(1)); i > 0 {
		f := l.failures[i-1]
		reason = f.reason
		if f.isDenial() {
			r = f.route()
		}
	}

	signs := n.successesOn(r)
	failures := &health.Outage{From: from, Last: last}
	switch p := n.nextWorkingPeriod(service, last); {
	case p == nil:
	case reason != "" && p.From.Before(last) && areLateFailures(p.From, last, p.Last):
		// The late failures are those of other services.
		rec.Dialed, _ = health.FirstBetween(signs, last, time.Time{})
	case reason == "" || p.From.Before(last): // the periods do not know these failures, whose lines are not traced
		rec.Dialed = failures.NextSuccess(signs)
	default:
		rec.Dialed, _ = health.FirstBetween(signs, p.From, time.Time{})
	}

	rec.At = rec.Dialed
	if !n.leftBackendFailing(service, from, last) {
		rec.At = firstKnown(rec.Dialed, n.nextRepair(r.service, reason, failures))
	}
	return rec
}

// leftBackendFailing reports whether the last dial of a period to reach the backend server failed there. The terminator
// that a restarted host gets back does not repair that.
func (n *Network) leftBackendFailing(service string, from, last time.Time) bool {
	l := n.outcomeLogOf(service)
	for i := l.index(last.Add(1)) - 1; i >= 0 && !l.failures[i].at.Before(from); i-- {
		if f := l.failures[i]; f.reach() == ReachedHost {
			successes := n.successesOn(route{service: n.names.Services.Name(service)})
			_, worked := health.FirstBetween(successes, f.at, last)
			return !worked
		}
	}
	return false
}

// nextRepair returns when a service got back, after e, the terminator or the router whose lack is the reason of its
// last failure. It returns the zero time for any other reason.
func (n *Network) nextRepair(service, reason string, e *health.Outage) (at time.Time) {
	if isServiceWide(reason) {
		at = e.NextRepair(n.hostingOf(service).hostedAt)
	}
	if reason == dialreason.RouterGone && !n.awaitsHost(service, e) {
		at = firstKnown(at, n.routerReturn(e.From, e.Last))
	}
	return at
}

// awaitsHost reports whether a host of a service lost an edge router during e, and its log ends without a reconnect.
// The terminators went with that connection, so the return of the router does not bring them back.
func (n *Network) awaitsHost(service string, e *health.Outage) bool {
	isStillDown := func(s *health.Span) bool {
		return s.State == connection.Down && s.Until.IsZero() && e.From.Sub(s.Last) <= propagationDelay
	}
	return slices.ContainsFunc(n.hostLogs(service), func(host *processLog) bool {
		edges := n.around.Connections[host.node.Name].At(e.Last).OfKind(diagnosis.EdgeRouter)
		return slices.ContainsFunc(edges, isStillDown)
	})
}

// RouteSuccesses returns the times, in order, at which the route of some failed dials worked or got the terminator that
// it lacked. lines are the lines of one node about those dials, and the result is empty if they are on several routes.
// logged reports whether that node logs its own successful dials of the service.
func (n *Network) RouteSuccesses(lines []*event.Match) (times []time.Time, logged bool) {
	var first *observation
	for _, m := range lines {
		failures := n.failuresBefore(m, 0)
		if len(failures) == 0 {
			continue
		}
		first = cmp.Or(first, failures[len(failures)-1])
		if !slices.ContainsFunc(failures, func(o *observation) bool { return o.route() == first.route() }) {
			return nil, false
		}
	}
	if first == nil || first.service == "" {
		return nil, false
	}

	times = n.successesOn(first.route())
	if isServiceWide(first.reason) {
		times = slices.Concat(times, n.hostingOf(first.service).hostedAt)
		slices.SortFunc(times, time.Time.Compare)
	}
	isOwn := func(o *observation) bool { return o.ok && o.log == first.log }
	return times, slices.ContainsFunc(n.outcomes(first.service), isOwn)
}

// ServicesOf returns the services of the failed dials that some lines are about, although the lines may not name them.
func (n *Network) ServicesOf(lines []*event.Match) []string {
	services := map[string]bool{}
	for _, m := range lines {
		reach := n.ReachOf(m)
		for _, o := range n.failuresBefore(m, 0) {
			isOtherDial := o.reach() != reach && min(o.reach(), reach) != UnknownReach
			if o.service != "" && !isOtherDial {
				services[o.service] = true
			}
		}
	}
	return textutil.SortedKeys(services)
}

// RouterReturned reports whether a router lost its control channel as some failures began, and reconnected as they
// stopped.
func (n *Network) RouterReturned(failures health.Outage) bool {
	at := n.routerReturn(failures.From, event.Later(failures.From, failures.Last.Add(-propagationDelay)))
	return !at.IsZero() && at.Sub(failures.Last) < propagationDelay
}

// lastHostedBefore returns the last time at which the service got a terminator before one of the failures.
func (n *Network) lastHostedBefore(failures []*observation) (last time.Time) {
	for _, o := range failures {
		hosted := n.hostingOf(o.service).hostedAt
		if i, _ := slices.BinarySearchFunc(hosted, o.firstTime(), time.Time.Compare); i > 0 {
			last = event.Later(last, hosted[i-1])
		}
	}
	return last
}

// routerReturn returns when a router that lost its control channel at about onset first reconnected, later than after.
// It returns the zero time if none did.
func (n *Network) routerReturn(onset, after time.Time) (at time.Time) {
	for _, all := range n.around.Connections {
		for _, s := range all.After(onset.Add(-propagationDelay)) {
			if s.Time.Sub(onset) > propagationDelay {
				break
			}
			if s.Kind == diagnosis.ControlChannel && s.Recovery != nil && s.Until.After(after) {
				at = firstKnown(at, s.Until)
			}
		}
	}
	return at
}

// firstKnown returns the earlier of two times, either of which may be zero.
func firstKnown(a, b time.Time) time.Time { return event.Earlier(cmp.Or(a, b), cmp.Or(b, a)) }

// failuresBefore returns the failed dials, in order, that the log of m shows in the period that ends with m. It returns
// nil if m is about none of them.
func (n *Network) failuresBefore(m *event.Match, period time.Duration) []*observation {
	l := n.logOf(m)
	if l == nil || l.node.IsUnplaced {
		return nil
	}

	if l.failures == nil {
		l.failures = slices.DeleteFunc(slices.Clone(l.observations), func(o *observation) bool { return o.ok })
		slices.SortStableFunc(l.failures, func(a, b *observation) int { return a.lastTime().Compare(b.lastTime()) })
	}

	after := func(t time.Time) int {
		return sort.Search(len(l.failures), func(i int) bool { return l.failures[i].lastTime().After(t) })
	}
	at := m.LastAt.Add(-event.Simultaneous) // a client logs the outcome of a dial just after its reason
	if after(at) == after(m.LastAt) {
		return nil
	}
	return l.failures[after(at.Add(-period)):after(m.LastAt)]
}

// isServiceWide reports whether a reason affects every client alike, so that the success of any client ends the outage.
func isServiceWide(reason string) bool {
	return reason == dialreason.NobodyHosts || reason == dialreason.RouterGone
}

// denials are the reasons that depend on who dials, or from where.
var denials = []string{
	dialreason.MFA, dialreason.NoPolicy, dialreason.NoRouter, dialreason.NotLoggedIn, dialreason.NotPermitted,
	dialreason.Posture, dialreason.RouterNotAllowed,
}

// isDenial reports whether the failure o concerns only its client, so that another client's success says nothing about
// it. A monitor without a posture check keeps dialing a service that every laptop is denied.
func (o *observation) isDenial() bool { return o.clientKey != "" && slices.Contains(denials, o.reason) }

// route returns the route on which a success shows that the failure o is over.
func (o *observation) route() route {
	if isServiceWide(o.reason) {
		return route{service: o.service}
	}
	return route{o.service, o.clientKey}
}

// successesOn returns the times, in order, at which the dials on a route succeeded.
func (n *Network) successesOn(r route) []time.Time {
	ofAll := route{service: r.service}
	if _, known := n.successes[ofAll]; !known {
		outcomes := n.outcomes(r.service)
		for _, dials := range generic.Group(outcomes, func(o *observation) string { return o.clientKey }) {
			n.successes[route{service: r.service, client: dials[0].clientKey}] = timesOf(dials, true)
		}
		n.successes[ofAll] = timesOf(outcomes, true)
	}
	return n.successes[r]
}
