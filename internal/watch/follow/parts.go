package follow

import (
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
)

// noteParts finds the findings that the diagnosis has split off an open incident, which has paged for their failures
// already. Each is tracked as a closed incident, so that it is no news when it ends.
func (l *Ledger) noteParts(a assignment, ds []diagnosis.Diagnosis) {
	for _, x := range l.list(false) {
		if x.partOf != nil && !x.partOf.Open {
			x.partOf = nil
		}
	}
	open := l.list(true)
	for i := range ds {
		d, x := &ds[i], a.owner[&ds[i]]
		if x == nil && d.Alarming() && d.Role != diagnosis.Consequence {
			if k := slices.IndexFunc(open, func(whole *Incident) bool { return whole.hasReported(d) }); k >= 0 {
				x = l.add(d.ID)
				a.owner[d], x.partOf = x, open[k]
			}
		}
		switch {
		case x == nil || x.partOf == nil:
		case x.partOf.isOutgrownBy(d):
			x.partOf = nil
		default:
			x.Last = *d
		}
	}
}

// hasReported reports whether the last event of inc had all the services of d, and the time at which d began.
func (inc *Incident) hasReported(d *diagnosis.Diagnosis) bool {
	services, reported := d.Identity().Services, inc.Last.Identity().Services
	beganWithin := !d.From.Before(inc.Last.From.Time) && d.From.Before(inc.Last.Last.Time)
	return beganWithin && len(services) > 0 &&
		generic.Every(services, func(name string) bool { return slices.Contains(reported, name) })
}
