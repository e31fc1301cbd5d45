package nodes

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/raftlog"
)

// leaderOnlyEffects are the effects that only a leader logs.
var leaderOnlyEffects = effect.SetOf(
	effect.BecameLeader, effect.Leads, effect.MembersChanged, effect.Replicating, effect.ContactMissed,
)

// maxRedialPause is longer than the time between two attempts of a leader to reach a member: Raft's longest backoff,
// and one dial.
const maxRedialPause = 30 * time.Second

// idClues holds the evidence in one controller's log about who wrote it, and about who wrote the others. Its times are
// as logged, because clocks are aligned only once the writers are known.
type idClues struct {
	*Node
	peers      map[string]bool     // IDs that cannot be the node's own
	members    map[string]bool     // IDs in member lists
	mentioned  map[string]bool     // those, and the IDs in any other line, such as that of a removed member
	addresses  map[string][]string // by ID
	self       []string            // the addresses that Raft logs for the node itself
	wasLeader  bool                // the node logged something that only a leader does
	campaigned bool                // it started an election, in which it dials every other voter
	hasStartup bool
	shutdown   *event.Match // the first line of the orderly shutdown of its last process, or nil
	end        time.Time    // of its latest line

	leads       []*event.Match // lines in which it became leader, or missed a follower
	follows     []*event.Match // lines in which it followed or lost a named leader
	connections []*event.Match // peer connects and disconnects
	absences    map[string][]absence
}

// An absence is a period in which a log keeps failing to reach a member.
type absence struct {
	from, to  time.Time
	isRefused bool // every attempt was refused, so the member's process was not listening
}

func collectIDClues(n *Node) *idClues {
	c := &idClues{
		Node: n, peers: map[string]bool{}, members: map[string]bool{}, mentioned: map[string]bool{},
		addresses: map[string][]string{}, absences: map[string][]absence{}, end: n.lastStream().Last,
	}

	lists := map[string]bool{}
	for m := range n.Lines() {
		c.end = event.Later(c.end, m.LastLoggedAt)
		c.addRole(m)
		if raftlog.NamesPeer(m) {
			c.addPeer(m)
		}
		for _, key := range []string{capture.Peer, capture.Leader, capture.Member} {
			if id := m.Capture(key); id != "" {
				c.mentioned[id] = true
			}
		}

		if list := m.Capture(capture.Servers) + m.Capture(capture.List); list != "" && !lists[list] {
			lists[list] = true
			for _, sv := range raftlog.ParseServers(list) {
				c.members[sv.ID] = true
				c.mentioned[sv.ID] = true
				c.addresses[sv.ID] = addClue(c.addresses[sv.ID], sv.Address)
			}
		}
	}
	return c
}

// addClue appends a clue to a list, unless it is empty or known, or the list is full.
func addClue[T comparable](list []T, clue T) []T {
	var none T
	if clue == none || len(list) >= raftlog.MaxClues || slices.Contains(list, clue) {
		return list
	}
	return append(list, clue)
}

// addRole records what m shows about its writer's process and role.
func (c *idClues) addRole(m *event.Match) {
	c.wasLeader = c.wasLeader || leaderOnlyEffects[m.Effect]
	c.campaigned = c.campaigned || m.Effect == effect.BecameCandidate
	c.self = addClue(c.self, m.Capture(capture.Self))
	c.hasStartup = c.hasStartup || effect.IsStartup(m.Effect)

	switch m.Effect {
	case effect.Started:
		c.shutdown = nil
	case effect.Stopping:
		c.shutdown = cmp.Or(c.shutdown, m)
	case effect.BecameLeader, effect.ContactMissed:
		c.leads = addClue(c.leads, m)
	case effect.BecameFollower, effect.LostLeader:
		if leader := m.Capture(capture.Leader); leader != "" {
			c.peers[leader] = true
			c.follows = addClue(c.follows, m)
		}
	}
}

// addPeer records what m shows about the peer that it names.
func (c *idClues) addPeer(m *event.Match) {
	id := m.Capture(capture.Peer)
	if id == "" {
		return
	}
	c.peers[id] = true
	c.addresses[id] = addClue(c.addresses[id], m.Capture(capture.Address))

	switch m.Effect {
	case effect.PeerConnected, effect.PeerDisconnected:
		c.connections = addClue(c.connections, m)
	case effect.Unreachable:
		c.addFailure(id, m)
	}
}

// addFailure extends the last absence of a member, or begins another.
func (c *idClues) addFailure(id string, m *event.Match) {
	all := c.absences[id]
	isRefused := raftlog.IsConnectionRefused(m)
	if i := len(all) - 1; i >= 0 && all[i].isRefused == isRefused && m.LoggedAt.Sub(all[i].to) <= maxRedialPause {
		all[i].to = event.Later(all[i].to, m.LastLoggedAt)
		return
	}
	c.absences[id] = addClue(all, absence{m.LoggedAt, m.LastLoggedAt, isRefused})
}

// isMember reports whether the log is that of a member of a cluster. An idle follower only applies entries.
func (c *idClues) isMember() bool { return len(c.peers) > 0 || c.IsActiveController() }

// appliedBetween reports whether the log has a Raft entry between two times.
func (c *idClues) appliedBetween(from, to time.Time) bool {
	for _, st := range c.Streams {
		for _, entry := range st.Applied {
			if entry.At().After(from) && entry.At().Before(to) {
				return true
			}
		}
	}
	return false
}

// covers reports whether a time lies within the log, give or take a margin.
func (c *idClues) covers(at time.Time, margin time.Duration) bool {
	for _, st := range c.Streams {
		if at.After(st.First.Add(-margin)) && at.Before(st.Last.Add(margin)) {
			return true
		}
	}
	return false
}

// isAtEdge reports whether the log may have been cut between a time and the lines that belong with it: a member
// connects to its peers, or loses them, one after another. Nothing is missing before a startup or after a shutdown.
func (c *idClues) isAtEdge(at time.Time) bool {
	const margin = 2 * event.Simultaneous // both ends of a connection can be that far from a third
	followsCut := at.Sub(c.Streams[0].First) < margin && !c.opensWithNewProcess()
	precedesCut := c.end.Sub(at) < margin && c.shutdown == nil
	return followsCut || precedesCut
}

// connectionsDuring returns the connects and disconnects with a peer that the log of other would show too.
func (c *idClues) connectionsDuring(peer string, other *idClues) (lines []*event.Match) {
	for _, m := range c.connections {
		if m.Capture(capture.Peer) == peer && other.covers(m.LoggedAt, event.Simultaneous) {
			lines = append(lines, m)
		}
	}
	return lines
}

// lossesAround returns the lines in which the log loses a peer at a time, give or take a margin.
func (c *idClues) lossesAround(at time.Time, margin time.Duration) []*event.Match {
	return generic.Filter(c.connections, func(m *event.Match) bool {
		return m.Effect == effect.PeerDisconnected && m.LoggedAt.Sub(at).Abs() <= margin
	})
}

// isMirrored reports whether one of some lines has the effect of m, at the same time.
func isMirrored(m *event.Match, lines []*event.Match) bool {
	return slices.ContainsFunc(lines, func(o *event.Match) bool {
		return o.Effect == m.Effect && o.LoggedAt.Sub(m.LoggedAt).Abs() <= event.Simultaneous
	})
}

// mirrorEachOther reports whether two lists of lines are the two ends of the same connects and disconnects.
func mirrorEachOther(a, b []*event.Match) bool {
	lacksCounterpart := func(lines, others []*event.Match) bool {
		return slices.ContainsFunc(lines, func(m *event.Match) bool { return !isMirrored(m, others) })
	}
	return len(a) > 0 && !lacksCounterpart(a, b) && !lacksCounterpart(b, a)
}
