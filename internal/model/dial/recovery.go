package dial

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/health"
)

// A route is the dials of one client to one service. An empty field stands for all.
type route struct{ service, client string }

// Recovery returns when any log first shows that the last dial of an outage works again, or the zero time.
func (n *Network) Recovery(e *health.Outage) time.Time {
	n.correlate()
	k := n.failureAt(e.Lines[len(e.Lines)-1])
	if k == nil || k.route() == (route{}) {
		return time.Time{}
	}
	at, _ := health.FirstBetween(n.successesOn(k.route()), e.Last.Add(event.Simultaneous), time.Time{})
	if isServiceWide(k.reason) {
		if restored := n.restoration(k.service, *e, at); !restored.IsZero() {
			return event.Later(restored, e.Last)
		}
	}
	return at
}

// Restored reports whether, as some failures stopped, a service got a terminator, or a router reconnected that had
// disconnected as they began.
func (n *Network) Restored(service string, failures health.Outage) bool {
	n.correlate()
	return !n.restoration(service, failures, failures.Last.Add(propagationDelay)).IsZero()
}

// NewTerminators returns the times, in order, at which a service got a terminator, if its last dial up to a time failed
// for want of one.
func (n *Network) NewTerminators(service string, until time.Time) []time.Time {
	failures := selectDials(n.outcomes(service), false, time.Time{}, until)
	if len(failures) == 0 || !isServiceWide(failures[len(failures)-1].reason) {
		return nil
	}
	return n.hostedAt[n.names.Services.Name(service)]
}

// lastHostedBefore returns the last time that a service got a terminator before one of its dials found none.
func (n *Network) lastHostedBefore(failures []*observation) (last time.Time) {
	for _, k := range failures {
		hosted := n.hostedAt[k.service]
		if i, _ := slices.BinarySearchFunc(hosted, k.firstTime(), time.Time.Compare); i > 0 && isServiceWide(k.reason) {
			last = event.Later(last, hosted[i-1])
		}
	}
	return last
}

// restoration returns when a service was restored after some failures and before a time, which may be zero.
func (n *Network) restoration(service string, failures health.Outage, to time.Time) time.Time {
	from := event.Later(failures.From, failures.Last.Add(-propagationDelay))
	if at, ok := health.FirstBetween(n.hostedAt[n.names.Services.Name(service)], from, to); ok {
		return at
	}
	var first time.Time
	for _, all := range n.spans {
		for _, s := range all.After(failures.From.Add(-propagationDelay)) {
			if s.Time.Sub(failures.From) > propagationDelay {
				break
			}
			isInTime := s.Until.After(from) && (to.IsZero() || s.Until.Before(to))
			if s.Kind == diagnosis.ControlChannel && s.Recovery != nil && isInTime {
				first = event.Earlier(cmp.Or(first, s.Until), s.Until)
			}
		}
	}
	return first
}

// failureAt returns the failed dial that ended with a line, or nil.
func (n *Network) failureAt(m *event.Match) *observation {
	l := n.logOf(m)
	if l == nil || !l.dated {
		return nil
	}
	if l.failures == nil {
		l.failures = slices.DeleteFunc(slices.Clone(l.observations), func(o *observation) bool { return o.ok })
		slices.SortStableFunc(l.failures, func(a, b *observation) int { return a.lastTime().Compare(b.lastTime()) })
	}
	// A client logs the outcome of a dial just after its reason.
	i := sort.Search(len(l.failures), func(i int) bool { return l.failures[i].lastTime().After(m.LastAt) })
	if i == 0 || m.LastAt.Sub(l.failures[i-1].lastTime()) > event.Simultaneous {
		return nil
	}
	return l.failures[i-1]
}

// isServiceWide reports whether a failure reason affects every client alike, so that the success of any ends it.
func isServiceWide(reason string) bool { return reason == "nobody-hosts" || reason == "router-gone" }

// route returns the dials whose success shows that a failure is over.
func (o *observation) route() route {
	if isServiceWide(o.reason) {
		return route{service: o.service}
	}
	return route{o.service, o.clientKey}
}

// successesOn returns the times, in order, at which the dials on a route succeeded.
func (n *Network) successesOn(r route) []time.Time {
	times, known := n.successes[r]
	if !known {
		dials := slices.DeleteFunc(slices.Clone(n.outcomes(r.service)),
			func(o *observation) bool { return r.client != "" && o.clientKey != r.client })
		times = timesOf(dials, true, (*observation).firstTime)
		n.successes[r] = times
	}
	return times
}
