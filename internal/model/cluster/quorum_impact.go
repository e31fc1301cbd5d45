package cluster

import (
	"cmp"
	"fmt"
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/model/nodes"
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
				now = raft.quorumState()
			}
			warnings[i] = now.applyDisruption(step.Impact, targets[i])
		}
	}
	return warnings
}

// StopRisksQuorum reports whether it may depend on the other voters whether the cluster keeps quorum without members.
// It does not if they are down already, or if there are too few voters to spare one.
func (raft *Raft) StopRisksQuorum(members []string) bool {
	st := raft.quorumState()
	hasNoSpare := len(st.voters) == 1 || len(st.voters) == 2
	return !hasNoSpare && !st.areDown(members)
}

// quorumState is the state of a cluster's voters at the end of the logs, or just before the whole cluster was shut
// down.
type quorumState struct {
	raft   *Raft
	voters []voter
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

// quorumState returns the state of the voters at the end of the logs, or no voters if no log lists them.
func (raft *Raft) quorumState() *quorumState {
	st := &quorumState{raft: raft}
	now := raft.Now()
	if !now.Listed {
		return st
	}

	for _, mb := range now.Voters() {
		v := voter{id: mb.ID, name: mb.Name, address: mb.Address}
		if mb.State.IsAway() || now.isMissed(mb) {
			v.state = voterDown
		} else if mb.State == diagnosis.MemberRunning {
			v.state = voterUp
		}
		st.voters = append(st.voters, v)
	}
	return st
}

// applyDisruption applies a step's disruption to the state and returns a warning about its effect on quorum, or "".
func (st *quorumState) applyDisruption(what diagnosis.StepImpact, members []string) string {
	if what == diagnosis.ImpactReset {
		return st.warnOfOnlyCopy(members)
	}

	at := slices.IndexFunc(st.voters, func(v voter) bool {
		return slices.Contains(members, v.name) || slices.Contains(members, v.id) || slices.Contains(members, v.address)
	})
	all := len(st.voters)
	if at < 0 {
		return ""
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
		return ""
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
		st.voters = slices.Delete(st.voters, at, at+1)
	} else {
		st.voters[at].state = voterDown
	}

	left := fmt.Sprintf("%d of %s", len(up), textutil.Count(all, "voter", "voters"))
	switch {
	case len(up)+len(unknown) >= need:
		return "" // only the live member list can show that quorum holds
	case len(down) > 0:
		return fmt.Sprintf("Wait: the logs show that %s down, so this leaves %s and loses quorum.",
			joinNamesWithVerb(down, "is", "are"), left)
	}
	return fmt.Sprintf("This leaves %s, so writes fail until the member is back.", left)
}

// areDown reports whether the own log of each member shows that it is not running.
func (st *quorumState) areDown(members []string) bool {
	now := st.raft.Now()
	return len(members) > 0 && generic.Every(members, func(name string) bool {
		member := now.Find(name)
		return member != nil && member.HasLog && member.State.IsAway()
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

// warnOfOnlyCopy returns a warning unless another running voter has a copy of a member's data.
func (st *quorumState) warnOfOnlyCopy(members []string) string {
	for _, m := range members {
		n := cmp.Or(st.raft.set.Node(m), st.raft.set.FindNode(m, ""))
		if n == nil {
			continue
		}

		// To keep the data of another cluster, all members of this one are reset, so their copies do not count.
		copiesSurvive := len(st.raft.ForeignTo(n.Name)) == 0

		hasCopy := func(v voter) bool {
			o := st.raft.set.Node(v.name)
			isRunningPeer := o != nil && o != n && v.state == voterUp
			return isRunningPeer && !st.raft.haveSeparateHistories(o, n) && hasAllEntriesOf(o, n)
		}
		if !copiesSurvive || !slices.ContainsFunc(st.voters, hasCopy) {
			return "No log shows another member with all of its changes, so this may be the only copy."
		}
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
