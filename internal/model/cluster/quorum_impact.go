package cluster

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/nodes"
	"zlog/internal/model/process"
	"zlog/internal/model/raftlog"
)

// QuorumRisks returns a warning, or "", for each of the steps of a procedure, which describes the step's effect on
// quorum as of the end of the logs. Steps are simulated in order, so a member that an earlier step removed no longer
// votes. nodes are the members that a step acts on unless it names one.
func (raft *Raft) QuorumRisks(steps []diagnosis.Step, nodes []string) []string {
	targets := make([][]string, len(steps))
	warnings := make([]string, len(steps))
	for i, step := range steps {
		if step.Impact != "" && step.Member != "" {
			targets[i] = []string{step.Member}
		} else if step.Impact != "" {
			targets[i] = nodes
		}
	}
	var now *quorumState
	for i, step := range steps {
		if step.Impact != "" {
			if now == nil {
				now = raft.quorumState(slices.Concat(targets...))
			}
			warnings[i] = now.applyDisruption(step.Impact, targets[i])
		}
	}
	return warnings
}

// quorumState is the state of a cluster's voters at the end of the logs, or just before the whole cluster was shut
// down.
type quorumState struct {
	raft    *Raft
	at      time.Time
	voters  []voter
	removed []string // IDs and names of the members that earlier steps removed
}

// voter is a voting member of the cluster.
type voter struct {
	id, name, address string
	state             voterState
}

type voterState int

const (
	voterUnknown voterState = iota // the logs do not show it
	voterUp
	voterDown
)

// quorumState returns the state of the voters, as seen by the members that are not among the targets.
func (raft *Raft) quorumState(targets []string) *quorumState {
	st := &quorumState{raft: raft, at: raft.timeBeforeFinalShutdown()}
	for _, sv := range raft.lastVoters(st.at, targets) {
		v := voter{id: sv.ID, name: sv.ID, address: sv.Address, state: raft.voterStateAt(sv, st.at)}
		if n := raft.set.FindNode(sv.ID, sv.Address); n != nil {
			v.name = n.Name
		}
		st.voters = append(st.voters, v)
	}
	return st
}

// timeBeforeFinalShutdown returns the end of the logs or, if all controllers were stopped at the end, the moment before
// that. Operators often stop a cluster before collecting its logs.
func (raft *Raft) timeBeforeFinalShutdown() time.Time {
	end := raft.set.End()
	var first time.Time
	for _, n := range raft.set.Nodes {
		last := n.LastLifetime()
		if !n.IsController() || last == nil || last.To.Before(end.Add(-time.Minute)) {
			continue
		}
		if last.Exit == process.ExitLogEnd {
			return end
		}
		for _, m := range n.Significant {
			if (m.Effect == effect.Stopping || m.Effect == effect.Stopped) && !m.At.Before(last.From) {
				if first.IsZero() || m.At.Before(first) {
					first = m.At
				}
				break
			}
		}
	}
	if first.IsZero() {
		return end
	}
	return first.Add(-time.Millisecond)
}

// lastVoters returns the voters in the latest configuration, preferring the last leader's and avoiding those of the
// targets. A removed member has an outdated configuration, and one that bootstrapped its own cluster has a different
// one.
func (raft *Raft) lastVoters(at time.Time, targets []string) []raftlog.Server {
	leader := ""
	for _, r := range raft.Tenures {
		if !r.From.After(at) && !slices.Contains(targets, r.Node) {
			leader = r.Node
		}
	}
	var found []raftlog.Server
	best := -1
	for _, m := range raft.Memberships {
		rank := 1
		switch {
		case m.At.After(at):
			continue
		case m.Node == leader:
			rank = 2
		case slices.Contains(targets, m.Node):
			rank = 0
		}
		if rank >= best {
			best = rank
			found = m.Servers
		}
	}
	return votersAmong(found)
}

// voterStateAt returns whether a member was up at a time, according to its own log and those of its peers.
func (raft *Raft) voterStateAt(sv raftlog.Server, at time.Time) voterState {
	for _, n := range raft.set.Nodes {
		for _, o := range raft.Outages(n) {
			if o.ID != sv.ID {
				continue
			}
			ongoing := !o.From.After(at) && (o.recovery == nil || o.To.After(at))
			if ongoing && !raft.outageResolved(o) {
				return voterDown
			}
		}
	}
	if n := raft.set.FindNode(sv.ID, sv.Address); n != nil {
		run := n.LifetimeAt(at)
		if run == nil {
			return voterUnknown
		}
		exited := run.To.Before(at) && (run != n.LastLifetime() || run.Exit != process.ExitLogEnd)
		if exited || raft.set.NodesDownAfterLogEnd()[n.Name] {
			return voterDown
		}
		return voterUp
	}
	for _, m := range raft.set.Significant {
		if m.At.After(at) {
			continue
		}
		connected := m.Effect == effect.PeerConnected && m.Capture("peer") == sv.ID
		followed := m.Effect == effect.BecameFollower && m.Capture("leader") == sv.ID
		if connected || followed {
			return voterUp
		}
	}
	return voterUnknown
}

// applyDisruption applies a step's disruption to the state and returns a warning about its effect on quorum, or "".
func (st *quorumState) applyDisruption(what diagnosis.StepImpact, members []string) string {
	if what == diagnosis.ImpactReset {
		return st.describeDataCopies(members)
	}
	if len(st.voters) == 0 {
		if what == diagnosis.ImpactStop && len(st.raft.MissingMembers()) == 0 && len(st.raft.set.Nodes) < 2 {
			return "" // a standalone controller
		}
		return "The logs do not show the voters, so check the member list first."
	}
	at := slices.IndexFunc(st.voters, func(v voter) bool {
		return slices.Contains(members, v.name) || slices.Contains(members, v.id) || slices.Contains(members, v.address)
	})
	all := len(st.voters)
	if at < 0 && !st.allLoggedOrRemoved(members) {
		return "The logs do not show whether this member is a voter, so check the member list first."
	}
	if at < 0 {
		return "This member is not a voter."
	}
	if what == diagnosis.ImpactStop && (all == 1 || st.voters[at].state == voterDown) {
		return "" // it is the only voter, or is already down
	}
	up, down, unknown := st.otherVoters(at)
	need := all/2 + 1
	before := len(up) + len(unknown)
	if st.voters[at].state != voterDown {
		before++
	}
	if what == diagnosis.ImpactStop && before < need { // advising to wait for quorum would block recovery
		return "The logs show that quorum is already lost."
	}
	if what == diagnosis.ImpactRemove {
		if all == 1 {
			return "The only voter cannot be removed."
		}
		if before < need {
			if st.voters[at].state == voterDown {
				down = append(down, st.voters[at].name)
			}
			return fmt.Sprintf("Wait: the logs show that %s down, and no member can be removed without quorum.",
				joinNamesWithVerb(down, "is", "are"))
		}
		all--
		need = all/2 + 1
		st.removed = append(st.removed, st.voters[at].id, st.voters[at].name)
		st.voters = slices.Delete(st.voters, at, at+1)
	} else {
		st.voters[at].state = voterDown
	}
	left := fmt.Sprintf("%d of %s", len(up), textutil.Count(all, "voter", "voters"))
	switch {
	case len(up) >= need && len(members) > 1:
		return fmt.Sprintf("Quorum holds with %s if you do one member at a time and the others are still up.", left)
	case len(up) >= need:
		return fmt.Sprintf("Quorum holds with %s if the others are still up.", left)
	case len(up)+len(unknown) >= need:
		return fmt.Sprintf("Confirm first that %s up; otherwise this leaves %s and loses quorum.",
			joinNamesWithVerb(unknown, "is", "are"), left)
	case len(down) > 0:
		return fmt.Sprintf("Wait: the logs show that %s down, so this leaves %s and loses quorum.",
			joinNamesWithVerb(down, "is", "are"), left)
	}
	return fmt.Sprintf("This leaves %s, so writes fail until the member is back.", left)
}

// allLoggedOrRemoved reports whether every member is a controller whose log was provided, or was removed by an earlier
// step.
func (st *quorumState) allLoggedOrRemoved(members []string) bool {
	return !slices.ContainsFunc(members, func(m string) bool {
		return !slices.Contains(st.removed, m) && !st.raft.set.Controller(m).IsController()
	})
}

// otherVoters returns the names of all voters except the one at the given index, grouped by state.
func (st *quorumState) otherVoters(at int) (up, down, unknown []string) {
	for i, o := range st.voters {
		switch {
		case i == at:
		case o.state == voterUp:
			up = append(up, o.name)
		case o.state == voterDown:
			down = append(down, o.name)
		default:
			unknown = append(unknown, o.name)
		}
	}
	return up, down, unknown
}

// describeDataCopies returns a sentence on which other members have a copy of a member's data.
func (st *quorumState) describeDataCopies(members []string) string {
	for _, m := range members {
		n := cmp.Or(st.raft.set.Node(m), st.raft.set.FindNode(m, ""))
		if n == nil {
			continue
		}
		var have []string
		for _, v := range st.voters {
			o := st.raft.set.Node(v.name)
			isRunningPeer := o != nil && o != n && v.state == voterUp
			if isRunningPeer && hasAllEntriesOf(o, n) {
				have = append(have, v.name)
			}
		}
		if len(have) == 0 {
			return "No log shows another member with all of its changes, so this may be the only copy."
		}
		return fmt.Sprintf("The logs show that %s all of its changes.", joinNamesWithVerb(have, "has", "have"))
	}
	return ""
}

// joinNamesWithVerb joins names and appends the singular or plural verb.
func joinNamesWithVerb(names []string, one, several string) string {
	if len(names) > 1 {
		return textutil.And(names) + " " + several
	}
	return textutil.And(names) + " " + one
}

// hasAllEntriesOf reports whether n applied at least as many entries as o, and none that conflict with o's.
func hasAllEntriesOf(n *nodes.Node, o *nodes.Node) bool {
	last, known := n.LastIndex(n.Last)
	want, wanted := o.LastIndex(o.Last)
	if !known || !wanted || last < want {
		return false
	}
	entries := map[uint64]int32{}
	n.CopyEntriesTo(entries)
	return !o.HasConflictingEntry(entries)
}
