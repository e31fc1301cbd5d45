package summary

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// Clock formats times as briefly as one result allows.
type Clock struct {
	Days  bool // the result spans several days, so times include the day
	Years bool // the result spans several years, so dates include the year
	Zone  timefmt.Zone

	year   int  // of the logs
	uptime bool // every time without a date counts from the start of a process
}

// HasDate reports whether t has a real date. Times that count from midnight or from process start fall in 1970.
func HasDate(t diagnosis.Time) bool { return event.HasDate(t.Time) }

// ClockOf returns the Clock that formats the times in r. It looks beyond the first and last time of each source,
// because a host that boots in 1970 may set its clock in the middle of a log.
func ClockOf(r *diagnosis.Result) Clock {
	days, years := map[string]bool{}, map[int]bool{}
	add := func(ts ...diagnosis.Time) {
		for _, t := range ts {
			if HasDate(t) {
				days[r.Zone.Format(t.Time, timefmt.Date)] = true
				years[r.Zone.Wall(t.Time).Year()] = true
			}
		}
	}

	uptime := slices.ContainsFunc(r.Sources, func(s diagnosis.Source) bool { return s.Uptime })
	clocks := sourceClocksOf(r)
	for i := range r.Sources {
		s := &r.Sources[i]
		add(clocks.span(s))
		if isUndated := !s.First.IsZero() && !HasDate(s.First); isUndated && !s.Uptime {
			uptime = false // a time without a date may be this source's time of day
		}
	}

	for i := range r.Events {
		add(r.Events[i].Time)
	}
	for i := range r.Diagnoses {
		d := &r.Diagnoses[i]
		add(d.First, d.Last, d.From, d.Until)
	}

	return Clock{
		Days: len(days) > 1, Years: len(years) > 1, Zone: r.Zone, year: r.Zone.Wall(r.End()).Year(), uptime: uptime,
	}
}

// Date formats the day of t, or returns "" if t has no date.
func (c Clock) Date(t diagnosis.Time) string {
	switch {
	case !HasDate(t):
		return ""
	case c.Years:
		return c.Zone.Format(t.Time, timefmt.DayYear)
	}
	return c.Zone.Format(t.Time, timefmt.Day)
}

// At formats t to the second, as "+2m5s" if it counts from the start of a process, or returns "" for the zero time.
func (c Clock) At(t diagnosis.Time) string {
	if t.IsZero() {
		return ""
	}

	uptime := t.Sub(time.Unix(0, 0))
	countsFromStart := uptime < time.Hour || (c.uptime && !HasDate(t))
	if uptime >= 0 && countsFromStart {
		return "+" + uptime.Truncate(time.Second).String()
	}

	at := c.Zone.Format(t.Time, timefmt.Second)
	if c.Days && HasDate(t) {
		return c.Date(t) + " " + at
	}
	return at
}

// lastRepeat says when the last of the lines that e stands for was logged, as " through 21:12:35". It returns "" if
// that is unknown or in the same second as the first.
func (c Clock) lastRepeat(e *diagnosis.Evidence) string {
	if e.Count < 2 || e.Untimed || !e.Last.After(e.Time.Time) || c.At(e.Last) == c.At(e.Time) {
		return ""
	}
	c.Days = c.Date(e.Last) != c.Date(e.Time)
	return " through " + c.At(e.Last)
}

// asLogged gives the original time of a line that was corrected, as " (logged as 09:22:20)", or else returns "".
func (c Clock) asLogged(l *EvidenceLine) string {
	if l.Logged.IsZero() || l.Untimed {
		return ""
	}
	shownDay := c.Date(l.Time)
	c.Zone = timefmt.UTC // it is what the reader finds in the log
	c.Days = c.Date(l.Logged) != shownDay
	return " (logged as " + c.At(l.Logged) + ")"
}

// DayAndMinute formats t, which must have a date, to the minute.
func (c Clock) DayAndMinute(t diagnosis.Time) string {
	return c.Date(t) + " " + c.Zone.Format(t.Time, timefmt.Minute)
}

// dateTime formats t with its day, even if the result covers only one.
func (c Clock) dateTime(t diagnosis.Time) string {
	c.Days = true
	return c.At(t)
}

// daysOrTime formats the day on which d started, or its first and last day if it recurred. If the result
// covers only one day, it formats the time of the reported start.
func (c Clock) daysOrTime(d *diagnosis.Diagnosis) string {
	start := startOf(d)
	if !c.Days || !HasDate(start) {
		return c.At(start)
	}
	if len(d.Occurrences) < 2 || !HasDate(d.Occurrences[0].From) {
		return c.Date(start)
	}

	first, last := c.Date(d.Occurrences[0].From), c.Date(d.Occurrences[len(d.Occurrences)-1].Last)
	day, month, _ := strings.Cut(first, " ")
	switch {
	case first == last:
		return first
	case strings.HasSuffix(last, " "+month):
		return day + "–" + last
	}
	return first + "–" + last
}

// ownStart says since when d has been going on. It returns "" if d recurs, has a time in its title, or began together
// with lead.
func (c Clock) ownStart(d, lead *diagnosis.Diagnosis) string {
	if len(d.Occurrences) > 1 || d.HeadlineHasTime {
		return ""
	}

	start := startOf(d)
	if !HasDate(start) || start.Sub(startOf(lead).Time).Abs() <= leadUp {
		return ""
	}

	if d.FromAtLeast {
		return "since at least " + c.At(start)
	}
	return "since " + c.At(start)
}

// maxListedOccurrences is how many occurrences of a finding are listed below its row.
const maxListedOccurrences = 6

// listOccurrences describes the latest occurrences of d. It returns nil if there is only one and its row has the time.
func (c Clock) listOccurrences(d *diagnosis.Diagnosis) (out []string) {
	if len(d.Occurrences) < 2 && (!c.Days || d.Status != diagnosis.Resolved) {
		return nil
	} else if len(d.Occurrences) < 2 {
		return []string{strings.TrimPrefix(c.When(d), "resolved · ")}
	}

	listed := d.Occurrences[max(0, len(d.Occurrences)-maxListedOccurrences):]
	if n := len(d.Occurrences) - len(listed); n > 0 {
		out = append(out, textutil.Count(n, "earlier occurrence", "earlier occurrences")+", then:")
	}

	for _, o := range listed {
		when := c.period(o.From, diagnosis.Time{Time: o.End()})
		if o.Status == diagnosis.Ongoing {
			when = "since " + c.dateTime(o.From)
		}
		out = append(out, join(": ", when, strings.TrimPrefix(o.Title, d.SharedTitle+": ")))
	}
	return out
}

// maxOccurrenceNotes is how many other occurrences of the leading finding an answer names.
const maxOccurrenceNotes = 2

// otherOccurrenceNotes names the latest other occurrences of d if its headline is not true of them, or if d is a
// relapse in a cluster, whose text is only about the present.
func (c Clock) otherOccurrenceNotes(d *diagnosis.Diagnosis) (out []string) {
	isRelapse := d.Members != nil && d.Status == diagnosis.Ongoing
	for _, o := range slices.Backward(d.Occurrences) {
		if o.From.Equal(d.From.Time) || len(out) == maxOccurrenceNotes {
			continue
		}
		if !d.PlacesDiffer {
			if isRelapse && o.Status == diagnosis.Resolved && o.Until.Before(d.From.Time) {
				out = append(out, "The same problem occurred earlier, from "+c.period(o.From, o.Until)+".")
			}
			continue
		}

		title := d.TitleOf(&o)
		if o.Title == "" && len(o.Nodes) > 0 {
			title += " (seen on " + textutil.AndAtMost(o.Nodes, 3, "others") + ")"
		}
		out = append(out, "Also at "+c.dateTime(o.From)+": "+EnsurePeriod(title))
	}
	return out
}

// period formats a start and, if it is later, an end.
func (c Clock) period(start, end diagnosis.Time) string {
	from, to := c.dateTime(start), c.dateTime(end)
	if to == from || !end.After(start.Time) {
		return from
	}

	if strings.HasPrefix(from, "+") && !HasDate(end) { // an uptime of over an hour looks like a time of day
		to = "+" + end.Sub(time.Unix(0, 0)).Truncate(time.Second).String()
	}
	return from + " to " + strings.TrimPrefix(to, c.Date(start)+" ")
}

// timestampOrQuote matches an RFC 3339 timestamp, or a quotation, in which timestamps must stay as logged.
var timestampOrQuote = regexp.MustCompile("`[^`]*`|\"[^\"]*\"|" +
	`\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)?`)

// RewriteTimestamps reformats the RFC 3339 timestamps in a sentence like all other times.
func (c Clock) RewriteTimestamps(text string) string {
	return timestampOrQuote.ReplaceAllStringFunc(text, func(s string) string {
		for _, layout := range []string{time.RFC3339, "2006-01-02 15:04:05Z07:00", "2006-01-02T15:04:05",
			time.DateTime} {
			if t, err := time.Parse(layout, s); err == nil {
				clock := c
				clock.Years = c.Years || c.year != c.Zone.Wall(t).Year()
				return clock.dateTime(diagnosis.Time{Time: t})
			}
		}
		return s
	})
}

// startOf returns when the problem started. Its evidence may begin earlier. If an open problem began with a line that
// has only an uptime, the first quoted line with a date stands for it.
func startOf(d *diagnosis.Diagnosis) diagnosis.Time {
	start := d.From
	if start.IsZero() {
		start = d.First
	}
	if start.IsZero() || HasDate(start) || d.Status == diagnosis.Resolved {
		return start
	}

	for _, e := range d.Evidence {
		if HasDate(e.Time) && (!HasDate(start) || e.Time.Before(start.Time)) {
			start = e.Time
		}
	}
	return start
}

// startsUntimed reports whether the start of d is only a lower bound, because its first line has no timestamp.
func startsUntimed(d *diagnosis.Diagnosis) bool {
	first := d.EvidenceAt(startOf(d))
	return first != nil && first.Untimed
}

// untimedNote explains the mark of Evidence.Qualify, if one of the findings has it.
func untimedNote(found []*diagnosis.Diagnosis) []string {
	for _, d := range found {
		if slices.ContainsFunc(d.Evidence, func(e diagnosis.Evidence) bool { return e.Untimed }) {
			return []string{"A time marked with ≥ is that of the previous line, because the quoted line has none."}
		}
	}
	return nil
}

// When describes the status and time of d, such as "ongoing since 22 Nov 19:32:20".
func (c Clock) When(d *diagnosis.Diagnosis) string {
	if d.Status == diagnosis.Resolved {
		return c.whenResolved(d)
	}

	start := startOf(d)
	from := c.dateTime(start)
	period := c.period(start, d.Last)
	onlyAtStartup := from == "+0s" && period == from
	switch {
	case onlyAtStartup && (d.Status != diagnosis.Ongoing || d.SeenOnce()):
		return "seen at startup"
	case d.SeenOnce() && startsUntimed(d):
		return "seen once, after " + from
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
	case d.Status == diagnosis.Ongoing && d.FromAtLeast:
		return "ongoing since at least " + from
	case d.Status == diagnosis.Ongoing:
		return "ongoing since " + from
	}
	if times := len(d.Occurrences); times > 1 && d.HasCeased() && d.SharedTitle == "" && !d.PlacesDiffer {
		return fmt.Sprintf("seen %d times, last %s", times, period)
	}
	return "seen " + period
}

// whenResolved describes the time of a resolved finding, such as "resolved · 22 Nov 19:34:45 to 19:35:31".
func (c Clock) whenResolved(d *diagnosis.Diagnosis) string {
	start := startOf(d)
	period := c.period(start, d.Until)
	times := len(d.Occurrences)
	occurrencesDiffer := d.SharedTitle != "" || d.PlacesDiffer
	switch {
	case times > 1 && occurrencesDiffer:
		// The title is about one occurrence, so a count beside it would claim its error or its place for all.
		return fmt.Sprintf("resolved · %s · one of %d occurrences, which differ", period, times)
	case times > 1:
		return fmt.Sprintf("resolved · %d times, last %s", times, period)
	case startsUntimed(d) && period != c.dateTime(start):
		return "resolved · between " + strings.Replace(period, " to ", " and ", 1)
	case d.FromAtLeast:
		return "resolved · since at least " + strings.Replace(period, " to ", ", until ", 1)
	}
	return join(" · ", "resolved", period)
}

// requestedSpan returns the time span of the logs within --since and --until, and whether those flags clipped it.
func requestedSpan(r *diagnosis.Result) (from, to diagnosis.Time, clipped bool) {
	clocks := sourceClocksOf(r)
	for i := range r.Sources {
		first, last := clocks.span(&r.Sources[i])
		if HasDate(first) && (from.IsZero() || first.Before(from.Time)) {
			from = first
		}
		if last.After(to.Time) {
			to = last
		}
	}
	if from.IsZero() {
		return from, to, false
	}

	if r.Filters.Since.After(from.Time) {
		from = r.Filters.Since
		clipped = true
	}
	if !r.Filters.Until.IsZero() && r.Filters.Until.Before(to.Time) {
		to = r.Filters.Until
		clipped = true
	}
	return from, to, clipped
}

// logSpan formats the time span of the logs within --since and --until to the minute, with its zone. It returns ""
// if the logs have no dates.
func (c Clock) logSpan(r *diagnosis.Result) string {
	from, to, _ := requestedSpan(r)
	if from.IsZero() {
		return ""
	}

	first, last := c.DayAndMinute(from), c.DayAndMinute(to)
	if first != last {
		first += " to " + strings.TrimPrefix(last, c.Date(from)+" ")
	}
	return join(" ", first, ZoneLabel(r))
}

// Timestamp formats t to the second, with its date if it has one.
func (c Clock) Timestamp(t diagnosis.Time) string {
	if t.IsZero() {
		return ""
	}
	return c.Zone.Timestamp(t.Time, timefmt.Second)
}

// LogEnd returns the last time in the logs, preferring times that have a date.
func LogEnd(r *diagnosis.Result) time.Time {
	_, end := LogTimeRange(r)
	return end
}

// LogTimeRange returns the first and last time in the logs, preferring times that have a date.
func LogTimeRange(r *diagnosis.Result) (begin, end time.Time) {
	dated := false
	for i := range r.Sources {
		dated = dated || HasDate(r.Sources[i].Last)
	}

	clocks := sourceClocksOf(r)
	for i := range r.Sources {
		first, last := clocks.span(&r.Sources[i])
		for _, t := range []diagnosis.Time{first, last} {
			if t.IsZero() || dated && !HasDate(t) {
				continue
			}
			if begin.IsZero() || t.Before(begin) {
				begin = t.Time
			}
			if t.After(end) {
				end = t.Time
			}
		}
	}
	return begin, end
}

// LogRange formats the time range of the logs, or returns "" if they have no timestamps.
func LogRange(r *diagnosis.Result) string {
	begin, end := LogTimeRange(r)
	if begin.IsZero() {
		return ""
	}
	return r.Zone.Range(begin, end) + ZoneDoubt(r, nil)
}
