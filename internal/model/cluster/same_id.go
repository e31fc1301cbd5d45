package cluster

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/data/event/fact"
	"zlog/internal/model/nodes"
	"zlog/internal/model/raftlog"
)

// addSameIDFacts adds the fact same-id: two processes ran with the same ID at the same time.
func (raft *Raft) addSameIDFacts() {
	for _, a := range raft.set.Nodes {
		for _, b := range raft.set.WithID(a.ID) {
			isNewPair := a.ID != "" && raft.set.Compare(a, b) < 0
			if !isNewPair || !a.First.Before(b.Last) || !b.First.Before(a.Last) {
				continue
			}

			// 1.3 and earlier log a name, which two members may share
			idOfA, idOfB := raft.memberIDAt(a.OwnAddresses()...), raft.memberIDAt(b.OwnAddresses()...)
			if idOfA == idOfB && idOfA != "" || a.Address == b.Address {
				older, newer := a, b
				if b.First.Before(a.First) {
					older, newer = b, a
				}
				captures := nodes.Fields("id", a.ID, "other", a.Name, "old", older.Address, "new", newer.Address)
				raft.set.AddFact(fact.SameID, b.Name, newer.First, captures, b.FirstStartup(), a.FirstStartup())
			}
		}
	}
}

// addReplacementFacts adds the fact member-replaced if an ID was added at a new address while its old address was still
// in use: a second process took its place. If the leader had lost the old address, the member has merely moved.
func (raft *Raft) addReplacementFacts() {
	for _, c := range raft.roster.changes {
		if c.removal != nil && raft.wasInUse(c.oldAddress, c.removal) {
			captures := nodes.Fields("member", c.line.Capture(capture.Member), "old", c.oldAddress, "new", c.Address)
			raft.set.AddFact(fact.MemberReplaced, c.line.Node, c.line.At, captures, c.line, c.removal)
		}
	}
}

// wasInUse reports whether the leader that logged a removal was still connected to an address. A leader logs nothing
// about a connection that works, and much about one that does not.
func (raft *Raft) wasInUse(address string, removal *event.Match) bool {
	if removal.Effect != effect.MembersChanged || address == "" {
		return false
	}

	for _, m := range slices.Backward(raft.set.SignificantBetween(time.Time{}, removal.At.Add(-time.Millisecond))) {
		if m.Node == removal.Node && raftlog.NamesPeer(m) && m.Capture(capture.Address) == address {
			return !raftlog.ShowsLostContact(m)
		}
	}
	return true
}

// EndOfSharedID returns the line after since from which only one controller ran with the ID of the original, given by
// name or address, and had its seat. It returns nil unless the cluster has worked since.
func (raft *Raft) EndOfSharedID(original string, since time.Time) (line *event.Match) {
	r := raft.roster
	n := raft.set.Controller(original)
	mb := cmp.Or(r.byID[n.ID], r.named(original))
	place := r.configurationAt(nodes.Never).seatOf(mb)
	if place == nil {
		return nil
	}

	isBack := place.address == cmp.Or(n.Address, original)
	if isBack && place.since.After(since) {
		line = r.configurationAt(place.since).line
	}
	for _, twin := range raft.set.WithID(mb.id) {
		if twin.Address == place.address {
			continue
		}
		if !twin.LastPeriod().State.IsDown() {
			return nil
		}
		if exit := twin.LastLifetime().Ended().Line; exit != nil && (line == nil || exit.At.After(line.At)) {
			line = exit
		}
	}

	if line == nil || line.At.Before(since) || !r.workedAfter(line.At.Add(event.Nearby), nil) {
		return nil
	}
	return line
}
