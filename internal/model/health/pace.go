package health

import (
	"slices"
	"time"

	"zlog/internal/data/event"
)

// A pace is the rhythm of some failures.
type pace struct {
	attempts      int
	last          time.Time
	span          time.Duration
	mean, longest time.Duration // of the recent pauses
}

func (p pace) isSteady() bool { return p.attempts >= minAttempts && p.span >= RetryGap }

// overdue returns the silence after which steady failures have stopped.
func (p pace) overdue() time.Duration {
	return max(MinSilence, missedTurns*p.mean, 2*p.longest)
}

// Reported is what a saved report keeps of the pace of some failures.
type Reported struct {
	Lines int
	Span  time.Duration
}

// Overdue returns the silence after which the failures have stopped. One attempt may leave several lines, so it is
// longer than for known attempts.
func (r Reported) Overdue() time.Duration { return max(event.Settled, r.pace().overdue()) }

func (r Reported) pace() pace {
	return pace{attempts: r.Lines, span: r.Span, mean: r.Span / time.Duration(max(1, r.Lines-1))}
}

// UsualPause returns the pause between two attempts that would be nothing unusual for some lines, or 0 if they are
// those of one attempt.
func UsualPause(lines []*event.Match) time.Duration {
	p := paceOf(lines)
	return max(2*p.mean, p.longest)
}

func paceOf(lines []*event.Match) pace { return paceAt(Attempts(lines)) }

func paceAt(times []time.Time) pace {
	const recentAttempts = 30
	if len(times) == 0 {
		return pace{}
	}

	p := pace{attempts: len(times), last: times[len(times)-1]}
	p.span = p.last.Sub(times[0])

	recent := times[max(0, len(times)-recentAttempts):]
	p.mean = p.last.Sub(recent[0]) / time.Duration(max(1, len(recent)-1))
	for i := 1; i < len(recent); i++ {
		p.longest = max(p.longest, recent[i].Sub(recent[i-1]))
	}
	return p
}

// Attempts returns the moments, in order, at which some lines were logged. One attempt leaves several lines, on
// several nodes.
func Attempts(lines []*event.Match) []time.Time {
	times := make([]time.Time, 0, len(lines))
	for _, m := range lines {
		times = append(times, m.At)
		if !m.LastAt.Equal(m.At) {
			times = append(times, m.LastAt)
		}
		for _, r := range m.Repeats {
			times = append(times, m.At.Add(r.After))
		}
	}

	slices.SortFunc(times, time.Time.Compare)
	return AttemptsAt(times)
}

// AttemptsAt reduces the sorted times of some lines to one for each attempt.
func AttemptsAt(times []time.Time) []time.Time { return Spaced(times, event.Simultaneous) }

// Spaced reduces some sorted times to those that are more than gap apart.
func Spaced(times []time.Time, gap time.Duration) []time.Time {
	var last time.Time
	return slices.DeleteFunc(times, func(at time.Time) bool {
		if at.Sub(last) <= gap {
			return true
		}
		last = at
		return false
	})
}
