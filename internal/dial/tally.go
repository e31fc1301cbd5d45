package dial

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// Tally counts the dials of a service that failed within a period, and all dials from the first of them to the last. A
// dial that several nodes logged counts once. An empty service stands for all, including those that no line names.
func (n *Network) Tally(service string, from, to time.Time) diagnosis.DialTally {
	n.correlate()
	all := n.byService[n.names.Services.Name(service)]
	if service == "" {
		for _, l := range n.orderedLogs {
			all = append(all, l.between(from, to)...)
		}
	}
	all = slices.DeleteFunc(slices.Clone(all), func(o *observation) bool {
		return o.lastTime().Before(from.Add(-routerWait)) || o.firstTime().After(to.Add(routerWait))
	})
	superseded := supersededObservations(all)
	tally := diagnosis.DialTally{Service: service}
	var failures, successes []*observation
	for _, o := range all {
		if o.ok || superseded[o] || o.firstTime().Before(from) || o.firstTime().After(to) {
			continue
		}
		if failures = append(failures, o); tally.First.IsZero() || o.firstTime().Before(tally.First.Time) {
			tally.First.Time = o.firstTime()
		}
		tally.Last.Time = event.Later(tally.Last.Time, o.lastTime())
	}
	for _, o := range all {
		if o.provesSuccess() && !superseded[o] && o.firstTime().After(tally.First.Time) &&
			o.firstTime().Before(tally.Last.Time) {
			successes = append(successes, o)
		}
	}
	tally.Failed = countDials(failures)
	// The total is unknown if no log would have shown a success, or if older lines were folded into intervals.
	logged := slices.ContainsFunc(n.byService[n.names.Services.Name(service)], (*observation).provesSuccess)
	if logged && !slices.ContainsFunc(all, func(o *observation) bool { return o.span > 0 }) {
		tally.Dials = tally.Failed + countDials(successes)
	}
	return tally
}

// provesSuccess reports whether o shows that a dial worked. A router reports that it passed a dial on, whatever becomes
// of it.
func (o *observation) provesSuccess() bool { return o.ok && o.loggedBy != "egress-router" }

// between returns the observations of l in a period, and those within a timeout of it.
func (l *processLog) between(from, to time.Time) []*observation {
	compare := func(o *observation, t time.Time) int { return o.firstTime().Compare(t) }
	first, _ := slices.BinarySearchFunc(l.observations, from.Add(-routerWait), compare)
	count, _ := slices.BinarySearchFunc(l.observations[first:], to.Add(routerWait), compare)
	return l.observations[first : first+count]
}

// SustainedOutages returns the periods in which the dials of some service kept failing for minutes and none succeeded.
// Each node may have seen too few of them to tell.
func (n *Network) SustainedOutages() []Outage {
	const minDials = 6
	if !n.failed {
		return nil
	}
	n.correlate()
	var all []Outage
	for _, observations := range n.byService {
		var run []*observation
		endRun := func() {
			if len(run) >= minDials && countDials(run) >= minDials {
				o := Outage{From: run[0].firstTime(), Last: run[len(run)-1].firstTime()}
				if o.Last.Sub(o.From) > minIncidentDuration && !(&Dial{failing: run}).twoBriefBursts() {
					all = append(all, o)
				}
			}
			run = nil
		}
		superseded := supersededObservations(observations)
		for _, o := range observations {
			if superseded[o] || o.span > 0 || o.firstTime().IsZero() {
				continue
			}
			paused := len(run) > 0 && o.firstTime().Sub(run[len(run)-1].firstTime()) > minIncidentDuration
			if paused || o.provesSuccess() {
				endRun()
			}
			if !o.ok {
				run = append(run, o)
			}
		}
		endRun()
	}
	slices.SortFunc(all, func(a, b Outage) int { return cmp.Or(a.From.Compare(b.From), a.Last.Compare(b.Last)) })
	return all
}
