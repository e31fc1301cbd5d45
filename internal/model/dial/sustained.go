package dial

import (
	"slices"
	"sync"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
	"zlog/internal/model/health"
)

const (
	minDials       = 6  // that must fail in a sustained outage
	minPooledDials = 10 // if they are those of several services, whatever the usual rate
)

// A run is some failures, in order, without a long pause.
type run struct {
	failures   []*observation
	from, last time.Time
}

// SustainedOutages returns the periods in which the dials of a service or a client kept failing for minutes and none
// succeeded. Each node may have seen too few of them to tell. observed is how long the logs are.
func (n *Network) SustainedOutages(observed time.Duration) []health.Outage {
	if !n.failed {
		return nil
	}
	n.correlate()
	var runs []run
	for _, service := range textutil.SortedKeys(n.byService) {
		successes := func(from, to time.Time) []time.Time { return n.Successes(service, from, to) }
		runs = append(runs, unbrokenRuns(n.outcomes(service), successes)...)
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
		runs = append(runs, unbrokenRuns(byRouter[router], nil)...)
	}
	// Services that fail at the same time, as those of one host do, count together if each is dialed too rarely.
	together := joinOverlapping(slices.DeleteFunc(slices.Clone(runs), run.isSustained))
	together = slices.DeleteFunc(together, func(r run) bool { return !hasDials(r.failures, minPooledDials) })
	var all []health.Outage
	for _, r := range slices.Concat(runs, together, n.clientRuns()) {
		if r.isSustained() {
			all = append(all, health.Outage{From: r.from, Last: r.last})
		}
	}
	// Random dials are often minutes apart. The longer pause would join stray failures to an outage, so it is allowed
	// only where there is none.
	failures := n.finalFailures()
	all = append(all, surges(failures, 3*time.Minute, observed)...)
	for _, s := range surges(failures, minIncidentDuration, observed) {
		overlaps := func(o health.Outage) bool { return o.From.Before(s.Last) && o.Last.After(s.From) }
		if !slices.ContainsFunc(all, overlaps) {
			all = append(all, s)
		}
	}
	slices.SortStableFunc(all, health.ByStart)
	return all
}

// clientRuns returns the runs of dials, to any services, that one client could not get to a router.
func (n *Network) clientRuns() (runs []run) {
	byClient := sync.OnceValue(func() map[string][]*observation {
		all := map[string][]*observation{}
		for _, o := range n.outcomes("") {
			all[o.clientKey] = append(all[o.clientKey], o)
		}
		return all
	})
	for _, l := range n.orderedLogs {
		var own []*observation
		for _, o := range l.observations {
			if o.loggedBy == "client" && o.reason == "no-router" && !o.firstTime().IsZero() {
				own = append(own, o)
			}
		}
		runs = append(runs, unbrokenRuns(own, func(_, _ time.Time) []time.Time {
			return timesOf(byClient()[own[0].clientKey], true, (*observation).firstTime)
		})...)
	}
	return runs
}

// unbrokenRuns returns the failures of one subject that continued for longer than a burst, without a success. A run
// that is too short on its own is followed across a lull in demand. successes may be nil.
func unbrokenRuns(dials []*observation, successes func(from, to time.Time) []time.Time) (runs []run) {
	failures := health.FailuresAt(timesOf(dials, false, (*observation).firstTime))
	track := health.Track{Gap: minIncidentDuration}
	isLong := func(o health.Outage) bool { return o.Last.Sub(o.From) > maxBurst }
	if !slices.ContainsFunc(track.Outages(failures), isLong) { // sorting the successes takes far longer
		return nil
	}
	if successes != nil {
		track.Successes = successes(failures[0].From, failures[len(failures)-1].Last)
	}
	runOf := func(o health.Outage) run { return run{selectDials(dials, false, o.From, o.Last), o.From, o.Last} }
	parts := track.Outages(failures)
	track.Gap = event.Related
	for _, o := range track.Outages(parts) {
		count, _ := slices.BinarySearchFunc(parts, health.Outage{From: o.Last.Add(1)}, health.ByStart)
		var long []run
		for _, part := range parts[:count] {
			if isLong(part) {
				long = append(long, runOf(part))
			}
		}
		if len(long) > 0 && !slices.ContainsFunc(long, run.isSustained) {
			long = []run{runOf(o)}
		}
		runs = append(runs, long...)
		parts = parts[count:]
	}
	return runs
}

func joinOverlapping(runs []run) (joined []run) {
	slices.SortStableFunc(runs, func(a, b run) int { return a.from.Compare(b.from) })
	for _, r := range runs {
		if len(joined) == 0 || r.from.After(joined[len(joined)-1].last) {
			joined = append(joined, run{from: r.from})
		}
		to := &joined[len(joined)-1]
		to.failures = append(to.failures, r.failures...)
		to.last = event.Later(to.last, r.last)
	}
	return joined
}

// isSustained reports whether enough dials failed for long enough. They only sample an outage, which on average begins
// one interval before the first of them and ends one after the last.
func (r run) isSustained() bool {
	span := r.last.Sub(r.from)
	if attempts := len(health.AttemptsAt(timesOf(r.failures, false, (*observation).firstTime))); attempts >= minDials {
		span += 2 * span / time.Duration(attempts-1)
	}
	return span > minIncidentDuration && hasDials(r.failures, minDials)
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

// finalFailures returns the times, in order, of the lines with which a dial failed for good.
func (n *Network) finalFailures() []time.Time {
	var failures []*observation
	for _, l := range n.orderedLogs {
		for _, o := range l.observations {
			if o.ok || o.firstTime().IsZero() {
				continue
			}
			// A line from or about the terminating router is about one attempt, which may be retried.
			isFinal := o.loggedBy == "controller" && o.capture("egress") == ""
			if isFinal || stepIndex(o.loggedBy) < stepIndex("controller") {
				failures = append(failures, o)
			}
		}
	}
	return timesOf(failures, false, (*observation).firstTime)
}

// surges returns the periods in which dials failed all over the network without a longer pause than gap, far more
// often than in the rest of the logs, which cover observed. No one service may account for enough of them, and many
// lines name none.
func surges(failures []time.Time, gap, observed time.Duration) []health.Outage {
	const rateFactor = 8
	track := health.Track{Gap: gap}
	runs := track.Outages(health.FailuresAt(failures))
	moments := health.Spaced(slices.Clone(failures), event.Nearby/2) // so that a burst counts for little
	index := func(at time.Time) int {
		i, _ := slices.BinarySearchFunc(moments, at, time.Time.Compare)
		return i
	}
	return slices.DeleteFunc(runs, func(run health.Outage) bool {
		span := run.Last.Sub(run.From)
		if span <= minIncidentDuration || observed < 2*span {
			return true
		}
		count := index(run.Last.Add(1)) - index(run.From)
		usual := float64(len(moments)-count) * span.Hours() / (observed - span).Hours()
		return float64(count) < max(minDials, rateFactor*usual)
	})
}
