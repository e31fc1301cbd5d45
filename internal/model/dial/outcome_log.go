package dial

import (
	"slices"
	"sort"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// An outcomeLog holds the outcomes of some dials in order of time. The periods of a service and every tally come from
// it.
type outcomeLog struct {
	failures []failure
	// successes[i] sums up the successful dials just before failures[i]. The last element has those after all failures.
	successes []successes
	hasOK     bool           // the logs would show a success
	undivided []*observation // lines that only give the number of their dials, and not the time of each
}

// A failure is one line about a failed dial.
type failure struct {
	*observation
	at    time.Time
	count int // 0 if the same kind of log has reported the dial before
}

// dialedAt returns when the dial was made, at the earliest. A timeout or an abort is logged long after that.
func (f failure) dialedAt() time.Time {
	if f.arrival != nil {
		return f.arrival.firstTime()
	}
	return f.at.Add(-f.delay())
}

// successes sums up the successful dials between two failures.
type successes struct {
	dialCount
	first, last time.Time
	readmits    bool // one of them is by a client that had been denied; see observation.isDenial
}

// canEnd reports whether the successes say anything about the failure before them.
func (s *successes) canEnd(f failure) bool { return !s.first.IsZero() && (s.readmits || !f.isDenial()) }

// newOutcomeLog returns the outcomeLog of some outcomes.
func newOutcomeLog(outcomes []*observation) *outcomeLog {
	l := &outcomeLog{}
	seen := sightings{}
	for _, o := range outcomes {
		if o.dials > len(o.repeats)+1 {
			l.undivided = append(l.undivided, o)
		}
		if !o.ok {
			o.eachDial(seen, func(at time.Time, count int) { l.failures = append(l.failures, failure{o, at, count}) })
		}
	}
	slices.SortStableFunc(l.failures, func(a, b failure) int { return a.at.Compare(b.at) })

	deniedSince := map[string]time.Time{} // by client
	for _, f := range slices.Backward(l.failures) {
		if f.isDenial() {
			deniedSince[f.clientKey] = f.at
		}
	}

	l.successes = make([]successes, len(l.failures)+1)
	for _, o := range outcomes {
		if o.ok {
			l.hasOK = true
			o.eachDial(seen, func(at time.Time, count int) {
				s := &l.successes[l.index(at)]
				s.add(o, count)
				s.first = firstKnown(s.first, at)
				s.last = event.Later(s.last, at)
				if since, wasDenied := deniedSince[o.clientKey]; wasDenied && at.After(since) {
					s.readmits = true
				}
			})
		}
	}
	return l
}

// eachDial calls yield for each time at which o has dials, with the number of those that are not in seen.
func (o *observation) eachDial(seen sightings, yield func(at time.Time, count int)) {
	first := o.firstTime()
	last := time.Duration(0)
	yield(first, max(0, seen.newDials(o)-len(o.repeats)))
	for _, last = range o.repeats {
		yield(first.Add(last), 1)
	}
	if o.span > last {
		yield(first.Add(o.span), 0)
	}
}

// index returns the position of the first failure that is not before a time.
func (l *outcomeLog) index(at time.Time) int {
	return sort.Search(len(l.failures), func(i int) bool { return !l.failures[i].at.Before(at) })
}

// tally counts the failures from i up to but not including end, and the dials from the first of them to the last.
func (l *outcomeLog) tally(i, end int) (tally diagnosis.DialTally) {
	if i >= end {
		return tally
	}

	var failed, succeeded dialCount
	var failing time.Time // when the last dial that failed was made
	for _, f := range l.failures[i:end] {
		failed.add(f.observation, f.count)
		failing = event.Later(failing, f.dialedAt())
	}
	for k := i + 1; k < end && !l.successes[k].first.After(failing); k++ {
		succeeded.merge(&l.successes[k].dialCount)
	}

	tally.First.Time, tally.Last.Time = l.failures[i].at, l.failures[end-1].at
	tally.Failed = failed.total()

	overlaps := func(o *observation) bool {
		return !o.firstTime().After(tally.Last.Time) && !o.lastTime().Before(tally.First.Time)
	}
	if l.hasOK && !slices.ContainsFunc(l.undivided, overlaps) {
		tally.Dials = tally.Failed + succeeded.total()
	}
	return tally
}

// outcomeLogOf returns the outcomeLog of a service. The empty service stands for all.
func (n *Network) outcomeLogOf(service string) *outcomeLog {
	service = n.names.Services.Name(service)
	if n.outcomeLogs[service] == nil {
		n.outcomeLogs[service] = newOutcomeLog(n.outcomes(service))
	}
	return n.outcomeLogs[service]
}

// Tally counts the dials of a service that failed between two times, and all dials from the first of them to the last.
// A dial that several nodes logged counts once. An empty service stands for all.
func (n *Network) Tally(service string, from, to time.Time) diagnosis.DialTally {
	l := n.outcomeLogOf(service)
	tally := l.tally(l.index(from), l.index(to.Add(1)))
	tally.Service = service
	all := n.byService[service]
	tally.HasOnlyID = len(all) > 0 && all[0].serviceID == service
	return tally
}
