package link

import (
	"strconv"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/inventory"
	"zlog/internal/model/connection"
	"zlog/internal/model/health"
	"zlog/internal/pipeline/decide/finding"
)

// earlierDrops returns the circumstance that a router which is down had dropped out and returned before, according to
// the controller that saw most of that. A logged restart of the router does not count.
func (n *network) earlierDrops(g *group) []finding.Circumstance {
	if g.Fault == nil || g.Fault.ID != "down" || g.Status == diagnosis.Resolved {
		return nil
	}
	routers := g.Fault.Place.OfKind(inventory.Router).Names()
	if len(routers) != 1 {
		return nil
	}

	isDrop := func(s *health.Span) bool {
		isLoss := s.Kind == diagnosis.ControlChannel && s.Peer == routers[0] && s.State == connection.Down
		hasReturned := s.Recovery != nil && s.Recovery.Time.Before(g.start)
		return isLoss && hasReturned && !n.restartedBetween(routers[0], s.Time, s.Recovery.Time)
	}
	var drops health.Spans
	var controller string
	for _, node := range n.History.Nodes {
		if own := generic.Filter(node.Connections, isDrop); len(own) > len(drops) {
			drops, controller = own, node.Name
		}
	}
	if len(drops) == 0 {
		return nil
	}

	last := drops[len(drops)-1]
	return []finding.Circumstance{{
		ID: textutil.Plural(len(drops), "earlier-drop", "earlier-drops"), Line: last.Match,
		Values: map[string]string{
			"place": routers[0], "peer": controller, "count": strconv.Itoa(len(drops)),
			"time":     last.Time.UTC().Format(time.RFC3339),
			"duration": textutil.Duration(last.Recovery.Time.Sub(last.Time)),
		},
	}}
}
