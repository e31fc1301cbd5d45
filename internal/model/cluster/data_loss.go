package cluster

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/data/event/fact"
	"zlog/internal/model/clock"
	"zlog/internal/model/nodes"
	"zlog/internal/model/process"
	"zlog/internal/model/raftlog"
)

// addDataLossFacts adds the fact blank-again: a member that had Raft state starts without it. This is expected after
// the member was removed, and does not apply to a second process with the same ID.
func (raft *Raft) addDataLossFacts(n *nodes.Node) {
	var state, before *event.Match // evidence of Raft state, and the previous uninitialized startup
	for _, m := range n.Significant {
		switch {
		case startsBlank(n, m):
			if state == nil {
				state = cmp.Or(raft.findMemberListing(n, before, m), exitWithState(n, before, m))
			}

			if state != nil && !raft.roster.wasRemovedBefore(m, state.At) && !previousExitInGap(n, m.At) &&
				!raft.gaveUpOwnCluster(n, m) && !raft.isRebuiltOnPurpose(n, m) {
				removal := "none"
				if !raft.leaderLogCovers(n, state.At, m.At) && !wasAloneBefore(n, m) {
					removal = "unseen"
				}
				if state.Effect == effect.LogShort { // an error from an earlier join would read as part of this loss
					state = cmp.Or(raft.findMemberListing(n, before, m), state)
				}
				raft.set.AddFact(fact.BlankAgain, n.Name, m.At, nodes.Fields("id", n.ID, "removal", removal), m, state)
			}

			state = nil
			before = m
		case len(raftlog.ServersIn(m)) > 0,
			m.Effect == effect.BecameLeader, m.Effect == effect.LogShort:
			state = m
		}
	}
}

// gaveUpOwnCluster reports whether n was the only member of its cluster until it started empty, and then received the
// entries of another. That is the repair of a second bootstrap, and no loss of data.
func (raft *Raft) gaveUpOwnCluster(n *nodes.Node, blank *event.Match) bool {
	next := raft.GenerationsAfter(n.Name, blank.At)
	if len(next) == 0 || next[0].Origin != Joined || !wasAloneBefore(n, blank) {
		return false
	}
	return !raft.LostNetworkBy(n.Name, blank.At, next[0].From)
}

// startsBlank reports whether m is the line that shows a process of n starting without Raft state. Without Raft's own
// line, that is an empty member list.
func startsBlank(n *nodes.Node, m *event.Match) bool {
	if raftlog.StoresEmptyList(m) {
		l := n.LifetimeAt(m.At)
		return l != nil && l.Start() != nil && l.Blank() == nil
	}
	return m.Effect == effect.Blank
}

// exitWithState returns the line with which the process before an uninitialized startup exited or was last seen, if the
// node had applied entries since the previous such startup, which may be nil. It serves logs that begin long after the
// last election.
func exitWithState(n *nodes.Node, before, blank *event.Match) *event.Match {
	i := n.LifetimeIndexAt(blank.At)
	since := n.First.Add(-time.Second)
	if before != nil {
		since = before.At
	}

	isDated := blank.Clock >= event.ClockLocal // or else the order of its files is a guess
	if i < 1 || !isDated || n.AppliedIndexAt(blank.At) <= maxBootstrapIndex || !appliedBetween(n, since, blank.At) {
		return nil
	}
	return cmp.Or(n.Lifetimes[i-1].End(), n.Lifetimes[i-1].Ended().Line)
}

// previousExitInGap reports whether the exit before the process that ran at the given time is missing from the log. If
// so, the two may be unrelated processes.
func previousExitInGap(n *nodes.Node, at time.Time) bool {
	i := n.LifetimeIndexAt(at)
	return i > 0 && n.Lifetimes[i-1].Exit() == process.ExitInGap
}

// addRollbackFact adds the fact rolled-back: a node's Raft log ends before an entry that it had already applied, so its
// data directory was restored from an older copy.
func (raft *Raft) addRollbackFact(n *nodes.Node) {
	for _, m := range n.Significant {
		last := raftlog.ParseIndex(m.Capture(capture.Last))
		if m.Effect != effect.LogShort || last == 0 { // an empty log is reported as blank-again
			continue
		}

		had := raft.lastIndexAt(n, m.At.Add(-time.Second))
		if started := lastRestartBefore(n, m.At); started != nil && had > last+raftlog.MinMissingEntries {
			captures := nodes.Fields("last", m.Capture(capture.Last), "had", strconv.Itoa(int(had)))
			raft.set.AddFact(fact.RolledBack, n.Name, m.At, captures, m, started)
			return
		}
	}
}

// lastRestartBefore returns the startup line of the last restart before a time, or nil.
func lastRestartBefore(n *nodes.Node, at time.Time) *event.Match {
	var start *event.Match
	for i, lifetime := range n.Lifetimes {
		if i > 0 && lifetime.Start() != nil && lifetime.Start().At.Before(at) {
			start = lifetime.Start()
		}
	}
	return start
}

// findMemberListing returns a line in which another node lists n as a member, at n's address, or nil. The line must lie
// between before and blank, two startups at which n had no Raft state; before may be nil. The clocks must be aligned. A
// newly added member has no state yet, so if before is set, n must have applied an entry since.
func (raft *Raft) findMemberListing(n *nodes.Node, before, blank *event.Match) *event.Match {
	if n.Pairs < clock.MinPairs || n.ID == "" || raft.set.HasConcurrentDuplicate(n) {
		return nil
	}
	if before != nil && !appliedBetween(n, before.At, blank.At) {
		return nil
	}

	var found *event.Match
	for _, membership := range raft.Memberships {
		tooEarly := before != nil && membership.At.Before(before.At)
		tooLate := membership.At.After(blank.At.Add(-2 * time.Second))
		if membership.Node == n.Name || tooEarly || tooLate {
			continue
		}

		for _, sv := range membership.Servers {
			if sv.ID == n.ID && (sv.Address == n.Address || n.Address == "") {
				found = membership.Match
			}
		}
	}
	return found
}

// appliedBetween reports whether the node applied a Raft entry or installed a snapshot between two times.
func appliedBetween(n *nodes.Node, from, to time.Time) bool {
	for at := range n.Applied() {
		if at.After(from) && at.Before(to) {
			return true
		}
	}

	for _, m := range n.Significant {
		isSnapshot := m.Effect == effect.SnapshotReceived || m.Effect == effect.SnapshotApplied
		if isSnapshot && m.At.After(from) && m.At.Before(to) {
			return true
		}
	}
	return false
}

// leaderLogCovers reports whether another node was leader between two times and has no gap there, so that its log would
// show a removal.
func (raft *Raft) leaderLogCovers(n *nodes.Node, from, to time.Time) bool {
	hasGap := func(o *nodes.Node) bool {
		return slices.ContainsFunc(o.Gaps, func(g nodes.Gap) bool { return !g.To.Before(from) && !g.From.After(to) })
	}

	for _, tenure := range raft.Tenures {
		o := raft.set.Node(tenure.Node)
		ledByPeer := o != nil && o != n
		if !ledByPeer || tenure.From.After(to) || tenure.To.Before(from) {
			continue
		}
		if !hasGap(o) {
			return true
		}
	}

	// A log that begins during a term has no tenure, but only a leader misses a follower or replicates to it.
	return slices.ContainsFunc(raft.set.SignificantBetween(from, to.Add(event.Nearby)), func(m *event.Match) bool {
		isLeaders := m.Effect == effect.ContactMissed || m.Effect == effect.Replicating
		o := raft.set.Node(m.Node)
		covers := m.Clock >= event.ClockLocal && !o.First.After(from) && !o.Last.Before(to) && !hasGap(o)
		return isLeaders && raft.set.PeerOf(m) == n && covers
	})
}

// wasRemovedBefore reports whether the writer of an uninitialized startup was no member then, or had been removed since
// an earlier time.
func (r *roster) wasRemovedBefore(blank *event.Match, since time.Time) bool {
	mb := r.writerOf(blank)
	if mb == nil {
		return false
	}
	i := latest(mb.removals, blank.At)
	return i >= 0 && (mb.removals[i].from.After(since) || r.removalOf(mb, blank.At) != nil)
}
