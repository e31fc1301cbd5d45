package cluster

import (
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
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

// showsPeerContact reports whether m shows that its writer was in contact with the peer that it names.
func showsPeerContact(m *event.Match) bool {
	return m.Effect == effect.PeerConnected || m.Effect == effect.Replicating
}

// followsLeader reports whether m shows that its writer began to follow a leader, and names that leader.
func followsLeader(m *event.Match) bool {
	return m.Effect == effect.BecameFollower && m.Capture("leader") != ""
}
