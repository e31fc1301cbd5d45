package link

import (
	"slices"
	"sort"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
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
		for _, o := range otherOutages(s, inc, incidents) {
			if lines := linesOf(s, o, taken); len(lines) > 0 {
				all = append(all, Subject{Name: listed(o.Services), Lines: lines})
			}
		}
	}
	return all
}

func listed(names []string) string { return strings.Join(names, ", ") }

// isAboutServices reports whether an incident begins at a service, and not at a node that services depend on.
func isAboutServices(inc *finding.Incident) bool {
	return inc.Lead().Layer.Depth() >= rules.BindLayer.Depth() && len(inc.Services) > 0
}

// otherOutages returns the independent outages of services within inc, except for the outage with the most failures,
// which keeps the incident. all are the incidents of the cluster.
func otherOutages(s *finding.Scope, inc *finding.Incident, all []*finding.Incident) []dial.Outage {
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
	return outages[1:]
}

// linesOf returns the facts and the lines about the outage o, and adds them to taken. A line that names no service
// counts if it was logged together with one of the failed dials.
func linesOf(s *finding.Scope, o dial.Outage, taken map[*event.Match]bool) map[*event.Match]bool {
	own := map[*event.Match]bool{}
	take := func(m *event.Match) {
		if !taken[m] {
			own[m], taken[m] = true, true
		}
	}
	isDuring := func(m *event.Match) bool { // a host logs that it lost a service before any dial fails
		return m.At.Sub(o.Last) <= event.Nearby && o.From.Sub(m.LastAt) <= 2*lag
	}
	for _, m := range s.Facts {
		if d := s.Dials.Incident(m); d != nil && isDuring(m) && textutil.Intersect(d.Services, o.Services) {
			if !generic.Every(d.Services, func(name string) bool { return slices.Contains(o.Services, name) }) {
				return nil // the fact has traced these and other services to one cause
			}
			take(m)
		}
	}
	lines := generic.Filter(s.Matches, func(m *event.Match) bool { return isDuring(m) && isServiceFailure(s, m) })
	for i, text := range s.Read(lines...) {
		named := inventory.Set{}
		for _, ref := range text.References {
			if ref.Kind == string(inventory.Service) {
				named.Add(s.Inventory.Add(ref, lines[i].Node))
			}
		}
		at := lines[i].At
		next := sort.Search(len(o.Failures), func(k int) bool { return at.Sub(o.Failures[k]) <= event.Simultaneous })
		coincides := next < len(o.Failures) && o.Failures[next].Sub(at) <= event.Simultaneous
		if textutil.Intersect(named.Names(), o.Services) || len(named) == 0 && coincides {
			take(lines[i])
		}
	}
	return own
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
