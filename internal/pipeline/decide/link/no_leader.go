package link

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/nodes"
	"zlog/internal/model/raftlog"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// lacksLeader reports whether the requests of f fail because the cluster has no leader.
func lacksLeader(f *finding.Failure) bool { return f.Reason != nil && f.Reason.ID == "no-leader" }

// lostLeaderWithName reports whether f is the lack of a leader, on a controller that lost a peer just as routers ceased
// to find that peer's name. A stopped container has no name, and no router can cost a cluster its leader. A resolver
// that fails, or a name that is still missing under a new leader, is a fault of its own.
func lostLeaderWithName(f, lookup *finding.Failure) bool {
	if !lacksLeader(f) || lookup.Layer != diagnosis.ControlLayer || lookup.Class != rules.DNS {
		return false
	}

	scope := f.Of.Scope
	losses := generic.Filter(scope.OfEffect(effect.PeerDisconnected), func(m *event.Match) bool {
		return m.At.Sub(lookup.Start).Abs() <= event.Nearby && slices.Contains(f.Observers.Names(), m.Node)
	})
	isOfLostPeer := func(e finding.Edge) bool {
		isUnknown := isUnknownToDocker(scope.Rules, e.Line) || e.Reason != nil && e.Reason.ID == "no-such-host"
		return isUnknown && slices.ContainsFunc(losses, func(m *event.Match) bool {
			return m.Capture(capture.Peer) == e.Host || strings.Contains(m.Capture(capture.Address), ":"+e.Host+":")
		})
	}
	hasLeaderMeanwhile := func(last *event.Match) bool {
		line := leaderAfter(f, scope.History.Node(last.Node), last)
		return line != nil && lookup.Last.Sub(line.At) > event.Nearby
	}
	areOfLostPeers := len(lookup.Edges) > 0 && generic.Every(lookup.Edges, isOfLostPeer)
	return areOfLostPeers && !slices.ContainsFunc(lastLines(f.Lines, nodeOf), hasLeaderMeanwhile)
}

// leaderAfter returns the line after a failure of f from which its node has the leader that it lacked, or nil if its
// log ends without one. Only a leader commits the entries that a member applies.
func leaderAfter(f *finding.Failure, node *nodes.Node, failure *event.Match) *event.Match {
	if !lacksLeader(f) || node == nil {
		return nil
	}

	var first, current *event.Match
	for _, m := range node.MatchesBetween(failure.LastAt.Add(event.Simultaneous), nodes.Never) {
		switch {
		case raftlog.GainsLeader(m), m.Effect == effect.Applied:
			first = cmp.Or(first, m)
			current = first
		case slices.Contains(leaderLosses, m.Effect):
			current = nil
			if first != nil && m.At.Sub(first.At) <= event.Related { // a later loss is another election
				first = nil
			}
		}
	}
	return current
}

var leaderLosses = []effect.Effect{effect.BecameCandidate, effect.Abstained, effect.LostLeader, effect.SteppedDown}
