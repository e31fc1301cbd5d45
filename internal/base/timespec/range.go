package timespec

import (
	"fmt"
	"time"
)

// Range is a start and an end that were given together, as by --since and --until. Either may be missing.
type Range struct{ Since, Until Spec }

// maxNight is the longest range that may cross midnight into a time that the logs do not reach. The ends of a longer
// one, such as 15:00 to 14:00, were swapped.
const maxNight = 12 * time.Hour

// Resolve returns the ends of the range for logs that cover begin to end; a missing end is zero. A time of day takes
// its date from the other end. If the range ends before it starts, Resolve returns both ends and an error.
func (r Range) Resolve(begin, end time.Time) (from, to time.Time, err error) {
	from, to = r.Since.Resolve(begin, end), r.Until.Resolve(begin, end)
	lacksTimes := end.IsZero() && (!r.Since.IsAbsolute() || !r.Until.IsAbsolute())
	if r.Since == (Spec{}) || r.Until == (Spec{}) || lacksTimes {
		return from, to, nil
	}

	switch {
	case r.Until.isTimeOfDay && (to.Before(from) || !r.Since.IsRelative()):
		from, to = r.endAfterStart(from, begin, end)
	case r.Since.isTimeOfDay && !r.Until.IsRelative() && to.Before(end):
		from = r.Since.Resolve(begin, to)
	}

	if to.Before(from) {
		const layout = "2 Jan 2006 15:04:05"
		zone := r.Until.zone
		err = fmt.Errorf("the time range ends (%s %s) before it starts (%s %s); swap the two times, or correct a date",
			zone.Wall(to).Format(layout), zone.Label(to), zone.Wall(from).Format(layout), zone.Label(from))
	}
	return from, to, err
}

// Check returns the error of Resolve if that does not depend on the logs.
func (r Range) Check() error {
	if r.Since.IsDuration() && r.Until.IsDuration() && r.Since.before < r.Until.before {
		return fmt.Errorf("the time range ends (%s ago) before it starts (%s ago); swap the two times",
			r.Until.before, r.Since.before.Round(time.Second))
	}
	_, _, err := r.Resolve(time.Time{}, time.Time{})
	return err
}

// On returns the range with the date of day, as the clocks show it, for a time of day that has no other.
func (r Range) On(day time.Time) Range {
	switch {
	case r.Since.isTimeOfDay:
		r.Since = Wall(r.Since.wallOn(day), r.Since.zone)
	case r.Until.isTimeOfDay && r.Since.IsRelative():
		r.Until = Wall(r.Until.wallOn(day), r.Until.zone)
	}
	return r
}

// endAfterStart resolves a range whose end is a time of day. start is where Since alone would begin it.
func (r Range) endAfterStart(start, begin, end time.Time) (from, to time.Time) {
	if r.Since.isTimeOfDay && start.After(end) { // the logs may begin within the range of the day before
		earlier := r.Since.onDayOf(start, -1)[0]
		if !r.Until.firstSince(earlier).Before(begin) {
			start = earlier
		}
	}

	to = r.Until.firstSince(start)
	if sameDay := r.Until.onDayOf(start, 0)[0]; sameDay.Before(start) && to.After(end) && to.Sub(start) > maxNight {
		return start, sameDay
	}
	return start, to
}

// firstSince returns the first occurrence of a time of day that is not before start.
func (s Spec) firstSince(start time.Time) time.Time {
	for _, at := range s.onDayOf(start, 0) {
		if !at.Before(start) {
			return at
		}
	}
	return s.onDayOf(start, 1)[0]
}

// onDayOf returns the occurrences of a time of day, some days after the day of t. There are two if the clocks were set
// back.
func (s Spec) onDayOf(t time.Time, days int) []time.Time {
	return s.zone.Instants(s.wallOn(s.zone.Wall(t)).AddDate(0, 0, days))
}

// IsDuration reports whether the time is a duration before the end of the logs.
func (s Spec) IsDuration() bool { return s.before > 0 }

// IsRelative reports whether the time counts back from the end of the logs, as "2h" and "yesterday" do.
func (s Spec) IsRelative() bool { return s.before > 0 || s.day > 0 }
