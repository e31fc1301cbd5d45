package diagnosis

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"zlog/internal/data/event"
)

// Overlapping returns the part of all that overlaps the closed interval [from, to]. The occurrences must be in order
// and disjoint.
func Overlapping(all []Occurrence, from, to time.Time) []Occurrence {
	end := sort.Search(len(all), func(i int) bool { return all[i].From.After(to) })
	first := end
	for first > 0 && all[first-1].Overlaps(from, to) {
		first--
	}
	return all[first:end]
}

// OccurrenceAt returns the occurrence of d that was in progress at a time, give or take a second, or nil.
func (d *Diagnosis) OccurrenceAt(at time.Time) *Occurrence {
	if all := Overlapping(d.Occurrences, at.Add(-time.Second), at.Add(time.Second)); len(all) > 0 && !at.IsZero() {
		return &all[0]
	}
	return nil
}

// TitleOfAll returns a title that is true of all occurrences of d.
func (d *Diagnosis) TitleOfAll() string { return cmp.Or(d.SharedTitle, d.Headline, d.Title) }

// TitleOf returns the title of one occurrence of d, without its status. The headline describes only the reported one.
func (d *Diagnosis) TitleOf(o *Occurrence) string {
	if d.Headline != "" && d.headlineDescribes(o) {
		return d.Headline
	}
	return cmp.Or(o.Title, d.Title)
}

// headlineDescribes reports whether the headline of d is about o, rather than another occurrence or a whole schedule.
func (d *Diagnosis) headlineDescribes(o *Occurrence) bool {
	if len(d.Occurrences) < 2 {
		return true
	}
	return o.From.Equal(d.From.Time) && !d.IsOnSchedule()
}

// EvidenceAt returns the first line of d's evidence that has a given time, or nil.
func (d *Diagnosis) EvidenceAt(t Time) *Evidence {
	if i := slices.IndexFunc(d.Evidence, func(e Evidence) bool { return e.Time.Equal(t.Time) }); i >= 0 {
		return &d.Evidence[i]
	}
	return nil
}

// EndsAtLastFailure reports whether no line shows the recovery from an occurrence of d. That is known only of a
// message; the last line of a diagnosis may be its recovery.
func (r *Result) EndsAtLastFailure(d *Diagnosis, o *Occurrence) bool {
	return o.Until.Equal(o.Last.Time) &&
		(d.Unmatched || slices.ContainsFunc(r.Signatures, func(s Signature) bool { return s.ID == d.ID }))
}

// End returns the time of the recovery or, if there is none, of the last line.
func (o *Occurrence) End() time.Time {
	if o.Until.After(o.Last.Time) {
		return o.Until.Time
	}
	return o.Last.Time
}

// EndedBefore reports whether a failure began too late after the repair of o to belong to it. A request may have been
// waiting since before the repair, but the exit of a process has not.
func (o *Occurrence) EndedBefore(began time.Time, isExit bool) bool {
	waiting := event.Nearby
	if isExit {
		waiting = event.Simultaneous
	}
	return o.Status == Resolved && began.Sub(o.End()) > waiting
}

// Overlaps reports whether o overlaps the closed interval [from, to]. An ongoing occurrence has no end.
func (o *Occurrence) Overlaps(from, to time.Time) bool {
	return !to.Before(o.From.Time) && (o.Status == Ongoing || !from.After(o.End()))
}

// AnyOverlaps reports whether one of the occurrences overlaps the closed interval [from, to]. It also returns true if
// there are none, since a problem without times may have been present at any time.
func AnyOverlaps(all []Occurrence, from, to time.Time) bool {
	return len(all) == 0 || slices.ContainsFunc(all, func(o Occurrence) bool { return o.Overlaps(from, to) })
}

// IsOnSchedule reports whether d keeps returning at a steady interval. From is then the start of its first occurrence.
func (d *Diagnosis) IsOnSchedule() bool { return d.Pattern == Periodic && d.Status == Ongoing }

// A Window is a closed interval. A zero time means no bound.
type Window struct{ From, To time.Time }

// Contains reports whether at is in w. An unknown time is in every window.
func (w Window) Contains(at time.Time) bool {
	if at.IsZero() {
		return true
	}
	isPastEnd := !w.To.IsZero() && at.After(w.To)
	return !at.Before(w.From) && !isPastEnd
}

// windowSlack is how far outside an occurrence a line may be and still belong to it.
const windowSlack = 10 * time.Minute

// ReportedWindow returns the period whose lines belong to the occurrence that d reports, as opposed to another one.
func (d *Diagnosis) ReportedWindow() Window {
	end := d.Last.Time
	for _, o := range d.Occurrences {
		if o.From.Equal(d.From.Time) && (o.Status == Ongoing || d.IsOnSchedule()) {
			return Window{From: d.windowStart(o.From.Time)}
		} else if o.From.Equal(d.From.Time) {
			end = o.Last.Time
		}
	}

	if d.Until.After(end) {
		end = d.Until.Time
	}
	if end.IsZero() {
		return Window{}
	}
	return Window{d.windowStart(cmp.Or(d.From.Time, d.First.Time)), end.Add(windowSlack)}
}

// windowStart returns the earliest time of a line that leads up to the occurrence that began at onset. It is after the
// end of the previous occurrence.
func (d *Diagnosis) windowStart(onset time.Time) time.Time {
	start := onset.Add(-windowSlack)
	for i := range d.Occurrences {
		if end := d.Occurrences[i].End(); end.Before(onset) && end.After(start) {
			start = end.Add(time.Nanosecond)
		}
	}
	return start
}
