package cluster

import (
	"slices"
	"time"

	"zlog/internal/data/event/effect"
)

// maxColdStart is how long a fully stopped cluster may take to elect a leader after a member starts.
const maxColdStart = time.Minute

// isColdStart reports whether the node had no leader only because it started before the other members: it had stopped
// cleanly, had no leader since, and found one or applied entries within maxColdStart. This is normal when a whole
// cluster is restarted.
func (n *Node) isColdStart(c LeaderlessPeriod) bool {
	run := n.LifetimeAt(c.From)
	if run == nil || run.Start == nil {
		return false
	}
	if i := slices.Index(n.Lifetimes, run); i == 0 || n.Lifetimes[i-1].Exit != ExitClean {
		return false
	}
	for _, m := range n.Significant {
		led := m.Effect == effect.BecameLeader || followsLeader(m)
		switch {
		case !led || m.At.Before(run.From):
		case m.At.Before(c.From):
			return false
		default:
			return m.At.Sub(run.From) <= maxColdStart
		}
	}
	for at := range n.applied() {
		if at.After(run.From) {
			return at.After(c.From) && at.Sub(run.From) <= maxColdStart
		}
	}
	return false
}
