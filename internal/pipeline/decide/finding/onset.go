package finding

import (
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/health"
	"zlog/internal/model/raftlog"
)

// PredatesLogs reports whether a repeated failure may have begun before the logs of all its nodes: they start within
// one of its usual pauses, and do not show its services working before it.
func (c *Linked) PredatesLogs() bool {
	history := c.Scope.History
	if t := c.Trouble(); t != nil {
		return t.From.Sub(history.Begin()) <= raftlog.MaxDetectionTime
	}
	if history == nil || c.From.IsZero() || len(c.Nodes) == 0 {
		return false
	}
	pause := c.usualPause()
	before := c.From.Add(-min(pause, event.Related))
	isObserved := func(node string) bool { return history.Observed(node, before) }
	return pause > 0 && !slices.ContainsFunc(c.Nodes, isObserved) && !c.workedSince(before)
}

// usualPause returns how long c can go without a line while it lasts, or 0 if it does not repeat. If c has only one
// attempt of its own, the other failures of its incident set the pace.
func (c *Linked) usualPause() time.Duration {
	if c.Incident == nil {
		return health.UsualPause(c.Lines)
	}
	isFailure := func(m *event.Match) bool { // a rule may also cite the change that preceded its failures
		sig := c.Scope.Rules.Signature(m.Signature)
		return sig == nil || sig.Severity != diagnosis.Info
	}
	for _, f := range c.Incident.Members {
		if pause := health.UsualPause(generic.Filter(f.Lines, isFailure)); pause > 0 {
			return pause
		}
	}
	return health.UsualPause(c.Lines)
}

// workedSince reports whether a service that fails throughout c was dialed successfully between a time and c's start.
func (c *Linked) workedSince(from time.Time) bool {
	return c.Incident != nil && slices.ContainsFunc(c.Incident.Services.Names(), func(service string) bool {
		successes := c.Scope.Dials.Successes(service, from, c.From.Time)
		_, before := health.FirstBetween(successes, from, c.From.Add(-event.Simultaneous))
		_, during := health.FirstBetween(successes, c.From.Time, c.Incident.Last.Time)
		return before && !during
	})
}
