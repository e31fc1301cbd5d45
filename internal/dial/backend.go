package dial

import (
	"slices"
	"time"

	"zlog/internal/event"
)

// An Outage is a period in which every dial of a service failed, as far as some logs show.
type Outage struct {
	From, Last time.Time // the first and the last failure
	Recovered  time.Time // the next dial, which succeeded; zero if there is none
}

// HostOutages returns the outages at a hosting node whose log ends at end, in order, by the service name in its lines.
// A host logs that a dial arrived, and nothing more unless it fails, so an arrival that no failure follows is a
// success. A service whose arrivals are not logged has no outages, since its successes cannot be known.
func (n *Network) HostOutages(node string, end time.Time) map[string][]Outage {
	n.correlate()
	byService, hasArrivals := map[string][]*observation{}, map[string]bool{}
	for _, l := range n.orderedLogs {
		if !l.steps["host"] || n.nodeOf == nil || n.nodeOf(l.source, l.stream) != node {
			continue
		}
		superseded := supersededObservations(l.observations)
		for _, k := range l.observations {
			if k.loggedBy != "host" || k.time.IsZero() {
				continue
			}
			hasArrivals[k.loggedService] = hasArrivals[k.loggedService] || k.ok
			if mayStillFail := k.ok && end.Sub(k.nodeTime()) < routerWait; !superseded[k] && !mayStillFail {
				byService[k.loggedService] = append(byService[k.loggedService], k)
			}
		}
	}
	out := map[string][]Outage{}
	for service, outcomes := range byService {
		if hasArrivals[service] {
			out[service] = findOutages(outcomes)
		}
	}
	return out
}

// findOutages returns the runs of failures among the outcomes of one service.
func findOutages(outcomes []*observation) (all []Outage) {
	slices.SortStableFunc(outcomes, func(a, b *observation) int { return a.nodeTime().Compare(b.nodeTime()) })
	var workedUntil time.Time // a folded observation stands for successes throughout its span
	for _, k := range outcomes {
		from, to := k.nodeTime(), k.nodeTime().Add(k.span)
		open := len(all) > 0 && all[len(all)-1].Recovered.IsZero()
		switch {
		case k.ok:
			if workedUntil = event.Later(workedUntil, to); open {
				o := &all[len(all)-1]
				if o.Recovered = from; from.Before(o.Last) { // within the span of folded failures
					o.Last = from
				}
			}
		case open:
			all[len(all)-1].Last = event.Later(all[len(all)-1].Last, to)
		case !from.Before(workedUntil):
			all = append(all, Outage{From: from, Last: to})
		}
	}
	return all
}

// nodeTime returns the time of o on the clock of the findings, on which a log without dates is not placed.
func (o *observation) nodeTime() time.Time { return o.time.Add(-o.log.nodeOffset) }
