package cluster

import (
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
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
func (hist *History) addRemovedRunningFacts() {
	end := hist.End()
	last := map[string]*event.Match{} // the last membership change for each ID
	wasMember := map[string]bool{}    // removing a non-member changes nothing
	for _, m := range hist.Significant {
		if id := m.Capture("member"); m.Effect == effect.MembersChanged && (wasMember[id] || !isRemoval(m)) {
			last[id] = m
		}
		for _, sv := range ParseServers(m.Capture("servers")) {
			wasMember[sv.ID] = true
		}
	}
	if hist.usesMemberLists {
		last = hist.removalsFromMemberLists()
	}
	for _, n := range hist.Nodes {
		m := last[n.ID]
		r := n.LastLifetime()
		if m == nil || n.ID == "" || r == nil {
			continue
		}
		removed := isRemoval(m) || hist.usesMemberLists
		if !removed || hist.hasConcurrentDuplicate(n) {
			continue
		}
		wasReset := r.From.After(m.At) && r.Blank != nil
		keptRunning := r.To.Sub(event.Later(m.At, r.From)) >= removedGrace && end.Sub(r.To) <= logEndTolerance
		if wasReset || !keptRunning {
			continue
		}
		captures := fields("id", n.ID, "address", n.Address, "for",
			FormatParsableDuration(r.To.Sub(event.Later(m.At, r.From))))
		hist.addFact("removed-running", n.Name, m.At, captures, m, r.Start)
	}
}

// removalsFromMemberLists returns, for each member that disappeared from a node's member lists, the first list without
// it.
func (hist *History) removalsFromMemberLists() map[string]*event.Match {
	out := map[string]*event.Match{}
	for _, n := range hist.Nodes {
		seen := map[string]bool{}
		gone := map[string]*event.Match{}
		for _, l := range hist.Memberships {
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
