package health

import (
	"slices"
	"sort"
	"time"

	"zlog/internal/data/event"
)

// minDials is how many dials must fail in a sustained outage.
const minDials = 6

// A Pool is the failed dials that can add up to one outage. Each node may have seen too few of them to tell.
type Pool struct {
	Failures []time.Time // the times of the failed dials' lines, in order
	// Dials returns how many dials failed in a period. Several hops may have logged each of them.
	Dials func(from, to time.Time) int
	// Successes returns the times, in order, that end an outage. It may be nil.
	Successes func(from, to time.Time) []time.Time
}

// Outages returns the periods in which the dials of one service, router or client kept failing for minutes.
func (p Pool) Outages() []Outage {
	return p.find(DefaultLimit, event.Related, p.isSustained)
}

// Surges is Outages for all dials of a network, whose logs cover some time. Other dials work meanwhile, so these must
// fail far more often than in the rest of the logs.
func (p Pool) Surges(observed time.Duration) []Outage {
	moments := Spaced(slices.Clone(p.Failures), event.Nearby/2) // a burst counts for little
	return p.find(3*time.Minute, DefaultLimit, func(o Outage) bool {
		span := o.Last.Sub(o.From)
		count := len(o.within(moments))
		usual := float64(len(moments)-count) * span.Hours() / (observed - span).Hours()
		return observed >= 2*span && float64(count) >= max(minDials, rateFactor*usual) && p.isSustained(o)
	})
}

// find returns the runs of failures, without a success or a longer pause, that count as an outage. A lull would join
// stray failures to an outage, so it is allowed only where there is none.
func (p Pool) find(pause, lull time.Duration, counts func(Outage) bool) (found []Outage) {
	if !outlastsBurst(p.Failures) { // sorting the successes takes far longer
		return nil
	}

	track := Track{Gap: pause}
	if p.Successes != nil {
		track.Successes = p.Successes(p.Failures[0], p.Failures[len(p.Failures)-1])
	}
	parts := track.Outages(FailuresAt(p.Failures))

	track.Gap = lull
	for _, whole := range track.Outages(parts) {
		count, _ := slices.BinarySearchFunc(parts, Outage{From: whole.Last.Add(1)}, ByStart)
		before := len(found)
		for _, part := range parts[:count] {
			if counts(part) {
				found = append(found, part)
			}
		}

		if len(found) == before && count > 1 && counts(whole) {
			found = append(found, whole)
		}
		parts = parts[count:]
	}
	return found
}

// isSustained reports whether enough dials failed for long enough in a period, and not only in bursts. They only sample
// an outage, which on average begins one interval before the first of them and ends one after the last.
func (p Pool) isSustained(period Outage) bool {
	times := period.within(p.Failures)
	if !outlastsBurst(times) {
		return false
	}

	dials := p.Dials(period.From, period.Last)
	if dials < minDials { // lines that are a minute apart are about different dials, even if different hops logged them
		dials = 0
		for _, o := range (&Track{Gap: event.Nearby}).Outages(FailuresAt(times)) {
			dials += p.Dials(o.From, o.Last)
		}
	}

	span := period.Last.Sub(period.From)
	if attempts := len(AttemptsAt(slices.Clone(times))); attempts >= minDials {
		span += 2 * span / time.Duration(attempts-1)
	}
	return dials >= minDials && span > DefaultLimit
}

// outlastsBurst reports whether the failed dials at some sorted times go on for longer than a restart explains.
func outlastsBurst(times []time.Time) bool {
	first := 0
	for i := 1; i < len(times); i++ {
		if times[i].Sub(times[i-1]) > DefaultLimit {
			first = i
		} else if times[i].Sub(times[first]) > RetryGap {
			return true
		}
	}
	return false
}

// Runs are failed dials in order, divided wherever they pause.
type Runs [][]Outage

// NewRuns returns the runs of some failed dials, which must be in order.
func NewRuns(failures []Outage) Runs { return SplitAtGaps(failures, DefaultLimit) }

// OutlastBurstIn is like outlastsBurst, for the failures that begin in [from, to).
func (all Runs) OutlastBurstIn(from, to time.Time) bool {
	next := sort.Search(len(all), func(i int) bool { return all[i][0].From.After(from) })
	for _, run := range all[max(0, next-1):] {
		first := sort.Search(len(run), func(i int) bool { return !run[i].From.Before(from) })
		end := sort.Search(len(run), func(i int) bool { return !run[i].From.Before(to) })
		if end == 0 {
			break
		}
		if first < end && isLongRun(run[first:end]) {
			return true
		}
	}
	return false
}

func isLongRun(run []Outage) bool { return run[len(run)-1].Last.Sub(run[0].From) > RetryGap }

// within returns those of some sorted times that are between the first and the last failure of e.
func (e *Outage) within(times []time.Time) []time.Time {
	from, _ := slices.BinarySearchFunc(times, e.From, time.Time.Compare)
	to, _ := slices.BinarySearchFunc(times, e.Last.Add(1), time.Time.Compare)
	return times[from:to]
}
