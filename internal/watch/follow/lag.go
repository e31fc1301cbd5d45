package follow

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// maxLag is how long to wait for a log that is behind the others. It may only be quiet, so this is measured with the
// caller's clock.
const maxLag = 5 * time.Second

// maxLagEffect is the age, in log time, beyond which failures cannot be due to a few missing seconds of one log.
const maxLagEffect = 3 * time.Minute

// laggingSince returns where the log of the node that is furthest behind ends, or the zero time if all end together.
func laggingSince(sources []diagnosis.Source) time.Time {
	ends := map[string]time.Time{}
	for i := range sources {
		if s := &sources[i]; !s.Last.IsZero() {
			ends[s.Node] = event.Later(ends[s.Node], s.Last.Time)
		}
	}
	times := slices.SortedFunc(maps.Values(ends), time.Time.Compare)
	if len(times) == 0 || times[0].Equal(times[len(times)-1]) {
		return time.Time{}
	}
	return times[0]
}

// awaitLaggingLogs returns due without the new findings that the missing lines of a lagging log may disprove, until
// they have stood for maxLag. If recheckAfter is not zero, it is the time until the next one has.
func (l *Ledger) awaitLaggingLogs(
	due []*diagnosis.Diagnosis,
	findings []diagnosis.Diagnosis,
	a assignment,
	now time.Time,
) (ready []*diagnosis.Diagnosis, recheckAfter time.Duration) {
	firstDue := map[string]time.Time{}
	isReported := func(d *diagnosis.Diagnosis) bool {
		x := a.owner[d]
		return x != nil && (x.Open || x.endedAfter(d))
	}

	for _, d := range due {
		lead := leadOf(d, findings) // a consequence waits with its cause, or it would be opened in its place
		if !slices.Contains(due, lead) {
			lead = d
		}
		if isReported(d) || isReported(lead) || !l.mayBeDisproved(lead) {
			ready = append(ready, d)
			continue
		}

		key := lead.ID + " " + lead.Subject
		firstDue[key] = cmp.Or(l.firstDue[key], now)
		if wait := maxLag - now.Sub(firstDue[key]); wait > 0 {
			recheckAfter = sooner(recheckAfter, wait)
		} else {
			ready = append(ready, d)
		}
	}

	l.firstDue = firstDue
	return ready, recheckAfter
}

// mayBeDisproved reports whether d would page, and some log has not got as far as d. No other log disproves a crash.
func (l *Ledger) mayBeDisproved(d *diagnosis.Diagnosis) bool {
	if l.laggingSince.IsZero() || !d.Alarming() || d.Layer == diagnosis.ProcessLayer {
		return false
	}
	if age := l.logTime.Sub(d.From.Time); age > maxLagEffect {
		// Without a recent failure, only the log that is ahead says that d has lasted. The others may have its end.
		return d.Status == diagnosis.Ongoing && l.logTime.Sub(d.Last.Time) > event.Nearby && age <= event.Related
	}
	return d.Status == diagnosis.Ongoing || !d.Last.Before(l.laggingSince)
}

// absenceLimit returns how long a diagnosis must be absent before it is retracted.
func (l *Ledger) absenceLimit() time.Duration {
	if l.laggingSince.IsZero() {
		return retractionDelay
	}
	return maxLag
}
