package cluster

import (
	"slices"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/input/streams"
	"zlog/internal/model/nodes"
	"zlog/internal/model/raftlog"
)

// maxLinkFailureLeadTime is how long a leader may report lost contact before its follower times out, if only the link
// between them failed. A stalled node is reported for longer.
const maxLinkFailureLeadTime = 5 * time.Second

// minStallNotice is how long peers must report a node as unresponsive before it resumes, for it to count as stalled. An
// idle node logs a broken connection at the same moment as its peer. Nodes that stalled together report each other only
// afterward.
const minStallNotice = 2 * time.Second

// maxUnnoticedStall is the longest that a node can stall before a peer reports it.
const maxUnnoticedStall = 20 * time.Second

// resumeEffects are what a node logs when it resumes after a stall and finds that its timeouts have expired.
var resumeEffects = effect.SetOf(effect.SteppedDown, effect.LostLeader, effect.ContactMissed, effect.ConnectionBroke)

// addFrozenFacts adds the fact frozen: a node logs nothing for several seconds while its peers lose contact with it,
// then resumes and hits its own timeouts.
//
//	peers   ··✗ lost contact ✗✗✗✗✗·······
//	node    ──┤       silence     ├─ "lost contact" ─ continues, no restart
func (raft *Raft) addFrozenFacts(n *nodes.Node) {
	var first *event.Match // the first line after a silence; goroutines resume in arbitrary order
	for _, m := range n.Matches {
		if m.Silence >= 6*time.Second {
			first = m
		}
		if m.Effect == effect.Started || m.Effect == effect.Starting {
			first = nil // the silence spans a restart
		}
		if m.Effect == effect.ContactMissed && m.Capture("elapsed") != "" {
			first = nil // it had contact a moment ago, so it was only idle
		}
		resumes := first != nil && resumeEffects[m.Effect] && m.At.Sub(first.At) <= time.Second
		if !resumes || !inOneLog(n, first, m) {
			continue
		}
		silence := first.Silence
		from := first.At.Add(-first.Silence)
		if n.HasHole(from, first.At) {
			continue // the silence is a gap in the log
		}
		if m.Effect == effect.LostLeader && silence < 10*time.Second {
			continue // an idle follower takes about this long to notice that its leader is down
		}
		missed := raft.firstLostContact(n, from, m)
		if missed == nil || m.Effect == effect.LostLeader && first.At.Sub(missed.At) < maxLinkFailureLeadTime {
			continue
		}
		limit := 15 * time.Second
		if first.At.Sub(missed.At) < minStallNotice {
			if m.Effect == effect.ConnectionBroke || !resumedJustBefore(raft.set.Node(missed.Node), missed.At) {
				continue
			}
			limit = jointStallRecovery
		}
		if !raft.dialsTimedOut(n, from, m.At) && raft.reconnectedWithin(n, m, limit) {
			// An idle node may have logged nothing for minutes before it stalled.
			if missed.At.Sub(from) > maxUnnoticedStall {
				from = missed.At.Add(-maxLinkFailureLeadTime)
			}
			captures := nodes.Fields("for", textutil.ParsableDuration(first.At.Sub(from)))
			nodes.ExtendFact(raft.set.AddFact("frozen", n.Name, from, captures, m, missed), first.At)
			first = nil
		}
	}
}

// resumedJustBefore reports whether the node ended a silence of its own within a second before at.
func resumedJustBefore(n *nodes.Node, at time.Time) bool {
	return slices.ContainsFunc(n.Matches, func(m *event.Match) bool {
		return m.Silence >= 6*time.Second && !m.At.After(at) && at.Sub(m.At) <= time.Second
	})
}

// jointStallRecovery is how soon nodes that stalled together reconnect. Idle nodes whose link fails also log it
// simultaneously, but stay disconnected until the link is restored.
const jointStallRecovery = 5 * time.Second

// firstLostContact returns the first line in which a peer lost contact with n, between from and the line with which n
// resumed, or nil.
func (raft *Raft) firstLostContact(n *nodes.Node, from time.Time, resumed *event.Match) *event.Match {
	mentions := raft.set.MentionsOf(n)
	first, _ := slices.BinarySearchFunc(mentions, from,
		func(m *event.Match, t time.Time) int { return m.At.Compare(t) })
	for _, o := range mentions[first:] {
		if o.At.After(resumed.At.Add(500 * time.Millisecond)) {
			break
		}
		switch o.Effect {
		case effect.ContactMissed, effect.PeerDisconnected, effect.Unreachable:
			if raft.set.PeerOf(o) != n || o.Capture("why") == "timeout" || o.Capture("why") == "refused" {
				continue
			}
			if resumed.Effect == effect.LostLeader && raft.TenureAt(o.Node, resumed.At) == nil {
				continue // the peer was not the leader, so the fault may be its own
			}
			return o
		case effect.LostLeader:
			if n.ID != "" && o.Capture("leader") == n.ID {
				return o
			}
		}
	}
	return nil
}

// dialsTimedOut reports whether a dial to or from n timed out between from and shortly after to, which indicates a
// network failure.
func (raft *Raft) dialsTimedOut(n *nodes.Node, from, to time.Time) bool {
	timeout := func(o *event.Match) bool {
		timedOut := o.Effect == effect.Unreachable && o.Capture("why") == "timeout"
		return timedOut && o.At.After(from) && o.At.Before(to.Add(20*time.Second))
	}
	return slices.ContainsFunc(n.Significant, timeout) || slices.ContainsFunc(raft.set.MentionsOf(n), timeout)
}

// reconnectedWithin reports whether n was in contact with a peer within a time limit after one of its lines. The same
// timestamp counts, because text logs have a resolution of one second.
func (raft *Raft) reconnectedWithin(n *nodes.Node, resumed *event.Match, limit time.Duration) bool {
	in := func(o *event.Match) bool {
		return !o.At.Before(resumed.At) && o.Seq != resumed.Seq && o.At.Before(resumed.At.Add(limit))
	}
	return slices.ContainsFunc(n.Significant, func(o *event.Match) bool {
		if !in(o) {
			return false
		}
		return raftlog.FollowsLeader(o) || o.Effect == effect.BecameLeader || o.Effect == effect.PeerConnected
	}) || slices.ContainsFunc(raft.set.MentionsOf(n), func(o *event.Match) bool {
		return in(o) && o.Effect == effect.Replicating && raft.set.FindNode(o.Capture("peer"), "") == n
	})
}

// inOneLog reports whether two of the node's matches are in the same log, rather than in a second one such as Raft's.
func inOneLog(n *nodes.Node, a, b *event.Match) bool {
	if a.Source == b.Source && a.Stream == b.Stream {
		return true
	}
	logs := map[streams.Key]streams.Log{}
	for _, p := range n.Pieces() {
		logs[p.Key] = p.Log
	}
	return logs[streams.Key{Source: a.Source, Stream: a.Stream}] ==
		logs[streams.Key{Source: b.Source, Stream: b.Stream}]
}
