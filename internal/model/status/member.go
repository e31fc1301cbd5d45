package status

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/cluster"
	"zlog/internal/model/connection"
	"zlog/internal/model/health"
	"zlog/internal/model/history"
	"zlog/internal/model/nodes"
	"zlog/internal/model/process"
	"zlog/internal/model/raftlog"
	"zlog/internal/model/subject"
)

// A Member is a controller as part of its Raft cluster. The cluster no longer misses one that was removed.
type Member struct {
	Name string
	// NeedsPeer is set if controllers rejected each other. One that has a cluster of its own applies entries too.
	NeedsPeer bool
	// HadData is set if the member belonged to a network when it failed, so that initializing it is no recovery.
	HadData bool
}

func (m Member) stateIn(hist *history.History, since time.Time) subject.Sign {
	if removal := hist.Removal(m.Name); removal != nil && removal.At.After(since) && !m.NeedsPeer {
		return subject.Works(removal, m.Name+" was removed from the cluster")
	}

	state := m.loggedState(hist, since)
	if state.Condition == subject.Working && m.StartedOver(hist, since) {
		return subject.Sign{}
	}
	return state
}

// StartedOver reports whether the member's last data is a network that it initialized after a reset since the
// failure. That this network works says nothing about the cluster that failed.
func (m Member) StartedOver(hist *history.History, failure time.Time) bool {
	data := hist.GenerationAt(m.Name, nodes.Never)
	return m.HadData && data.Origin == cluster.Initialized && data.Emptied != nil && data.Emptied.At.After(failure)
}

// loggedState returns the state of the member according to its own log and those of its peers.
func (m Member) loggedState(hist *history.History, since time.Time) subject.Sign {
	var seen subject.Sign // by the other members
	lastFailure := since
	for _, peer := range hist.Nodes {
		state := m.seenBy(hist, peer, since)
		if state.Condition == subject.Failing && hasFollowedSince(hist, peer, state.Line.LastAt) {
			lastFailure = event.Later(lastFailure, state.Line.LastAt)
			continue
		}
		seen = later(seen, state)
	}

	since = lastFailure
	if seen.Condition == subject.Working && seen.Line.LastAt.Before(since) {
		seen = subject.Sign{}
	}
	if seen.Condition == subject.Failing {
		since = event.Later(since, seen.Line.LastAt)
		seen.Says = seen.Line.Node + " cannot reach " + m.Name
	} else if seen.Condition == subject.Working {
		seen.Says = seen.Line.Node + " reached " + m.Name
	}

	n := hist.Node(m.Name)
	if n == nil {
		return seen
	}

	own := ownState(hist, n, since)
	if m.NeedsPeer && own.Condition == subject.Working && !slices.ContainsFunc(hist.RaftSpans(n).After(since), isUp) {
		return seen
	}

	// A connection is not enough if the member's own log can show more: it may have no leader, or be rejected by it.
	if own.Condition != subject.Unknown || seen.Condition == subject.Working {
		return own
	}
	return seen
}

// seenBy returns the state of the member according to the log of a peer.
func (m Member) seenBy(hist *history.History, peer *nodes.Node, since time.Time) subject.Sign {
	for _, span := range slices.Backward(hist.RaftSpans(peer)) {
		if m.isPeerOf(span) {
			return stateOfSpan(hist, peer.Name, span, since)
		}
	}
	return subject.Sign{}
}

// hasFollowedSince reports whether a controller became a working follower from about a time on. Only candidates and
// leaders dial their peers, so no success will follow the dials that failed before.
func hasFollowedSince(hist *history.History, n *nodes.Node, since time.Time) bool {
	role := hist.PeriodsOf(n.Name).At(n.Last).Role
	if role.Name != process.Follower || since.Sub(role.Since) > cluster.MaxVoteDelay {
		return false
	}
	return ownState(hist, n, since).Condition == subject.Working
}

// isPeerOf reports whether a span is about the member, whose name may be its ID, its address or its hostname.
func (m Member) isPeerOf(span *health.Span) bool {
	if span.Peer == m.Name || span.Instance == m.Name {
		return true
	}
	host := diagnosis.Unmarked(m.Name)
	return strings.HasSuffix(span.Peer, ":"+host) || isHostOfPeer(host, span)
}

// ownState returns what the log of a member shows after since. Only a leader with a quorum can make it apply an entry.
func ownState(hist *history.History, n *nodes.Node, since time.Time) subject.Sign {
	var failure *event.Match
	for _, m := range n.MatchesBetween(since, nodes.Never) {
		if raftlog.ShowsNoLeader(m) && !m.InShutdown {
			failure = m
		}
	}

	if l := n.LastLifetime(); l != nil && l.CrashLine() != nil && l.CrashLine().LastAt.After(since) {
		return subject.Fails(l.CrashLine(), n.Name+" exited abnormally")
	}

	since = event.Later(since, cmp.Or(failure, &event.Match{}).LastAt)
	for _, stream := range n.Streams {
		for _, entry := range stream.Applied {
			if at := entry.At().Add(-n.Offset); at.After(since) {
				line := lineAt(hist, n.Name, stream.Key.Source, entry.Line, at)
				return subject.Works(line, n.Name+" applied a Raft entry")
			}
		}
	}

	if member := hist.Now().Find(n.Name); failure != nil && member != nil && member.Leaderless {
		return subject.Fails(failure, n.Name+" has no leader")
	}
	return subject.Sign{}
}

func isUp(s *health.Span) bool { return s.State == connection.Up }

// SignAfter returns the sign that the member works at the end of the logs, after an outage that began at a time and
// that it noticed at another, or the zero Sign. An idle cluster applies no entries, so its first work is enough.
func (m Member) SignAfter(hist *history.History, since, noticed time.Time) subject.Sign {
	state, node := Of(hist, m, since), hist.Node(m.Name)
	if state.Condition == subject.Working {
		return state
	}
	if state.Condition != subject.Unknown || node == nil {
		return subject.Sign{}
	}

	isFresh := func(at time.Time) bool { // much later, the work of the same process says nothing
		l := node.LifetimeAt(at)
		return at.Sub(noticed) <= event.Nearby || l != nil && l.From().After(noticed)
	}
	for _, line := range node.MatchesBetween(noticed, nodes.Never) {
		if raftlog.GainsLeader(line) && isFresh(line.At) {
			return subject.Works(line.Quotable(), "")
		}
	}
	connects := func(s *health.Span) bool { return isFresh(s.Time) }
	if line := FirstUp(hist, node, hist.RaftSpans(node).After(noticed), connects); line != nil {
		return subject.Works(line, "")
	}
	return subject.Sign{}
}
