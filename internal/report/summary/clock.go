package summary

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/textutil"
)

// Clock formats times in UTC as briefly as one result allows.
type Clock struct {
	Days  bool // the result spans several days, so times include the day
	Years bool // the result spans several years, so dates include the year

	year   int  // of the logs
	uptime bool // every time without a date counts from the start of a process
}

// HasDate reports whether t has a real date. Times that count from midnight or from process start fall in 1970.
func HasDate(t diagnosis.Time) bool { return t.UTC().Year() > 1970 }

// ClockOf returns the Clock that formats the times in r. It looks beyond the first and last time of each source,
// because a host that boots in 1970 may set its clock in the middle of a log.
func ClockOf(r *diagnosis.Result) Clock {
	days, years := map[string]bool{}, map[int]bool{}
	add := func(ts ...diagnosis.Time) {
		for _, t := range ts {
			if HasDate(t) {
				days[t.UTC().Format(time.DateOnly)], years[t.UTC().Year()] = true, true
			}
		}
	}
	uptime := slices.ContainsFunc(r.Sources, func(s diagnosis.Source) bool { return s.Uptime })
	for i := range r.Sources {
		s := &r.Sources[i]
		add(s.First, s.Last)
		uptime = uptime && (s.Uptime || s.First.IsZero() || HasDate(s.First))
	}
	for i := range r.Events {
		add(r.Events[i].Time)
	}
	for i := range r.Diagnoses {
		d := &r.Diagnoses[i]
		add(d.First, d.Last, d.From, d.Until)
	}
	return Clock{Days: len(days) > 1, Years: len(years) > 1, year: r.End().UTC().Year(), uptime: uptime}
}

// Date formats the day of t, or returns "" if t has no date.
func (c Clock) Date(t diagnosis.Time) string {
	switch {
	case !HasDate(t):
		return ""
	case c.Years:
		return t.UTC().Format("2 Jan 2006")
	}
	return t.UTC().Format("2 Jan")
}

// At formats t to the second, as "+2m5s" if it counts from the start of a process, or returns "" for the zero time.
func (c Clock) At(t diagnosis.Time) string {
	if t.IsZero() {
		return ""
	}
	if uptime := t.Sub(time.Unix(0, 0)); uptime >= 0 && (uptime < time.Hour || c.uptime && !HasDate(t)) {
		return "+" + uptime.Truncate(time.Second).String()
	}
	at := t.UTC().Format(time.TimeOnly)
	if c.Days && HasDate(t) {
		return c.Date(t) + " " + at
	}
	return at
}

// dateTime formats t with its day, even if the result covers only one.
func (c Clock) dateTime(t diagnosis.Time) string {
	c.Days = true
	return c.At(t)
}

// dayOrTime formats the day of t, or its time of day if the result covers only one day.
func (c Clock) dayOrTime(t diagnosis.Time) string {
	if c.Days && HasDate(t) {
		return c.Date(t)
	}
	return c.At(t)
}

// timestampOrQuote matches an RFC 3339 timestamp, or a quotation, in which timestamps must stay as logged.
var timestampOrQuote = regexp.MustCompile("`[^`]*`|\"[^\"]*\"|" +
	`\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)?`)

// rewriteTimestamps reformats the RFC 3339 timestamps in a sentence like all other times.
func (c Clock) rewriteTimestamps(text string) string {
	return timestampOrQuote.ReplaceAllStringFunc(text, func(s string) string {
		for _, layout := range []string{time.RFC3339, "2006-01-02 15:04:05Z07:00", "2006-01-02T15:04:05",
			time.DateTime} {
			if t, err := time.Parse(layout, s); err == nil {
				clock := c
				clock.Years = c.Years || c.year != t.Year()
				return clock.dateTime(diagnosis.Time{Time: t})
			}
		}
		return s
	})
}

// startOf returns when the problem started. Its evidence may begin earlier.
func startOf(d *diagnosis.Diagnosis) diagnosis.Time {
	if d.From.IsZero() {
		return d.First
	}
	return d.From
}

// When describes the status and time of d, such as "ongoing since 22 Nov 19:32:20".
func (c Clock) When(d *diagnosis.Diagnosis) string {
	start := startOf(d)
	from := c.dateTime(start)
	until := func(end diagnosis.Time) string {
		if to := c.dateTime(end); to != from && end.After(start.Time) {
			if strings.HasPrefix(from, "+") && !HasDate(end) { // an uptime of over an hour looks like a time of day
				to = "+" + end.Sub(time.Unix(0, 0)).Truncate(time.Second).String()
			}
			return from + " to " + strings.TrimPrefix(to, c.Date(start)+" ")
		}
		return from
	}
	switch {
	case d.Status == diagnosis.Resolved && len(d.Occurrences) > 1:
		return fmt.Sprintf("resolved · %d times, last %s", len(d.Occurrences), until(d.Until))
	case d.Status == diagnosis.Resolved:
		return join(" · ", "resolved", until(d.Until))
	case from == "+0s" && until(d.Last) == from && (d.Status != diagnosis.Ongoing || d.SeenOnce()):
		return "seen at startup"
	case d.SeenOnce():
		return join(", ", "seen once", from)
	case from == "" && d.Count > 1:
		return "seen " + textutil.Count(d.Count, "time", "times")
	case from == "":
		return ""
	case d.Stale:
		return "last seen " + c.dateTime(d.Last)
	case d.Status == diagnosis.Ongoing && !HasDate(start) && start.Sub(time.Unix(0, 0)) < time.Minute:
		return "ongoing since startup" // this clock counts from the start of the process
	case d.Status == diagnosis.Ongoing:
		return "ongoing since " + from
	}
	return "seen " + until(d.Last)
}

// requestedSpan returns the time span of the logs within --since and --until, and whether those flags clipped it.
func requestedSpan(r *diagnosis.Result) (from, to diagnosis.Time, clipped bool) {
	for i := range r.Sources {
		s := &r.Sources[i]
		if HasDate(s.First) && (from.IsZero() || s.First.Before(from.Time)) {
			from = s.First
		}
		if s.Last.After(to.Time) {
			to = s.Last
		}
	}
	if from.IsZero() {
		return from, to, false
	}
	if r.Filters.Since.After(from.Time) {
		from, clipped = r.Filters.Since, true
	}
	if !r.Filters.Until.IsZero() && r.Filters.Until.Before(to.Time) {
		to, clipped = r.Filters.Until, true
	}
	return from, to, clipped
}

// logSpan formats the time span of the logs within --since and --until to the minute, or returns "" if the logs have no
// dates.
func (c Clock) logSpan(r *diagnosis.Result) string {
	from, to, _ := requestedSpan(r)
	if from.IsZero() {
		return ""
	}
	first, last := c.Date(from)+from.UTC().Format(" 15:04"), c.Date(to)+to.UTC().Format(" 15:04")
	if first == last {
		return first
	}
	return first + " to " + strings.TrimPrefix(last, c.Date(from)+" ")
}
