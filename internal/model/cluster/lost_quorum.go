package cluster

import (
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/process"
	"zlog/internal/model/raftlog"
)

// findLostQuorum counts the voters from the side of each member without a leader, and blames as few as it can. A voter
// that is cut off counts only if the logs show every member, because it may otherwise have a leader on its side.
func findLostQuorum(s *Snapshot, _ []*Status) []*Disruption {
	if s.HasLeader() {
		return nil
	}

	voters := s.Voters()
	seesAll := s.showsAllMembers()
	var d *Disruption
	canElect := false
	for _, witness := range s.witnesses {
		if !witness.HasLog || !witness.IsProven() || !witness.Leaderless {
			continue
		}

		missing := generic.Filter(voters, func(st *Status) bool { return st.isMissedBy(witness, seesAll) })
		isTooFew := len(missing) > 0 && len(voters)-len(missing) < Quorum(len(voters))
		wait, _ := covering(witness.member.leaderless, s.At)
		isHopeless := seesAll && wait.To.Sub(wait.From) >= minAbsence // no election takes that long
		if !isTooFew && !isHopeless && slices.Contains(voters, witness) {
			canElect = true
		}
		if isTooFew && (d == nil || len(missing) < len(d.Members)) {
			d = &Disruption{Witness: witness, Members: missing}
		}
	}

	if d == nil {
		return findUnwitnessedLoss(s)
	}
	if canElect && slices.ContainsFunc(d.Members, d.isSevered) { // the other side is holding an election
		return nil
	}

	if generic.Every(d.Members, d.isSevered) {
		d.Others = generic.Filter(voters, func(st *Status) bool { return !slices.Contains(d.Members, st) })
	}
	d.IsOneSided = s.mayHaveUnseenLeader()
	return []*Disruption{d}
}

// decisiveRemoval returns the voter whose removal cost the quorum, given the first snapshot of the loss t, or nil. Of
// three voters, ctrl3 is stopped at 10:00 and the others carry on, until ctrl2 is removed at 10:05.
func (r *roster) decisiveRemoval(d *Disruption) *Status {
	if d.Witness == nil || len(d.Members) == 0 || len(d.candidates) > 0 {
		return nil
	}

	formerVoters := len(d.Snapshot.Voters()) + 1
	if formerVoters-len(d.Members) < Quorum(formerVoters) {
		return nil
	}

	for _, st := range d.Snapshot.Outsiders {
		if st.Removal == nil || d.Snapshot.At.Sub(st.Removal.At) > event.Nearby {
			continue
		}

		before := r.snapshotAt(st.Removal.At.Add(-time.Millisecond))
		then := before.Find(st.Name)
		wasVoting := slices.Contains(before.Members, then) && then.MayVote() && !then.State.IsAway()
		wasWorking := wasVoting && !r.wasFailingAtRemoval(st, d.Snapshot.Members)
		if wasWorking && before.HasLeader() && st.Removal.At.After(d.LastLost().lostAt()) {
			removed := *then
			removed.Removal = st.Removal
			return &removed
		}
	}
	return nil
}

// wasFailingAtRemoval reports whether attempts to reach a member failed just before its removal. A log that begins
// midway may never give its address, so every failure counts that is not about one of the remaining members.
func (r *roster) wasFailingAtRemoval(removed *Status, remaining []*Status) bool {
	at := removed.Removal.At
	return slices.ContainsFunc(r.set.Significant, func(m *event.Match) bool {
		isFailure := m.Effect == effect.Unreachable || m.Effect == effect.ContactMissed
		if !isFailure || !m.At.Before(at) || at.Sub(m.LastAt) > event.Nearby {
			return false
		}

		target := r.find(m.Capture(capture.Peer), m.Capture(capture.Address))
		isTarget := func(st *Status) bool { return st.member == target }
		return !slices.ContainsFunc(remaining, isTarget) && !removed.member.heardBetween(m.LastAt, at)
	})
}

// isMissedBy reports whether witness cannot get the vote of st. seesAll is set if the logs show every member.
func (st *Status) isMissedBy(witness *Status, seesAll bool) bool {
	if st.State.IsAway() {
		return true
	}

	f := st.failureBy(witness)
	if f == nil {
		return false
	}
	if st.isSeveredFrom(witness) && !seesAll {
		return false
	}

	// A controller that has just started refuses connections until it listens.
	isStarting := st.HasLog && st.IsProven() && raftlog.IsConnectionRefused(f.latest) &&
		f.latest.LastAt.Sub(f.line.At) < raftlog.MaxListenDelay
	return !isStarting
}

// mayHaveUnseenLeader reports whether the voters without a log may have a leader among themselves, or with the help of
// idle followers. Without a list, it assumes the smallest cluster that could.
func (s *Snapshot) mayHaveUnseenLeader() bool {
	isUnseen := func(st *Status) bool { return st.MayVote() && !st.HasLog && !st.State.IsDown() }
	unseen := len(generic.Filter(s.Members, isUnseen))
	if unseen > 0 {
		unseen += len(generic.Filter(s.Members, s.mayFollowUnseenLeader))
	}

	possible := len(generic.Filter(s.Members, (*Status).MayVote))
	if !s.Listed && possible == 2 {
		unseen++
		possible = 3
	}
	return unseen >= Quorum(possible)
}

// mayFollowUnseenLeader reports whether the silence of a voter's log may be that of an idle follower. If its leader had
// a log too, one of the two would show what became of them.
func (s *Snapshot) mayFollowUnseenLeader(st *Status) bool {
	isSilent := st.HasLog && !st.LastSeen.IsZero() && !st.State.IsDown()
	if !isSilent || !st.MayVote() || st.member.isCampaigning(s.At) {
		return false
	}
	return !slices.ContainsFunc(s.Members, func(o *Status) bool {
		return o.HasLog && o.member.periods.At(st.LastSeen.Add(-1)).Role.Name == process.Leader
	})
}

// findUnwitnessedLoss counts the voters while no log shows one running. Both voters are killed at 10:00 and restarted
// at 10:06, so neither logs that it has no leader. If the last to go was stopped, the cluster was shut down on purpose,
// unless another controller keeps dialing it. If it is back within a minute, the crash is the finding.
func findUnwitnessedLoss(s *Snapshot) []*Disruption {
	voters := s.Voters()
	d := &Disruption{Members: generic.Filter(voters, func(st *Status) bool { return st.State.IsDown() })}
	isTooFew := len(voters) > 1 && len(voters)-len(d.Members) < Quorum(len(voters))
	canWitness := func(st *Status) bool { return st.IsProven() || st.Leaderless }
	if !s.Listed || !isTooFew || slices.ContainsFunc(voters, canWitness) {
		return nil
	}

	d.Witness = d.LastLost()
	isAwaited := slices.ContainsFunc(d.Witness.failures, func(f *failure) bool {
		return f.latest.LastAt.Sub(d.Witness.Since) >= minAbsence
	})
	staysDown := d.Witness.member.periods.At(d.Witness.Since.Add(maxColdStart)).AwaySince.Equal(d.Witness.AwaySince)
	isOnPurpose := d.Witness.State == diagnosis.MemberStopped && !isAwaited
	if !d.Witness.HasLog || !staysDown || isOnPurpose {
		return nil
	}
	return []*Disruption{d}
}

// findFailedElections returns a period without a leader that the count of voters does not explain. It needs the log of
// every member that runs, because any other could be the leader.
func findFailedElections(s *Snapshot, open []*Status) []*Disruption {
	if s.HasLeader() || !s.showsAllMembers() {
		return nil
	}

	voters := s.Voters()
	candidates := generic.Filter(open, func(st *Status) bool {
		return st.IsProven() && st.Leaderless && slices.Contains(voters, st)
	})
	isElection := func(m *event.Match) bool { return m.Effect == effect.BecameCandidate }
	if len(candidates) < max(2, Quorum(len(voters))) ||
		!slices.ContainsFunc(leaderlessProofOf(s.At, candidates...), isElection) {
		return nil
	}

	away := generic.Filter(voters, func(st *Status) bool { return st.State.IsAway() })
	return []*Disruption{{Witness: candidates[0], Members: away, candidates: candidates}}
}

func hasLeaderAgain(s *Snapshot, d *Disruption) bool {
	witness := s.Find(d.Witness.Name) // a voter that has just started is not yet known to lack a leader
	isStillSeeking := witness.IsProven() && witness.Leaderless
	leader := s.Find(s.Leader)
	wasElected := leader != nil && leader.IsProven() && !leader.Role.Since.Before(d.Last)
	isImplied := s.HasLeader() && !isStillSeeking && !s.restsOnFreshStarts()
	return isImplied || wasElected || !s.LastWrite.Before(d.Last)
}

// restsOnFreshStarts reports whether every voter that seems to have a leader started so late that the logs end before
// its first election would be due.
func (s *Snapshot) restsOnFreshStarts() bool {
	var end time.Time
	for _, st := range s.witnesses {
		if st.HasLog {
			end = event.Later(end, st.member.node.Last)
		}
	}

	return !slices.ContainsFunc(s.witnesses, func(st *Status) bool {
		isFresh := st.Process != nil && st.Process.StartLine() != nil && end.Sub(st.Process.From()) < maxElectionPause
		return st.hasLeader() && !isFresh
	})
}

// isLastingLoss rules out an election, and the start of a stopped cluster, whose first member waits for the others.
// After a restore, all members exit to load the snapshot.
func isLastingLoss(d *Disruption) bool {
	started := d.Witness.Since
	before := d.Witness.member.periods.At(started.Add(-1)).State
	wasStopped := before == diagnosis.MemberStopped || before == diagnosis.MemberExited
	isColdStart := wasStopped && !d.first.Before(started) && d.IsOver() && d.Until.Sub(started) <= maxColdStart

	if !d.Snapshot.Listed { // an unseen voter may be about to win
		return d.held >= raftlog.MaxListenDelay && !isColdStart
	}
	return d.Last.Sub(d.From) >= minOutage && !isColdStart
}
