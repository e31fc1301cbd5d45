package diagnosis

import (
	"slices"
	"time"
)

// Seen is when a line shows that something is wrong, or from when until when lines alike do.
type Seen struct{ From, To time.Time }

const (
	// soon is within what time trouble that comes back after a recovery is still the same: a process that starts again and
	// again is well for a while each time.
	soon = 5 * time.Minute
	// Anew is after what pause trouble came anew, where no line would show a recovery. What is tried again every hour is one
	// trouble.
	Anew = 90 * time.Minute
)

// Occurrences tells apart how often something happened at one place, a node or the link between two: from the times at which
// lines show it, and the times at which lines show that all is well again. Neither need be in order.
//
//	seen     ····x··xx·x············x···x····
//	well     ·|············|·············|··|
//	         ····[———————————over]··[—over]··
//
// shows says whether the logs would show a recovery, until end, when they end. If not, silence proves nothing.
func Occurrences(seen []Seen, well []time.Time, shows bool, end time.Time) []Occurrence {
	seen, well = slices.Clone(seen), slices.Clone(well)
	slices.SortFunc(seen, func(a, b Seen) int { return a.From.Compare(b.From) })
	slices.SortFunc(well, time.Time.Compare)
	var out []Occurrence
	for _, s := range seen {
		if n := len(out); n > 0 {
			o := &out[n-1]
			if o.close(well, s.From); o.Status == Over && s.From.Sub(o.Until.Time) <= soon ||
				o.Status != Over && (shows || s.From.Sub(o.Last.Time) <= Anew) {
				if s.To.After(o.Last.Time) {
					o.Last.Time = s.To
				}
				o.Until, o.Status = Time{}, UnknownStatus
				continue
			}
		}
		out = append(out, Occurrence{From: Time{s.From}, Last: Time{s.To}, Status: UnknownStatus})
	}
	if n := len(out); n > 0 {
		o := &out[n-1]
		if o.close(well, time.Time{}); o.Status != Over && (shows || end.Sub(o.Last.Time) <= Anew) {
			o.Status = Ongoing
		}
	}
	return out
}

// close ends an occurrence with the first recovery since it was seen last, if that comes before it was seen again; the zero time
// stands for never. In a log that counts whole seconds both may bear one time.
func (o *Occurrence) close(well []time.Time, again time.Time) {
	i, _ := slices.BinarySearchFunc(well, o.Last.Time, time.Time.Compare)
	if i < len(well) && (again.IsZero() || well[i].Before(again)) {
		o.Until, o.Status = Time{well[i]}, Over
	}
}

// Happened sets when a diagnosis happened, and whether it goes on, from its occurrences at each place. What happened at several
// places at one time is one occurrence. From, Until and Status are those of the last one that goes on, else of the last of which
// it is not known, else of the last.
func (d *Diagnosis) Happened(places ...[]Occurrence) {
	d.Occurrences, d.Status = nil, ""
	all := slices.Concat(places...)
	if len(all) == 0 {
		return
	}
	slices.SortStableFunc(all, func(a, b Occurrence) int { return a.From.Compare(b.From.Time) })
	for _, o := range all {
		if n := len(d.Occurrences); n > 0 && d.Occurrences[n-1].Meets(o.From.Add(-soon), o.From.Time) {
			d.Occurrences[n-1].join(o)
			continue
		}
		d.Occurrences = append(d.Occurrences, o)
	}
	state := Over // the worst of how it stands at each place
	for _, os := range places {
		if n := len(os); n > 0 {
			state = worse(state, os[n-1].Status)
		}
	}
	for _, o := range d.Occurrences {
		if o.Status == state {
			d.From, d.Until, d.Status = o.From, o.Until, o.Status
		}
	}
}

// Healed says of a diagnosis of what heals by itself that it did: each time it is over with the last line that shows it.
func (d *Diagnosis) Healed() {
	for i := range d.Occurrences {
		o := &d.Occurrences[i]
		if o.Until.IsZero() {
			o.Until = o.Last
		}
		o.Status, d.From, d.Until = Over, o.From, o.Until
	}
	d.Status = Over
}

// Meets says whether it was there at some time between two, both included.
func (o *Occurrence) Meets(from, to time.Time) bool {
	return !to.Before(o.From.Time) && (o.Status == Ongoing || !from.After(o.Last.Time) || !from.After(o.Until.Time))
}

// join makes one occurrence of two that touch.
func (o *Occurrence) join(p Occurrence) {
	if p.Last.After(o.Last.Time) {
		o.Last = p.Last
	}
	if o.Status = worse(o.Status, p.Status); o.Status != Over {
		o.Until = Time{}
	} else if p.Until.After(o.Until.Time) {
		o.Until = p.Until
	}
}

// worse gives the state of which more is to be feared.
func worse(a, b Status) Status {
	for _, s := range []Status{Ongoing, UnknownStatus} {
		if a == s || b == s {
			return s
		}
	}
	return Over
}
