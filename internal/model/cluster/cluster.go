// Package cluster reconstructs the Raft history of a set of nodes: membership, leadership, quorum, forks and
// partitions, and the facts about them.
package cluster

import (
	"maps"
	"slices"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/health"
	"zlog/internal/model/nodes"
	"zlog/internal/model/raftlog"
)

// Raft is the Raft history of a set of nodes.
type Raft struct {
	Memberships  []Membership
	Tenures      []*Tenure
	PeerContacts []*event.Match // the matches that show a working connection to a Raft peer

	set             *nodes.Set
	merged          bool     // it combines several clusters
	commandNames    []string // command type names, indexed by intake.Entry.Kind
	usesMemberLists bool     // memberships come from controllers' member lists, not from Raft
	members         map[*nodes.Node]*memberState
	resolvedOutages map[*Outage]bool // cache for outageResolved
}

// memberState is what Raft's lines show about one node.
type memberState struct {
	configIDs []int // the configurations that it appears in, sorted
	spans     health.Spans
	outages   []*Outage
}

// New returns the memberships, tenures and outages of one cluster. commandNames is intake.Logs.Commands.
func New(set *nodes.Set, commandNames []string) *Raft {
	raft := newRaft(set, commandNames)
	raft.collectMemberships()
	for _, n := range set.Nodes {
		spans := raft.replayPeerLines(n)
		raft.members[n] = &memberState{spans: spans, outages: raft.findOutages(n, spans)}
	}
	raft.indexMemberships()
	raft.findTenures()
	return raft
}

// Merge combines the histories of several clusters. set has the nodes of all of them.
func Merge(set *nodes.Set, parts []*Raft) *Raft {
	raft := newRaft(set, parts[0].commandNames)
	raft.merged = true
	for _, p := range parts {
		raft.addMemberships(p.Memberships...)
		raft.Tenures = append(raft.Tenures, p.Tenures...)
		maps.Copy(raft.members, p.members)
	}
	slices.SortStableFunc(raft.Memberships, func(a, b Membership) int { return a.At.Compare(b.At) })
	slices.SortStableFunc(raft.Tenures, func(a, b *Tenure) int { return a.From.Compare(b.From) })
	return raft
}

func newRaft(set *nodes.Set, commandNames []string) *Raft {
	raft := &Raft{
		set: set, commandNames: commandNames,
		members: map[*nodes.Node]*memberState{}, resolvedOutages: map[*Outage]bool{},
	}
	for _, m := range set.Significant {
		if raftlog.ShowsPeerContact(m) {
			raft.PeerContacts = append(raft.PeerContacts, m)
		}
	}
	return raft
}

// AddFacts adds the facts about Raft to the set of nodes, whose gaps must already be known.
func (raft *Raft) AddFacts() {
	for _, n := range raft.set.Nodes {
		raft.addDataLossFacts(n)
		raft.addRollbackFact(n)
		raft.addFrozenFacts(n)
		raft.addParticipationFacts(n)
		raft.addAbandonedAddressFacts(n)
	}
	raft.addLeadershipFacts()
	raft.addLeaderlessFacts()
	raft.addLinkFacts()
	raft.addSameIDFacts()
	raft.addReplacementFacts()
	raft.addAddressChangeFacts()
	raft.addRemovedRunningFacts()
	raft.addHistoryConflictFacts()
	raft.addApplyDisagreementFacts()
}

// addParticipationFacts adds the fact took-part: the node was active in a cluster at some point, even if little of its
// log remains.
func (raft *Raft) addParticipationFacts(n *nodes.Node) {
	report := func(how string, m *event.Match) {
		at := n.First
		if m != nil {
			at = m.At
		}
		raft.set.AddFact("took-part", n.Name, at, nodes.Fields("how", how), m)
	}
	for _, m := range n.Significant {
		switch m.Effect {
		case effect.BecameLeader:
			report("led", m)
		case effect.BecameFollower, effect.LostLeader:
			if m.Capture("leader") != "" {
				report("followed", m)
			}
		case effect.LogShort, effect.Replicating, effect.MemberAdded, effect.AppendRejected, effect.VoteRefused,
			effect.ContactMissed, effect.WriteFailed, effect.SnapshotReceived:
			report("replicated", m)
		}
	}
	for _, st := range n.Streams {
		if l := len(st.Applied); l > maxBootstrapEntries || l > 0 && st.Applied[l-1].Index > maxBootstrapIndex {
			report("applied", nil)
			break
		}
	}
	for _, m := range raft.set.MentionsOf(n) {
		switch {
		// a leader replicates to it
		case m.Effect == effect.Replicating && raft.set.PeerOf(m) == n:
			report("replicated", m)
			return
		case m.Effect == effect.BecameFollower && n.ID != "" && m.Capture("leader") == n.ID:
			report("led", m)
			return
		}
	}
}

// A node that bootstraps a cluster applies a few entries by itself. These are the limits on their number and index.
const (
	maxBootstrapEntries = 2
	maxBootstrapIndex   = 10
)
