package judge

import (
	"slices"
	"time"

	"zlog/internal/data/event"
)

// withReplacements adds to the sorted successes of one subject the times at which its node turned off an identity that
// another had replaced. That ends the failed logins, and whatever the old identity lost as it was turned off.
func (j *judge) withReplacements(p *retryPolicy, successes []time.Time, failures []*event.Match) []time.Time {
	node := j.History.Node(failures[0].Node)
	if node == nil || len(node.IdentityReplacements) == 0 {
		return successes
	}

	successes = slices.Clone(successes)
	for _, at := range node.IdentityReplacements {
		if p.NeedsLogin || p.Once && recursWithin(failures, at.Add(-event.Simultaneous), event.Simultaneous) {
			successes = append(successes, at)
		}
	}
	slices.SortFunc(successes, time.Time.Compare)
	return successes
}
