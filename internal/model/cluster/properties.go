package cluster

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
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
			Value: repairTarget.address},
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
			Value: repairTarget.alikeVoters},
		{Name: "foreign",
			Says: "The controllers that it has met and that still have data of their own, if there are at least " +
				"two",
			Value: func(t repairTarget) string { return listIfSeveral(t.raft.ForeignTo(t.given)) }},
		{Name: "other-cluster", Says: "Another controller that is in a cluster, so that it must not be initialized",
			Value: repairTarget.clusteredPeer},
		{Name: "writes", Says: "How many Raft entries it applied",
			Value: func(t repairTarget) string { return t.raft.WritesBefore(t.given, time.Time{}) }},
		{Name: "standalone", Says: "Its name, if it last ran without Raft",
			Value: func(t repairTarget) string { return valueIf(t.isStandalone(), t.node.Name) }},
		{Name: "alone", Says: "Its name, if it lists only itself as a member, and no log shows another controller",
			Value: func(t repairTarget) string { return valueIf(t.isAlone(), t.node.Name) }},
		{Name: "clustered", Says: "Its name, if it last ran Raft",
			Value: func(t repairTarget) string { return valueIf(t.isClustered(), t.node.Name) }},
		{Name: "newer-version", Says: "The version that a rollback leaves",
			Value: repairTarget.newerVersion},
		{Name: "older-version", Says: "The version that a rollback returns to",
			Value: repairTarget.olderVersion},
		{Name: "downgraded", Says: "Its name, if the older version is installed",
			Value: repairTarget.downgraded},
		{Name: "older-voters", Says: "The same as `alike-voters`, for the older version",
			Value: repairTarget.olderVoters},
		{Name: "unmigrated", Says: "Its name, if its upgrade migrated nothing",
			Value: repairTarget.unmigrated},
		{Name: "all-migrated", Says: "Its name, if every voter has migrated its database",
			Value: repairTarget.allMigrated},
		{Name: "migrated-at", Says: "When it migrated its database",
			Value: repairTarget.migratedAt},
		{Name: "snapshot", Says: "The path of the snapshot from before that migration",
			Value: repairTarget.snapshot},
		{Name: "doubtful-snapshot", Says: "That path instead, if the database may have been empty",
			Value: repairTarget.doubtfulSnapshot},
		{Name: "former-snapshot", Says: "With `doubtful-snapshot`, the snapshot from before the empty start",
			Value: repairTarget.formerSnapshot},
		{Name: "emptied-at", Says: "When it started standalone with an empty database, after failing to open one",
			Value: repairTarget.emptiedAt},
	},
}

// Properties describes what Property accepts.
func Properties() fill.Reference { return properties.Reference() }

// Property returns what a repair needs to know about a controller, given by name, ID or address, as of the end of the
// logs. It returns "" if the logs do not show it, or it does not apply.
func (raft *Raft) Property(controller, property string) string {
	return properties.Values(repairTarget{raft, controller, raft.set.Controller(controller)}, nil)(property)
}

// address is known for a controller without a log too, if that is how it was given.
func (t repairTarget) address() string {
	return cmp.Or(t.node.Address, valueIf(strings.Contains(t.given, ":"), t.given))
}

func (t repairTarget) clusteredPeer() string {
	for _, mb := range t.raft.roster.members {
		isWaiting := mb.node != nil && IsWaitingToJoin(mb.node)
		if mb.node != t.node && mb.tookPart && !isWaiting {
			return mb.name
		}
	}
	return ""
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

func (t repairTarget) alikeVoters() string {
	return textutil.And(t.raft.votersOn(t.node.LastVersion(), t.node))
}

// votersOn returns the running voters besides n, if they have a leader and none is known to run another version.
func (raft *Raft) votersOn(version string, n *nodes.Node) []string {
	now := raft.Now()
	others := generic.Filter(now.Voters(), func(st *Status) bool { return st.Name != n.Name && !st.State.IsAway() })

	versions := map[string]bool{}
	for _, st := range others {
		if st.HasLog && st.member.node.LastVersion() != "" {
			versions[release(st.member.node.LastVersion())] = true
		}
	}
	delete(versions, release(version))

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
		if raftlog.GainsLeader(m) || m.Effect == effect.SeesLeader {
			break
		}
	}
	return false
}

// JoinedAt returns when a Raft configuration first listed all of the given controllers, or the zero time.
func (raft *Raft) JoinedAt(controllers []string) time.Time {
	for _, m := range raft.Memberships {
		absent := func(name string) bool { return !m.has(raft.set.Controller(name)) }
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

// WritesBefore counts the Raft entries that a controller applied before a time, or all of them for the zero time, as in
// "3 writes". It returns "" if its log shows none.
func (raft *Raft) WritesBefore(controller string, until time.Time) string {
	seen := map[uint64]bool{}
	count := 0
	for when, a := range raft.set.Controller(controller).Applied() {
		isInPeriod := until.IsZero() || when.Before(until)
		if a.Kind != 0 && !seen[a.Index] && isInPeriod {
			seen[a.Index] = true
			count += 1 + int(a.Omitted)
		}
	}
	return valueIf(count > 0, textutil.Count(count, "write", "writes"))
}

func (t repairTarget) isAlone() bool {
	lists := t.raft.Memberships
	if len(lists) == 0 {
		return false
	}

	last := lists[len(lists)-1]
	isOther := func(mb *member) bool { return mb.node != t.node && !t.raft.IsRemoved(mb.name) }
	return len(last.Servers) == 1 && last.has(t.node) && !slices.ContainsFunc(t.raft.roster.members, isOther)
}
