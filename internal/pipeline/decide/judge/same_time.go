package judge

import (
	"slices"
	"sort"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
)

// dropEarlyRecoveries removes the recoveries that have the time of a failure but precede it in the log. With times in
// whole seconds, the start of a process would otherwise end the error that the same process logs while it starts.
func dropEarlyRecoveries(c *finding.Judged) {
	type moment struct {
		source string
		at     int64
	}
	for i, subject := range c.Subjects {
		if len(subject.Recoveries) == 0 {
			continue
		}
		failures := map[moment]*event.Match{}
		var previous []*event.Match
		for _, a := range subject.Solutions {
			for _, m := range withoutPrefix(a.Required, previous) {
				if _, isFact := m.Fact(); !isFact && !m.At.IsZero() {
					failures[moment{m.Source, m.At.UnixNano()}] = m
				}
			}
			previous = a.Required
		}
		p := *subject // a copy, because the candidate may be judged again
		c.Subjects[i] = &p
		p.Recoveries = slices.DeleteFunc(slices.Clone(p.Recoveries), func(recovery *event.Match) bool {
			line := recovery
			if len(recovery.Because) > 0 {
				line = recovery.Because[0]
			}
			failure := failures[moment{line.Source, recovery.At.UnixNano()}]
			return failure != nil && line.At.Equal(recovery.At) && line.Line < failure.Line
		})
	}
}

// withoutEarlySuccesses does the same for the failures of a signature on one node. A tunneler logs that it has reached
// the controller and, in the same millisecond, that it still needs an MFA code.
func (j *judge) withoutEarlySuccesses(p *retryPolicy, successes []time.Time, failures []*event.Match) []time.Time {
	early := map[int64]bool{}
	for _, m := range failures {
		early[m.At.UnixNano()] = !slices.ContainsFunc(p.success, func(id string) bool {
			return followsAtOnce(j.Of(id), m)
		})
	}
	return slices.DeleteFunc(slices.Clone(successes), func(at time.Time) bool { return early[at.UnixNano()] })
}

// followsAtOnce reports whether one of some sorted lines has the time of m, and comes later in its log.
func followsAtOnce(lines []*event.Match, m *event.Match) bool {
	i := sort.Search(len(lines), func(i int) bool { return !lines[i].At.Before(m.At) })
	for ; i < len(lines) && lines[i].At.Equal(m.At); i++ {
		if lines[i].Source == m.Source && lines[i].Line > m.Line {
			return true
		}
	}
	return false
}
