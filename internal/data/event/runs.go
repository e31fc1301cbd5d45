package event

import "time"

// The limits of a run of one message.
const (
	MaxRunPause  = 2 * time.Minute // as between two retries
	MinRunLength = 3 * time.Minute // longer than a restart or a failover takes
	minRunLines  = 10
)

// A Run is a period in which a message repeats without a longer pause.
type Run struct {
	From, Last time.Time
	Count      int
}

// Interval returns the mean time between two lines of r.
func (r Run) Interval() time.Duration { return r.Last.Sub(r.From) / time.Duration(max(1, r.Count-1)) }

// Lasts reports whether the message repeats for minutes.
func (r Run) Lasts() bool { return r.Count >= minRunLines && r.Last.Sub(r.From) >= MinRunLength }

// IsNew reports whether r lasts, and began in a log that had gone without the message since begin. A message that has
// always come at this rate leaves a gap of only a few intervals.
func (r Run) IsNew(begin time.Time) bool {
	const quietIntervals = 10
	return r.Lasts() && !begin.IsZero() && r.From.Sub(begin) >= max(Nearby, quietIntervals*r.Interval())
}

// Runs finds the longest run of a message that lasts. The zero value is ready for use.
type Runs struct{ Current, Lasting Run }

// Add counts a line. Lines must be added in order.
func (r *Runs) Add(at time.Time) {
	if at.Sub(r.Current.Last).Abs() > MaxRunPause {
		r.Current = Run{From: at}
	}
	r.Current.Last = at
	r.Current.Count++
	r.Merge(r.Current)
}

// Merge considers a run that was found elsewhere.
func (r *Runs) Merge(other Run) {
	if other.Count > r.Lasting.Count && other.Lasts() {
		r.Lasting = other
	}
}
