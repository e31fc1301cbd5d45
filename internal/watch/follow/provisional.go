package follow

import (
	"cmp"
	"time"

	"zlog/internal/data/diagnosis"
)

// maxSilence is how long a log must be silent before its provisional diagnoses are reported. A silent log has no event
// time, so this is measured with the caller's clock.
const maxSilence = 5 * time.Minute

// silence records a log's last timestamp, logEnd, and the time on the caller's clock since which it has not changed.
type silence struct{ logEnd, since time.Time }

// withholdProvisional returns the findings without the provisional ones, because the next lines may show a recovery. It
// keeps those that are already reported or whose log has been silent for maxSilence. If recheckAfter is not zero, it is
// the time until the next one is due.
func (l *Ledger) withholdProvisional(
	findings []diagnosis.Diagnosis,
	a assignment,
	now time.Time,
) (due []*diagnosis.Diagnosis, recheckAfter time.Duration) {
	waiting := map[string]silence{}
	for i := range findings {
		d := &findings[i]
		if d.ProvisionalAt.IsZero() || a.owner[d].accountsFor(d) {
			due = append(due, d)
			continue
		}

		key := d.ID + " " + d.Subject
		s := l.waiting[key]
		if !s.logEnd.Equal(d.ProvisionalAt) {
			s = silence{d.ProvisionalAt, now}
		}
		waiting[key] = s
		if wait := maxSilence - now.Sub(s.since); wait > 0 {
			recheckAfter = sooner(recheckAfter, wait)
		} else {
			due = append(due, d)
		}
	}

	l.waiting = waiting
	return due, recheckAfter
}

// hasWithheldDiagnosis reports whether the last evaluation had a provisional diagnosis, which later lines may still
// disprove, that had no open incident.
func (l *Ledger) hasWithheldDiagnosis() bool { return len(l.waiting)+len(l.firstDue) > 0 }

// confirmAll marks findings as final, once no more lines can arrive.
func confirmAll(findings []diagnosis.Diagnosis) {
	for i := range findings {
		findings[i].ProvisionalAt = time.Time{}
	}
}

// sooner returns the shorter of two delays, of which zero stands for none.
func sooner(a, b time.Duration) time.Duration { return min(cmp.Or(a, b), cmp.Or(b, a)) }
