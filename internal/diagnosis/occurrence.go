package diagnosis

import (
	"cmp"
	"slices"
	"sort"
	"strings"
	"time"
)

// relapseWindow is how soon a failure must return after a recovery to count as the same occurrence. A process in a
// restart loop is briefly healthy after every start.
const relapseWindow = 5 * time.Minute

// SetOccurrences sets d's occurrences, status and times from the occurrences at each place (a node, or a subject on a
// node). Each place's occurrences must be in order. Occurrences that overlap are merged. Status is the worst final
// status of any place; From and Until are those of the last occurrence with that status.
func (d *Diagnosis) SetOccurrences(places ...[]Occurrence) {
	d.Occurrences, d.Status = nil, ""
	all := slices.Concat(places...)
	if len(all) == 0 {
		return
	}
	slices.SortStableFunc(all, func(a, b Occurrence) int { return a.From.Compare(b.From.Time) })
	for _, o := range all {
		if n := len(d.Occurrences); n > 0 && d.Occurrences[n-1].Overlaps(o.From.Add(-relapseWindow), o.From.Time) {
			d.Occurrences[n-1].merge(o)
			continue
		}
		d.Occurrences = append(d.Occurrences, o)
	}
	status := Resolved
	for _, place := range places {
		if n := len(place); n > 0 {
			status = worseStatus(status, place[n-1].Status)
		}
	}
	d.Status = status
	last := d.Occurrences[len(d.Occurrences)-1]
	for _, o := range d.Occurrences {
		if o.Status == status {
			last = o
		}
	}
	d.From, d.Until, d.Status = last.From, last.Until, last.Status
}

// Overlapping returns the part of all that overlaps the closed interval [from, to]. The occurrences must be in order
// and disjoint, as SetOccurrences leaves them.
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

// EndOccurrences records that d is over. Occurrences without a recovery end with their last line.
func (d *Diagnosis) EndOccurrences() {
	for i := range d.Occurrences {
		o := &d.Occurrences[i]
		if o.Until.IsZero() {
			o.Until = o.Last
		}
		o.Status, d.From, d.Until = Resolved, o.From, o.Until
	}
	d.Status = Resolved
}

// TitleOfAll returns a title that is true of all occurrences of d.
func (d *Diagnosis) TitleOfAll() string { return cmp.Or(d.SharedTitle, d.Headline, d.Title) }

// TitleOf returns the title of one occurrence of d, without its status. The headline describes only the reported one.
func (d *Diagnosis) TitleOf(o *Occurrence) string {
	if d.Headline != "" && (len(d.Occurrences) < 2 || o.From.Equal(d.From.Time) && !d.IsOnSchedule()) {
		return strings.TrimPrefix(d.Headline, "Resolved: ")
	}
	return cmp.Or(o.Title, d.Title)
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

// Overlaps reports whether o overlaps the closed interval [from, to]. An ongoing occurrence has no end.
func (o *Occurrence) Overlaps(from, to time.Time) bool {
	return !to.Before(o.From.Time) && (o.Status == Ongoing || !from.After(o.End()))
}

// AnyOverlaps reports whether one of the occurrences overlaps the closed interval [from, to]. It also returns true if
// there are none, since a problem without times may have been present at any time.
func AnyOverlaps(all []Occurrence, from, to time.Time) bool {
	return len(all) == 0 || slices.ContainsFunc(all, func(o Occurrence) bool { return o.Overlaps(from, to) })
}

// merge extends o with p, which starts no earlier.
func (o *Occurrence) merge(p Occurrence) {
	if p.Last.After(o.Last.Time) {
		o.Last = p.Last
	}
	if o.Status = worseStatus(o.Status, p.Status); o.Status != Resolved {
		o.Until = Time{}
	} else if p.Until.After(o.Until.Time) {
		o.Until = p.Until
	}
}

// worseStatus returns the more serious of two statuses.
func worseStatus(a, b Status) Status {
	for _, s := range []Status{Ongoing, UnknownStatus} {
		if a == s || b == s {
			return s
		}
	}
	return Resolved
}

// IsOnSchedule reports whether d keeps returning at a steady interval. From is then the start of its first occurrence.
func (d *Diagnosis) IsOnSchedule() bool { return d.Pattern == Periodic && d.Status == Ongoing }
