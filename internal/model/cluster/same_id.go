package cluster

import (
	"strings"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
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
			x, y := raft.memberIDAt(a.OwnAddresses()...), raft.memberIDAt(b.OwnAddresses()...)
			if x == y && x != "" || a.Address == b.Address {
				older, newer := a, b
				if b.First.Before(a.First) {
					older, newer = b, a
				}
				captures := nodes.Fields("id", a.ID, "other", a.Name, "old", older.Address, "new", newer.Address)
				raft.set.AddFact("same-id", b.Name, newer.First, captures, b.FirstStartup(), a.FirstStartup())
			}
		}
	}
}

// addReplacementFacts looks for members that are removed and immediately added again at another address. It adds the
// fact address-changed if the member had just restarted, and otherwise member-replaced: a second process took its ID.
func (raft *Raft) addReplacementFacts() {
	type removal struct {
		m       *event.Match
		address string
	}
	removals := map[string]removal{} // by logging node and member ID
	addresses := map[string]string{} // by member ID
	for _, m := range raft.set.Significant {
		id := m.Capture("member")
		switch key := m.Node + "\x00" + id; {
		case m.Effect != effect.MembersChanged:
		case isRemoval(m):
			if addresses[id] != "" {
				removals[key] = removal{m, addresses[id]}
			}
		default:
			r, removed := removals[key]
			if !removed || m.At.Sub(r.m.At) > 2*time.Second || m.Capture("address") == r.address {
				break
			}
			name := "member-replaced"
			if old := raft.set.FindNode("", r.address); old != nil && old.ID == id && restartedRecently(old, m.At) {
				name = "address-changed"
			}
			captures := nodes.Fields("member", id, "old", r.address, "new", m.Capture("address"))
			raft.set.AddFact(name, m.Node, m.At, captures, m, r.m)
		}
		for _, sv := range raftlog.ParseServers(m.Capture("servers")) {
			addresses[sv.ID] = sv.Address
		}
	}
}

// addAddressChangeFacts adds the fact address-changed when a peer connects from an address that differs from the one in
// the Raft configuration.
func (raft *Raft) addAddressChangeFacts() {
	known := map[string]string{}
	reported := map[string]bool{}
	for _, m := range raft.set.Significant {
		for _, v := range raft.listedMembers(m) {
			known[v.ID] = v.Address
		}
		id := m.Capture("peer")
		addr := m.Capture("address")
		if m.Effect != effect.PeerConnected || !strings.Contains(addr, ":") {
			continue
		}
		moved := known[id] != "" && known[id] != addr
		if moved && !reported[id+addr] {
			reported[id+addr] = true
			n := raft.set.FindNode(id, "")
			if n == nil || restartedRecently(n, m.At) {
				captures := nodes.Fields("member", id, "old", known[id], "new", addr)
				raft.set.AddFact("address-changed", m.Node, m.At, captures, m)
			}
		}
	}
}

func restartedRecently(n *nodes.Node, at time.Time) bool {
	for _, r := range n.Lifetimes[min(1, len(n.Lifetimes)):] {
		if r.From.Before(at) && at.Sub(r.From) < 2*time.Minute {
			return true
		}
	}
	return false
}
