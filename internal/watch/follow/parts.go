package follow

import (
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// noteParts finds the findings that the diagnosis has split off an open incident, which has paged for their failures
// already. Each is tracked as a closed incident, so that it is no news when it ends.
func (l *Ledger) noteParts(a assignment, findings []diagnosis.Diagnosis) {
	for _, incident := range l.list(false) {
		if incident.partOf != nil && !incident.partOf.Open {
			incident.partOf = nil
		}
	}

	open := l.list(true)
	for i := range findings {
		d := &findings[i]
		incident := a.owner[&findings[i]]
		if incident == nil && d.Alarming() && d.Role != diagnosis.Consequence {
			if k := slices.IndexFunc(open, func(whole *Incident) bool { return whole.hasReported(d) }); k >= 0 {
				incident = l.add(d.ID)
				a.owner[d] = incident
				incident.partOf = open[k]
			}
		}

		switch {
		case incident == nil || incident.partOf == nil:
		case incident.partOf.isOutgrownBy(d):
			incident.partOf = nil
		default:
			incident.Last = *d
		}
	}
}

// hasReported reports whether the last event of inc covered d: it had the start of d and all its services, or it began
// together with d and had all its cluster members at fault.
func (inc *Incident) hasReported(d *diagnosis.Diagnosis) bool {
	was, now := inc.Last.Identity(), d.Identity()
	beganWithin := !d.From.Before(inc.Last.From.Time) && d.From.Before(inc.Last.Last.Time)
	if beganWithin && includesAll(was.Services, now.Services) {
		return true
	}
	beganTogether := !d.From.IsZero() && d.From.Sub(inc.Last.From.Time).Abs() <= event.Nearby
	return beganTogether && len(now.Members) > 0 && includesAll(was.Places, now.Places)
}

// includesAll reports whether there are some names, and all are in a list.
func includesAll(list, names []string) bool {
	return len(names) > 0 && generic.Every(names, func(name string) bool { return slices.Contains(list, name) })
}
