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

// Membership is a Raft configuration that a node logged at some time.
type Membership struct {
	At      time.Time
	Node    string
	Servers []raftlog.Server
	Match   *event.Match
}

// has reports whether the configuration lists n.
func (m Membership) has(n *nodes.Node) bool {
	return slices.ContainsFunc(m.Servers, func(sv raftlog.Server) bool { return isServer(n, sv) })
}

// collectMemberships collects every configuration that Raft logged. The lists that controllers store fill in if there
// is none, and for each process that started without Raft's lines, as after an upgrade to 2.1.
func (raft *Raft) collectMemberships() {
	hasRaftList := slices.ContainsFunc(raft.set.Significant, func(m *event.Match) bool {
		return len(raftlog.ParseServers(m.Capture(capture.Servers))) > 0
	})

	lacksRaftLines := map[string]bool{} // by node, for its current process
	for _, m := range raft.set.Significant {
		if raftlog.OpensStorage(m.Effect) {
			lacksRaftLines[m.Node] = m.Effect == effect.StorageOpened
		}

		list := m.Capture(capture.Servers)
		if list == "" && (!hasRaftList || lacksRaftLines[m.Node]) {
			list = m.Capture(capture.List)
		}
		if servers := raftlog.ParseServers(list); len(servers) > 0 {
			raft.addMemberships(Membership{m.At, m.Node, servers, m})
		}
	}
}

// addMemberships appends memberships, and indexes their servers.
func (raft *Raft) addMemberships(all ...Membership) {
	raft.Memberships = append(raft.Memberships, all...)
	for _, m := range all {
		for _, sv := range m.Servers {
			raft.set.Inventory.AddMember(sv.ID, sv.Address)
		}
	}
}

// indexMemberships sets each node's configIDs to the configurations that it logged or appears in. A configuration that
// one node logs repeatedly has a single ID.
func (raft *Raft) indexMemberships() {
	type list struct{ node, servers string }
	known := map[list]bool{}
	for _, m := range raft.Memberships {
		l := list{m.Node, m.Match.Capture(capture.Servers) + m.Match.Capture(capture.List)}
		if known[l] {
			continue
		}
		known[l] = true

		number := m.Match.Seq
		addTo := func(n *nodes.Node) {
			state := raft.members[n]
			if state != nil && (len(state.configIDs) == 0 || state.configIDs[len(state.configIDs)-1] != number) {
				state.configIDs = append(state.configIDs, number)
			}
		}

		addTo(raft.set.Node(m.Node))
		for _, sv := range m.Servers {
			for _, n := range raft.set.WithID(sv.ID) {
				addTo(n)
			}
		}
	}

	for _, state := range raft.members {
		slices.Sort(state.configIDs)
	}
}

// InDifferentClusters reports whether two nodes are known to be in separate clusters: each has a cluster ID or appears
// in a Raft configuration, and no configuration contains both.
func (raft *Raft) InDifferentClusters(a, b *nodes.Node) bool {
	hasKnownCluster := func(n *nodes.Node) bool { return n.ClusterID != "" || len(raft.members[n].configIDs) > 0 }
	containsB := func(id int) bool {
		_, found := slices.BinarySearch(raft.members[b].configIDs, id)
		return found
	}
	return hasKnownCluster(a) && hasKnownCluster(b) && !slices.ContainsFunc(raft.members[a].configIDs, containsB)
}

// HaveInteracted reports whether two nodes share a cluster ID, or one logged the other as a peer, member or leader.
// Otherwise they may belong to unrelated clusters, whose entries are expected to differ.
func (raft *Raft) HaveInteracted(a, b *nodes.Node) bool {
	if a.ClusterID != "" && a.ClusterID == b.ClusterID {
		return true
	}

	names := func(n, o *nodes.Node) bool {
		for _, m := range n.Matches {
			for _, k := range []string{capture.Peer, capture.Member, capture.Leader} {
				if v := m.Capture(k); v != "" && v == o.ID {
					return true
				}
			}
			if v := m.Capture(capture.Address); v != "" && v == o.Address {
				return true
			}
			for _, sv := range raftlog.ParseServers(m.Capture(capture.Servers)) {
				if sv.ID == o.ID || sv.Address != "" && sv.Address == o.Address {
					return true
				}
			}
		}
		return false
	}
	return names(a, b) || names(b, a)
}

// memberIDAt returns the ID of the member with one of the addresses in any configuration, or "".
func (raft *Raft) memberIDAt(addresses ...string) string {
	for _, m := range raft.Memberships {
		for _, sv := range m.Servers {
			if sv.Address != "" && slices.Contains(addresses, sv.Address) {
				return sv.ID
			}
		}
	}
	return ""
}

// MissingMember is a controller that other logs mention but whose own log was not provided.
type MissingMember struct{ ID, Address, Why string }

// MissingMembers returns the members, peers and leaders whose logs were not provided. It returns nil for a history that
// combines several clusters, because each of them has its own list.
func (raft *Raft) MissingMembers() []MissingMember {
	const maxListed = 16
	var out []MissingMember
	if len(raft.parts) > 0 {
		return nil
	}

	seen := map[string]bool{}
	add := func(id, address, why string) {
		if id != "" && !seen[id] && len(seen) < 1000 {
			seen[id] = true
			if raft.set.FindNode(id, address) == nil && !raft.mayHaveLog(id) && len(out) < maxListed {
				out = append(out, MissingMember{id, address, why})
			}
		}
	}

	for _, m := range raft.Memberships {
		for _, sv := range m.Servers {
			add(sv.ID, sv.Address, "this controller is a cluster member")
		}
	}

	for _, m := range raft.set.Significant {
		switch m.Effect {
		case effect.PeerConnected:
			add(m.Capture(capture.Peer), m.Capture(capture.Address), m.Node+" was connected to this controller")
		case effect.BecameFollower:
			add(m.Capture(capture.Leader), "", m.Node+" followed this controller as leader")
		}
	}
	return out
}

// IsWaitingToJoin reports whether the node's last process was still waiting to be added when it exited or its log
// ended.
func IsWaitingToJoin(n *nodes.Node) bool {
	waits := hasOnlyWaited(n)
	if last := n.LastLifetime(); waits && last != nil {
		for _, st := range n.Streams {
			if l := len(st.Applied); l > 0 && st.Applied[l-1].Index > maxBootstrapIndex &&
				!st.Applied[l-1].At().Add(-n.Offset).Before(last.From()) {
				return false
			}
		}
	}
	return waits
}

// hasOnlyWaited reports whether a controller has said since its last start that it waits for a cluster, and nothing
// that only a member logs. It reads backward, because the last lines of a member settle that.
func hasOnlyWaited(n *nodes.Node) bool {
	waits := false
	for _, m := range slices.Backward(n.Significant) {
		switch {
		case m.Effect == effect.Started:
			return waits
		case m.Effect == effect.Waiting:
			waits = true
		case m.Effect == effect.BecameLeader, m.Effect == effect.BecameCandidate, m.Effect == effect.LogShort,
			m.Effect == effect.Replicating, raftlog.FollowsLeader(m),
			m.Effect == effect.SeesLeader, m.Effect == effect.Leads:
			return false
		}
	}
	return waits
}
