package link

import (
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
)

// markOutranked marks the findings that have to rank below a current problem: a loss of data that preceded it, and a
// few failed dials of a client whose connection keeps being cut.
func markOutranked(all []*finding.Linked) {
	for _, c := range all {
		c.Overtaken = slices.ContainsFunc(all, func(later *finding.Linked) bool {
			isCurrent := later.Status() == diagnosis.Ongoing || later.IsExit() && later.Status() != diagnosis.Resolved
			if !isCurrent || later.Origin != nil || !later.IsProblem() {
				return false
			}
			return hadStartedOverBy(c, later.From.Time) || failsAmidCuts(c, later)
		})
	}
}

// failsAmidCuts reports whether dials is far fewer failed dials than their client has had cuts, all since those began.
func failsAmidCuts(dials, cuts *finding.Linked) bool {
	const minCutsPerDial = 5
	if dials.Incident == nil || cuts.Incident == nil || cuts.Incident.Fault == nil {
		return false
	}

	lead := dials.Incident.Lead()
	return lead.OnDemand && slices.ContainsFunc(cuts.Incident.Fault.Limits, func(limit *event.Match) bool {
		isOfClient := slices.Contains(lead.Observers.Names(), limit.Node)
		return isOfClient && lead.Start.After(limit.At) && len(limit.Because) >= minCutsPerDial*dials.Count
	})
}

// hadStartedOverBy reports whether c is a loss of data, and a new network was in use in its place by a time.
func hadStartedOverBy(c *finding.Linked, at time.Time) bool {
	return slices.ContainsFunc(c.OpenClaims, func(claim diagnosis.Claim) bool {
		isLoss := claim.Kind == diagnosis.NoData && len(claim.Nodes) > 0 && at.After(c.From.Time)
		return isLoss && c.Scope.History.UsedNewNetworkBy(claim.Nodes[0], c.From.Time, at)
	})
}
