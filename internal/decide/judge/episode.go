package judge

import (
	"slices"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// An episode is one uninterrupted failure of one subject on one node. Alarms, status, start times and occurrences are
// all derived from episodes; see docs/design/episodes.md.
type episode struct {
	from, last time.Time // of the first and last failure
	until      time.Time // when it ended; zero if it is open
	end        episodeEndReason
	lines      []*event.Match
}

// episodeEndReason is what ended an episode.
type episodeEndReason int

const (
	stillOpen episodeEndReason = iota
	bySuccess
	bySilence
	byRestart
)

const (
	// retryGap is the longest pause between two retries of the same failure.
	retryGap = 2 * time.Minute
	// backoffGap replaces retryGap for retries that slow down gradually. OpenZiti backs off to five minutes.
	backoffGap = 5*time.Minute + 30*time.Second
)

// An episodeBoundaries holds what can end the episodes of one subject. All times are in order.
type episodeBoundaries struct {
	successes []time.Time
	restarts  []time.Time                            // only for a state that is held in memory
	asleep    func(from, to time.Time) time.Duration // how long the host slept; nil if that does not matter
	end       time.Time                              // of the log
	gap       time.Duration                          // the silence that separates episodes; 0 if silence means nothing
	limit     time.Duration                          // how long a retried failure may last; 0 for other failures
}

// groupIntoEpisodes groups failures, which must be in order of their start, into episodes. The last episode is left
// open unless a success line or a restart ends it; see retryJudge.setFinalStatus.
func (b *episodeBoundaries) groupIntoEpisodes(failures []episode) []episode {
	var out []episode
	var pause time.Duration // before the previous failure of the current episode
	for _, f := range failures {
		if n := len(out); n > 0 && !b.tryEndEpisode(&out[n-1], f.from, pause) {
			e := &out[n-1]
			if since := f.from.Sub(e.last); since > time.Second { // one attempt may write several lines
				pause = since
			}
			e.last, e.lines = event.Later(e.last, f.last), append(e.lines, f.lines...)
			continue
		}
		f.lines, pause = slices.Clip(f.lines), 0
		out = append(out, f)
	}
	if n := len(out); n > 0 {
		b.tryEndEpisode(&out[n-1], time.Time{}, pause)
	}
	return out
}

// tryEndEpisode ends e if something ended it before the next failure, and reports whether it did. next is zero if no
// failure follows. pause is the most recent interval between e's failures.
func (b *episodeBoundaries) tryEndEpisode(e *episode, next time.Time, pause time.Duration) bool {
	repeats := b.gap > 0 && b.limit > 0
	success, ok := firstBetween(b.successes, e.last, next)
	// Long after a repeating line has stopped, a success is about something else.
	if ok && repeats && success.Sub(e.last) > max(backoffGap, b.limit) {
		ok = false
	}
	horizon := next
	if next.IsZero() {
		horizon = b.end
	}
	restart, restarted := firstBetween(b.restarts, e.last.Add(time.Second), horizon.Add(-b.limit))
	silence := next.Sub(e.last)
	switch {
	case restarted && (!ok || success.Sub(restart) > b.limit):
		e.until, e.end = restart, byRestart
	case ok:
		e.until, e.end = success, bySuccess
	case next.IsZero() || b.gap == 0 || silence <= b.gap:
		return false
	case repeats && silence <= backoffGap && silence <= 3*pause:
		return false
	case b.asleep != nil && silence > event.Unrelated && silence-b.asleep(e.last, next) <= b.gap:
		return false
	default:
		e.until, e.end = e.last, bySilence
	}
	return true
}

// firstBetween returns the first of the sorted times in [from, to). A zero to means no upper bound.
func firstBetween(times []time.Time, from, to time.Time) (time.Time, bool) {
	i, _ := slices.BinarySearchFunc(times, from, time.Time.Compare)
	if i == len(times) || !to.IsZero() && !times[i].Before(to) {
		return time.Time{}, false
	}
	return times[i], true
}

// requiredSilence returns how long the log must be silent before e, which repeats at its own pace, has stopped: twice
// the longest of its recent pauses, and at least floor.
func (e *episode) requiredSilence(floor time.Duration) time.Duration {
	const recent = 12
	lines := event.Logged(e.lines...)
	for i, pauses := len(lines)-1, 0; i > 0 && pauses < recent; i-- {
		if pause := lines[i].At.Sub(lines[i-1].LastAt); pause > time.Minute {
			floor = max(floor, 2*pause)
			pauses++
		}
	}
	return floor
}

// occurrence converts e to an occurrence for the report. The parameter open is the status to use if nothing ended e.
func (e *episode) occurrence(open diagnosis.Status) diagnosis.Occurrence {
	o := diagnosis.Occurrence{From: diagnosis.Time{Time: e.from}, Last: diagnosis.Time{Time: e.last}, Status: open}
	if e.end != stillOpen {
		o.Until, o.Status = diagnosis.Time{Time: e.until}, diagnosis.Resolved
	}
	return o
}

// persistentOccurrences returns the occurrences of a failure that is not retried, which only a success line can end.
// observable reports whether the log would contain that line; if not, the status of an old failure is unknown.
func persistentOccurrences(
	failures []episode,
	successes []time.Time,
	observable bool,
	end time.Time,
) []diagnosis.Occurrence {
	tl := episodeBoundaries{successes: successes, end: end}
	if !observable {
		tl.gap = event.Unrelated
	}
	var out []diagnosis.Occurrence
	for _, e := range tl.groupIntoEpisodes(failures) {
		status := diagnosis.UnknownStatus
		if e.end == bySilence {
			e.end = stillOpen
		} else if observable || end.Sub(e.last) <= event.Unrelated {
			status = diagnosis.Ongoing
		}
		out = append(out, e.occurrence(status))
	}
	return out
}

// recurringOccurrences returns the occurrences of a diagnosis whose lines repeat for as long as the fault lasts, so
// that silence ends it, too.
func recurringOccurrences(failures []episode, successes []time.Time, end time.Time) []diagnosis.Occurrence {
	tl := episodeBoundaries{successes: successes, end: end, gap: event.Unrelated}
	var out []diagnosis.Occurrence
	bare := slices.Clone(failures) // their lines can be many, and only those of an episode that fell silent matter
	for i := range bare {
		bare[i].lines = nil
	}
	for _, e := range tl.groupIntoEpisodes(bare) {
		if silence := end.Sub(e.last); e.end == stillOpen && silence > event.Unrelated {
			first, _ := slices.BinarySearchFunc(failures, e, byStart)
			if last := mergeEpisodes(failures[first:]); silence > last.requiredSilence(event.Unrelated) {
				e.until, e.end = e.last, bySilence
			}
		}
		out = append(out, e.occurrence(diagnosis.Ongoing))
	}
	return out
}

// episodePerMatch returns one episode for each match that has a time. The matches must be in order.
func episodePerMatch(ms []*event.Match) []episode {
	out := make([]episode, 0, len(ms))
	for i, m := range ms {
		if m.At.IsZero() {
			continue
		}
		e := episode{from: m.At, last: m.LastAt, lines: ms[i : i+1]}
		// In a very large log, one match may stand for sparse lines over days. That is not one long failure.
		if m.LastAt.Sub(m.At) > time.Duration(m.Count)*backoffGap && m.Count > 1 {
			out = append(out, episode{from: m.At, last: m.At, lines: e.lines})
			e.from, e.lines = m.LastAt, nil
		}
		out = append(out, e)
	}
	slices.SortStableFunc(out, byStart)
	return out
}

func byStart(a, b episode) int { return a.from.Compare(b.from) }

// mergeEpisodes returns one episode that spans all of es, which must be in order, and ends as the last one does.
func mergeEpisodes(es []episode) episode {
	out := es[len(es)-1]
	out.from, out.lines = es[0].from, nil
	for _, e := range es {
		out.last, out.lines = event.Later(out.last, e.last), append(out.lines, e.lines...)
	}
	return out
}

// splitAtGaps splits episodes, which must be in order, wherever more than gap passes without a failure.
func splitAtGaps(es []episode, gap time.Duration) [][]episode {
	var out [][]episode
	var last time.Time
	start := 0
	for i, e := range es {
		if i > 0 && e.from.Sub(last) > gap {
			out, start = append(out, es[start:i]), i
		}
		last = event.Later(last, e.last)
	}
	if len(es) > 0 {
		out = append(out, es[start:])
	}
	return out
}
