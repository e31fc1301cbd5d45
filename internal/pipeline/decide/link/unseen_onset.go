package link

import (
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// locateOutage applies if the first of some ranked findings only infers from dials that a control channel or a link is
// down, and predates the logs. It marks the faults of routers and controllers that may predate the logs too, so that
// they come first. They remain separate findings, because no common onset shows that they are the cause.
func locateOutage(ranked []*finding.Linked) {
	if len(ranked) == 0 || !spansLogs(ranked[0]) {
		return
	}

	outage := ranked[0]
	lead := outage.Incident.Lead()
	isInFabric := lead.Layer == diagnosis.ControlLayer || lead.Layer == diagnosis.LinkLayer
	if !lead.OnDemand || !isInFabric || len(outage.Place) > 0 {
		return
	}

	for _, c := range ranked[1:] {
		if c.Scope.Whole() == outage.Scope.Whole() && (spansLogs(c) || isNoticedLate(c, outage)) {
			c.LocatesOutage = len(c.Incident.Place.OfKind(inventory.Router, inventory.Controller)) > 0
		}
	}
}

// isNoticedLate reports whether c is the loss of the kind of connection that the dials of an outage lack, as a node
// with such dials logged it. A connection whose packets are dropped can take a quarter of an hour to time out.
func isNoticedLate(c, outage *finding.Linked) bool {
	if c.Incident == nil || c.Origin != nil || c.Status() != diagnosis.Ongoing {
		return false
	}

	lead := c.Incident.Lead()
	dials := outage.Incident.Lead()
	fault := c.Incident.Fault
	isUndated := fault != nil && fault.Trigger == nil && lead.Class == rules.Silence
	return isUndated && lead.Layer == dials.Layer && lead.Observers.Intersects(dials.Observers) &&
		c.From.Sub(outage.From.Time) <= lag
}

// spansLogs reports whether c leads an incident that began before the logs and outlasts them.
func spansLogs(c *finding.Linked) bool {
	return c.Incident != nil && c.Origin == nil && c.Status() == diagnosis.Ongoing && c.PredatesLogs()
}
