package divide

import (
	"slices"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/dial"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// byPhase divides the incidents in which one outage of a service follows another, and removes them from d.whole.
func (d *division) byPhase() []Subject {
	var phases []dial.Outage
	var whole []*finding.Incident
	for _, inc := range d.whole {
		own := d.phasesOf(inc)
		if len(own) < 2 {
			whole = append(whole, inc)
			continue
		}
		for _, o := range own {
			isSame := func(p dial.Outage) bool { return p.Overlaps(o) && textutil.Intersect(p.Services, o.Services) }
			if !slices.ContainsFunc(phases, isSame) {
				phases = append(phases, o)
			}
		}
		if len(phases) > maxSubjects {
			return nil
		}
	}
	if !isDivisible(len(phases)) {
		return nil
	}
	d.whole = whole
	slices.SortStableFunc(phases, func(a, b dial.Outage) int { return a.Last.Compare(b.Last) })
	return d.subjectsOf(phases)
}

// phasesOf returns the outages within inc, if one follows another or begins with the loss of a node of its own.
func (d *division) phasesOf(inc *finding.Incident) (phases []dial.Outage) {
	if inc.Schedule != nil || inc.Lead().Displaced {
		return nil
	}
	services, end := inc.Services.Names(), inc.Last.Time
	if inc.Status != diagnosis.Resolved { // the outage that follows may show that it is over
		end = end.Add(event.Related)
	}
	if !d.Dials.HasBoundary(services, inc.From.Time, end) {
		return nil
	}
	for _, o := range d.Dials.SeparateOutages(inc.From.Time, end) {
		if !textutil.Intersect(services, o.Services) {
			continue
		}
		if i := slices.IndexFunc(phases, func(p dial.Outage) bool { return isSameNetworkFault(p, o) }); i >= 0 {
			phases[i] = phases[i].Join(o)
		} else {
			phases = append(phases, o)
		}
	}
	return phases
}

// isSameNetworkFault reports whether o is part of a phase. One fault in the network reaches each service in its own
// time.
func isSameNetworkFault(phase, o dial.Outage) bool {
	if phase.AtBackend || o.AtBackend {
		return false
	}
	lostAnotherNode := o.Down != "" && o.Down != phase.Down
	avoidsLostNode := phase.Down != "" && !slices.Contains(o.Nodes, phase.Down)
	if lostAnotherNode || avoidsLostNode {
		return false
	}
	return phase.Overlaps(o) || phase.From.Sub(o.From).Abs() <= dial.MinRecovery
}

// byService divides the incidents in which several services fail at once, for independent causes.
func (d *division) byService() (all []Subject) {
	deeper := generic.Filter(d.whole, func(inc *finding.Incident) bool { return !isAboutServices(inc) })
	for _, inc := range generic.Filter(d.whole, isAboutServices) {
		outages := generic.Filter(d.Dials.SeparateOutages(inc.From.Time, inc.Last.Time),
			func(o dial.Outage) bool { return belongsTo(o, inc, deeper) })
		if !isDivisible(len(outages)) {
			continue
		}
		// The largest comes last, and so keeps the lines that name no service.
		slices.SortStableFunc(outages, func(a, b dial.Outage) int { return len(b.Failures) - len(a.Failures) })
		slices.Reverse(outages)
		all = append(all, d.subjectsOf(outages)...)
	}
	return all
}

// isAboutServices reports whether an incident begins at a service, and not at a node that services depend on.
func isAboutServices(inc *finding.Incident) bool {
	return inc.Lead().Layer.Depth() >= rules.BindLayer.Depth() && len(inc.Services) > 0
}

// belongsTo reports whether o is part of inc, and not of one of the incidents with a deeper cause.
func belongsTo(o dial.Outage, inc *finding.Incident, deeper []*finding.Incident) bool {
	affects := func(i *finding.Incident) bool {
		return i.Overlaps(o.From, o.Last) && textutil.Intersect(i.Services.Names(), o.Services)
	}
	if o.AtBackend {
		// A rule accounts for similar lines during its own, even if they are about a service that it does not name.
		return inc.Lead().Layer == rules.BackendLayer || affects(inc)
	}
	return affects(inc) && !slices.ContainsFunc(deeper, affects)
}

// subjectsOf returns a subject for each outage but the last, which keeps the remaining lines.
func (d *division) subjectsOf(outages []dial.Outage) (all []Subject) {
	lines := assignLines(d.Scope, outages)
	for i, o := range outages[:len(outages)-1] {
		name := strings.Join(o.Services, ", ")
		if !o.Closes.IsZero() {
			name += " from " + o.From.UTC().Format(time.RFC3339)
		}
		all = append(all, Subject{Name: name, Lines: lines[i], Phase: finding.Phase{Closes: o.Closes, Ended: o.Ended}})
	}
	return all
}
