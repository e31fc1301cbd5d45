package link

import (
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/table"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/input/inventory"
	"zlog/internal/model/nodes"
	"zlog/internal/pipeline/decide/finding"
)

// A suspectedStop is an incident that may be the trace of a planned stop.
type suspectedStop struct {
	*group
	n *network
}

// harmlessStops decides whether an incident is only a note, provided that no request failed. That alone is not enough:
// the logs may be those that would not show any. The stop of a controller always counts, because it costs a voter.
var harmlessStops = table.New([]table.Row[suspectedStop, bool]{
	// A router shuts down at 09:00, and is deleted at 09:08.
	{Name: "router-retired", Says: "The router was shut down and then deleted, and no dial failed.",
		Try: func(s suspectedStop) (bool, bool) { return true, s.isRouterStop() && s.n.areRetired(s.Fault.Place) }},
	// A client loses access to a service at 08:55. The only router that hosted it is retired as above.
	{Name: "service-retired", Says: "The service was withdrawn, and its routers were shut down and deleted.",
		Try: func(s suspectedStop) (bool, bool) {
			isRetired := func(service *inventory.Entity) bool {
				return s.n.areRetired(service.Providers().OfKind(inventory.Router))
			}
			isWithdrawal := s.Lead().Layer == diagnosis.BindLayer && len(s.Services) > 0
			return true, isWithdrawal && generic.Every(s.Services.Sorted(), isRetired)
		}},
	// A router shuts down at 09:00, and all dials from 09:00 to 09:20 succeed through other routers.
	{Name: "stop-without-victim", Says: "The router was shut down, and dials kept working without it.",
		Try: func(s suspectedStop) (bool, bool) {
			end := event.Earlier(s.start.Add(lag), s.resolvedAt())
			return true, s.isRouterStop() && s.n.Dials.AllSucceeded(s.start.Add(-event.Simultaneous), end) &&
				s.n.Dials.AllSucceeded(s.start.Add(event.Nearby), end)
		}},
})

// dropHarmlessStops returns the incidents without the orderly stops that no client suffered from. The answer still
// names each node whose log ends with a shutdown.
func (n *network) dropHarmlessStops(all []*group) []*group {
	harmful := generic.Filter(all, (*group).hasImpact)
	return generic.Filter(all, func(g *group) bool {
		mayFollow := func(o *group) bool {
			return o == g || !o.start.Before(g.start.Add(-event.Nearby)) && o.start.Before(g.resolvedAt())
		}
		isHarmless, _ := harmlessStops.Decide(suspectedStop{g, n})
		return !isHarmless || slices.ContainsFunc(harmful, mayFollow)
	})
}

// hasImpact reports whether requests failed in g, or a tunneler was left without an edge router.
func (g *group) hasImpact() bool {
	return len(g.Stranded) > 0 || slices.ContainsFunc(g.Members, func(f *finding.Failure) bool { return f.OnDemand })
}

// resolvedAt returns when g was resolved, or a time after all logs.
func (g *group) resolvedAt() time.Time {
	if g.Status == diagnosis.Resolved {
		return g.End()
	}
	return nodes.Never
}

// isRouterStop reports whether the fault is an orderly shutdown of routers that cut off no service.
func (s suspectedStop) isRouterStop() bool {
	return s.Fault != nil && s.Fault.ID == "stopped" && len(s.Services) == 0 &&
		s.Fault.Place.HasOnly(inventory.Router)
}

// areRetired reports whether there are routers, each of which shut down for good and was then deleted.
func (n *network) areRetired(routers inventory.Set) bool {
	deletions := n.OfEffect(effect.RouterDeleted)
	return len(routers) > 0 && generic.Every(routers.Sorted(), func(router *inventory.Entity) bool {
		last := n.History.PeriodsOf(router.Name).Last()
		return last.State == diagnosis.MemberStopped && slices.ContainsFunc(deletions, func(m *event.Match) bool {
			deleted := n.Inventory.Find(inventory.Router, m.Capture(capture.RouterIDField))
			return deleted == router.Resolve() && m.At.After(last.Since)
		})
	})
}
