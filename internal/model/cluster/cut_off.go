package cluster

import (
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// A Cut is a member that takes no part in the cluster, although its own log shows no exit.
type Cut struct {
	Member  string
	MayVote bool
	By      string       // the member that fails to reach it, or "" if only its own log shows the cut
	Line    *event.Match // the last failure to reach it, or else its own line about the loss of its leader
}

// CutOffMembers returns the members that are cut off at the end of the logs, for however short a time.
func (raft *Raft) CutOffMembers() (all []Cut) {
	s := raft.Now()
	isShutDown := s.At.Before(raft.set.End())
	for _, st := range s.Members {
		isInPlannedRestart := st.State == diagnosis.MemberStopped || st.State == diagnosis.MemberExited
		cut := Cut{Member: st.Name, MayVote: st.MayVote()}
		var f *failure
		switch {
		case isInPlannedRestart:
		case st.MayVote() && !st.State.IsDown():
			f = s.currentFailure(st)
			cut.Line = s.lossOfLeader(st)
		case !isShutDown: // a member without a log may merely have been the first to stop
			f = s.retriedFailure(st)
		}

		if f != nil {
			cut.By = f.by.name
			cut.Line = f.latest
		}
		if cut.Line != nil {
			all = append(all, cut)
		}
	}
	return all
}

// retriedFailure returns a failure to reach a member whose attempts go on until the end of their log, or nil. A
// follower dials only during an election, so its last attempt says nothing about the time since.
func (s *Snapshot) retriedFailure(st *Status) *failure {
	for _, f := range st.failures {
		last := f.latest.LastAt
		isRetried := f.dials > 0 && f.by.node.Last.Sub(last) <= maxElectionPause && !f.by.foundLeaderAround(last)
		isBack := st.member.heardBetween(last, s.At) || !st.member.writeAfter(last).IsZero()
		if isRetried && !isBack && s.countsFailure(f) {
			return f
		}
	}
	return nil
}

// currentFailure returns a failure of the cluster to reach a member that has applied no entry since, or nil. Raft logs
// no recovery from a heartbeat that was merely late, so that counts only until the next line about it is overdue.
func (s *Snapshot) currentFailure(st *Status) *failure {
	for _, f := range st.failures {
		last := f.latest.LastAt
		isCurrent := f.dials > 0 || s.At.Sub(last) <= maxElectionPause
		if isCurrent && s.countsFailure(f) && st.member.writeAfter(last).IsZero() {
			return f
		}
	}
	return nil
}

// lossOfLeader returns the line with which a member lost its leader, if more than an election keeps it from having one.
func (s *Snapshot) lossOfLeader(st *Status) *event.Match {
	campaign, found := st.member.campaignAt(s.At)
	if !found || campaign.found || campaign.hasSettledBy(s.At) { // an idle follower logs nothing more
		return nil
	}
	if !s.excludesMinority && s.At.Sub(campaign.From) < minOutage {
		return nil
	}
	return campaign.Evidence[0]
}
