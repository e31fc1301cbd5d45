package dial

import (
	"slices"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// outcomes returns the observations of a service that show how a dial ended. The empty service stands for all,
// including the dials whose service no line names.
func (n *Network) outcomes(service string) []*observation {
	service = n.names.Services.Name(service)
	if known, ok := n.outcomesOf[service]; ok {
		return known
	}
	all := slices.Clone(n.byService[service])
	for i := 0; service == "" && i < len(n.orderedLogs); i++ {
		all = append(all, n.orderedLogs[i].observations...)
	}
	superseded := supersededObservations(all)
	n.outcomesOf[service] = slices.DeleteFunc(all, func(o *observation) bool {
		// A router reports that it passed a dial on, whatever becomes of it.
		onlyForwarded := o.ok && o.loggedBy == "egress-router"
		return superseded[o] || o.firstTime().IsZero() || onlyForwarded
	})
	return n.outcomesOf[service]
}

// Tally counts the dials of a service that failed within a period, and all dials from the first of them to the last. A
// dial that several nodes logged counts once. An empty service stands for all.
func (n *Network) Tally(service string, from, to time.Time) diagnosis.DialTally {
	all := n.outcomes(service)
	failures := selectDials(all, false, from, to)
	tally := diagnosis.DialTally{Service: service, Failed: countDials(failures)}
	for _, o := range failures {
		if tally.First.IsZero() || o.firstTime().Before(tally.First.Time) {
			tally.First.Time = o.firstTime()
		}
		tally.Last.Time = event.Later(tally.Last.Time, o.lastTime())
	}
	// The total is unknown if no log would have shown a success, or if some successes were only counted.
	logged := slices.ContainsFunc(all, func(o *observation) bool { return o.ok })
	if logged && !slices.ContainsFunc(all, func(o *observation) bool {
		return o.dials > len(o.repeats)+1 && o.firstTime().Before(to) && o.lastTime().After(from)
	}) {
		tally.Dials = tally.Failed + countDials(selectDials(all, true, tally.First.Add(1), tally.Last.Add(-1)))
	}
	return tally
}

// currentTally counts the dials during the current outage of d.
func (n *Network) currentTally(d *Dial) diagnosis.DialTally {
	if d.Since().IsZero() {
		return diagnosis.DialTally{Service: d.Service, Failed: countDials(d.failing)}
	}
	return n.Tally(d.Service, d.Since(), d.lastFailure().lastTime())
}

// stateOf returns whether the last of some dials failed, and since when. dials must be in order. It returns nil if
// there are none.
func stateOf(dials []*observation) (state *diagnosis.DialState) {
	for _, o := range dials {
		if o.ok {
			state = &diagnosis.DialState{At: diagnosis.Time{Time: o.lastTime()}}
		} else if state == nil || !state.Failing {
			state = &diagnosis.DialState{Failing: true, At: diagnosis.Time{Time: o.firstTime()}}
		}
	}
	return state
}

// CountFailed counts the dials that failed within a period: those of some services, and those that some nodes logged
// without a service.
func (n *Network) CountFailed(services []string, nodes map[string]bool, from, to time.Time) int {
	var failures []*observation
	for _, service := range services {
		failures = append(failures, selectDials(n.outcomes(service), false, from, to)...)
	}
	for _, o := range selectDials(n.outcomes(""), false, from, to) {
		if o.service == "" && nodes[o.log.node.Name] {
			failures = append(failures, o)
		}
	}
	return countDials(failures)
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

// AllSucceeded reports whether dials were made between two times, and none of them failed.
func (n *Network) AllSucceeded(from, to time.Time) bool {
	from = from.Add(event.Nearby)
	made := false
	for _, l := range n.orderedLogs {
		if len(selectDials(l.observations, false, from, to)) > 0 {
			return false
		}
		made = made || len(selectDials(l.observations, true, from, to)) > 0
	}
	return made
}

// HostSuccesses returns the sorted times at which a hosting node connected a dial to the backend of a service. A
// hosting tunneler logs that a dial arrived, and nothing more unless the dial fails, so an arrival that no failure
// follows is a success. end is the end of the node's log. logged is false if that log has no arrivals.
func (n *Network) HostSuccesses(node, service string, end time.Time) (times []time.Time, logged bool) {
	var all []*observation
	for _, l := range n.orderedLogs {
		if !l.steps["host"] || l.node.Name != node {
			continue
		}
		for _, o := range l.observations {
			if o.loggedBy == "host" && o.loggedService == service && !o.time.IsZero() {
				all = append(all, o)
				logged = logged || o.ok
			}
		}
	}
	superseded := supersededObservations(all)
	all = slices.DeleteFunc(all, func(o *observation) bool {
		return superseded[o] || end.Sub(o.firstTime()) < routerWait // the dial may have failed after the log ended
	})
	return timesOf(all, true), logged
}

// Unrecovered returns a tally for each service whose last dials failed. Those failures must be within an hour of end,
// the end of the logs, or must have lasted for minutes.
func (n *Network) Unrecovered(end time.Time) (all []diagnosis.DialTally) {
	const minLastingDials = 5
	if !n.failed {
		return nil
	}
	for _, service := range textutil.SortedKeys(n.byService) {
		from := end.Add(-maxIncidentAge)
		d := n.AnalyzeService(service)
		if countDials(d.failing) >= minLastingDials && !n.seriesOf(d.failing).IsTwoBursts() {
			from = event.Earlier(from, d.Since())
		}
		for _, o := range n.outcomes(service) {
			if o.ok {
				from = event.Later(from, o.lastTime())
			}
		}
		if tally := n.Tally(service, from, end); tally.Failed > 0 {
			all = append(all, tally)
		}
	}
	return all
}

// ServicesCutOff returns the services with at least three dials, within a period, that failed on one of some nodes
// because a connection was down. The line about such a dial often leaves the service to another log. If linksDown is
// set, a dial that found no path counts on any node.
func (n *Network) ServicesCutOff(nodes []string, linksDown bool, from, to time.Time) (services []string) {
	const minDials = 3
	for _, service := range textutil.SortedKeys(n.byService) {
		failures := slices.DeleteFunc(selectDials(n.outcomes(service), false, from, to), func(o *observation) bool {
			if linksDown && o.step == "path" {
				return false
			}
			noRoute := o.step == "path" || o.reason == "no-router"
			cutOff := noRoute || o.step == "client-login" || o.controllerUnreachable()
			return !cutOff || !slices.Contains(nodes, o.log.node.Name)
		})
		if countDials(failures) >= minDials {
			services = append(services, service)
		}
	}
	return services
}

// ServerAccepted reports whether a backend server at which the dials of some services failed in a period accepted
// connections in the last quarter of that period, from any host and for any service.
func (n *Network) ServerAccepted(services []string, from, to time.Time) bool {
	failing := map[server]bool{}
	for _, service := range services {
		for _, o := range selectDials(n.outcomes(service), false, from, to) {
			failing[server{o.log, o.server}] = o.server != ""
		}
	}
	accepted := selectDials(n.outcomes(""), true, to.Add(-to.Sub(from)/4), to.Add(-routerWait))
	for s, isNamed := range failing {
		isSame := func(o *observation) bool { return s.is(server{o.log, o.server}) }
		if isNamed && slices.ContainsFunc(accepted, isSame) {
			return true
		}
	}
	return false
}
