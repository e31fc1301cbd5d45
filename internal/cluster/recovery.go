package cluster

import (
	"time"

	"zlog/internal/event"
	"zlog/internal/event/effect"
)

// Effects that show an ongoing problem: a node has no leader, or has lost contact with a peer.
var (
	noLeaderEffects = effectSet(
		effect.SteppedDown, effect.LostLeader, effect.BecameCandidate, effect.Leaderless, effect.VoteRefused,
		effect.WriteFailed, effect.Waiting,
	)
	lostContactEffects = effectSet(
		effect.Unreachable, effect.ContactMissed, effect.PeerDisconnected, effect.ConnectionBroke,
	)
)

func effectSet(effects ...effect.Effect) map[effect.Effect]bool {
	set := make(map[effect.Effect]bool, len(effects))
	for _, e := range effects {
		set[e] = true
	}
	return set
}

// firstMatchAfter returns the node's first match after a time that satisfies wanted, or nil.
func (hist *History) firstMatchAfter(node string, after time.Time, wanted func(*event.Match) bool) *event.Match {
	n := hist.node(node)
	if n == nil {
		return nil
	}
	for _, m := range n.matches {
		if m.At.After(after) && wanted(m) {
			return m
		}
	}
	return nil
}

// reconnectAfter returns the first line that shows a lost connection restored, or nil.
func (hist *History) reconnectAfter(lost *event.Match) *event.Match {
	return hist.firstMatchAfter(lost.Node, lost.LastAt, func(m *event.Match) bool {
		if m.Effect != effect.PeerConnected && m.Effect != effect.Replicating {
			return false
		}
		peer, address := lost.Capture("peer"), lost.Capture("address")
		return peer != "" && m.Capture("peer") == peer || address != "" && m.Capture("address") == address
	})
}
