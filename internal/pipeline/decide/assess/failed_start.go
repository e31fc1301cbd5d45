package assess

import (
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/nodes"
	"zlog/internal/model/status"
)

// failedStarts returns the failures of the routers and clients that no controller has accepted since they started. One
// attempt is enough, and no restart excuses it, because nothing shows that the new process can work at all.
func (c *Open) failedStarts() (lines []*event.Match) {
	for _, n := range c.Scope.History.Nodes {
		if !status.AwaitsController(n) {
			continue
		}

		started := n.LastLifetime().From()
		attempts := generic.Filter(n.MatchesBetween(started, nodes.Never),
			func(m *event.Match) bool { return c.isUnansweredAttempt(m, started) })
		// Retries back off to five minutes. Before or after a longer silence, the log may only lack a success line.
		if len(attempts) == 0 || attempts[0].At.Sub(started) > event.Related {
			continue
		}

		recent := event.Later(c.Scope.Since, n.Last.Add(-event.Related))
		isRecent := func(m *event.Match) bool { return !m.LastAt.Before(recent) }
		lines = append(lines, generic.Filter(attempts, isRecent)...)
	}
	return lines
}

// isUnansweredAttempt reports whether m is a failure to connect to a controller or to authenticate, whose success would
// be logged, and has not been since a time.
func (c *Open) isUnansweredAttempt(m *event.Match, since time.Time) bool {
	set := c.Scope.Rules
	sig := set.Signature(m.Signature)
	if sig == nil || !sig.IsFinding() {
		return false
	}
	if layer := set.LayerOf(sig); layer != diagnosis.APILayer && layer != diagnosis.ControlLayer {
		return false
	}

	proofs := set.Successes(sig)
	successes := c.Scope.Times(proofs, nil)[m.Node]
	return len(proofs) > 0 && (len(successes) == 0 || successes[len(successes)-1].Before(since))
}
