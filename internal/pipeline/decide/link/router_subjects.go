package link

import (
	"maps"
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// A wave is the routers that failed at about the same time, and the tunnelers that lost their controller at that time.
type wave struct {
	onset time.Time
	nodes inventory.Set
}

// routerSubjects returns a subject for each wave of an incident except the last. Routers that failed long apart have
// only their messages in common. A certificate or DNS error is never split, because it fails each router only when that
// router next connects. The lines of each subject are added to taken.
func routerSubjects(s *finding.Scope, inc *finding.Incident, taken map[*event.Match]bool) (all []Subject) {
	lead := inc.Lead()
	if lead.Layer.Depth() < rules.ControlLayer.Depth() || lead.Class == rules.DNS {
		return nil
	}
	waves := wavesOf(s, inc)
	if len(waves) < 2 || len(waves) > maxSubjects {
		return nil
	}
	during := generic.Filter(slices.Concat(s.Matches, s.Facts), func(m *event.Match) bool {
		return inc.From.Sub(m.LastAt) <= event.Nearby &&
			(inc.Status != diagnosis.Resolved || m.At.Sub(inc.End()) <= lag)
	})
	failed := inventory.Set{}
	for _, w := range waves {
		maps.Copy(failed, w.nodes)
	}
	about := nodesIn(s, during, failed)
	for _, w := range waves[:len(waves)-1] {
		subject := Subject{
			Name:  listed(w.nodes.OfKind(inventory.Router).Names()),
			Lines: map[*event.Match]bool{}, Foreign: map[*event.Match]bool{},
		}
		for _, m := range during {
			switch {
			case len(about[m]) == 0:
			case len(about[m].Without(w.nodes)) > 0 || taken[m]:
				subject.Foreign[m] = true
			default:
				subject.Lines[m], taken[m] = true, true
			}
		}
		all = append(all, subject)
	}
	return all
}

// wavesOf returns, in order, the waves of an incident. A router counts only if it stayed disconnected for ten minutes.
func wavesOf(s *finding.Scope, inc *finding.Incident) (waves []wave) {
	onset := map[*inventory.Entity]time.Time{}
	for _, f := range inc.Members {
		for _, e := range f.Edges {
			node := e.Target
			if node.Kind != inventory.Router {
				node = e.Observer
			}
			isBlamed := inc.Fault != nil && inc.Fault.Place[node] || node == e.Target && e.Class == rules.Refused
			counts := e.Layer == rules.ControlLayer || e.Layer == rules.APILayer ||
				isBlamed && node.Kind == inventory.Router
			if at := onset[node]; !counts || !at.IsZero() && !e.Line.At.Before(at) {
				continue
			}
			back := s.History.NextConnect(e.Observer.Name, e.Target.Name, e.Line.At)
			if back.IsZero() || back.Sub(e.Line.At) > event.Related {
				onset[node] = e.Line.At
			}
		}
	}
	nodes := inventory.NewSet(slices.Collect(maps.Keys(onset))...)
	routers := nodes.OfKind(inventory.Router).Sorted()
	slices.SortStableFunc(routers, func(a, b *inventory.Entity) int { return onset[a].Compare(onset[b]) })
	for i, router := range routers {
		if i == 0 || onset[router].Sub(onset[routers[i-1]]) > lag {
			waves = append(waves, wave{onset[router], inventory.Set{}})
		}
		waves[len(waves)-1].nodes.Add(router)
	}
	for tunneler := range nodes.OfKind(inventory.Tunneler) {
		for _, w := range waves {
			if onset[tunneler].Sub(w.onset).Abs() <= event.Related {
				w.nodes.Add(tunneler)
			}
		}
	}
	return waves
}

// nodesIn returns, for each line or fact in all, the given nodes that it is about. Those are the nodes that logged it
// or that it names or, failing that, the nodes that its services depend on. A failed dial that names nothing is about
// the same nodes as the lines of the same second.
func nodesIn(s *finding.Scope, all []*event.Match, nodes inventory.Set) map[*event.Match]inventory.Set {
	about := map[*event.Match]inventory.Set{}
	bySecond := map[int64]inventory.Set{}
	var anonymous []*event.Match
	for _, m := range all {
		lines := event.Logged(m)
		named := inventory.Set{}
		for i, text := range s.Read(lines...) {
			named.Add(s.Inventory.Node(lines[i].Node))
			for _, ref := range text.References {
				named.Add(s.Inventory.Add(ref, lines[i].Node))
			}
		}
		services := named.OfKind(inventory.Service)
		if !named.Meets(nodes) {
			named = services.WithProviders()
		}
		maps.DeleteFunc(named, func(e *inventory.Entity, _ bool) bool { return !nodes[e] })
		about[m] = named
		switch {
		case !isServiceFailure(s, m):
		case len(named) > 0:
			bySecond[m.At.Unix()] = named
		case len(services) == 0:
			anonymous = append(anonymous, m)
		}
	}
	for _, m := range anonymous {
		at := m.At.Unix()
		about[m] = inventory.Union(bySecond[at-1], bySecond[at], bySecond[at+1])
	}
	return about
}
