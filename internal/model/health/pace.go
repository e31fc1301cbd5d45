package health

import (
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

const (
	// MinSilence is longer than the slowest steady retries, which are five minutes apart.
	MinSilence   = 8 * time.Minute
	minAttempts  = 8  // that establish a pace
	missedTurns  = 10 // after which failures at a steady pace have stopped
	certainTurns = 20 // likewise at any pace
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

// A Pace says when the next failure of a subject is overdue. The zero value is for a subject without attempts.
type Pace struct {
	isSet bool
	// The silence after which the failures have stopped, and that after which they are no longer current. Either is 0
	// if no silence is enough.
	stop, pause time.Duration
	nextRetry   time.Time // the latest time at which a node that is backing off would try again
}

// ReportedPace returns the pace of some lines of which a saved report keeps only the number and the span. One attempt
// may leave several lines, so a longer silence is needed than for known attempts.
func ReportedPace(lines int, span time.Duration) Pace {
	p := pace{attempts: lines, span: span, mean: span / time.Duration(max(1, lines-1))}
	out := Pace{isSet: true}
	if p.isSteady() {
		out.stop = max(event.Settled, p.overdue())
	}
	return out
}

// pace returns the pace of the symptoms that repeat.
func (in *Incident) pace() Pace {
	lead, out := in.Symptoms[0], Pace{isSet: true}
	var lines []*event.Match
	isRetried, hasEnded := false, true
	for _, s := range in.Symptoms {
		if s.Repeats || paceOf(s.Lines).attempts >= minAttempts {
			lines = append(lines, s.Lines...)
		}
		out.nextRetry = event.Later(out.nextRetry, s.nextRetry())
		isRetried = isRetried || !s.OnDemand
		endsWithLead := lead.FellSilent && s.Last.Sub(lead.Last.Time) <= LateFailure
		hasEnded = hasEnded && (s.Status == diagnosis.Resolved || endsWithLead)
	}
	if hasEnded { // each has been judged by its own pace
		return Pace{isSet: true, stop: -1}
	}

	p, floor := paceOf(lines), LateFailure
	switch {
	case p.attempts < 2:
	case !p.isSteady() && isRetried && in.BeginsLogs:
		out.stop = max(MinSilence, certainTurns*p.mean)
	case !p.isSteady() && isRetried: // a burst has no pace
		out.stop = max(2*event.Related, certainTurns*p.mean)
	case !p.isSteady():
		out.stop = max(event.Related/2, certainTurns*p.mean)
	case !isRetried && p.attempts < certainTurns: // a few requests say little about when a user makes the next
		out.stop = max(p.overdue(), certainTurns*p.mean)
	default:
		out.stop = p.overdue()
	}

	if isRetried {
		floor = backoffGap
	}
	if p.attempts >= minAttempts {
		out.pause = max(floor, certainTurns*p.mean, 2*p.longest)
	}
	return out
}

// nextRetry returns when a retry of s would be overdue, or the zero time. Its pauses may be doubling.
func (s Symptom) nextRetry() time.Time {
	if s.OnDemand || s.Status == diagnosis.Resolved {
		return time.Time{}
	}
	p := paceOf(s.Lines)
	return p.last.Add(max(event.Nearby, p.longest*5/2))
}

// Overdue returns the silence after which the failures have stopped.
func (p Pace) Overdue() time.Duration { return p.stop }

// hasStopped reports whether failures that repeated have missed so many turns that they must have stopped.
func (p Pace) hasStopped(last, end time.Time) bool { return p.isSilentFor(p.stop, last, end) }

// hasPaused reports whether they have missed too many turns to be called current.
func (p Pace) hasPaused(last, end time.Time) bool { return p.isSilentFor(p.pause, last, end) }

func (p Pace) isSilentFor(silence time.Duration, last, end time.Time) bool {
	return silence != 0 && end.Sub(last) > silence && end.After(p.nextRetry)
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
