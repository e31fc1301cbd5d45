package dial

import (
	"slices"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
	"zlog/internal/model/health"
)

// SustainedOutages returns the periods in which the dials of some service kept failing for minutes and none succeeded.
// Each node may have seen too few of them to tell. observed is how long the logs are.
func (n *Network) SustainedOutages(observed time.Duration) []health.Outage {
	if !n.failed {
		return nil
	}
	n.correlate()
	all := n.surges(observed)
	for _, service := range textutil.SortedKeys(n.byService) {
		all = append(all, n.sustained(n.outcomes(service), service)...)
	}
	byRouter := map[string][]*observation{} // the terminating router stands in for a service that no log names
	for _, l := range n.orderedLogs {
		for _, o := range l.observations {
			if router := o.capture("to"); router != "" && o.service == "" && !o.firstTime().IsZero() {
				byRouter[router] = append(byRouter[router], o)
			}
		}
	}
	for _, router := range textutil.SortedKeys(byRouter) {
		sortByTime(byRouter[router])
		all = append(all, n.sustained(byRouter[router], "")...)
	}
	slices.SortStableFunc(all, health.ByStart)
	return all
}

// sustained returns the long outages among the dials of one subject. service is "" if it is unknown.
func (n *Network) sustained(dials []*observation, service string) []health.Outage {
	const minDials = 6
	failures := health.FailuresAt(timesOf(dials, false, (*observation).firstTime))
	track := health.Track{Gap: minIncidentDuration}
	isLong := func(o health.Outage) bool { return o.Last.Sub(o.From) > minIncidentDuration }
	if !slices.ContainsFunc(track.Outages(failures), isLong) { // sorting the successes takes far longer
		return nil
	}
	if service != "" {
		track.Successes = n.Successes(service, failures[0].From, failures[len(failures)-1].Last)
	}
	return slices.DeleteFunc(track.Outages(failures), func(o health.Outage) bool {
		return !isLong(o) || !hasDials(selectDials(dials, false, o.From, o.Last), minDials)
	})
}

// hasDials reports whether some failures are those of at least so many dials. Lines that are more than a minute apart
// are about different dials, even if different hops logged them.
func hasDials(failures []*observation, atLeast int) bool {
	if countDials(failures) >= atLeast {
		return true
	}
	count := 0
	track := health.Track{Gap: event.Nearby}
	for _, run := range track.Outages(health.FailuresAt(timesOf(failures, false, (*observation).firstTime))) {
		count += countDials(selectDials(failures, false, run.From, run.Last))
	}
	return count >= atLeast
}

// surges returns the periods in which dials failed all over the network, far more often than in the rest of the logs,
// which cover observed. Many lines name no service, so that no one service may account for enough of them.
func (n *Network) surges(observed time.Duration) []health.Outage {
	const minDials, rateFactor = 10, 8
	var failures []*observation
	for _, l := range n.orderedLogs {
		for _, o := range l.observations {
			// Later steps also log attempts that are retried.
			if !o.ok && !o.firstTime().IsZero() && stepIndex(o.loggedBy) < stepIndex("controller") {
				failures = append(failures, o)
			}
		}
	}
	total := countDials(failures)
	track := health.Track{Gap: health.RetryGap}
	runs := track.Outages(health.FailuresAt(timesOf(failures, false, (*observation).firstTime)))
	return slices.DeleteFunc(runs, func(run health.Outage) bool {
		span := run.Last.Sub(run.From)
		if span <= minIncidentDuration || observed < 2*span {
			return true
		}
		during := selectDials(failures, false, run.From, run.Last)
		count := countDials(during)
		usual := float64(total-count) * span.Hours() / (observed - span).Hours()
		unnamed := slices.DeleteFunc(during, func(o *observation) bool { return o.service != "" })
		return float64(count) < max(minDials, rateFactor*usual) || 4*countDials(unnamed) < count
	})
}
