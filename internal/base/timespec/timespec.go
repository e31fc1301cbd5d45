// Package timespec parses the times that a user types, in flags, filters and prompts.
package timespec

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"zlog/internal/base/timefmt"
)

// Spec is the value of a flag such as --since: an absolute time, a time of day, a named day, or a duration before
// the end of the logs. Only an absolute time can be resolved before the logs are read. The zero value means that no
// time was given.
type Spec struct {
	at          time.Time     // an absolute time, or a time of day on the zero date
	before      time.Duration // duration before the end of the logs
	isTimeOfDay bool          // at is a time of day
	isYearless  bool          // at is a date in the year 0
	day         int           // 1 for "today", 2 for "yesterday", 0 otherwise
	zone        timefmt.Zone  // whose clocks show at, and whose days count
}

// namedTimes are the keywords that journalctl accepts. They are relative to the end of the logs rather than the current
// time, so they also work for old logs.
var namedTimes = map[string]Spec{"now": {before: time.Nanosecond}, "today": {day: 1}, "yesterday": {day: 2}}

var timeLayouts = []string{
	time.RFC3339Nano, "2006-01-02T15:04:05", "2006-01-02 15:04:05", "2006-01-02 15:04:05Z07:00",
	"2006-01-02T15:04", "2006-01-02 15:04", "2006-01-02",
	"2006-01-02T15:04:05Z0700", "2 Jan 2006 15:04:05", "2 Jan 2006 15:04", "2 Jan 2006",
}

// yearlessLayouts are the dates in zlog's answers and in journalctl's output.
var yearlessLayouts = []string{"2 Jan 15:04:05", "2 Jan 15:04", "2 Jan", "Jan _2 15:04:05", "Jan _2 15:04"}

// Parse parses an RFC 3339 time, a date with an optional time (in zone unless it states its own), a time of day, or
// a duration before the end of the logs. It also accepts journalctl's forms: "yesterday", "2 hours ago", "-2h" and
// "@1763840000", and every time that zlog prints, such as "13 Jun 13:45", "≥09:12:40" and the uptime "+2m5s".
func Parse(s string, zone timefmt.Zone) (Spec, error) {
	if s == "" {
		return Spec{}, nil
	}

	s, zone = cutZone(strings.TrimSuffix(strings.TrimPrefix(s, "≥"), timefmt.Assumed), zone)
	if uptime, err := time.ParseDuration(s); err == nil && s[0] == '+' {
		return At(time.Unix(0, 0).UTC().Add(uptime)), nil
	}

	for _, layout := range yearlessLayouts {
		if t, err := time.Parse(layout, s); err == nil {
			return Spec{at: t, isYearless: true, zone: zone}, nil
		}
	}

	if named, ok := namedTimes[s]; ok {
		if named.day > 0 {
			named.zone = zone
		}
		return named, nil
	}
	if d, err := parseAgo(s); err == nil && d > 0 {
		return Spec{before: d}, nil
	}

	for _, layout := range timeLayouts {
		if t, err := time.Parse(layout, s); err == nil && strings.Contains(layout, "Z07") {
			return Spec{at: t}, nil
		} else if err == nil {
			return Spec{at: t, zone: zone}, nil
		}
	}
	for _, layout := range []string{"15:04:05", "15:04"} {
		if t, err := time.Parse(layout, s); err == nil {
			return Spec{at: t, isTimeOfDay: true, zone: zone}, nil
		}
	}

	if n, err := strconv.ParseInt(strings.TrimPrefix(s, "@"), 10, 64); err == nil && s[0] == '@' {
		return Spec{at: time.Unix(n, 0).UTC()}, nil
	}

	return Spec{}, fmt.Errorf("%q: want a time such as 2026-11-22T19:32:20Z, a time of day such as 19:32:20, "+
		"or a duration before the end of the logs such as 10m", s)
}

// cutZone removes the label of a zone from the end of s, and returns the zone of the rest. An abbreviation is
// ambiguous, so it counts only if it is that of the given zone.
func cutZone(s string, zone timefmt.Zone) (string, timefmt.Zone) {
	space := strings.LastIndexByte(s, ' ')
	if space < 0 {
		return s, zone
	}

	label := s[space+1:]
	if strings.HasPrefix(label, "UTC") {
		if stated, err := timefmt.ParseZone(label); err == nil {
			return s[:space], stated
		}
	} else if stated, ok := zone.Abbreviated(label); ok {
		return s[:space], stated
	}
	return s, zone
}

// timeUnits are journalctl's names for units of time. Abbreviations such as "2h" are left to parseDuration.
var timeUnits = map[string]time.Duration{
	"second": time.Second, "sec": time.Second, "minute": time.Minute, "min": time.Minute,
	"hour": time.Hour, "hr": time.Hour, "day": 24 * time.Hour, "week": 7 * 24 * time.Hour,
}

// parseAgo parses a duration into the past, such as "2h", "-2h", "2h ago" or "1 day 2 hours ago".
func parseAgo(s string) (time.Duration, error) {
	s = strings.TrimPrefix(strings.TrimSpace(strings.TrimSuffix(s, "ago")), "-")

	sum := time.Duration(0)
	parts := strings.Fields(s)
	for i := 0; i < len(parts); i++ {
		d, err := parseDuration(parts[i])
		if n, bad := strconv.ParseUint(parts[i], 10, 16); bad == nil && i+1 < len(parts) {
			i++
			unit := timeUnits[strings.TrimSuffix(parts[i], "s")]
			d, err = time.Duration(n)*unit, nil
			if unit == 0 {
				return 0, fmt.Errorf("%q is not a unit of time", parts[i])
			}
		}
		if err != nil {
			return 0, err
		}
		sum += d
	}
	return sum, nil
}

// parseDuration is like time.ParseDuration, but also accepts whole days and weeks, such as "7d" and "2w".
func parseDuration(s string) (time.Duration, error) {
	for unit, hours := range map[string]int{"d": 24, "w": 7 * 24} {
		if n, ok := strings.CutSuffix(s, unit); ok {
			days, err := strconv.ParseUint(n, 10, 12)
			return time.Duration(days) * time.Duration(hours) * time.Hour, err
		}
	}
	return time.ParseDuration(s)
}

// ParseAbsolute is like Parse, but accepts only absolute times. It returns the zero time for "".
func ParseAbsolute(s string) (time.Time, error) {
	w, err := Parse(s, timefmt.UTC)
	if err == nil && !w.IsAbsolute() {
		err = fmt.Errorf("%q: want a date and a time", s)
	}
	return w.Resolve(time.Time{}, time.Time{}), err
}

// IsAbsolute reports whether the time can be resolved without reading the logs.
func (s Spec) IsAbsolute() bool {
	return s.before == 0 && !s.isTimeOfDay && !s.isYearless && s.day == 0
}

// DependsOnZone reports whether the same text would be another time without --tz.
func (s Spec) DependsOnZone() bool { return s.zone != timefmt.UTC }

// Resolve returns the absolute time for logs that cover begin to end. A time of day resolves to its last occurrence
// within the logs or, if there is none, to the day on which they end.
func (s Spec) Resolve(begin, end time.Time) time.Time {
	if s.before > 0 {
		return end.Add(-s.before)
	}

	instants := s.zone.Instants(s.resolveWall(s.zone.Wall(begin), s.zone.Wall(end)))
	if instants[0].Before(begin) { // the logs begin after the clocks were set back
		return instants[len(instants)-1]
	}
	return instants[0]
}

// resolveWall is Resolve for times as the clocks of the zone show them.
func (s Spec) resolveWall(begin, end time.Time) time.Time {
	switch {
	case s.day > 0:
		y, m, d := end.UTC().Date()
		return time.Date(y, m, d-s.day+1, 0, 0, 0, 0, time.UTC)
	case s.isYearless: // within the logs, or else as close to their end as possible
		at := s.at.AddDate(end.Year()+1, 0, 0)
		for at.After(end.AddDate(0, 6, 0)) || at.After(end) && !at.AddDate(-1, 0, 0).Before(begin) {
			at = s.at.AddDate(at.Year()-1, 0, 0)
		}
		return at
	case !s.isTimeOfDay:
		return s.at
	}

	at := s.wallOn(end)
	if before := at.AddDate(0, 0, -1); at.After(end) && !before.Before(begin) {
		return before
	}
	return at
}

// wallOn returns a time of day on the date of day. Both are as the clocks of the zone show them.
func (s Spec) wallOn(day time.Time) time.Time {
	y, m, d := day.UTC().Date()
	return time.Date(y, m, d, s.at.Hour(), s.at.Minute(), s.at.Second(), s.at.Nanosecond(), time.UTC)
}

// At returns a Spec for the absolute time t.
func At(t time.Time) Spec { return Spec{at: t} }

// Wall returns a Spec for the time at which the clocks of a zone show wall; see timefmt.Zone.Wall.
func Wall(wall time.Time, zone timefmt.Zone) Spec { return Spec{at: wall, zone: zone} }
