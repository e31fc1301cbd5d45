package views

import (
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/model/cluster"
)

// setAway gives st the state of a member that takes no part in the cluster at a time.
func setAway(st *diagnosis.State, member *cluster.Status, at time.Time) {
	st.Role, st.Certainty, st.Since = "gone", "inferred", diagnosis.Time{Time: member.Since}
	st.Source, st.Line = "", 0
	witness := "a peer"
	if line := member.Line; line != nil {
		st.Source, st.Line, witness = line.Source, line.Line, line.Node
	}
	since := timeSeenFrom(member.Since, at)
	switch member.State {
	case diagnosis.MemberStopped:
		st.Role, st.Certainty, st.Why = "stopped", "known", "shut down at "+since
	case diagnosis.MemberExited:
		st.Certainty, st.Why = "known", "exited to load a snapshot at "+since
	case diagnosis.MemberCrashed:
		st.Why = "exited without a clean shutdown at " + since
	case diagnosis.MemberRefusing:
		st.Why = witness + " got connection refused"
	case diagnosis.MemberStalled:
		st.Role, st.Why = "unknown", "hung since "+since
	default:
		st.Role, st.Why = "unknown", "unreachable from "+witness
		if member.HasLog {
			st.Why += "; its log ends at " + timeSeenFrom(member.LastSeen, at)
		}
	}
}

// missingMemberState returns the state of a member whose log is missing, as the other members' logs show it.
func missingMemberState(member *cluster.Status, s *cluster.Snapshot) diagnosis.State {
	st := diagnosis.State{
		Node: member.Name, Kind: diagnosis.Controller, Raft: true, ID: member.ID, Address: member.Address,
		Role: "unknown", Certainty: "unknown", Why: "log not provided",
	}
	line := member.Line
	switch {
	case member.State.IsAway():
		setAway(&st, member, s.At)
		return st
	case member.Removal != nil:
		line = member.Removal
		st.Why = "removed from the cluster at " + timeSeenFrom(line.At, s.At) + "; log not provided"
	case member.State != diagnosis.MemberRunning:
		return st
	case member.Name == s.Leader:
		st.Role, st.Certainty, st.Why = "leader", "inferred", "followed by "+line.Node
	default:
		st.Role, st.Certainty, st.Why = "running", "inferred", "connected to "+line.Node
	}
	st.Source, st.Line, st.Since = line.Source, line.Line, diagnosis.Time{Time: line.At}
	return st
}

// voterStatus returns State.Voter for a node. Without a list of the members, a node that no line shows to be one may
// still vote.
func voterStatus(s *cluster.Snapshot, node string) string {
	member := s.Find(node)
	isMember := slices.Contains(s.Members, member)
	switch {
	case isMember && member.Suffrage == diagnosis.Voter:
		return "yes"
	case isMember && member.Suffrage == diagnosis.NonVoter:
		return "no"
	case !isMember && member != nil && (member.Removal != nil || s.Listed && member.ID != ""):
		return "no"
	}
	return "unknown"
}
