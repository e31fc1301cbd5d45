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
)

// A chain is some incidents that share outages. They are divided together, so that they agree on the lines of each.
type chain struct {
	incidents []*finding.Incident
	outages   []dial.Outage
}

// has reports whether o is among the last outages of c. A longer chain is never divided.
func (c *chain) has(o dial.Outage) bool {
	return slices.ContainsFunc(c.outages[max(len(c.outages)-maxSubjects, 0):], func(p dial.Outage) bool {
		return p.Overlaps(o) && textutil.Intersect(p.Services, o.Services)
	})
}

// byOutage divides the incidents that have several outages of services, in a row or at once, and removes them from
// d.whole.
func (d *division) byOutage() (all []Subject) {
	divided := map[*finding.Incident]bool{}
	for _, c := range d.chains() {
		if !isDivisible(len(c.outages)) {
			continue
		}

		for _, inc := range c.incidents {
			divided[inc] = true
		}
		slices.SortStableFunc(c.outages, func(a, b dial.Outage) int { return a.Last.Compare(b.Last) })
		all = append(all, d.subjectsOf(c.outages)...)
	}

	d.whole = slices.DeleteFunc(d.whole, func(inc *finding.Incident) bool { return divided[inc] })
	return all
}

// chains returns the chains of the incidents that have more than one outage.
func (d *division) chains() (all []*chain) {
	deeper := generic.Filter(d.whole, func(inc *finding.Incident) bool { return !isAboutServices(inc) })
	byStart := func(a, b *finding.Incident) int { return a.From.Compare(b.From.Time) }
	last := &chain{}
	for _, inc := range slices.SortedStableFunc(slices.Values(d.whole), byStart) {
		outages := d.outagesIn(inc, deeper)
		if len(outages) < 2 {
			continue
		}

		if !slices.ContainsFunc(outages, last.has) {
			last = &chain{}
			all = append(all, last)
		}
		last.incidents = append(last.incidents, inc)
		last.outages = append(last.outages, slices.DeleteFunc(outages, last.has)...)
	}
	return all
}

// outagesIn returns the outages into which inc may be divided. A fault in the network reaches each service in its own
// time, so its incident is divided only where one outage follows another or begins with the loss of a node.
func (d *division) outagesIn(inc *finding.Incident, deeper []*finding.Incident) []dial.Outage {
	services := inc.Services.Names()
	end := inc.Last.Time
	if inc.Status != diagnosis.Resolved { // the outage that follows may show that it is over
		end = end.Add(event.Related)
	}

	hasPhases := inc.Schedule == nil && !inc.Lead().Displaced && d.Dials.HasBoundary(services, inc.From.Time, end)
	if !hasPhases && !isAboutServices(inc) {
		return nil
	}

	outages := d.Dials.SeparateOutages(inc.From.Time, end)
	if hasPhases {
		if phases := phasesOf(services, outages); len(phases) > 1 || !isAboutServices(inc) {
			return phases
		}
	}
	return generic.Filter(outages, func(o dial.Outage) bool { return belongsTo(o, inc, deeper) })
}

// phasesOf returns the outages of some services, with those of one fault in the network joined.
func phasesOf(services []string, outages []dial.Outage) (phases []dial.Outage) {
	for _, o := range outages {
		if !textutil.Intersect(services, o.Services) {
			continue
		}
		if o.AtBackend { // no fault in the network, so the phases need not be searched
			phases = append(phases, o)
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

// isSameNetworkFault reports whether o, which is not at a backend server, is part of a phase.
func isSameNetworkFault(phase, o dial.Outage) bool {
	if phase.AtBackend {
		return false
	}

	lostAnotherNode := o.Down != "" && o.Down != phase.Down
	avoidsLostNode := phase.Down != "" && !slices.Contains(o.Nodes, phase.Down)
	if lostAnotherNode || avoidsLostNode {
		return false
	}
	return phase.Overlaps(o) || phase.From.Sub(o.From).Abs() <= dial.MinRecovery
}

// isAboutServices reports whether an incident begins at a service, and not at a node that services depend on.
func isAboutServices(inc *finding.Incident) bool {
	return inc.Lead().Layer.Depth() >= diagnosis.BindLayer.Depth() && len(inc.Services) > 0
}

// belongsTo reports whether o is part of inc, and not of one of the incidents with a deeper cause.
func belongsTo(o dial.Outage, inc *finding.Incident, deeper []*finding.Incident) bool {
	affects := func(i *finding.Incident) bool {
		return i.Overlaps(o.From, o.Last) && textutil.Intersect(i.Services.Names(), o.Services)
	}
	if o.AtBackend {
		// A rule accounts for similar lines during its own, even if they are about a service that it does not name.
		return inc.Lead().Layer == diagnosis.BackendLayer || affects(inc)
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
