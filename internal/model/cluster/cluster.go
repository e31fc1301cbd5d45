// Package cluster reconstructs the Raft history of a set of nodes, and adds its conclusions as facts.
//
//	log lines ─► roster ─► a Snapshot for any moment ─► situations ─► Disruptions ─► facts
//
// The roster has the configurations and what each log shows about each member. The table in situations.go counts the
// voters in every snapshot, so that the view of one node is never taken for the state of the cluster. The other files
// compare the members' Raft logs and leadership terms.
//
// It uses these terms:
//
//   - A generation is a period in which a controller keeps one set of data.
//   - A seat is a member's entry in one Raft configuration: its address, and whether it votes.
//   - A disruption is one occurrence of a situation, such as a lost quorum, from its start to its end.
//   - A side is one of several separately bootstrapped clusters, as it was before it met the others.
//
// It owns these facts:
//
//   - The members and the leader at a time: History.At.
//   - When each node was leader: History.Tenures (tenures.go).
//   - When a cluster had no leader, and which voters were missing: History.DisruptionIn (situations.go).
//   - Whether the others have a leader while a member has none: Snapshot.HasLeader (minority.go).
//   - Whether a member was away before its log began: Status.WasAwayAlready (log_start.go).
//   - When a controller stalled: History.PeriodsOf (stalls.go).
//   - Which cluster commands failed, and whether they later succeeded: Judged.Attempt (attempts.go).
//   - When a controller's data began, and whether by init, join or import: History.GenerationAt (origins.go).
//   - Which of two clusters has the data to keep: Judged.Choice (keep.go, unseen_side.go).
package cluster

import (
	"maps"
	"slices"
	"sync"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/data/event/fact"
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
	roster          *roster
	parts           []*Raft  // set if it combines several clusters, in which case roster is empty
	commandNames    []string // command type names, indexed by intake.Entry.Kind
	members         map[*nodes.Node]*memberState
	generations     map[string][]Generation // by controller, in order
	resolvedOutages map[*Outage]bool        // cache for outageResolved
	controllers     func() []*nodes.Node    // nodes.Set.Controllers, computed once
	setups          func() []setupLog       // findSetupLogs, computed once
	bootstraps      func() []*event.Match   // findBootstraps, computed once
	handshakes      func() []Handshake      // findHandshakes, computed once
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
	raft.roster = newRoster(set, raft.Memberships)

	for _, n := range set.Nodes {
		spans := raft.replayPeerLines(n)
		raft.members[n] = &memberState{spans: spans, outages: raft.findOutages(n, spans)}
	}

	raft.indexMemberships()
	raft.findTenures()
	raft.findGenerations()
	return raft
}

// Merge combines the histories of several clusters. set has the nodes of all of them.
func Merge(set *nodes.Set, parts []*Raft) *Raft {
	raft := newRaft(set, parts[0].commandNames)
	raft.parts = parts
	raft.roster = &roster{set: set, configurations: []configuration{{}}}

	for _, p := range parts {
		raft.addMemberships(p.Memberships...)
		raft.Tenures = append(raft.Tenures, p.Tenures...)
		maps.Copy(raft.members, p.members)
		maps.Copy(raft.generations, p.generations)
	}

	slices.SortStableFunc(raft.Memberships, func(a, b Membership) int { return a.At.Compare(b.At) })
	slices.SortStableFunc(raft.Tenures, func(a, b *Tenure) int { return a.From.Compare(b.From) })
	return raft
}

func newRaft(set *nodes.Set, commandNames []string) *Raft {
	raft := &Raft{
		set: set, commandNames: commandNames, generations: map[string][]Generation{},
		members: map[*nodes.Node]*memberState{}, resolvedOutages: map[*Outage]bool{},
	}
	raft.controllers = sync.OnceValue(raft.set.Controllers)
	raft.setups = sync.OnceValue(raft.findSetupLogs)
	raft.handshakes = sync.OnceValue(raft.findHandshakes)
	raft.bootstraps = sync.OnceValue(raft.findBootstraps)

	for _, m := range set.Significant {
		if raftlog.ShowsPeerContact(m) {
			raft.PeerContacts = append(raft.PeerContacts, m)
		}
	}
	return raft
}

// AddFacts adds the facts about Raft to the set of nodes, whose periods must already be complete.
func (raft *Raft) AddFacts() {
	for _, n := range raft.set.Nodes {
		raft.addDataLossFacts(n)
		raft.addInitializationFacts(n)
		raft.addEmptiedStandaloneFacts(n)
		raft.addAwaitsDataFact(n)
		raft.addUncomparedFailureFacts(n)
		raft.addRollbackFact(n)
		raft.addIndexAheadFacts(n)
		raft.addParticipationFacts(n)
	}

	raft.roster.addDisruptionFacts()
	raft.roster.addLeaderlessFacts()
	raft.addLeadershipFacts()
	raft.addLinkFacts()
	raft.addSameIDFacts()
	raft.addReplacementFacts()
	raft.addEmptyJoinFacts()
	raft.addOperationFacts()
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
		raft.set.AddFact(fact.TookPart, n.Name, at, nodes.Fields("how", how), m)
	}

	for _, m := range n.Significant {
		switch m.Effect {
		case effect.BecameLeader:
			report("led", m)
		case effect.BecameFollower, effect.LostLeader:
			if m.Capture(capture.Leader) != "" {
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
		case m.Effect == effect.BecameFollower && n.ID != "" && m.Capture(capture.Leader) == n.ID:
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
