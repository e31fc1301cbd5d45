package summary

import (
	"fmt"
	"regexp"
	"strings"
	"time"

	"zlog/internal/diagnosis"
)

// Clock writes times as shortly as they are clear in one result: with the day if the logs are of several days, with the year
// if they are of several years. All times are UTC.
type Clock struct{ Days, Years bool }

// Dated says whether a time has a date of its own. Logs that count from midnight or from the start of the process stand in
// 1970.
func Dated(t diagnosis.Time) bool { return t.UTC().Year() > 1970 }

// ClockOf looks at all times of a result. The ends of the sources do not tell it alone: a clock that begins in 1970 is set to
// the day in the middle of a log.
func ClockOf(r *diagnosis.Result) Clock {
	days, years := map[string]bool{}, map[int]bool{}
	see := func(ts ...diagnosis.Time) {
		for _, t := range ts {
			if !t.IsZero() && Dated(t) {
				days[t.UTC().Format(time.DateOnly)], years[t.UTC().Year()] = true, true
			}
		}
	}
	for i := range r.Sources {
		see(r.Sources[i].First, r.Sources[i].Last)
	}
	for i := range r.Story {
		see(r.Story[i].Time)
	}
	for i := range r.Diagnoses {
		d := &r.Diagnoses[i]
		see(d.First, d.Last, d.From, d.Until)
	}
	return Clock{len(days) > 1, len(years) > 1}
}

// Date writes the day of a time, "" if it has none.
func (c Clock) Date(t diagnosis.Time) string {
	switch {
	case t.IsZero() || !Dated(t):
		return ""
	case c.Years:
		return t.UTC().Format("2 Jan 2006")
	}
	return t.UTC().Format("2 Jan")
}

// At writes a time to the second, "" for none.
func (c Clock) At(t diagnosis.Time) string {
	if t.IsZero() {
		return ""
	}
	at := t.UTC().Format(time.TimeOnly)
	if c.Days && Dated(t) {
		return c.Date(t) + " " + at
	}
	return at
}

// stamps are times as machines write them.
var stamps = regexp.MustCompile(`\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)?`)

// plain writes the times in a text for people, as all others.
func plain(c Clock, text string) string {
	return stamps.ReplaceAllStringFunc(text, func(s string) string {
		for _, layout := range []string{"2006-01-02T15:04:05Z07:00", "2006-01-02 15:04:05Z07:00", "2006-01-02T15:04:05", time.DateTime} {
			if t, err := time.Parse(layout, s); err == nil {
				return c.full(diagnosis.Time{Time: t})
			}
		}
		return s
	})
}

// full writes a time with its day, for a headline.
func (c Clock) full(t diagnosis.Time) string {
	c.Days = true
	return c.At(t)
}

// day is for a row: the day, or the time if all is of one day.
func (c Clock) day(t diagnosis.Time) string {
	if c.Days && Dated(t) {
		return c.Date(t)
	}
	return c.At(t)
}

// begin is when a diagnosis's trouble began: its evidence may begin earlier.
func begin(d *diagnosis.Diagnosis) diagnosis.Time {
	if d.From.IsZero() {
		return d.First
	}
	return d.From
}

// When says since when something is wrong and whether it goes on; "" for what has no time.
func (c Clock) When(d *diagnosis.Diagnosis) string {
	from := c.full(begin(d))
	if at := begin(d); !at.IsZero() && !Dated(at) && at.Sub(time.Unix(0, 0)) < time.Minute { // such a clock counts from the start of its process
		from = "its start"
	}
	switch {
	case from == "":
		return ""
	case d.Status == diagnosis.Ongoing:
		return "since " + from + ", goes on"
	case d.Status == diagnosis.Over && !d.Until.IsZero():
		return from + ", over after " + lasted(d)
	}
	if last := c.full(d.Last); d.Last.Sub(begin(d).Time) >= time.Minute {
		return "since " + from + ", last seen " + strings.TrimPrefix(last, c.Date(begin(d))+" ")
	}
	return "since " + from
}

// lasted says how long something took that is over.
func lasted(d *diagnosis.Diagnosis) string { return Duration(d.Until.Sub(begin(d).Time)) }

// Duration writes a time span in at most two units: "49 s", "3 min 20 s", "2 days 4 h".
func Duration(d time.Duration) string {
	units := []struct {
		of   time.Duration
		name string
	}{{24 * time.Hour, "day"}, {time.Hour, "h"}, {time.Minute, "min"}, {time.Second, "s"}}
	if d < time.Second {
		return "less than 1 s"
	}
	for i, u := range units {
		if d < u.of {
			continue
		}
		n, rest := d/u.of, d%u.of
		out := fmt.Sprintf("%d %s", n, u.name)
		if u.name == "day" && n > 1 {
			out += "s"
		}
		if i+1 < len(units) && rest >= units[i+1].of && n < 10 {
			out += fmt.Sprintf(" %d %s", rest/units[i+1].of, units[i+1].name)
		}
		return out
	}
	return ""
}

// times lists when something happened: the first and the last ones if there are many.
func (c Clock) times(all []diagnosis.Occurrence) string {
	var out []string
	for _, o := range all {
		if s := c.day(o.From); len(out) == 0 || out[len(out)-1] != s {
			out = append(out, s)
		}
	}
	if len(out) > 4 {
		out = append(out[:1], append([]string{"…"}, out[len(out)-2:]...)...)
	}
	return fmt.Sprintf("%d times: %s", len(all), strings.Join(out, ", "))
}

// within gives from when to when the logs go, as far as that was asked for, and whether they go further.
func within(r *diagnosis.Result) (from, to diagnosis.Time, further bool) {
	for i := range r.Sources {
		s := &r.Sources[i]
		if !s.First.IsZero() && Dated(s.First) && (from.IsZero() || s.First.Before(from.Time)) {
			from = s.First
		}
		if s.Last.After(to.Time) {
			to = s.Last
		}
	}
	if from.IsZero() {
		return from, to, false
	}
	if r.Asked.Since.After(from.Time) {
		from, further = r.Asked.Since, true
	}
	if !r.Asked.Until.IsZero() && r.Asked.Until.Before(to.Time) {
		to, further = r.Asked.Until, true
	}
	return from, to, further
}

// span says from when to when that is, "" if the logs have no time.
func (c Clock) span(r *diagnosis.Result) string {
	from, to, _ := within(r)
	if from.IsZero() {
		return ""
	}
	day := "2 Jan"
	if c.Years {
		day = "2 Jan 2006"
	}
	first, last := from.UTC().Format(day+" 15:04"), to.UTC().Format(day+" 15:04")
	if first == last {
		return first
	}
	return first + " to " + strings.TrimPrefix(last, from.UTC().Format(day+" "))
}
