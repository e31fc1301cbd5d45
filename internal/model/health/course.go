package health

import (
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/subject"
)

// A Course is how a finding went: when it occurred, and whether it is over. Its fields are those of a Diagnosis. Only
// this package sets its status.
type Course struct {
	status      diagnosis.Status
	From, Until diagnosis.Time
	Occurrences []diagnosis.Occurrence
	stale       bool
	Silence     diagnosis.Silence
	Pattern     diagnosis.Pattern
}

// relapseWindow is how soon a failure must return after a recovery to count as the same occurrence. A process in a
// restart loop is briefly healthy after every start.
const relapseWindow = 5 * time.Minute

// staleAfter is how long a log must continue without a failure before that is no longer a current problem.
const staleAfter = day

// maxBriefPerDay is how many brief occurrences in a day are not yet a problem.
const maxBriefPerDay = 4

// Undated returns the course of a finding whose lines show neither a time nor a recovery.
func Undated() Course { return Course{status: diagnosis.UnknownStatus} }

// Counted returns the course of a message whose lines were only counted, in a log that ends at end. lines is a period
// in which it repeated. If that is a new problem, it is ongoing until three lines are overdue, and over after ten.
func Counted(lines event.Run, isProblem bool, end time.Time) Course {
	const overdueLines = 3
	if lines.From.IsZero() {
		return Undated()
	}

	e := Outage{From: lines.From, Last: lines.Last, End: Unobserved}
	switch quiet := end.Sub(e.Last); {
	case !isProblem:
	case quiet <= max(event.Nearby, overdueLines*lines.Interval()):
		e.End = Open
	case quiet > max(RetryGap, missedTurns*lines.Interval()):
		e.End = Silence
		e.Until = e.Last
	}

	var c Course
	c.SetOutages([]Outage{e})
	return c
}

// Explained returns the course of a failed check that explains c. The check fails now, so it has no end.
func (c *Course) Explained() Course {
	return Course{status: c.status, From: c.From, Occurrences: slices.Clone(c.Occurrences)}
}

// Status returns whether c is over.
func (c *Course) Status() diagnosis.Status { return c.status }

// IsStale reports whether the status of c is unknown, and the logs have gone on for a day without it.
func (c *Course) IsStale() bool { return c.stale }

// HasCeased reports whether c is resolved or has lapsed.
func (c *Course) HasCeased() bool {
	return c.status == diagnosis.Resolved || c.Silence == diagnosis.Lapsed
}

// Past reports whether c has ceased or is stale.
func (c *Course) Past() bool { return c.HasCeased() || c.stale }

// Duration returns the total time that the occurrences cover.
func (c *Course) Duration() time.Duration { return diagnosis.TotalDuration(c.Occurrences) }

// IsBrief reports whether every occurrence of c recovered within a limit, and no day had more than a few. tooSoon is
// set instead if that holds so far, but the logs, which end at end, are too short to show it.
func (c *Course) IsBrief(limit time.Duration, end time.Time) (brief, tooSoon bool) {
	for i, o := range c.Occurrences {
		until := o.End()
		if o.Status != diagnosis.Resolved {
			until = end
		}
		isFrequent := i >= maxBriefPerDay && o.From.Sub(c.Occurrences[i-maxBriefPerDay].From.Time) < day
		if until.Sub(o.From.Time) > limit || isFrequent {
			return false, false
		}
	}

	tooSoon = c.status != diagnosis.Resolved || end.Sub(c.Until.Time) < event.Settled
	return !tooSoon, tooSoon
}

// Age marks c as stale if nothing shows a recovery, but the log of each of its lines continues for a day without it.
func (c *Course) Age(lines []*event.Match, endOf func(node string) time.Time) {
	c.stale = c.status == diagnosis.UnknownStatus && !slices.ContainsFunc(lines,
		func(m *event.Match) bool { return m.At.IsZero() || endOf(m.Node).Sub(m.LastAt) < staleAfter })
}

// SetOutages sets c's occurrences, status and times from the outages at each place (a node, or a subject on a node).
// Each place's outages must be in order. Those that overlap are merged. The status is the worst final status of any
// place; From and Until are those of the last occurrence with that status.
func (c *Course) SetOutages(places ...[]Outage) {
	c.setOccurrences(relapseWindow, generic.Map(places, occurrencesOf)...)
}

// SetExactOutages is SetOutages for outages with proven recoveries. It merges only those that overlap.
func (c *Course) SetExactOutages(all []Outage) { c.setOccurrences(0, occurrencesOf(all)) }

func occurrencesOf(all []Outage) []diagnosis.Occurrence {
	return generic.Map(all, func(e Outage) diagnosis.Occurrence { return e.Occurrence() })
}

func (c *Course) setOccurrences(window time.Duration, places ...[]diagnosis.Occurrence) {
	c.Occurrences = nil
	c.status = diagnosis.UnknownStatus
	all := slices.Concat(places...)
	if len(all) == 0 {
		return
	}

	slices.SortStableFunc(all, func(a, b diagnosis.Occurrence) int { return a.From.Compare(b.From.Time) })
	for _, o := range all {
		if n := len(c.Occurrences); n > 0 && c.Occurrences[n-1].Overlaps(o.From.Add(-window), o.From.Time) {
			extend(&c.Occurrences[n-1], o)
			continue
		}
		c.Occurrences = append(c.Occurrences, o)
	}

	status := diagnosis.Resolved
	for _, place := range places {
		if n := len(place); n > 0 {
			status = worseStatus(status, place[n-1].Status)
		}
	}
	c.status = status

	last := c.Occurrences[len(c.Occurrences)-1]
	for _, o := range c.Occurrences {
		if o.Status == status {
			last = o
		}
	}
	c.From = last.From
	c.Until = last.Until
	c.status = last.Status
}

// LastSeenIn makes the last of some lines in each occurrence its last failure. Unless mayShorten is set, it only
// prolongs the occurrences that have not ended. The lines must be in order.
func (c *Course) LastSeenIn(lines []*event.Match, mayShorten bool) {
	for i := len(c.Occurrences) - 1; i >= 0; i-- {
		o := &c.Occurrences[i]
		var last time.Time
		for n := len(lines) - 1; n >= 0 && o.From.Sub(lines[n].At) <= event.Nearby; n-- {
			last = event.Later(last, lines[n].LastAt)
			lines = lines[:n]
		}

		prolongs := last.After(o.Last.Time) && o.Status != diagnosis.Resolved
		shortens := last.Before(o.Last.Time) && !last.Before(o.From.Time)
		if prolongs || shortens && mayShorten {
			o.Last.Time = last
		}
	}
}

// Settle adds what is known beyond the lines of c, such as a later run of its command: a sign for each of its subjects,
// of which the worst counts. The zero Sign means that the input cannot show how a subject is now.
func (c *Course) Settle(signs ...subject.Sign) {
	whole := diagnosis.Occurrence{Status: c.status}
	sign := slices.MaxFunc(signs, func(a, b subject.Sign) int {
		return CompareStatus(Settled(whole, a).Status, Settled(whole, b).Status)
	})

	c.status = Settled(whole, sign).Status
	c.Occurrences = slices.Clone(c.Occurrences)
	for i := range slices.Backward(c.Occurrences) {
		c.Occurrences[i] = Settled(c.Occurrences[i], sign)
		sign.At = time.Time{} // it dates only the end of the last
	}
	if n := len(c.Occurrences); n > 0 && c.status == diagnosis.Resolved {
		c.From, c.Until = c.Occurrences[n-1].From, c.Occurrences[n-1].Until
	}
}

// extend extends o with p, which starts no earlier.
func extend(o *diagnosis.Occurrence, p diagnosis.Occurrence) {
	if p.Last.After(o.Last.Time) {
		o.Last, o.FellSilent = p.Last, p.FellSilent
	}
	o.Status = worseStatus(o.Status, p.Status)
	if o.Status != diagnosis.Resolved {
		o.Until = diagnosis.Time{}
	} else if p.Until.After(o.Until.Time) {
		o.Until = p.Until
	}
}

// CompareStatus orders statuses from the least serious to the most.
func CompareStatus(a, b diagnosis.Status) int {
	order := []diagnosis.Status{diagnosis.Resolved, diagnosis.UnknownStatus, diagnosis.Ongoing}
	return slices.Index(order, a) - slices.Index(order, b)
}

func worseStatus(a, b diagnosis.Status) diagnosis.Status {
	return slices.MaxFunc([]diagnosis.Status{a, b}, CompareStatus)
}
