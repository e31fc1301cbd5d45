package link

import (
	"slices"
	"strings"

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
	Phase   finding.Phase
}

// Subjects returns the outages that the findings of a cluster have merged with an unrelated outage.
func Subjects(s *finding.Scope, found []*finding.Linked) (all []Subject) {
	var incidents []*finding.Incident
	for _, c := range found {
		if c.Scope == s {
			incidents = append(incidents, c.Led...)
		}
	}
	taken := map[*event.Match]bool{}
	all, incidents = phaseSubjects(s, incidents, taken)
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

// isServiceFailure reports whether a line is a warning or an error that may be about one service.
func isServiceFailure(s *finding.Scope, m *event.Match) bool {
	sig := s.Rules.Signature(m.Signature)
	if sig == nil || sig.Severity == diagnosis.Info {
		return false
	}
	layer := s.Rules.LayerOf(sig)
	return layer == "" || layer.Depth() >= rules.BindLayer.Depth()
}
