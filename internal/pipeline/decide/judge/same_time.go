package judge

import (
	"iter"
	"maps"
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

// withoutEarlySuccesses removes the successes that have the time of a failure but precede it in the log. failures are
// those of one signature on one node, and signatures are those of its successes. systemd logs "Started" before it finds
// that it cannot run the program, and a tunneler logs that it has reached the controller and, in the same millisecond,
// that it still needs an MFA code.
func (j *judge) withoutEarlySuccesses(signatures []string, successes []time.Time, failures []*event.Match) []time.Time {
	if len(successes) == 0 {
		return nil
	}

	unanswered := map[int64]event.Position{} // the last failure at each time
	for _, m := range failures {
		maps.Insert(unanswered, linesByTime(m))
	}

	for _, id := range signatures {
		for _, m := range j.Of(id) {
			if m.Node != failures[0].Node {
				continue
			}
			for at, line := range linesByTime(m) {
				if failure := unanswered[at]; line.Source == failure.Source && line.Line > failure.Line {
					delete(unanswered, at)
				}
			}
		}
	}

	return slices.DeleteFunc(slices.Clone(successes), func(at time.Time) bool {
		_, isEarly := unanswered[at.UnixNano()]
		return isEarly
	})
}

// withoutFalseSuccesses removes the successes that belong to the same attempt as one of some sorted failures. A router
// logs "enrollment extension done" directly after "could not reload extended certificates".
func withoutFalseSuccesses(successes []time.Time, failures []*event.Match) []time.Time {
	return slices.DeleteFunc(slices.Clone(successes), func(at time.Time) bool {
		return recursWithin(failures, at.Add(-event.Simultaneous), event.Simultaneous)
	})
}

// linesByTime yields the time in nanoseconds and the position of the first and the last line that m stands for.
func linesByTime(m *event.Match) iter.Seq2[int64, event.Position] {
	return func(yield func(int64, event.Position) bool) {
		line := m.Position()
		if !yield(m.At.UnixNano(), line) {
			return
		}
		if n := len(m.Repeats); n > 0 {
			line.Line = int(m.Repeats[n-1].Line)
		}
		yield(m.LastAt.UnixNano(), line)
	}
}

// precedesInSameSecond reports whether a recovery has the time of one of some sorted failures, but precedes it in the
// log.
func precedesInSameSecond(recovery *event.Match, failures []*event.Match) bool {
	after := sort.Search(len(failures), func(i int) bool { return failures[i].At.After(recovery.At) })
	if after == 0 {
		return false
	}

	for at, line := range linesByTime(failures[after-1]) {
		if at == recovery.At.UnixNano() && line.Source == recovery.Source && line.Line > recovery.Line {
			return true
		}
	}
	return false
}
