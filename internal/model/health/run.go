package health

import (
	"slices"
	"time"

	"zlog/internal/data/event"
)

// A run is the attempts of a Series between two pauses.
type run struct {
	Outage
	pace
	series   *Series
	failures []Failure // cache for sample
}

// runs divides the attempts wherever they pause for longer than gap.
func (s *Series) runs(gap time.Duration) (runs []*run) {
	start := 0
	for i, at := range s.Attempts {
		if i+1 == len(s.Attempts) || s.Attempts[i+1].Sub(at) > gap {
			period := Outage{From: s.Attempts[start], Last: at.Add(event.Simultaneous)}
			runs = append(runs, &run{Outage: period, pace: paceAt(s.Attempts[start : i+1]), series: s})
			start = i + 1
		}
	}
	return runs
}

func (r *run) sample() []Failure {
	if r.failures == nil {
		r.failures = r.series.Sample(r.Outage)
	}
	return r.failures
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

// continues reports whether r follows previous after no more than a lull. If either is a burst, they must be alike too.
func (r *run) continues(previous *run) bool {
	if r.distance(previous) > MaxLull {
		return false
	}
	bothLast := min(r.span, previous.span) > RetryGap
	return bothLast || r.resembles(previous) || previous.resembles(r)
}

func (r *run) distance(other *run) time.Duration {
	return max(r.From.Sub(other.Last), other.From.Sub(r.Last))
}

// resembles reports whether r has the errors of another run and, if both name services, one of its services.
func (r *run) resembles(other *run) bool {
	services := map[string]bool{}
	for _, f := range other.sample() {
		services[f.Service] = true
	}
	delete(services, "")

	shared := slices.ContainsFunc(r.sample(), func(f Failure) bool { return services[f.Service] })
	isAboutOthers := !shared && len(services) > 0 && r.service() != ""
	return !isAboutOthers && r.hasErrorsOf(other)
}

// hasErrorsOf reports whether most failures of r have a usual error of another run.
func (r *run) hasErrorsOf(other *run) bool {
	const usualShare = 30
	errors := map[string]int{}
	for _, f := range other.sample() {
		errors[f.Error]++
	}

	var usual int
	for _, f := range r.sample() {
		if usualShare*errors[f.Error] >= len(other.sample()) {
			usual++
		}
	}
	return 2*usual > len(r.sample())
}
