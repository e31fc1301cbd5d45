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
	"zlog/rules/fill"
)

// A repairTarget is a controller that a repair asks about.
type repairTarget struct {
	raft  *Raft
	given string // its name, ID or address
	node  *nodes.Node
}

var properties = fill.Table[repairTarget]{
	Context: "A controller in the steps of a diagnosis",
	Prefix:  "node.",
	Rows: []fill.Row[repairTarget]{
		{Name: "id", Says: "Its Raft ID",
			Value: func(t repairTarget) string { return t.node.ID }},
		{Name: "address", Says: "Its Raft address",
			Value: func(t repairTarget) string { return t.node.Address }},
		{Name: "datadir", Says: "Its data directory",
			Value: func(t repairTarget) string { return dataDir(t.node) }},
		{Name: "stopped", Says: "Its name, if it has stopped",
			Value: func(t repairTarget) string { return valueIf(t.node.LastPeriod().State.IsDown(), t.node.Name) }},
		{Name: "leaderless", Says: "Its name, if it was still waiting for an election to succeed",
			Value: func(t repairTarget) string { return valueIf(endsAsCandidate(t.node), t.node.Name) }},
		{Name: "listed", Says: "Its ID, if the other controllers list it as a member",
			Value: repairTarget.listedID},
		{Name: "removed", Says: "Its ID, if it was removed from the cluster",
			Value: func(t repairTarget) string {
				return valueIf(t.raft.IsRemoved(t.node.Name), cmp.Or(t.node.ID, t.node.Name))
			}},
		{Name: "other-voters",
			Says:  "The other voters of the other controllers' cluster, if there are at least two",
			Value: repairTarget.otherVoters},
		{Name: "alike-voters",
			Says:  "The other voters, if they have a leader and none is known to run another version",
			Value: func(t repairTarget) string { return textutil.And(t.raft.alikeVoters(t.node)) }},
		{Name: "foreign",
			Says: "The controllers that it has met and that still have data of their own, if there are at least " +
				"two",
			Value: func(t repairTarget) string { return listIfSeveral(t.raft.ForeignTo(t.given)) }},
		{Name: "writes", Says: "A summary of the Raft entries that it applied",
			Value: func(t repairTarget) string { return t.raft.WritesBefore(t.given, time.Time{}) }},
	},
}

// Properties describes what Property accepts.
func Properties() fill.Reference { return properties.Reference() }

// Property returns what a repair needs to know about a controller, given by name, ID or address, as of the end of the
// logs. It returns "" if the logs do not show it, or it does not apply.
func (raft *Raft) Property(controller, property string) string {
	return properties.Values(repairTarget{raft, controller, raft.set.Controller(controller)}, nil)(property)
}

func (t repairTarget) listedID() string {
	for _, sv := range t.raft.lastMembersWithout(t.node) {
		if isServer(t.node, sv) {
			return sv.ID
		}
	}
	return ""
}

func (t repairTarget) otherVoters() string {
	var ids []string
	for _, sv := range t.raft.lastMembersWithout(t.node) {
		if sv.Suffrage == diagnosis.Voter && !isServer(t.node, sv) {
			ids = append(ids, sv.ID)
		}
	}
	return listIfSeveral(ids)
}

func listIfSeveral(names []string) string { return valueIf(len(names) > 1, textutil.And(names)) }

func valueIf(applies bool, value string) string {
	if applies {
		return value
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
