package link

import (
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/model/connection"
	"zlog/internal/model/dial"
)

// onlineRouters returns the edge routers that the observers of the lead of g used before it, if the logs show that no
// offline router explains it: those routers were online at its first line, no router was known to be offline then or
// at its last line, and its services had worked before. Otherwise it returns nil.
func (n *network) onlineRouters(g *group) []string {
	lead := g.Lead()
	if g.start.IsZero() || lead.Displaced || len(lead.Lines) == 0 || len(g.Services) == 0 {
		return nil
	}

	// A router that has been offline since before the logs leaves no trace, and a service may depend on it.
	workedBefore := func(service string) bool {
		return slices.ContainsFunc(n.Dials.Periods(service),
			func(p dial.Period) bool { return !p.IsFailing() && p.From.Before(g.start) })
	}
	if !generic.Every(g.Services.Names(), workedBefore) {
		return nil
	}

	var used []string
	for _, name := range lead.Observers.Names() {
		routers := n.edgeRoutersBefore(name, g.start)
		if len(routers) == 0 {
			return nil
		}
		used = append(used, routers...)
	}
	slices.Sort(used)
	used = slices.Compact(used)

	online, offline := n.History.RoutersAt(lead.Lines[0].At)
	_, offlineLater := n.History.RoutersAt(lead.Lines[len(lead.Lines)-1].LastAt)
	if len(offline)+len(offlineLater) > 0 || !generic.Every(used, func(router string) bool { return online[router] }) {
		return nil
	}
	return used
}

// edgeRoutersBefore returns the routers to which a node had been connected before a time, with repetitions.
func (n *network) edgeRoutersBefore(name string, at time.Time) (routers []string) {
	node := n.History.Node(name)
	if node == nil {
		return nil
	}

	for _, s := range node.Connections.OfKind(diagnosis.EdgeRouter) {
		// A disconnect shows a connection too, which may be older than the log.
		wasUp := s.State == connection.Up || s.Previous == "" && len(s.Attempts) == 0
		if wasUp && s.Time.Sub(at) <= together {
			routers = append(routers, s.Peer)
		}
	}
	return routers
}
