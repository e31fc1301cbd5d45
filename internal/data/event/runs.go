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
type Runs struct {
	Opening Run // the first run, which may have begun in an older file of the log
	Current Run
	Lasting Run
}

// Add counts a line. Lines must be added in order.
func (r *Runs) Add(at time.Time) {
	if at.Sub(r.Current.Last).Abs() > MaxRunPause {
		r.Current = Run{From: at}
	}
	r.Current.Last = at
	r.Current.Count++
	r.update()
}

// Merge adds the runs of another file, whose first line is no earlier than that of r. A run that spans both files, as
// after a rotation, counts as one.
func (r *Runs) Merge(later Runs) {
	if pause := later.Opening.From.Sub(r.Current.Last); pause >= 0 && pause <= MaxRunPause {
		r.Current.Last = later.Opening.Last
		r.Current.Count += later.Opening.Count
		r.update()
	}
	if later.Current.From.After(r.Current.Last) {
		r.Current = later.Current
	}
	r.consider(later.Lasting)
}

// update brings Opening and Lasting up to date with Current.
func (r *Runs) update() {
	if r.Opening.Count == 0 || r.Opening.From.Equal(r.Current.From) {
		r.Opening = r.Current
	}
	r.consider(r.Current)
}

func (r *Runs) consider(run Run) {
	if run.Count > r.Lasting.Count && run.Lasts() {
		r.Lasting = run
	}
}
