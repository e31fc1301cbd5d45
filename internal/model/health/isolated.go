package health

import (
	"slices"
	"sort"
	"time"

	"zlog/internal/base/table"
	"zlog/internal/data/event"
)

// MaxLull is the longest pause between the failed requests of one outage. Many clients log no successes, so a longer
// pause is often the only sign that it ended.
const MaxLull = 2 * time.Hour

// A Series is the failed attempts of one operation on all nodes.
type Series struct {
	Attempts []time.Time // see Attempts
	End      time.Time   // of the logs
	Source   Source
	OneUser  bool // a single client makes all attempts, and its user may give up for an hour
	// Sample describes the failures in a period.
	Sample func(Outage) []Failure
	// Successes returns the times, in order, at which a service worked in and around a period.
	Successes func(service string, from, to time.Time) []time.Time

	// DecidedBy lists the rows that Isolated has used.
	DecidedBy []table.Rule
}

// A Source is what sets the pace of a Series.
type Source int

// The sources.
const (
	OwnRetries  Source = iota // the node that logs the failures retries on its own
	PeerRetries               // a server logs the retries of its peers, mixed with the failures of strangers
	Requests                  // an application dials a service
	Logins                    // a controller logs the requests of all users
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

// Isolated returns the bursts before and after a steady outage that are no part of it. It divides the attempts at
// pauses of 5.5 minutes, and again at pauses of 15 minutes, because an outage that comes and goes forms one run only
// then.
func (s *Series) Isolated() Periods {
	found := slices.Concat(s.isolatedAmong(s.runs(backoffGap)), s.isolatedAmong(s.runs(event.Settled)))
	slices.SortFunc(found, ByStart)
	return slices.CompactFunc(found, func(a, b Outage) bool { return a.From.Equal(b.From) })
}

// Stray returns the runs of requests that are too few to be the start of an outage, even if the logs end on them.
// Many of them can still be reported as a recurring problem, which isolated bursts cannot.
func (s *Series) Stray() (found Periods) {
	for _, r := range s.runs(backoffGap) {
		if s.isFew(r) {
			found = append(found, r.Outage)
		}
	}
	return found
}

// IsUnrepeated reports whether there was only one attempt, although the logs continue until a retry is overdue.
func (s *Series) IsUnrepeated() bool {
	return len(s.Attempts) == 1 && s.End.Sub(s.Attempts[0]) > RetryGap
}

// Starts returns when each outage began, judging by the failures alone. A burst that fails in another way does not
// extend one.
func (s *Series) Starts() (starts []time.Time) {
	runs := s.runs(event.Settled)
	for i, r := range runs {
		if i == 0 || !r.continues(runs[i-1]) {
			starts = append(starts, r.From)
		}
	}
	return starts
}

// Persists reports whether the requests, of which none succeeded in a period, have failed for long enough to be an
// outage, and so close to the end of their log that it may be current.
func (s *Series) Persists(failed Outage, logEnd time.Time) bool {
	lasted := failed.Last.Sub(failed.From)
	if max(lasted, s.End.Sub(failed.Last)) >= event.Settled && s.IsTwoBursts() {
		return false
	}
	return lasted >= DefaultLimit && logEnd.Sub(failed.Last) <= max(DemandPatience, lasted)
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
			if isIsolated, seen := isolated[r]; seen && !isIsolated {
				continue // belonging to one outage is enough
			}
			isBurst := r.span <= RetryGap
			isolated[r] = isBurst && !s.belongs(r, outage, near)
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
