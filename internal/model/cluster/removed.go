package cluster

import (
	"slices"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/nodes"
	"zlog/internal/model/raftlog"
)

// A removed member may keep running for removedGrace before it is reported. A log that ends more than logEndTolerance
// before the others counts as stopped.
const (
	removedGrace    = 30 * time.Second
	logEndTolerance = 10 * time.Second
)

// addRemovedRunningFacts adds the fact removed-running: a member was removed and not added back, but its process ran
// until the end of the logs.
//
//	leader   ── removes c ──────────────────┤
//	c        ──────────── > 30s ────────────┤
//
// The member logs this itself only if Raft has not warned about anything before, so the fact relies on the length of
// its log. A node that restarts uninitialized after its removal was reset correctly.
func (raft *Raft) addRemovedRunningFacts() {
	end := raft.set.End()
	last := map[string]*event.Match{} // the last membership change for each ID
	wasMember := map[string]bool{}    // removing a non-member changes nothing
	for _, m := range raft.set.Significant {
		if id := m.Capture("member"); m.Effect == effect.MembersChanged && (wasMember[id] || !isRemoval(m)) {
			last[id] = m
		}
		for _, sv := range raftlog.ParseServers(m.Capture("servers")) {
			wasMember[sv.ID] = true
		}
	}
	if raft.usesMemberLists {
		last = raft.removalsFromMemberLists()
	}
	for _, n := range raft.set.Nodes {
		m := last[n.ID]
		r := n.LastLifetime()
		if m == nil || n.ID == "" || r == nil {
			continue
		}
		removed := isRemoval(m) || raft.usesMemberLists
		if !removed || raft.set.HasConcurrentDuplicate(n) {
			continue
		}
		wasReset := r.From.After(m.At) && r.Blank != nil
		keptRunning := r.To.Sub(event.Later(m.At, r.From)) >= removedGrace && end.Sub(r.To) <= logEndTolerance
		if wasReset || !keptRunning {
			continue
		}
		captures := nodes.Fields("id", n.ID, "address", n.Address, "for",
			textutil.ParsableDuration(r.To.Sub(event.Later(m.At, r.From))))
		raft.set.AddFact("removed-running", n.Name, m.At, captures, m, r.Start)
	}
}

// removalsFromMemberLists returns, for each member that disappeared from a node's member lists, the first list without
// it.
func (raft *Raft) removalsFromMemberLists() map[string]*event.Match {
	out := map[string]*event.Match{}
	for _, n := range raft.set.Nodes {
		seen := map[string]bool{}
		gone := map[string]*event.Match{}
		for _, l := range raft.Memberships {
			if l.Node != n.Name {
				continue
			}
			current := map[string]bool{}
			for _, sv := range l.Servers {
				current[sv.ID] = true
				seen[sv.ID] = true
				delete(gone, sv.ID)
			}
			for id := range seen {
				if !current[id] && gone[id] == nil {
					gone[id] = l.Match
				}
			}
		}
		for id, m := range gone {
			if o := out[id]; id != n.ID && (o == nil || m.At.Before(o.At)) {
				out[id] = m
			}
		}
	}
	return out
}

// IsRemoved reports whether the last membership change concerning a member, given by name or ID, removed it.
func (raft *Raft) IsRemoved(member string) bool {
	if n := raft.set.Node(member); n != nil && n.ID != "" {
		member = n.ID
	}
	for _, m := range slices.Backward(raft.set.Significant) {
		if m.Effect == effect.MembersChanged && m.Capture("member") == member {
			return isRemoval(m)
		}
	}
	return false
}

// isRemoval reports whether m records the removal of a member.
func isRemoval(m *event.Match) bool {
	return m.Effect == effect.MembersChanged && (m.Capture("command") == "3" || m.Capture("command") == "RemoveServer")
}
