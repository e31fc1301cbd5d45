package cluster

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/nodes"
	"zlog/internal/model/raftlog"
)

// Property returns what a repair needs to know about a controller, given by name, ID or address, as of the end of the
// logs. It returns "" if the logs do not show it, or it does not apply.
//
//	id, address   its Raft ID and address
//	datadir       its data directory
//	stopped       its name, if it has stopped
//	leaderless    its name, if it was still waiting for an election to succeed
//	listed        its ID, if the other controllers list it as a member
//	removed       its ID, if it was removed from the cluster
//	other-voters  the voters of the other controllers' cluster, not counting itself, if there are at least two
//	alike-voters  the other voters, if they have a leader and none is known to run another version
//	foreign       the controllers that it has met and that still have data of their own, if there are at least two
//	writes        a summary of the Raft entries that it applied
func (raft *Raft) Property(controller, property string) string {
	n := raft.set.Controller(controller)
	switch property {
	case "id":
		return n.ID
	case "address":
		return n.Address
	case "datadir":
		return dataDir(n)
	case "stopped":
		if n.LastPeriod().State.IsDown() {
			return n.Name
		}
	case "leaderless":
		if endsAsCandidate(n) {
			return n.Name
		}
	case "listed":
		for _, sv := range raft.lastMembersWithout(n) {
			if isServer(n, sv) {
				return sv.ID
			}
		}
	case "removed":
		if raft.IsRemoved(n.Name) {
			return cmp.Or(n.ID, n.Name)
		}
	case "other-voters":
		var ids []string
		for _, sv := range raft.lastMembersWithout(n) {
			if sv.Suffrage == diagnosis.Voter && !isServer(n, sv) {
				ids = append(ids, sv.ID)
			}
		}
		if len(ids) > 1 {
			return textutil.And(ids)
		}
	case "alike-voters":
		return textutil.And(raft.alikeVoters(n))
	case "foreign":
		if names := raft.ForeignTo(controller); len(names) > 1 {
			return textutil.And(names)
		}
	case "writes":
		return raft.WritesBefore(controller, time.Time{})
	}
	return ""
}

// alikeVoters returns the other running voters, if they have a leader and none is known to run another version than n.
func (raft *Raft) alikeVoters(n *nodes.Node) []string {
	now := raft.Now()
	others := generic.Filter(now.Voters(), func(st *Status) bool { return st.Name != n.Name && !st.State.IsAway() })
	versions := map[string]bool{}
	for _, st := range others {
		if st.HasLog && st.member.node.LastVersion() != "" {
			versions[st.member.node.LastVersion()] = true
		}
	}
	delete(versions, n.LastVersion())
	if len(versions) > 0 || !slices.ContainsFunc(others, now.IsHealthy) {
		return nil
	}
	return Names(others)
}

// isServer reports whether a member of a Raft configuration is n.
func isServer(n *nodes.Node, sv raftlog.Server) bool {
	return sv.ID == cmp.Or(n.ID, n.Name) || sv.Address != "" && sv.Address == cmp.Or(n.Address, n.Name)
}

// endsAsCandidate reports whether n's last election produced no leader that it knows of.
func endsAsCandidate(n *nodes.Node) bool {
	for _, m := range slices.Backward(n.Significant) {
		if m.Effect == effect.BecameCandidate {
			return true
		}
		if m.Effect == effect.BecameLeader || m.Effect == effect.SeesLeader || raftlog.FollowsLeader(m) {
			break
		}
	}
	return false
}

// JoinedAt returns when a Raft configuration first listed all of the given controllers, or the zero time.
func (raft *Raft) JoinedAt(controllers []string) time.Time {
	for _, m := range raft.Memberships {
		absent := func(name string) bool {
			n := raft.set.Controller(name)
			return !slices.ContainsFunc(m.Servers, func(sv raftlog.Server) bool { return isServer(n, sv) })
		}
		if len(m.Servers) > 1 && !slices.ContainsFunc(controllers, absent) {
			return m.At
		}
	}
	return time.Time{}
}

// lastMembersWithout returns the latest Raft configuration that a node other than n logged. It prefers that of another
// cluster, which is then the one that n is to join.
func (raft *Raft) lastMembersWithout(n *nodes.Node) (servers []raftlog.Server) {
	for _, m := range slices.Backward(raft.Memberships) {
		switch id := raft.set.Controller(m.Node).ClusterID; {
		case m.Node == n.Name:
		case id != "" && id != n.ClusterID:
			return m.Servers
		case servers == nil:
			servers = m.Servers
		}
	}
	return servers
}

// StoppedVoters returns the names of the stopped controllers that vote in the same cluster as the given ones, without
// those.
func (raft *Raft) StoppedVoters(besides []string) []string {
	var names []string
	for _, st := range raft.Now().Voters() {
		if n := st.member.node; n != nil && n.LastPeriod().State.IsDown() && !slices.Contains(besides, n.Name) {
			names = append(names, n.Name)
		}
	}
	return names
}

// databasePath matches the directory of an absolute database path in any log format.
//
//	"dbPath":"/var/lib/ziti-controller/raft/ctrl-ha.db"
var databasePath = regexp.MustCompile(`dbPath[\\":=\[ ]+(/[^\s"\\\]]+)/[^\s"/\\\]]+\.db\b`)

// dataDir returns the directory in which the node last opened its database, or "".
func dataDir(n *nodes.Node) string {
	for _, m := range slices.Backward(n.Significant) {
		if m.Effect != effect.StorageOpened {
			continue
		}
		if path := databasePath.FindStringSubmatch(m.Text); path != nil {
			return path[1]
		}
		break
	}
	return ""
}

// importCommand is the type of the Raft entry that replaces the whole database, in a migration or a restore.
const importCommand = "SyncSnapshotCommand"

// HasImported reports whether a controller applied such an entry.
func (raft *Raft) HasImported(controller string) bool {
	for _, a := range raft.set.Controller(controller).Applied() {
		if raft.commandNames[a.Kind] == importCommand {
			return true
		}
	}
	return false
}

// maxWriteTypes is how many command types a summary of writes names.
const maxWriteTypes = 4

// WritesBefore summarizes the Raft entries that a controller applied before a time, or all of them for the zero time:
// "3 writes (2 CreateEntityCommand[Identity] and 1 SyncSnapshotCommand)". It returns "" if its log shows none.
func (raft *Raft) WritesBefore(controller string, until time.Time) string {
	n := raft.set.Controller(controller)
	seen := map[uint64]bool{}
	counts := map[string]int{}
	for when, a := range n.Applied() {
		isNewWrite := a.Kind != 0 && !seen[a.Index]
		if isNewWrite && (until.IsZero() || when.Before(until)) {
			seen[a.Index] = true
			counts[raft.commandNames[a.Kind]]++
		}
	}
	if len(seen) == 0 {
		return ""
	}
	types := textutil.SortedKeys(counts)
	slices.SortStableFunc(types, func(a, b string) int { return counts[b] - counts[a] })
	var parts []string
	others := len(seen)
	for _, name := range types[:min(len(types), maxWriteTypes)] {
		parts = append(parts, fmt.Sprintf("%d %s", counts[name], name))
		others -= counts[name]
	}
	if others > 0 {
		parts = append(parts, textutil.Count(others, "other", "others"))
	}
	return fmt.Sprintf("%s (%s)", textutil.Count(len(seen), "write", "writes"), textutil.And(parts))
}
