// Package timefmt formats times for people, in UTC or in the zone of --tz.
//
// The decisions know no zone. They write UTC into their sentences, and a view converts those with Zone.Convert.
package timefmt

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// The layouts of times for people.
const (
	Minute     = "15:04"
	Second     = "15:04:05"
	Milli      = "15:04:05.000"
	Day        = "2 Jan"
	DayYear    = "2 Jan 2006"
	DayMinute  = Day + " " + Minute
	DaySecond  = Day + " " + Second
	Date       = "2006-01-02"
	DateMinute = Date + " " + Minute
	DateSecond = Date + " " + Second
	DateMilli  = Date + " " + Milli
)

// Assumed follows the name of a zone if no log states the one that its times are in.
const Assumed = " (assumed)"

const day = 24 * time.Hour

// HasDate reports whether t has a real date. Some logs only count seconds since midnight or since startup, and their
// times fall in 1970. Those are in no zone, and are never converted.
func HasDate(t time.Time) bool { return t.UTC().Year() > 1970 }

// A Zone is a time zone in which times are shown and typed. The zero value is UTC.
type Zone struct {
	name     string
	location *time.Location // nil for UTC
}

// UTC is the zone of the decisions, of stored files and of output for programs.
var UTC Zone

// offsetPattern matches +05:30, -0800 and UTC+2.
var offsetPattern = regexp.MustCompile(`^(?i:UTC|GMT)?([+-])([01]?\d|2[0-3])(?::?([0-5]\d))?$`)

var errUnknownZone = errors.New("want a zone such as Europe/Berlin, a UTC offset such as +01:00, or local")

// ParseZone returns the zone with a name or a UTC offset. The name "local" stands for the zone of this host.
func ParseZone(name string) (Zone, error) {
	if m := offsetPattern.FindStringSubmatch(name); m != nil {
		hours, _ := strconv.Atoi(m[1] + m[2])
		minutes, _ := strconv.Atoi(m[1] + "0" + m[3])
		if hours == 0 && minutes == 0 {
			return UTC, nil
		}
		return Zone{name, time.FixedZone(name, hours*3600+minutes*60)}, nil
	}

	switch strings.ToLower(name) {
	case "", "utc", "z":
		return UTC, nil
	case "local":
		return Zone{name, time.Local}, nil
	}
	location, err := time.LoadLocation(name)
	if err != nil {
		return UTC, errUnknownZone
	}
	return Zone{name, location}, nil
}

// String returns the text that z was parsed from, or "" for UTC.
func (z Zone) String() string { return z.name }

// Location returns the rules of z.
func (z Zone) Location() *time.Location {
	if z.location == nil {
		return time.UTC
	}
	return z.location
}

func (z Zone) in(t time.Time) time.Time {
	if z.location == nil || !HasDate(t) {
		return t.UTC()
	}
	return t.In(z.location)
}

// Format formats t in z.
func (z Zone) Format(t time.Time, layout string) string { return z.in(t).Format(layout) }

// Timestamp formats t with its date, if it has one, and then with a layout for the time of day.
func (z Zone) Timestamp(t time.Time, layout string) string {
	if HasDate(t) {
		layout = Date + " " + layout
	}
	return z.Format(t, layout)
}

// Labeled formats t to the minute, with its date and the name of z.
func (z Zone) Labeled(t time.Time) string { return z.Format(t, DateMinute) + " " + z.Label(t) }

// SameDay reports whether two times have the same date in z.
func (z Zone) SameDay(a, b time.Time) bool {
	return z.Wall(a).Truncate(day).Equal(z.Wall(b).Truncate(day))
}

// Label names z as it is at some times: "UTC", "UTC+05:30", "CET", or "CEST/CET" if the clocks changed between them.
func (z Zone) Label(times ...time.Time) string {
	var labels []string
	for _, t := range times {
		local := z.in(t)
		label, _ := local.Zone()
		if !abbreviation.MatchString(label) {
			label = "UTC" + local.Format("-07:00")
		}
		if !slices.Contains(labels, label) {
			labels = append(labels, label)
		}
	}
	return strings.Join(labels, "/")
}

// Abbreviated returns the offset that an abbreviation such as CEST stands for in z, and reports whether z has it.
func (z Zone) Abbreviated(label string) (Zone, bool) {
	someDay := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC) // the abbreviation decides, not the season
	t, err := time.ParseInLocation(Date+" MST", someDay.Format(Date)+" "+label, z.Location())
	if err != nil || z.location == nil || t.Location() != z.location {
		return z, false
	}
	return Zone{label, time.FixedZone(label, int(someDay.Sub(t).Seconds()))}, true
}

var abbreviation = regexp.MustCompile(`^[A-Za-z]+$`)

// Wall returns what the clocks of z show at t, as a time in UTC.
func (z Zone) Wall(t time.Time) time.Time {
	_, east := z.in(t).Zone()
	return t.UTC().Add(time.Duration(east) * time.Second)
}

// Instants is the inverse of Wall. It returns two times, in order, if the clocks were set back across wall. If they
// skipped it, it returns the time at which they would have shown it.
func (z Zone) Instants(wall time.Time) []time.Time {
	byOffsetAt := func(t time.Time) time.Time { return wall.Add(t.Sub(z.Wall(t))) }
	first, second := byOffsetAt(wall.Add(-day)), byOffsetAt(wall.Add(day))
	switch {
	case first.Equal(second) || !z.Wall(second).Equal(wall):
		return []time.Time{first}
	case !z.Wall(first).Equal(wall):
		return []time.Time{second}
	}
	return []time.Time{first, second}
}

// Floor returns the start of the period that contains t. Periods begin at round times on the clocks of z.
func (z Zone) Floor(t time.Time, period time.Duration) time.Time {
	starts := z.Instants(z.Wall(t).Truncate(period))
	if last := starts[len(starts)-1]; !last.After(t) {
		return last
	}
	return starts[0]
}

// Next returns the start of the period after the one that begins at start.
func (z Zone) Next(start time.Time, period time.Duration) time.Time {
	for end := start.Add(period); ; end = end.Add(time.Hour) { // a day can have 25 hours
		if next := z.Floor(end, period); next.After(start) {
			return next
		}
	}
}

// Range formats a period to the second, with the name of z.
func (z Zone) Range(from, to time.Time) string {
	end := z.Timestamp(to, Second)
	if z.SameDay(from, to) {
		end = z.Format(to, Second)
	}
	return fmt.Sprintf("%s to %s %s", z.Timestamp(from, Second), end, z.Label(from, to))
}
