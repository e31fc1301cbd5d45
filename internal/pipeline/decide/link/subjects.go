package link

import (
	"slices"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/dial"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// maxSubjects limits the outages into which one incident is split. If there are more at once, they have a common cause.
const maxSubjects = 8

// A Subject is an outage that must be judged again, apart from the rest of its cluster. A candidate holds all the lines
// of its rule, so two backends that fail at once would otherwise be one incident, with the text and the steps of only
// one.
type Subject struct {
	Name  string
	Lines map[*event.Match]bool // the matches and the facts of this outage
	// Foreign holds the lines about other outages, which are left out when this outage is judged.
	Foreign map[*event.Match]bool
	Shared  map[*event.Match]bool // the recoveries that it needs, which the rest of the cluster keeps too
	Phase   finding.Phase
}

// take adds to the subject those of some lines that no other subject has taken.
func (s *Subject) take(lines []*event.Match, taken map[*event.Match]bool) {
	for _, m := range lines {
		if !taken[m] {
			s.Lines[m], taken[m] = true, true
		}
	}
}

// Subjects returns the outages that the findings of a cluster have merged with an unrelated outage.
func (r Result) Subjects(s *finding.Scope) (all []Subject) {
	var incidents []*finding.Incident
	taken := map[*event.Match]bool{}
	for _, c := range generic.Filter(r.Found, func(c *finding.Linked) bool { return c.Scope == s }) {
		incidents = append(incidents, c.Led...)
		if c.Kind == finding.Rule {
			all = slices.Concat(all, troubleSubjects(c, r.Found, taken), recoveredSubjects(c, taken))
		}
	}
	phases, incidents := phaseSubjects(s, incidents, taken)
	all = append(all, phases...)
	for _, inc := range incidents {
		all = append(all, routerSubjects(s, inc, taken)...)
	}
	for _, inc := range incidents {
		all = append(all, outageSubjects(s, parallelOutages(s, inc, incidents), taken)...)
	}
	return all
}

func listed(names []string) string { return strings.Join(names, ", ") }

// isAboutServices reports whether an incident begins at a service, and not at a node that services depend on.
func isAboutServices(inc *finding.Incident) bool {
	return inc.Lead().Layer.Depth() >= rules.BindLayer.Depth() && len(inc.Services) > 0
}

// parallelOutages returns the independent outages of services within inc, with the largest last. all are the incidents
// of the cluster.
func parallelOutages(s *finding.Scope, inc *finding.Incident, all []*finding.Incident) []dial.Outage {
	if !isAboutServices(inc) {
		return nil
	}
	outages := slices.DeleteFunc(s.Dials.SeparateOutages(inc.From.Time, inc.Last.Time), func(o dial.Outage) bool {
		affects := func(i *finding.Incident) bool {
			return i.Overlaps(o.From, o.Last) && textutil.Intersect(i.Services.Names(), o.Services)
		}
		hasDeeperCause := func(i *finding.Incident) bool { return !isAboutServices(i) && affects(i) }
		// A rule accounts for similar lines during its own, even if they are about a service that it does not name.
		isAbsorbed := o.AtBackend && inc.Lead().Layer == rules.BackendLayer
		return !affects(inc) && !isAbsorbed || !o.AtBackend && slices.ContainsFunc(all, hasDeeperCause)
	})
	if len(outages) < 2 || len(outages) > maxSubjects {
		return nil
	}
	slices.SortStableFunc(outages, func(a, b dial.Outage) int { return len(b.Failures) - len(a.Failures) })
	slices.Reverse(outages)
	return outages
}

// isFailureLine reports whether a line is a warning or an error.
func isFailureLine(s *finding.Scope, m *event.Match) bool {
	sig := s.Rules.Signature(m.Signature)
	return sig != nil && sig.Severity != diagnosis.Info
}

// isServiceFailure reports whether a line is a warning or an error that may be about one service.
func isServiceFailure(s *finding.Scope, m *event.Match) bool {
	if !isFailureLine(s, m) {
		return false
	}
	layer := s.Rules.LayerOf(s.Rules.Signature(m.Signature))
	return layer == "" || layer.Depth() >= rules.BindLayer.Depth()
}

// RepeatsFault reports whether two subjects of a cluster have the same fault in the same place at the same time. They
// were then divided by mistake, as when only some services were dialed between a fault and its relapse.
func (r Result) RepeatsFault() bool {
	leads := generic.Filter(r.Found, func(c *finding.Linked) bool {
		return c.Incident != nil && c.Incident.Fault != nil
	})
	return slices.ContainsFunc(leads, func(a *finding.Linked) bool {
		return slices.ContainsFunc(leads, func(b *finding.Linked) bool {
			return a.Scope != b.Scope && a.Scope.Whole() == b.Scope.Whole() &&
				a.Incident.Fault.Equal(b.Incident.Fault) &&
				len(a.Incident.Fault.Place) > 0 && a.Incident.Overlaps(b.Incident.From.Time, b.Incident.Last.Time)
		})
	})
}
