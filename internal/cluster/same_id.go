package cluster

import (
	"strings"
	"time"

	"zlog/internal/event"
	"zlog/internal/event/effect"
)

// hasConcurrentDuplicate reports whether another node with the same ID ran at the same time as n.
func (s *Story) hasConcurrentDuplicate(n *Node) bool {
	if n.ID == "" {
		return false
	}
	for _, o := range s.index.allByID[n.ID] {
		if o != n && o.First.Before(n.Last) && n.First.Before(o.Last) {
			return true
		}
	}
	return false
}

// addSameIDFacts adds the fact same-id: two processes ran with the same ID at the same time.
func (s *Story) addSameIDFacts() {
	for _, a := range s.Nodes {
		for _, b := range s.index.allByID[a.ID] {
			if a.ID == "" || s.index.rank[b] <= s.index.rank[a] || !a.First.Before(b.Last) || !b.First.Before(a.Last) {
				continue
			}
			x, y := s.configuredID(a), s.configuredID(b) // 1.3 and earlier log a name, which two members may share
			if x == y && x != "" || a.Address == b.Address {
				old, young := a, b
				if b.First.Before(a.First) {
					old, young = b, a
				}
				s.addFact("same-id", b.Name, young.First, []event.Field{{Key: "id", Value: a.ID}, {Key: "other", Value: a.Name},
					{Key: "old", Value: old.Address}, {Key: "new", Value: young.Address}}, firstStartup(b), firstStartup(a))
			}
		}
	}
	type removal struct {
		m       *event.Match
		address string
	}
	gone := map[string]removal{}
	known := map[string]string{}
	for _, m := range s.significant {
		sv := parseServers(m.Capture("servers"))
		if m.Effect == effect.MembersChanged {
			id := m.Capture("member")
			if isRemoval(m) {
				if known[id] != "" {
					gone[m.Node+"\x00"+id] = removal{m, known[id]}
				}
			} else if r, ok := gone[m.Node+"\x00"+id]; ok && m.At.Sub(r.m.At) <= 2*time.Second && m.Capture("address") != r.address {
				// the member moved if it restarted just before; otherwise the old process is still running
				old := s.findNode("", r.address)
				moved := old != nil && old.ID == id && restartedRecently(old, m.At)
				if !moved {
					s.addFact("member-replaced", m.Node, m.At, []event.Field{{Key: "member", Value: id}, {Key: "old", Value: r.address},
						{Key: "new", Value: m.Capture("address")}}, m, r.m)
				} else {
					s.addFact("address-changed", m.Node, m.At, []event.Field{{Key: "member", Value: id}, {Key: "old", Value: r.address},
						{Key: "new", Value: m.Capture("address")}}, m, r.m)
				}
			}
		}
		for _, v := range sv {
			known[v.id] = v.address
		}
	}
	known = map[string]string{}
	reported := map[string]bool{}
	for _, m := range s.significant {
		for _, v := range s.configuration(m) {
			known[v.id] = v.address
		}
		id, addr := m.Capture("peer"), m.Capture("address")
		if m.Effect == effect.PeerConnected && addr != "" && strings.Contains(addr, ":") && known[id] != "" && known[id] != addr && !reported[id+addr] {
			reported[id+addr] = true
			n := s.findNode(id, "")
			if n == nil || restartedRecently(n, m.At) {
				s.addFact("address-changed", m.Node, m.At, []event.Field{{Key: "member", Value: id}, {Key: "old", Value: known[id]},
					{Key: "new", Value: addr}}, m)
			}
		}
	}
}

// configuredID returns the ID that a Raft configuration lists for one of the node's own addresses, or "".
func (s *Story) configuredID(n *Node) string {
	own := ownAddresses(n)
	for _, m := range s.memberships {
		for _, sv := range m.servers {
			if has(own, sv.address) {
				return sv.id
			}
		}
	}
	return ""
}

func restartedRecently(n *Node, at time.Time) bool {
	for _, r := range n.Runs[min(1, len(n.Runs)):] {
		if r.From.Before(at) && at.Sub(r.From) < 2*time.Minute {
			return true
		}
	}
	return false
}
