package link

import (
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/nodes"
	"zlog/internal/model/raftlog"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// lacksLeader reports whether the requests of f fail because the cluster has no leader.
func lacksLeader(f *finding.Failure) bool { return f.Reason != nil && f.Reason.ID == "no-leader" }

// lostLeaderWithName reports whether f is the lack of a leader, on a controller that lost a peer just as a router began
// to fail to resolve a controller's name. A stopped container has no name, and no router can cost a cluster its leader.
func lostLeaderWithName(f, lookup *finding.Failure) bool {
	if !lacksLeader(f) || lookup.Layer != diagnosis.ControlLayer || lookup.Class != rules.DNS {
		return false
	}
	return slices.ContainsFunc(f.Of.Scope.OfEffect(effect.PeerDisconnected), func(m *event.Match) bool {
		return m.At.Sub(lookup.Start).Abs() <= event.Nearby && slices.Contains(f.Observers.Names(), m.Node)
	})
}

// leaderAfter returns the first line after a failure of f in which its node has the leader that it lacked, or nil. Only
// a leader commits the entries that a member applies.
func leaderAfter(f *finding.Failure, node *nodes.Node, failure *event.Match) *event.Match {
	if !lacksLeader(f) {
		return nil
	}
	for _, m := range node.MatchesBetween(failure.LastAt.Add(event.Simultaneous), nodes.Never) {
		if raftlog.FollowsLeader(m) || m.Effect == effect.BecameLeader || m.Effect == effect.Applied {
			return m
		}
	}
	return nil
}
