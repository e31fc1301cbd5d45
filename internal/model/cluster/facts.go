package cluster

import (
	"strconv"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

// Facts lists the names of all facts that a History may contain. It is used to validate rules.
var Facts = []string{
	"restart", "killed", "restart-loop", "leader", "leader-changed", "leader-moved", "leader-handed-over",
	"failover", "flapping", "no-leader", "shut-out", "quorum-lost", "quorum-unreachable", "link-down", "frozen",
	"same-id", "member-replaced", "history-conflict", "blank-again", "rolled-back", "versions-differ",
	"clock-skew", "address-changed", "address-left", "start-stuck", "took-part", "apply-disagreement",
	"removed-running", "link-up", "came-up", "never-met", "returned",
}

func (hist *History) deriveFacts() {
	for _, n := range hist.Nodes {
		hist.addRestartFacts(n)
		hist.addKilledAtEndFact(n)
		hist.addRouterRestartFacts(n)
		hist.addStartupFacts(n)
		hist.addDataLossFacts(n)
		hist.addRollbackFact(n)
		hist.addFrozenFacts(n)
		hist.addStuckStartFacts(n)
		hist.addParticipationFacts(n)
		hist.addAbandonedAddressFacts(n)
	}
	hist.addLeadershipFacts()
	hist.addLeaderlessFacts()
	hist.addLinkFacts()
	hist.addSameIDFacts()
	hist.addReplacementFacts()
	hist.addAddressChangeFacts()
	hist.addRemovedRunningFacts()
	hist.addHistoryConflictFacts()
	hist.addApplyDisagreementFacts()
	hist.addVersionFacts()
	hist.addClockSkewFacts()
}

// addParticipationFacts adds the fact took-part: the node was active in a cluster at some point, even if little of its
// log remains.
func (hist *History) addParticipationFacts(n *Node) {
	report := func(how string, m *event.Match) {
		at := n.First
		if m != nil {
			at = m.At
		}
		hist.addFact("took-part", n.Name, at, fields("how", how), m)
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
	for _, st := range n.streams {
		if l := len(st.applied); l > maxBootstrapEntries || l > 0 && st.applied[l-1].index > maxBootstrapIndex {
			report("applied", nil)
			break
		}
	}
	for _, m := range hist.MentionsOf(n) {
		switch {
		// a leader replicates to it
		case m.Effect == effect.Replicating && hist.PeerOf(m) == n:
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

// FirstStartup returns the startup line of the first of n's processes that has one, or nil.
func (n *Node) FirstStartup() *event.Match {
	for _, r := range n.Lifetimes {
		if r.Start != nil {
			return r.Start
		}
	}
	return nil
}

// addClockSkewFacts adds the fact clock-skew: a node's clock jumped while it ran, or is off by more than two seconds. A
// multiple of 15 minutes is a time zone and does not count.
func (hist *History) addClockSkewFacts() {
	for _, n := range hist.Nodes {
		if n.clockJump != 0 {
			captures := fields("offset", n.clockJump.Round(100*time.Millisecond).String(),
				"pairs", strconv.Itoa(n.Pairs), "line", strconv.Itoa(n.jumpLine))
			hist.addFact("clock-skew", n.Name, n.First, captures, n.beforeJump)
			continue
		}
		if (n.Pairs > 0 || n.dialPairs == 0) && distanceFromTimeZone(n.Offset) > 2*time.Second {
			captures := fields("offset", n.Offset.Round(100*time.Millisecond).String(), "pairs", strconv.Itoa(n.Pairs))
			hist.addFact("clock-skew", n.Name, n.First, captures, n.FirstStartup())
		}
	}
}

// finalState returns a node's state at the end of its log.
func (n *Node) finalState() string {
	state := "unknown"
	for _, m := range n.Significant {
		switch m.Effect {
		case effect.Started:
			state = "running"
		case effect.Launched, effect.RouterStarting:
			if !n.HasController {
				state = "running"
			}
		case effect.Waiting:
			if state != "leader" && state != "follower" {
				state = "waiting"
			}
		case effect.BecameLeader:
			state = "leader"
		case effect.BecameCandidate:
			state = "candidate"
		case effect.BecameFollower:
			state = "follower"
		case effect.Stopping, effect.Stopped, effect.Panicked, effect.Aborted, effect.StartFailed:
			state = "stopped"
		}
	}
	return state
}
