package query

import (
	"slices"
	"strings"
	"time"

	"zlog/internal/base/timefmt"
)

// timesOfDay is a range such as 20:00-20:05, which includes 20:05:00, or the minute 20:00, which ends before 20:01.
type timesOfDay struct {
	start, end  time.Duration // since midnight
	includesEnd bool
	zone        timefmt.Zone
}

// period returns the range on Query.Day or, if the log ends before that, on the day before. If the clocks were set
// back, it is as long as its times allow.
func (r timesOfDay) period(h *recordMeta) (from, to time.Time) {
	day := h.day
	if r.zone.Instants(day.Add(r.start))[0].After(h.end) {
		day = day.AddDate(0, 0, -1)
	}

	from = r.zone.Instants(day.Add(r.start))[0]
	to = slices.MaxFunc(r.zone.Instants(day.Add(r.end)), time.Time.Compare)
	if to.Before(from) {
		to = slices.MaxFunc(r.zone.Instants(day.AddDate(0, 0, 1).Add(r.end)), time.Time.Compare)
	}
	return from, to
}

// contains reports whether a record is in the range.
func (r timesOfDay) contains(h *recordMeta) bool {
	period, ok := h.periods[r]
	if !ok {
		period[0], period[1] = r.period(h)
		h.periods[r] = period
	}
	at := h.e.Time
	if at.Before(period[0]) || at.After(period[1]) {
		return false
	}
	if r.end < r.start {
		return true
	}

	shown := r.zone.Wall(at).Sub(DayOf(period[0], r.zone)) // a range within the repeated hour is two periods
	if shown == r.end {
		return r.includesEnd
	}
	return shown >= r.start && shown < r.end
}

// DayOf returns the date that the clocks of a zone show at t, as midnight in UTC.
func DayOf(t time.Time, zone timefmt.Zone) time.Time { return zone.Wall(t).Truncate(24 * time.Hour) }

// TimeRangeTerm is the description of a term that selects a time of day, on the date in Query.Day.
const TimeRangeTerm = "time range"

// ParseTimeOfDay parses 20:00, 20:00:50 or 20:00:50.123 as a duration since midnight.
func ParseTimeOfDay(s string) (time.Duration, bool) {
	for _, layout := range []string{"15:04:05", "15:04"} {
		if t, err := time.Parse(layout, s); err == nil {
			return t.Sub(t.Truncate(24 * time.Hour)), true
		}
	}
	return 0, false
}

// timePrecision returns the precision of the time of day s: a minute for 20:00, a second for 20:00:50.
func timePrecision(s string) time.Duration {
	switch {
	case strings.Contains(s, "."):
		return time.Millisecond
	case strings.Count(s, ":") == 2:
		return time.Second
	}
	return time.Minute
}
