package health

import (
	"iter"
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/subject"
)

// An Outage is a period in which the attempts of one operation failed, and what ended it. Status, start times and
// occurrences are all derived from such periods.
type Outage struct {
	From, Last time.Time // of the first and last failure
	Until      time.Time // when the outage ended; zero if it is open
	End        Ending
	Lines      []*event.Match
}

// Ending is what ended an outage.
type Ending int

// The endings.
const (
	Open Ending = iota
	Success
	PeerSuccess // another log, or another kind of line, shows that it works again
	Silence
	Restart
	Unobserved // the failures stopped, but only a success line could show a recovery
)

// IsRecovery reports whether a line shows that the operation works again, or that its process started afresh.
func (e Ending) IsRecovery() bool { return e == Success || e == PeerSuccess || e == Restart }

const (
	// RetryGap is the longest pause between two retries of the same failure.
	RetryGap = 2 * time.Minute
	// SDKBackoff is the longest pause between two attempts of a client to authenticate or to reach an edge router.
	// The C SDK 1.18.7 waits for a random time of up to 160 seconds (legacy_auth.c, channel.c), and the attempt can
	// time out. The Go SDK waits for less (ziti.go).
	SDKBackoff = 160*time.Second + 20*time.Second
	// DemandPatience is how long a failure that depends on demand must be absent before it is considered over.
	DemandPatience = time.Hour
	// backoffGap replaces RetryGap for retries that slow down gradually. OpenZiti backs off to five minutes.
	backoffGap = 5*time.Minute + 30*time.Second
)

// A Track holds what can end the outages of one subject. All times are in order.
type Track struct {
	Successes []time.Time
	Restarts  []time.Time                            // only for a state that is held in memory
	Asleep    func(from, to time.Time) time.Duration // how long the host slept; nil if that does not matter
	Elsewhere func(*Outage) time.Time                // the first PeerSuccess after an outage, if any; may be nil
	Wakings   Periods                                // of the host
	End       time.Time                              // of the log
	Gap       time.Duration                          // the silence that separates outages; 0 if silence means nothing
	Limit     time.Duration                          // how long a retried failure may last; 0 for other failures

	OnDemand      bool // the operation happens only at a client's request
	NeverSucceeds bool // the log has no success line about any subject
	LogsRecovery  bool // a line would show a recovery, so a restart without one is no end
}

// Outages groups failures, which must be in order of their start, into outages. The last outage is left
// open unless a success line or a restart ends it; see Track.Conclude.
func (b *Track) Outages(failures []Outage) []Outage {
	out := make([]Outage, 0, min(len(failures), 256))
	var pause time.Duration // before the previous failure of the current outage
	for _, f := range failures {
		if n := len(out); n > 0 && !b.tryEnd(&out[n-1], f.From, pause) {
			e := &out[n-1]
			if since := f.From.Sub(e.Last); since > time.Second { // one attempt may write several lines
				pause = since
			}
			e.Last = event.Later(e.Last, f.Last)
			e.Lines = append(e.Lines, f.Lines...)
			continue
		}

		f.Lines = slices.Clip(f.Lines)
		pause = 0
		f.Until = time.Time{}
		f.End = Open
		out = append(out, f)
	}

	if n := len(out); n > 0 {
		b.tryEnd(&out[n-1], time.Time{}, pause)
	}

	for i := 0; b.Elsewhere != nil && i < len(out); i++ {
		if e := &out[i]; e.End == Open || e.End == Silence {
			if at := b.Elsewhere(e); !at.IsZero() && (i+1 == len(out) || at.Before(out[i+1].From)) {
				e.Until = e.Last // the next request may have come long after the recovery
				e.End = PeerSuccess
			}
		}
	}
	return out
}

// Conclude decides whether e is over when the log ends. If it is a pattern of several episodes, it remains open after a
// success, until the log has been quiet for longer than the episodes were apart.
func (b *Track) Conclude(e *Outage, pattern diagnosis.Pattern) {
	quiet := b.End.Sub(e.Last)
	loggedOnce := b.Gap == 0
	floor := event.Settled
	if b.OnDemand && e.End != Success && e.End != PeerSuccess {
		floor = DemandPatience
	}

	switch {
	case e.End == PeerSuccess && quiet < min(event.Nearby, e.requiredSilence(0)): // the failures paused longer before
		e.End = Open
	case pattern == "" && (e.End != Open || loggedOnce), pattern == diagnosis.Persistent && e.End == Success:
	case quiet <= e.requiredSilence(floor):
		e.End = Open
	case pattern == diagnosis.Persistent:
		e.End = Unobserved
	case e.End == Open && !loggedOnce:
		e.Until = e.Last
		e.End = Silence
	}

	if e.End == Success && b.Wakings.Contain(e.Until, e.Until) { // the fault ended while the host slept
		e.Until = e.Last
	}
	endUnobservable := loggedOnce && b.NeverSucceeds
	if e.End == Open && endUnobservable && quiet > e.requiredSilence(event.Unrelated) {
		e.End = Unobserved
	}
}

// tryEnd ends e if something ended it before the next failure, and reports whether it did. next is zero if no
// failure follows. pause is the most recent interval between e's failures.
func (b *Track) tryEnd(e *Outage, next time.Time, pause time.Duration) bool {
	repeats := b.Gap > 0 && b.Limit > 0
	success, ok := FirstBetween(b.Successes, e.Last, next)
	// Long after a repeating line has stopped, a success is about something else.
	if repeats && success.Sub(e.Last) > max(backoffGap, b.Limit) {
		ok = false
	}

	horizon := next
	if next.IsZero() {
		horizon = b.End
	}
	restart, restarted := FirstBetween(b.Restarts, e.Last.Add(time.Second), horizon.Add(-b.Limit))
	silence := next.Sub(e.Last)

	switch {
	case restarted && (!ok || success.Sub(restart) > b.Limit):
		e.Until = restart
		e.End = Restart
	case ok:
		e.Until = success
		e.End = Success
	case next.IsZero() || b.Gap == 0 || silence <= b.Gap:
		return false
	case repeats && silence <= backoffGap && silence <= 3*pause:
		return false
	case b.wasIdle(e.Last, next):
		return false
	default:
		e.Until = e.Last
		e.End = Silence
	}
	return true
}

// wasIdle reports whether two failures are apart only because the program did not run: it was being restarted, or its
// host slept for hours.
func (b *Track) wasIdle(last, next time.Time) bool {
	silence := next.Sub(last)
	mayBeRestart := b.LogsRecovery && silence <= event.Related
	if b.Asleep == nil || !mayBeRestart && silence <= event.Unrelated {
		return false
	}

	return silence-b.Asleep(last, next) <= b.Gap
}

// FirstBetween returns the first of the sorted times in [from, to). A zero to means no upper bound.
func FirstBetween(times []time.Time, from, to time.Time) (time.Time, bool) {
	i, _ := slices.BinarySearchFunc(times, from, time.Time.Compare)
	if i == len(times) || !to.IsZero() && !times[i].Before(to) {
		return time.Time{}, false
	}
	return times[i], true
}

// NextSuccess returns the first of some sorted successes after e, or the zero time. One at the time of the last failure
// may be another node's view of the same request.
func (e *Outage) NextSuccess(successes []time.Time) time.Time {
	return e.firstProof(successes, e.Last.Add(event.Simultaneous))
}

// NextRepair is NextSuccess for events such as a new terminator. On a busy network, requests fail up to that moment.
func (e *Outage) NextRepair(repairs []time.Time) time.Time {
	return e.firstProof(repairs, e.Last.Add(-event.Simultaneous))
}

// firstProof returns the first of some sorted signs of recovery from a time on. It proves nothing if others came in the
// second half of e, because the failure is then intermittent.
func (e *Outage) firstProof(signs []time.Time, from time.Time) time.Time {
	span := e.Last.Sub(e.From)
	_, intermittent := FirstBetween(signs, e.From.Add(span/2), e.Last.Add(-event.Simultaneous))
	at, found := FirstBetween(signs, from, time.Time{})
	if !found || intermittent && span > event.Nearby {
		return time.Time{}
	}
	return event.Later(at, e.Last)
}

// requiredSilence returns how long the log must be silent before e, which repeats at its own pace, has stopped: twice
// the longest of its recent pauses, and at least floor.
func (e *Outage) requiredSilence(floor time.Duration) time.Duration {
	const recent = 12
	lines := event.Logged(e.Lines...)
	for i, pauses := len(lines)-1, 0; i > 0 && pauses < recent; i-- {
		if pause := lines[i].At.Sub(lines[i-1].LastAt); pause > time.Minute {
			floor = max(floor, 2*pause)
			pauses++
		}
	}
	return floor
}

// Occurrence converts e to an occurrence for the report.
func (e *Outage) Occurrence() diagnosis.Occurrence {
	o := diagnosis.Occurrence{FellSilent: e.End == Silence}
	o.From.Time, o.Last.Time = e.From, e.Last
	return withFate(o, Subject{Lasts: true}, e.sign())
}

// sign returns what the end of e shows about its subject.
func (e *Outage) sign() subject.Sign {
	switch e.End {
	case Open:
		return subject.Sign{Condition: subject.Failing}
	case Unobserved:
		return subject.Sign{}
	}
	return subject.Sign{Condition: subject.Working, At: e.Until}
}

// PersistentOutages returns the outages of a failure that is not retried, which only a success line can end.
// observable reports whether the log would contain that line; if not, the end of an old failure is unobserved.
func PersistentOutages(failures []Outage, successes []time.Time, observable bool, end time.Time) []Outage {
	track := Track{Successes: successes, End: end}
	if !observable {
		track.Gap = event.Unrelated
	}

	out := track.Outages(failures)
	for i, e := range out {
		stale := e.End == Open && !observable && end.Sub(e.Last) > event.Unrelated
		if e.End == Silence || stale {
			out[i].End = Unobserved
		}
	}
	return out
}

// SeparateOutages returns the outages of events that end with their last line.
func SeparateOutages(events []Outage) []Outage {
	return generic.Map(events, func(e Outage) Outage { return Outage{From: e.From, Last: e.Last, End: Success} })
}

// RecurringOutages returns the outages of a diagnosis whose lines repeat for as long as the fault lasts, so that
// silence ends it, too.
func RecurringOutages(failures []Outage, successes []time.Time, end time.Time) []Outage {
	track := Track{Successes: successes, End: end, Gap: event.Unrelated}
	bare := slices.Clone(failures) // their lines can be many, and only those of an outage that fell silent matter
	for i := range bare {
		bare[i].Lines = nil
	}

	out := track.Outages(bare)
	for i, e := range out {
		if silence := end.Sub(e.Last); e.End == Open && silence > event.Unrelated {
			first, _ := slices.BinarySearchFunc(failures, e, ByStart)
			if last := Merge(failures[first:]); silence > last.requiredSilence(event.Unrelated) {
				out[i].End = Silence
			}
		}
	}
	return out
}

// Turns yields the separate outages of a failure that keeps returning, with their lines. The last one ends as the whole
// does, unless the failure is periodic and the logs, which end at end, continue into its next pause.
func Turns(
	lines []*event.Match, whole diagnosis.Occurrence, periodic bool, end time.Time,
) iter.Seq2[diagnosis.Occurrence, []*event.Match] {
	return func(yield func(diagnosis.Occurrence, []*event.Match) bool) {
		track := Track{Gap: 4 * event.Related}
		for _, e := range track.Outages(Failures(lines)) {
			o := whole
			o.From.Time, o.Last.Time = e.From, e.Last
			if e.End == Silence || periodic && end.Sub(e.Last) > track.Gap {
				o = Ended(o, e.Last)
			}
			if !yield(o, e.Lines) {
				return
			}
		}
	}
}

// Ended returns the part of o up to one of its failures, after which its subject worked.
func Ended(o diagnosis.Occurrence, last time.Time) diagnosis.Occurrence {
	o.Last.Time = last
	return withFate(o, Subject{}, subject.Sign{Condition: subject.Working})
}

// Failures returns one outage for each match that has a time. The matches must be in order.
func Failures(ms []*event.Match) []Outage {
	out := make([]Outage, 0, len(ms))
	for i, m := range ms {
		if m.At.IsZero() {
			continue
		}
		out = append(out, Outage{From: m.At, Last: m.LastAt, Lines: ms[i : i+1]})
	}
	slices.SortStableFunc(out, ByStart)
	return out
}

// FailuresAt returns one outage for each of some sorted times.
func FailuresAt(times []time.Time) []Outage {
	out := make([]Outage, len(times))
	for i, at := range times {
		out[i] = Outage{From: at, Last: at}
	}
	return out
}

// ByStart orders outages by their first failure.
func ByStart(a, b Outage) int { return a.From.Compare(b.From) }

// Merge returns one outage that spans all of es, which must be in order, and ends as the last one does.
func Merge(es []Outage) Outage {
	out := es[len(es)-1]
	out.From = es[0].From
	out.Lines = nil
	for _, e := range es {
		out.Last = event.Later(out.Last, e.Last)
		out.Lines = append(out.Lines, e.Lines...)
	}
	return out
}

// SplitAtGaps splits outages, which must be in order, wherever more than gap passes without a failure.
func SplitAtGaps(es []Outage, gap time.Duration) [][]Outage {
	var out [][]Outage
	var last time.Time
	start := 0
	for i, e := range es {
		if i > 0 && e.From.Sub(last) > gap {
			out = append(out, es[start:i])
			start = i
		}
		last = event.Later(last, e.Last)
	}

	if len(es) > 0 {
		out = append(out, es[start:])
	}
	return out
}
