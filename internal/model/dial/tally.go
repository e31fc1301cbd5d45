package dial

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/dialreason"
	"zlog/internal/data/event/dialstep"
	"zlog/internal/model/health"
)

// currentTally counts the dials during the current outage of d.
func (n *Network) currentTally(d *Dial) diagnosis.DialTally {
	if d.Since().IsZero() {
		return diagnosis.DialTally{Service: d.Service, Failed: countDials(d.failing)}
	}
	return n.Tally(d.Service, d.Since(), d.lastFailure().lastTime())
}

// KeptFailing returns a tally for each service most of whose dials, and at least three, failed for a minute within a
// period. The last has no service if that holds for all dials together.
func (n *Network) KeptFailing(from, to time.Time) (tallies []diagnosis.DialTally) {
	const minDials = 3
	if to.Sub(from) < time.Minute {
		return nil
	}

	for _, service := range append(n.Services(), "") {
		t := n.Tally(service, from, to)
		if t.Failed >= minDials && 2*t.Failed > t.Dials && t.Last.Sub(t.First.Time) >= time.Minute {
			tallies = append(tallies, t)
		}
	}
	return tallies
}

// CountUntraced counts the failed dials that some nodes logged without a service within a period, apart from those
// whose service another log may name. If nodes is nil, all count.
func (n *Network) CountUntraced(nodes map[string]bool, from, to time.Time) int {
	var failures []*observation
	named := map[string][]*observation{}
	for _, o := range failedDials(n.outcomes(""), from, to) {
		if o.service != "" {
			named[o.service] = append(named[o.service], o)
		}
		if o.service != "" || nodes == nil || nodes[o.log.node.Name] {
			failures = append(failures, o)
		}
	}

	count := countDials(failures)
	for _, traced := range named {
		count -= countDials(traced)
	}
	return max(0, count)
}

// ServicesCutOffWith returns the services whose dials only failed within a period, for lack of the same path or of a
// controller as those of some services. Such an error is not about the service, so one dial is enough.
func (n *Network) ServicesCutOffWith(services []string, from, to time.Time) (found []string) {
	shared := map[Error]bool{}
	for _, service := range services {
		for _, o := range failedDials(n.outcomes(service), from, to) {
			shared[o.errorOf()] = o.step == dialstep.Path && o.target != "" || o.controllerUnreachable()
		}
	}

	isShared := func(o *observation) bool { return shared[o.errorOf()] }
	for _, service := range textutil.SortedKeys(n.byService) {
		dials := n.outcomes(service)
		isCutOff := service != "" && slices.ContainsFunc(failedDials(dials, from, to), isShared)
		if isCutOff && len(successfulDials(dials, from, to)) == 0 {
			found = append(found, service)
		}
	}
	return found
}

// failedDials returns the parts of the observations in all that failed in [from, to].
func failedDials(all []*observation, from, to time.Time) []*observation {
	return selectDials(all, false, from, to)
}

// successfulDials returns the parts of the observations in all that succeeded in [from, to].
func successfulDials(all []*observation, from, to time.Time) []*observation {
	return selectDials(all, true, from, to)
}

// selectDials returns the parts of the observations in all that are in [from, to] and succeeded or, if ok is false,
// failed.
func selectDials(all []*observation, ok bool, from, to time.Time) (selected []*observation) {
	for _, o := range all {
		if o.ok == ok {
			if part := o.between(from, to); part != nil {
				selected = append(selected, part)
			}
		}
	}
	return selected
}

// Successes returns the times, in order, at which dials of a service succeeded within a period. The result may have
// more, and includes at least the last success before the period and the first after it.
func (n *Network) Successes(service string, from, to time.Time) (times []time.Time) {
	for _, o := range n.outcomes(service) {
		if !o.ok {
			continue
		}

		first, _ := slices.BinarySearch(o.repeats, from.Sub(o.firstTime()))
		end, _ := slices.BinarySearch(o.repeats, to.Sub(o.firstTime()))
		near := observation{repeats: o.repeats[max(0, first-1):min(len(o.repeats), max(first, end)+1)]}
		times = near.appendTimes(times, o.firstTime())
	}

	slices.SortFunc(times, time.Time.Compare)
	return times
}

// WorkedOnlyBefore reports whether a dial of a service succeeded between since and the start of some failures, and none
// from then until the last of them.
func (n *Network) WorkedOnlyBefore(service string, since, start, last time.Time) bool {
	successes := n.Successes(service, since, start)
	_, before := health.FirstBetween(successes, since, start.Add(-event.Simultaneous))
	_, during := health.FirstBetween(successes, start, last)
	return before && !during
}

// timesOf returns the sorted times of the dials that succeeded, or of those that failed.
func timesOf(all []*observation, ok bool) []time.Time {
	size := 0
	for _, o := range all {
		if o.ok == ok {
			size += 1 + len(o.repeats)
		}
	}

	times := slices.Grow([]time.Time(nil), size)
	for _, o := range all {
		if o.ok == ok {
			times = o.appendTimes(times, o.firstTime())
		}
	}
	slices.SortFunc(times, time.Time.Compare)
	return times
}

// AllSucceeded reports whether dials succeeded between two times, and no line shows a failure.
func (n *Network) AllSucceeded(from, to time.Time) bool {
	for _, l := range n.orderedLogs {
		if len(failedDials(l.observations, from, to)) > 0 {
			return false
		}
	}
	return slices.ContainsFunc(n.orderedLogs, func(l *processLog) bool {
		return len(successfulDials(l.observations, from, to)) > 0
	})
}

// HostSuccesses returns the sorted times at which a hosting node connected a dial to the backend of a service. A
// hosting tunneler logs that a dial arrived, and nothing more unless the dial fails, so an arrival that no failure
// follows is a success. end is the end of the node's log. logged is false if that log has no arrivals.
func (n *Network) HostSuccesses(node, service string, end time.Time) (times []time.Time, logged bool) {
	var all []*observation
	for _, l := range n.orderedLogs {
		if !l.steps[dialstep.Host] || l.node.Name != node {
			continue
		}
		if l.hosted == nil {
			l.hosted = map[string][]*observation{}
			for _, o := range l.observations {
				if o.isArrival() && !o.time.IsZero() {
					l.hosted[o.loggedService] = append(l.hosted[o.loggedService], o)
				}
			}
		}
		all = append(all, l.hosted[service]...)
	}

	logged = len(all) > 0
	all = slices.DeleteFunc(all, func(o *observation) bool { return o.superseded || o.firstTime().After(end) })
	return timesOf(all, true), logged
}

// SuccessesOn returns the sorted times at which a node logged its part of a dial as successful.
func (n *Network) SuccessesOn(node string) []time.Time {
	var all []*observation
	for _, l := range n.orderedLogs {
		if l.node.Name == node {
			all = append(all, l.observations...)
		}
	}
	return timesOf(all, true)
}

// ServicesCutOff returns the services with at least three dials, within a period, that failed on one of some nodes
// because a connection was down. The line about such a dial often leaves the service to another log. If linksDown is
// set, a dial that found no path counts on any node.
func (n *Network) ServicesCutOff(nodes []string, linksDown bool, from, to time.Time) (services []string) {
	const minDials = 3
	for _, service := range textutil.SortedKeys(n.byService) {
		failures := slices.DeleteFunc(failedDials(n.outcomes(service), from, to), func(o *observation) bool {
			if linksDown && o.step == dialstep.Path {
				return false
			}
			noRoute := o.step == dialstep.Path || o.reason == dialreason.NoRouter
			cutOff := noRoute || o.step == dialstep.ClientLogin || o.controllerUnreachable()
			return !cutOff || !slices.Contains(nodes, o.log.node.Name)
		})
		if countDials(failures) >= minDials {
			services = append(services, service)
		}
	}
	return services
}

// ServicesBehind returns the services with dials, within a period, that failed because one of some routers was offline.
func (n *Network) ServicesBehind(routers []string, from, to time.Time) (services []string) {
	for _, service := range textutil.SortedKeys(n.byService) {
		isOffline := func(o *observation) bool { return o.reason == dialreason.RouterGone }
		if !slices.ContainsFunc(failedDials(n.outcomes(service), from, to), isOffline) {
			continue
		}
		terminating := n.terminatingRouters(&Dial{Service: service, all: n.byService[service]})
		if textutil.Intersect(terminating, routers) {
			services = append(services, service)
		}
	}
	return services
}

// ServerAccepted reports whether a backend server at which the dials of some services failed in a period accepted
// connections in the last quarter of that period, for any service. workingHost is the first by name of the hosts
// without such failures whose connections it accepted, or "".
func (n *Network) ServerAccepted(services []string, from, to time.Time) (fromAny bool, workingHost string) {
	failing := map[server]bool{}
	for _, service := range services {
		for _, o := range failedDials(n.outcomes(service), from, to) {
			if o.server != "" {
				failing[server{o.log, o.server}] = true
			}
		}
	}
	if len(failing) == 0 {
		return false, ""
	}

	accepted := map[string][]*observation{} // by address
	for _, o := range successfulDials(n.outcomes(""), to.Add(-to.Sub(from)/4), to.Add(-routerWait)) {
		accepted[o.server] = append(accepted[o.server], o)
	}

	for s := range failing {
		for _, o := range accepted[s.address] {
			at := server{o.log, o.server}
			if !s.is(at) {
				continue
			}

			fromAny = true
			if name := o.log.node.Name; !failing[at] {
				workingHost = min(cmp.Or(workingHost, name), name)
			}
		}
	}
	return fromAny, workingHost
}
