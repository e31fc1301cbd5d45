package link

import (
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// locateOutage applies if the first of some ranked findings only infers from dials that a control channel or a link is
// down, and predates the logs. It marks the faults of routers and controllers that predate the logs too, so that they
// come first. They remain separate findings, because no common onset shows that they are the cause.
func locateOutage(ranked []*finding.Linked) {
	if len(ranked) == 0 || !spansLogs(ranked[0]) {
		return
	}
	outage := ranked[0]
	lead := outage.Incident.Lead()
	isInFabric := lead.Layer == rules.ControlLayer || lead.Layer == rules.LinkLayer
	if !lead.OnDemand || !isInFabric || len(outage.Place) > 0 {
		return
	}
	for _, c := range ranked[1:] {
		if c.Scope.Whole() == outage.Scope.Whole() && spansLogs(c) {
			c.LocatesOutage = len(c.Incident.Place.OfKind(inventory.Router, inventory.Controller)) > 0
		}
	}
}

// spansLogs reports whether c leads an incident that began before the logs and outlasts them.
func spansLogs(c *finding.Linked) bool {
	return c.Incident != nil && c.Origin == nil && c.Status == diagnosis.Ongoing && c.PredatesLogs()
}
