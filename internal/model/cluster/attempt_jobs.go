package cluster

import (
	"slices"
	"time"

	"zlog/internal/base/generic"
)

const (
	// minJobInterval tells the runs of a job from the retries within one run.
	minJobInterval = 30 * time.Minute
	// maxCronDelay is how late cron or a systemd timer starts a job by default.
	maxCronDelay = time.Minute

	day = 24 * time.Hour
)

// jobInterval returns how often a scheduled job repeats op, or 0 if the attempts show no schedule. That takes three
// regular runs, or two backups exactly a day apart. A restore is never a job: repeating an old one would discard every
// write since.
func (op *operation) jobInterval() time.Duration {
	verb := op.decisive().verb
	pauses := op.pauses()
	if len(pauses) == 0 || verb == verbRestore {
		return 0
	}

	slices.Sort(pauses)
	longest := pauses[len(pauses)-1]
	if len(pauses) >= 2 && longest <= 7*day+maxCronDelay && generic.Every(pauses, isWholeDays) {
		return longest // the job may skip days, such as the weekend
	}

	median := pauses[len(pauses)/2]
	regular := generic.Filter(pauses, func(pause time.Duration) bool { return (pause - median).Abs() <= median/10 })

	isRegular := len(regular) >= 2 && 2*len(regular) >= len(pauses)
	isDailyBackup := verb == verbBackup && (median-day).Abs() <= maxCronDelay
	if isRegular || isDailyBackup {
		return median
	}
	return 0
}

func isWholeDays(d time.Duration) bool { return (d - d.Round(day)).Abs() <= maxCronDelay }

// pauses returns the times from the start of each run of op to the start of the next.
func (op *operation) pauses() (all []time.Duration) {
	run := op.attempts[0].line.At
	for _, a := range op.attempts {
		m := a.line
		step := m.LastAt.Sub(m.At) / time.Duration(max(1, m.Count-1)) // only the ends of a series have times
		for i := range m.Count {
			if at := m.At.Add(time.Duration(i) * step); at.Sub(run) >= minJobInterval {
				all = append(all, at.Sub(run))
				run = at
			}
		}
	}
	return all
}
