package link

import (
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/decide/finding"
)

// markOvertaken marks the losses of data that have to rank below a later, current problem.
func markOvertaken(all []*finding.Linked) {
	for _, c := range all {
		c.Overtaken = slices.ContainsFunc(all, func(later *finding.Linked) bool {
			isCurrent := later.Status == diagnosis.Ongoing || later.IsExit() && later.Status != diagnosis.Resolved
			return isCurrent && later.Origin == nil && later.IsProblem() && hadStartedOverBy(c, later.From.Time)
		})
	}
}

// hadStartedOverBy reports whether c is a loss of data, and a new network was in use in its place by a time.
func hadStartedOverBy(c *finding.Linked, at time.Time) bool {
	return slices.ContainsFunc(c.OpenClaims, func(claim diagnosis.Claim) bool {
		isLoss := claim.Kind == diagnosis.NoData && len(claim.Nodes) > 0 && at.After(c.From.Time)
		return isLoss && c.Scope.History.UsedNewNetworkBy(claim.Nodes[0], c.From.Time, at)
	})
}
