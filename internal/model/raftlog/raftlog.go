// Package raftlog tells what a single line of a controller shows, and holds the limits for comparing the lines of
// different controllers. It has no state.
package raftlog

import (
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
)

// MinMissingEntries is how many entries a log must lack to be incomplete. One or two may be in flight at an exit.
const MinMissingEntries = 3

// MaxNodesToIdentify limits the number of nodes that are compared pairwise to identify them. Real clusters have only a
// few.
const MaxNodesToIdentify = 40

// SimultaneousWithin is the largest time difference at which two nodes' lines count as the two ends of one connection
// event. It allows for typical clock differences.
const SimultaneousWithin = time.Second

// MaxDetectionTime is how long peers take to notice that a host has failed. The exit of a process closes its
// connections immediately.
const MaxDetectionTime = 10 * time.Second

// MaxListenDelay is the longest time that a running process takes to begin listening for peers. If an address refuses
// connections for longer, the process is not going to listen there.
const MaxListenDelay = 20 * time.Second

// MaxClues limits the connection, election and leader events examined per log.
const MaxClues = 60

// Effects that show an ongoing problem: a node has no leader, or has lost contact with a peer.
var (
	noLeaderEffects = effect.SetOf(
		effect.SteppedDown, effect.LostLeader, effect.BecameCandidate, effect.Leaderless, effect.VoteRefused,
		effect.WriteFailed, effect.Waiting,
	)
	lostContactEffects = effect.SetOf(
		effect.Unreachable, effect.ContactMissed, effect.PeerDisconnected, effect.ConnectionBroke,
	)
)

// effectsNamingPeer are the effects of log lines whose "peer" capture names another controller.
var effectsNamingPeer = effect.SetOf(
	effect.PeerConnected, effect.PeerDisconnected, effect.ContactMissed, effect.Unreachable, effect.Replicating,
	effect.AppendRejected,
)

// postStartupEffects are the effects that only a fully started process logs.
var postStartupEffects = effect.SetOf(
	effect.Waiting, effect.BecameLeader, effect.PeerConnected, effect.Replicating, effect.LogShort,
	effect.MembersChanged, effect.ClusterID, effect.ReadOnly, effect.ReadWrite, effect.Applied,
)

// ShowsNoLeader reports whether m shows that its writer has no leader.
func ShowsNoLeader(m *event.Match) bool { return noLeaderEffects[m.Effect] }

// ShowsLostContact reports whether m shows that its writer has lost contact with a peer.
func ShowsLostContact(m *event.Match) bool { return lostContactEffects[m.Effect] }

// NamesPeer reports whether m names another controller in its "peer" capture.
func NamesPeer(m *event.Match) bool { return effectsNamingPeer[m.Effect] }

// ShowsPeerContact reports whether m shows that its writer was in contact with the peer that it names.
func ShowsPeerContact(m *event.Match) bool {
	return m.Effect == effect.PeerConnected || m.Effect == effect.Replicating
}

// GainsLeader reports whether m shows that its writer became the leader or began to follow one.
func GainsLeader(m *event.Match) bool { return m.Effect == effect.BecameLeader || FollowsLeader(m) }

// FollowsLeader reports whether m shows that its writer began to follow a leader, and names that leader.
func FollowsLeader(m *event.Match) bool {
	return m.Effect == effect.BecameFollower && m.Capture(capture.Leader) != ""
}

// IsConnectionRefused reports whether m shows that a dial to a peer failed with connection refused.
func IsConnectionRefused(m *event.Match) bool {
	return m.Effect == effect.Unreachable && m.Capture(capture.Why) == "refused"
}

// ShowsStartupComplete reports whether only a fully started process logs m.
func ShowsStartupComplete(m *event.Match) bool {
	return postStartupEffects[m.Effect] || FollowsLeader(m)
}

// OpensStorage reports whether an effect shows that a clustered controller has opened its storage.
func OpensStorage(what effect.Effect) bool {
	return what == effect.StorageOpened || what == effect.Configured || what == effect.Blank
}

// CreatesDatabase reports whether m shows that a controller found no database, and created an empty one.
func CreatesDatabase(m *event.Match) bool {
	return m.Effect == effect.ModelMigrated && m.Capture(capture.From) == "0"
}

// ParseIndex parses a Raft index. It returns 0 if s is not a number.
func ParseIndex(s string) uint64 {
	var n uint64
	for i := 0; i < len(s); i++ {
		if s[i] < '0' || s[i] > '9' {
			return 0
		}
		n = n*10 + uint64(s[i]-'0')
	}
	return n
}
