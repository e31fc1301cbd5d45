package dial

import (
	"slices"
	"sync"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
	"zlog/internal/model/health"
)

// minDials is how many dials must fail in a sustained outage.
const minDials = 6

// A pool is the failed dials that can add up to one outage.
type pool struct {
	failures []*observation
	pause    time.Duration // the longest between the failures of an outage
	lull     time.Duration // the same, if it is rarely dialed
	// successes returns the times, in order, that end an outage. It may be nil.
	successes func(from, to time.Time) []time.Time
	// isUsual reports whether some failures are no more than the background of the pool. It may be nil.
	isUsual func(health.Outage) bool
}

// SustainedOutages returns the periods in which dials kept failing for minutes: those of a service, a terminating
// router, a client or the whole network. Each node may have seen too few of them to tell. observed is how long the logs
// are.
func (n *Network) SustainedOutages(observed time.Duration) (all []health.Outage) {
	if !n.failed {
		return nil
	}
	n.correlate()
	for _, p := range append(n.subjectPools(), n.networkPool(observed)) {
		all = append(all, p.outages()...)
	}
	slices.SortStableFunc(all, health.ByStart)
	return all
}

// subjectPools returns a pool for each service, and for each client of the dials that it could not get to a router.
// The terminating router stands in for a service that no log names.
func (n *Network) subjectPools() (pools []pool) {
	add := func(failures []*observation, successes func(from, to time.Time) []time.Time) {
		p := pool{failures: failures, pause: minIncidentDuration, lull: event.Related, successes: successes}
		pools = append(pools, p)
	}
	for _, service := range textutil.SortedKeys(n.byService) {
		add(n.outcomes(service), func(from, to time.Time) []time.Time { return n.Successes(service, from, to) })
	}
	byClient := sync.OnceValue(func() map[string][]*observation {
		all := map[string][]*observation{}
		for _, o := range n.outcomes("") {
			all[o.clientKey] = append(all[o.clientKey], o)
		}
		return all
	})
	byRouter := map[string][]*observation{}
	for _, l := range n.orderedLogs {
		var stranded []*observation
		for _, o := range l.observations {
			if o.ok || o.firstTime().IsZero() {
				continue
			}
			if router := o.capture("to"); router != "" && o.service == "" {
				byRouter[router] = append(byRouter[router], o)
			}
			if o.loggedBy == "client" && o.reason == "no-router" {
				stranded = append(stranded, o)
			}
		}
		add(stranded, func(_, _ time.Time) []time.Time {
			return timesOf(byClient()[stranded[0].clientKey], true, (*observation).firstTime)
		})
	}
	for _, router := range textutil.SortedKeys(byRouter) {
		add(byRouter[router], nil)
	}
	return pools
}

// networkPool returns all dials that failed for good. No one service may account for enough of them, and many lines
// name none. Other dials work meanwhile, so these must fail far more often than in the rest of the logs.
func (n *Network) networkPool(observed time.Duration) pool {
	const rateFactor = 8
	p := pool{pause: 3 * time.Minute, lull: minIncidentDuration}
	for _, l := range n.orderedLogs {
		for _, o := range l.observations {
			if !o.ok && !o.firstTime().IsZero() && o.isFinal() {
				p.failures = append(p.failures, o)
			}
		}
	}
	// A burst counts for little.
	moments := health.Spaced(timesOf(p.failures, false, (*observation).firstTime), event.Nearby/2)
	index := func(at time.Time) int {
		i, _ := slices.BinarySearchFunc(moments, at, time.Time.Compare)
		return i
	}
	p.isUsual = func(o health.Outage) bool {
		span, count := o.Last.Sub(o.From), index(o.Last.Add(1))-index(o.From)
		usual := float64(len(moments)-count) * span.Hours() / (observed - span).Hours()
		return observed < 2*span || float64(count) < max(minDials, rateFactor*usual)
	}
	return p
}

// isFinal reports whether a failure ends its dial. A line from or about the terminating router is about one attempt,
// which may be retried.
func (o *observation) isFinal() bool {
	return o.loggedBy == "controller" && o.capture("egress") == "" || stepIndex(o.loggedBy) < stepIndex("controller")
}

// outages returns the sustained runs of failures without a success. A lull would join stray failures to an outage, so
// it is allowed only where there is none.
func (p pool) outages() (found []health.Outage) {
	failures := health.FailuresAt(timesOf(p.failures, false, (*observation).firstTime))
	track := health.Track{Gap: minIncidentDuration}
	if !slices.ContainsFunc(track.Outages(failures), outlastsBurst) { // sorting the successes takes far longer
		return nil
	}
	if p.successes != nil {
		track.Successes = p.successes(failures[0].From, failures[len(failures)-1].Last)
	}
	track.Gap = p.pause
	parts := track.Outages(failures)
	track.Gap = p.lull
	for _, whole := range track.Outages(parts) {
		count, _ := slices.BinarySearchFunc(parts, health.Outage{From: whole.Last.Add(1)}, health.ByStart)
		before := len(found)
		for _, part := range parts[:count] {
			if p.isSustained(part) {
				found = append(found, part)
			}
		}
		if len(found) == before && count > 1 && p.isSustained(whole) {
			found = append(found, whole)
		}
		parts = parts[count:]
	}
	return found
}

// isSustained reports whether enough dials failed for long enough in a period, and not only in bursts. They only sample
// an outage, which on average begins one interval before the first of them and ends one after the last.
func (p pool) isSustained(period health.Outage) bool {
	if !outlastsBurst(period) || p.isUsual != nil && p.isUsual(period) {
		return false
	}
	failures := selectDials(p.failures, false, period.From, period.Last)
	times := timesOf(failures, false, (*observation).firstTime)
	split := func(gap time.Duration) []health.Outage {
		return (&health.Track{Gap: gap}).Outages(health.FailuresAt(times))
	}
	if !slices.ContainsFunc(split(minIncidentDuration), outlastsBurst) {
		return false
	}
	dials := countDials(failures)
	if dials < minDials { // lines that are a minute apart are about different dials, even if different hops logged them
		dials = 0
		for _, o := range split(event.Nearby) {
			dials += countDials(selectDials(failures, false, o.From, o.Last))
		}
	}
	span := period.Last.Sub(period.From)
	if attempts := len(health.AttemptsAt(times)); attempts >= minDials {
		span += 2 * span / time.Duration(attempts-1)
	}
	return dials >= minDials && span > minIncidentDuration
}

func outlastsBurst(o health.Outage) bool { return o.Last.Sub(o.From) > maxBurst }
