package cluster

import "zlog/internal/data/event"

// A Cut is a voter that takes no part in the cluster, although nothing shows that its process has exited.
type Cut struct {
	Voter string
	By    string       // the member that fails to reach it, or "" if only its own log shows the cut
	Line  *event.Match // the last failure to reach it, or else its own line about the loss of its leader
}

// CutOffVoters returns the voters that are cut off at the end of the logs, for however short a time.
func (raft *Raft) CutOffVoters() (all []Cut) {
	s := raft.Now()
	for _, st := range s.Members {
		if !st.MayVote() || st.State.IsDown() {
			continue
		}
		if f := s.currentFailure(st); f != nil {
			all = append(all, Cut{Voter: st.Name, By: f.by.name, Line: f.latest})
		} else if line := s.lossOfLeader(st); line != nil {
			all = append(all, Cut{Voter: st.Name, Line: line})
		}
	}
	return all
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
