package health

import (
	"slices"
	"sort"
	"sync"
	"time"

	"zlog/internal/data/event"
)

// MaxLull is the longest pause between the failed requests of one outage. Many clients log no successes, so a longer
// pause is often the only sign that it ended.
const MaxLull = 2 * time.Hour

// A Series is the failures of one operation on all nodes.
type Series struct {
	Attempts []time.Time // see Attempts
	End      time.Time   // of the logs
	Source   Source
	OneUser  bool // one client makes them all, and may give up for an hour
	// Sample describes the failures in a period.
	Sample func(Outage) []Failure
	// Successes returns the times, in order, at which a service worked in and around a period.
	Successes func(service string, from, to time.Time) []time.Time
	// Restored reports whether a service got a terminator or a router back as some failures stopped.
	Restored func(service string, failures Outage) bool
}

// A Source is what sets the pace of a Series.
type Source int

// The sources.
const (
	OwnRetries  Source = iota // of the node that logs them
	PeerRetries               // as a server sees them, among the failures of strangers
	Requests
	Logins // the requests of all users, as a controller sees them
)

// A Failure is what tells one failed attempt from another. Either field may be empty.
type Failure struct{ Service, Error string }

// Periods are disjoint and in order.
type Periods []Outage

// Contain reports whether one of the periods covers the time between from and to.
func (p Periods) Contain(from, to time.Time) bool {
	i := sort.Search(len(p), func(i int) bool { return p[i].From.After(from) })
	return i > 0 && !to.After(p[i-1].Last)
}

// A run is the attempts of a Series between two pauses.
type run struct {
	Outage
	pace
	sample func() []Failure
}

// Isolated returns the bursts before and after a steady outage that are no part of it. An outage that flaps is steady
// only across longer pauses, so it looks at both scales.
func (s *Series) Isolated() Periods {
	found := slices.Concat(s.isolatedAmong(s.runs(backoffGap)), s.isolatedAmong(s.runs(event.Settled)))
	slices.SortFunc(found, ByStart)
	return slices.CompactFunc(found, func(a, b Outage) bool { return a.From.Equal(b.From) })
}

// Stray returns the runs of requests that are too few to be the start of an outage, even if the logs end on them.
// Unlike isolated bursts, they can still add up to a pattern.
func (s *Series) Stray() (found Periods) {
	for _, r := range s.runs(backoffGap) {
		if s.isFew(r) {
			found = append(found, r.Outage)
		}
	}
	return found
}

// LastStart returns when the last outage began, among requests of which none succeeded. A burst that fails in another
// way neither begins nor extends one.
func (s *Series) LastStart() (start time.Time) {
	runs := s.runs(event.Settled)
	for i, r := range slices.Backward(runs) {
		start = r.From
		if i == 0 || !r.continues(runs[i-1]) {
			break
		}
	}
	return start
}

// IsTwoBursts reports whether all attempts are close to the first or the last one. Two interruptions explain that as
// well as one outage does.
func (s *Series) IsTwoBursts() bool {
	return !slices.ContainsFunc(s.Attempts, func(at time.Time) bool {
		return at.Sub(s.Attempts[0]) > RetryGap && s.Attempts[len(s.Attempts)-1].Sub(at) > RetryGap
	})
}

func (s *Series) isolatedAmong(runs []*run) (found Periods) {
	isolated := map[*run]bool{}
	for i, outage := range runs {
		if !outage.isSteady() {
			continue
		}
		near := slices.Concat(neighbors(runs, i, -1), neighbors(runs, i, 1))
		for _, r := range near {
			soFar, seen := isolated[r]
			isolated[r] = (soFar || !seen) && r.span <= RetryGap && !s.belongs(r, outage, near)
		}
	}
	for _, r := range runs {
		if isolated[r] {
			found = append(found, r.Outage)
		}
	}
	return found
}

func (s *Series) isFew(r *run) bool {
	const maxRequests, maxLogins = 3, 6
	if s.Source == Logins || s.Source == PeerRetries {
		return r.attempts <= maxLogins
	}
	return r.attempts <= maxRequests
}

func (s *Series) runs(gap time.Duration) (runs []*run) {
	start := 0
	for i, at := range s.Attempts {
		if i+1 == len(s.Attempts) || s.Attempts[i+1].Sub(at) > gap {
			period := Outage{From: s.Attempts[start], Last: at.Add(event.Simultaneous)}
			sample := sync.OnceValue(func() []Failure { return s.Sample(period) })
			runs = append(runs, &run{period, paceAt(s.Attempts[start : i+1]), sample})
			start = i + 1
		}
	}
	return runs
}

// neighbors returns the runs on one side of runs[i], up to the next steady one or MaxLull.
func neighbors(runs []*run, i, step int) (found []*run) {
	for k := i + step; k >= 0 && k < len(runs); k += step {
		if runs[k].isSteady() || runs[k].distance(runs[i]) > MaxLull {
			break
		}
		found = append(found, runs[k])
	}
	return found
}

// belongs reports whether a burst may be part of an outage, of a pattern among the runs near it, or of a new outage.
func (s *Series) belongs(burst, outage *run, near []*run) bool {
	const minPattern, maxEarlyRetries = 3, 3
	alike := slices.DeleteFunc(slices.Clone(near), func(r *run) bool { return r == burst || !burst.resembles(r) })
	follows := burst.From.After(outage.From)
	pause, silence := burst.distance(outage), s.End.Sub(burst.Last)
	recovered, awaited := s.recoveredBetween(burst, outage)
	restored := func(r *run) bool { return s.Restored != nil && s.Restored(burst.service(), r.Outage) }
	patience := missedTurns * outage.mean
	switch {
	case !recovered && pause <= patience:
		return true
	case s.Source == PeerRetries:
		return burst.attempts >= minAttempts
	case 1+len(alike) >= minPattern:
		return true
	case restored(burst) && (!follows || restored(outage)): // as after a restart
		return false
	case silence <= event.Settled && (s.OneUser || burst.attempts >= minAttempts):
		return true
	case s.Source == OwnRetries: // they back off, and may begin only after a TCP timeout
		return follows || burst.attempts > maxEarlyRetries || pause <= 2*event.Related
	case recovered || !burst.resembles(outage):
		return false
	}
	hasStopped := s.isFew(burst) && silence > max(patience, RetryGap)
	patience = max(patience, event.Settled) // demand comes and goes
	mayGoOn := follows && (awaited || silence <= patience && !hasStopped)
	recurs := len(alike) > 0 && alike[0].From.After(outage.From) == follows
	return mayGoOn || recurs || s.OneUser || pause <= outage.overdue()
}

// recoveredBetween reports whether a service of a burst worked between it and an outage and, if not, whether that would
// have been logged.
func (s *Series) recoveredBetween(burst, outage *run) (recovered, awaited bool) {
	if burst.service() == "" || s.Successes == nil {
		return false, false
	}
	from, to := event.Earlier(burst.Last, outage.Last), event.Later(burst.From, outage.From)
	times := s.Successes(burst.service(), from, to)
	_, recovered = FirstBetween(times, from, to)
	return recovered, !recovered && len(times) > 0
}

// service returns the first service that the failures name, if any.
func (r *run) service() string {
	for _, f := range r.sample() {
		if f.Service != "" {
			return f.Service
		}
	}
	return ""
}

func (r *run) continues(previous *run) bool {
	bothLast := min(r.span, previous.span) > RetryGap
	return r.distance(previous) <= MaxLull && (bothLast || r.resembles(previous) || previous.resembles(r))
}

func (r *run) distance(other *run) time.Duration {
	return max(r.From.Sub(other.Last), other.From.Sub(r.Last))
}

// resembles reports whether most failures of r have a usual error of another run and, if both name services, whether
// they have one in common.
func (r *run) resembles(other *run) bool {
	const usualShare = 30
	errors, services := map[string]int{}, map[string]bool{}
	for _, f := range other.sample() {
		errors[f.Error]++
		services[f.Service] = true
	}
	delete(services, "")
	var usual int
	var named, shared bool
	for _, f := range r.sample() {
		named = named || f.Service != "" && len(services) > 0
		shared = shared || services[f.Service]
		if usualShare*errors[f.Error] >= len(other.sample()) {
			usual++
		}
	}
	return 2*usual > len(r.sample()) && named == shared
}
