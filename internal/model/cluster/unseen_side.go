package cluster

import (
	"slices"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/nodes"
	"zlog/internal/model/raftlog"
)

// MayLackSide reports whether a third cluster was bootstrapped, or may have been, whose data the logs do not show. The
// better of two sides can then be nearly empty too. all has the history of every cluster in the input, if there are
// several, because a filtered log may not show where it belongs.
func (raft *Raft) MayLackSide(sides []Side, met time.Time, all []*Raft) bool {
	var known []*nodes.Node
	for _, side := range sides {
		known = append(known, raft.set.Controller(side.Name))
	}
	if len(known) > 2 && slices.ContainsFunc(known, isFiltered) || countClusterIDs(known, met) > len(known) {
		return true
	}

	accounted := slices.Clone(known)
	for i, n := range known {
		others := slices.Delete(slices.Clone(known), i, i+1)
		for _, sv := range raft.membersApartFrom(n, others, met.Add(-time.Millisecond)) {
			accounted = append(accounted, raft.set.FindNode(sv.ID, sv.Address))
		}
	}

	hasStranger := func(other *Raft) bool { return other != raft && other.hasStranger(accounted, known) }
	return raft.addsUnknownData(known) || raft.hasStranger(accounted, nil) || slices.ContainsFunc(all, hasStranger)
}

func isFiltered(n *nodes.Node) bool { return n.Quiet }

// countClusterIDs counts the cluster IDs in the rejections that some controllers logged around or after a time.
func countClusterIDs(controllers []*nodes.Node, met time.Time) int {
	ids := map[string]bool{}
	for _, n := range controllers {
		for _, m := range n.Significant {
			if m.Effect == effect.RefusedCluster && met.Sub(m.LastAt) <= event.Related {
				ids[m.Capture(capture.Ours)] = true
				ids[m.Capture(capture.Theirs)] = true
			}
		}
	}
	delete(ids, "")
	return len(ids)
}

// addsUnknownData reports whether a leader added a controller, other than the known ones, that no log shows to have
// been empty.
func (raft *Raft) addsUnknownData(known []*nodes.Node) bool {
	return slices.ContainsFunc(raft.roster.members, func(mb *member) bool {
		isKnown := slices.ContainsFunc(known, func(n *nodes.Node) bool { return raft.roster.named(n.Name) == mb })
		return !isKnown && !raft.joinedEmpty(mb.name) && raft.wasAdded(mb)
	})
}

// wasAdded reports whether a leader logged that it added mb.
func (raft *Raft) wasAdded(mb *member) bool {
	return mb.id != "" && slices.ContainsFunc(raft.set.Significant, func(m *event.Match) bool {
		return m.Effect == effect.MembersChanged && m.Capture(capture.Member) == mb.id &&
			slices.ContainsFunc(raftlog.ServersIn(m), func(sv raftlog.Server) bool { return sv.ID == mb.id })
	})
}

// joinedEmpty reports whether a controller has no data of its own, because it last started without any. A
// filtered log shows an empty start, but not the bootstrap that may have followed.
func (raft *Raft) joinedEmpty(name string) bool {
	origin := raft.GenerationAt(name, nodes.Never).Origin
	return origin == Joined || origin == Empty && !raft.set.Controller(name).Quiet
}

// hasStranger reports whether a controller that is not accounted for bootstrapped a cluster, or has a filtered log that
// would not show it. Unless contacts is nil, its log must name one of them.
func (raft *Raft) hasStranger(accounted, contacts []*nodes.Node) bool {
	return slices.ContainsFunc(raft.controllers(), func(n *nodes.Node) bool {
		isAccounted := slices.ContainsFunc(accounted, func(o *nodes.Node) bool { return isSameController(n, o) })
		mayHaveFounded := n.Quiet || raft.GenerationAt(n.Name, nodes.Never).Origin == Initialized
		if isAccounted || !mayHaveFounded || raft.joinedEmpty(n.Name) {
			return false
		}
		return contacts == nil || slices.ContainsFunc(contacts, func(o *nodes.Node) bool { return namesPeer(n, o) })
	})
}

// isSameController reports whether other, which may be nil or may stand for an ID or address without a log, is n.
func isSameController(n, other *nodes.Node) bool {
	if other == nil {
		return false
	}
	return n == other || other.Name == n.ID || other.Name == n.Address
}

// namesPeer reports whether a line of n has other, which may have no log, as its Raft peer or its leader.
func namesPeer(n, other *nodes.Node) bool {
	isOther := func(name string) bool {
		return name != "" && slices.Contains([]string{other.Name, other.ID, other.Address}, name)
	}
	return slices.ContainsFunc(n.Significant, func(m *event.Match) bool {
		isPeer := raftlog.NamesPeer(m) && (isOther(m.Capture(capture.Peer)) || isOther(m.Capture(capture.Address)))
		return isPeer || isOther(m.Capture(capture.Leader))
	})
}
