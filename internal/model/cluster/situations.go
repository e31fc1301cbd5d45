package cluster

import (
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/process"
	"zlog/internal/model/raftlog"
)

// A situation is one kind of disruption that a snapshot can show.
type situation struct {
	name string
	// find returns the instances in a snapshot. open has the members that no earlier situation accounts for.
	find func(s *Snapshot, open []*Status) []*Disruption
	// isOver reports whether a snapshot shows that an instance has ended. It must not mistake missing news for that.
	isOver func(s *Snapshot, d *Disruption) bool
	// matters reports whether an instance is more than a routine event.
	matters func(d *Disruption) bool
	report  func(r *roster, d *Disruption) // adds its facts
}

// situations are tried in this order at every moment of the logs. Each accounts for the members that it names, which
// the later ones then pass over. Quorum is counted in any case.
var situations = []situation{
	// A running controller is no longer a member. ctrl4 is removed at 10:00, and still logs at 10:20, when the logs
	// end. If it is stopped in between, that is a routine removal.
	{"removed-running", findRemoved, hasLeftOrReturned, outlivesItsRemoval, (*roster).reportRemoved},

	// A member runs at another address than the one that the cluster dials. ctrl3 restarts at 10:00 with a new address,
	// and is added again at 10:15. If that happens within minutes, it is a routine move.
	{"moved", findMoved, isReachableAtItsAddress, isUnfinishedOrLasts(minAbsence), (*roster).reportMoved},

	// A member runs, but its address refuses connections. ctrl3 restarts at 10:00, and is still refusing at 10:01.
	{"not-listening", findNotListening, isBack, isUnfinishedOrLasts(minAbsence), (*roster).reportNotListening},

	// No member has a leader, and too few voters are left to elect one, whatever the cause. Of three voters,
	// ctrl2 is unreachable from 10:00 and ctrl3 is stopped at 10:30, which is when quorum is lost.
	{"quorum-lost", findLostQuorum, hasLeaderAgain, isLastingLoss, (*roster).reportLostQuorum},

	// Enough voters run and reach each other, but none of them wins an election. Of three voters, ctrl1 is stopped at
	// 10:00, and ctrl2's disk is too slow to store a vote in time. If they elect a leader by 10:02, that is a failover.
	{"elections-fail", findFailedElections, hasLeaderAgain, lasts(minAbsence), (*roster).reportFailedElections},

	// Voters that provably run cannot reach each other. From 10:00, ctrl1's dials to ctrl3 time out, while ctrl3 logs
	// one election after another. If ctrl3 logs nothing, it is only unreachable.
	{"partition", findPartition, areAllWell, lasts(minOutage), (*roster).reportPartition},

	// A member is away, and the others carry on. ctrl3 crashes at 10:00 and is back at 10:10. A clean stop that has
	// ended is routine, however long it took.
	{"member-away", findAbsent, isBack, isLastingAbsence, (*roster).reportAbsence},
}

const (
	// minOutage is longer than it takes to replace a leader whose connections close: the default heartbeatTimeout of
	// 3s, which Raft stretches to twice that.
	minOutage = 6 * time.Second
	// minAbsence is longer than a restart or a reboot.
	minAbsence = 2 * time.Minute
	// removedGrace is how long a removed member may keep running before it is reported.
	removedGrace = 30 * time.Second
	// maxColdStart is how long a fully stopped cluster may take to elect a leader after its first member starts.
	maxColdStart = time.Minute
)

func lasts(limit time.Duration) func(*Disruption) bool {
	return func(d *Disruption) bool { return d.held >= limit }
}

func isUnfinishedOrLasts(limit time.Duration) func(*Disruption) bool {
	return func(d *Disruption) bool { return !d.IsOver() || d.held >= limit }
}

// each returns one instance for each member for which holds is true.
func each(members []*Status, holds func(*Status) bool) (all []*Disruption) {
	for _, st := range generic.Filter(members, holds) {
		all = append(all, &Disruption{Subject: st, Members: []*Status{st}})
	}
	return all
}

func findRemoved(s *Snapshot, _ []*Status) []*Disruption {
	return each(s.Outsiders, func(st *Status) bool {
		return st.Removal != nil && st.HasLog && st.IsProven() && !st.Uninitialized
	})
}

func hasLeftOrReturned(s *Snapshot, d *Disruption) bool {
	st := s.Find(d.Subject.Name)
	return st.Removal == nil || st.State.IsAway() || st.Uninitialized
}

// outlivesItsRemoval reports whether a removed member ran for as long as the logs go, or until the whole cluster
// stopped.
func outlivesItsRemoval(d *Disruption) bool {
	if d.held < removedGrace {
		return false
	}
	if !d.IsOver() {
		return true
	}

	ranOn := func(st *Status) bool {
		return !st.member.periods.At(d.Until.Add(event.Simultaneous)).State.IsDown()
	}
	withLogs := generic.Filter(d.Snapshot.Members, func(st *Status) bool { return st.HasLog })
	clusterStopped := len(withLogs) > 0 && !slices.ContainsFunc(withLogs, ranOn)
	return clusterStopped
}

func findMoved(_ *Snapshot, open []*Status) []*Disruption {
	return each(open, func(st *Status) bool { return st.NewAddress != "" })
}

func isReachableAtItsAddress(s *Snapshot, d *Disruption) bool {
	st := s.Find(d.Subject.Name)
	return st.Removal != nil || st.NewAddress == "" && isWell(st, d)
}

func findNotListening(s *Snapshot, open []*Status) []*Disruption {
	return each(open, func(st *Status) bool {
		wasReached := st.member.heardBetween(time.Time{}, s.At) // or else its address never worked
		keepsRefusing := func(f *failure) bool { return st.refusalWhileRunning(f) >= raftlog.MaxListenDelay }
		return st.HasLog && st.IsProven() && slices.ContainsFunc(st.failures, keepsRefusing) && wasReached
	})
}

// refusalWhileRunning returns for how long f shows the member's current process refusing connections.
func (st *Status) refusalWhileRunning(f *failure) time.Duration {
	l := st.Process
	if l == nil || !f.isRefusal() || !raftlog.IsConnectionRefused(f.latest) {
		return 0
	}
	if before := st.member.periods.At(l.From().Add(-1)).Process; before != nil && before.Exit() != process.ExitClean &&
		l.From().Sub(f.line.At) > minAbsence && before.Ended().At.Sub(before.From()) < raftlog.MaxListenDelay {
		return 0 // in a restart loop, repeated lines are counted together, and so make one long run
	}
	return event.Earlier(f.latest.LastAt, l.Ended().At).Sub(event.Later(f.firstRefusal, l.From()))
}

// isWell reports whether there is news, since t last held, that a member runs, has a leader and can be reached.
func isWell(st *Status, d *Disruption) bool {
	isRecent := st.IsProven() || st.State == diagnosis.MemberRunning && !st.LastSeen.Before(d.Last)
	return isRecent && !st.Leaderless && len(st.failures) == 0 && !st.isMissedUnderAnyID()
}

func areAllWell(s *Snapshot, d *Disruption) bool {
	return !slices.ContainsFunc(d.Members, func(then *Status) bool {
		st := s.Find(then.Name)
		return st.Removal == nil && !isWell(st, d)
	})
}

// findPartition returns the voters on the far side of the broken connections: those without a leader if the others have
// one, and otherwise the smaller side.
func findPartition(s *Snapshot, open []*Status) []*Disruption {
	if !s.HasLeader() && s.showsAllMembers() { // that is an election, or a lost quorum
		return nil
	}

	isRunningVoter := func(st *Status) bool {
		isIdle := s.excludesMinority && st.HasLog && st.State == diagnosis.MemberRunning && !st.Leaderless
		return (st.IsProven() || isIdle) && st.MayVote()
	}
	running := generic.Filter(open, isRunningVoter)
	running = append(running, generic.Filter(s.unmatchedLogsBesides(running), isRunningVoter)...)

	losesPackets := func(from, to *Status) bool {
		return to.member.holdsForWriter(func(mb *member) bool {
			f, found := covering(mb.failures[from.member], s.At)
			return found && f.isSilence()
		})
	}
	isSevered := func(a, b *Status) bool { return losesPackets(a, b) || losesPackets(b, a) }
	ends := generic.Filter(running, func(a *Status) bool {
		return slices.ContainsFunc(running, func(b *Status) bool { return isSevered(a, b) })
	})
	if len(ends) == 0 {
		return nil
	}

	d := &Disruption{Members: generic.Filter(ends, func(st *Status) bool { return st.Leaderless })}
	if !s.HasLeader() || len(d.Members) == 0 { // the first one stands for its side
		d.Members = generic.Filter(ends, func(st *Status) bool { return !isSevered(st, ends[0]) })
	}
	d.Others = generic.Filter(ends, func(st *Status) bool { return !slices.Contains(d.Members, st) })

	leads := func(st *Status) bool { return st.Name == s.Leader }
	mayHideLeader := func(st *Status) bool { return leads(st) || st.member.isUnmatched && st.hasLeader() }
	isLargerSide := len(d.Members) > len(d.Others) && !slices.ContainsFunc(d.Others, mayHideLeader)
	if len(d.Others) > 0 && (isLargerSide || slices.ContainsFunc(d.Members, leads)) {
		d.Members, d.Others = d.Others, d.Members
	}

	d.IsPartial = slices.ContainsFunc(d.Members, func(st *Status) bool { return reachesOtherSide(s, st, d.Members) })
	if len(d.Others) == 0 { // only members without a leader miss each other
		return nil
	}
	return []*Disruption{d}
}

// mayHaveMoved reports whether a change of address before the logs would look the same as the partition t: one member
// has been unreachable since its log began, none of its own dials fails, and no line shows where it listens.
func (d *Disruption) mayHaveMoved() bool {
	st := d.Members[0]
	if len(d.Members) > 1 || !st.HasLog || len(st.member.announcements) > 0 || !d.Snapshot.HasLeader() {
		return false
	}
	failsToDial := slices.ContainsFunc(d.Snapshot.Members, func(o *Status) bool { return o.failureBy(st) != nil })
	return !failsToDial && d.From.Sub(st.member.node.First) < event.Nearby
}

// reachesOtherSide reports whether a member that is cut off still reaches a voter outside its side: that voter rejects
// its requests for votes, or neither of them fails to reach the other.
func reachesOtherSide(s *Snapshot, st *Status, side []*Status) bool {
	if request := st.member.voteRequestAt(s.At); request != nil && !slices.Contains(Names(side), request.by.name) {
		return true
	}

	// A dial that gets no answer takes a while to fail, so only a long cut shows that the other dials succeed.
	cut, found := covering(st.member.absences, s.At)
	if !found || cut.until.Sub(cut.from) < minAbsence || !st.Leaderless {
		return false
	}

	fails := func(from, to *Status) bool {
		i := latest(to.member.failures[from.member], cut.until)
		return i >= 0 && to.member.failures[from.member][i].until.After(cut.from)
	}
	return slices.ContainsFunc(s.Voters(), func(o *Status) bool {
		return !o.State.IsAway() && !slices.Contains(side, o) && !fails(st, o) && !fails(o, st)
	})
}

// findAbsent returns the members that another one is trying to reach in vain. That includes a running non-voter,
// without which the cluster is whole.
func findAbsent(s *Snapshot, open []*Status) []*Disruption {
	away := generic.Filter(open, func(st *Status) bool {
		isCutOff := !st.MayVote() && slices.ContainsFunc(st.failures, func(f *failure) bool {
			return f.isSilence() && !s.Find(f.by.name).Leaderless // in 2.1, a member that is cut off dials them all
		})

		// A leader that is cut off loses its non-voters too, and as a follower it never dials them again.
		if !st.MayVote() && st.State == diagnosis.MemberSilent && !s.HasLeader() {
			return false
		}
		if isCutOff {
			return true
		}

		_, isMissed := covering(st.member.absences, s.At)
		return isMissed && st.State.IsAway() && st.State != diagnosis.MemberStalled
	})

	all := each(away, func(*Status) bool { return true })
	for _, d := range all {
		d.Members = away
	}
	return all
}

func isBack(s *Snapshot, d *Disruption) bool {
	st := s.Find(d.Subject.Name)
	isRecent := st.IsProven() || st.State == diagnosis.MemberRunning && !st.LastSeen.Before(d.Last)
	return st.Removal != nil || isRecent && !s.isMissed(st)
}

func isLastingAbsence(d *Disruption) bool {
	wasPlanned := d.Subject.State == diagnosis.MemberStopped && d.IsOver()
	wasPaused := d.Subject.member.wasPausedAt(d.Snapshot.At)
	return (d.held >= minAbsence || wasPaused) && !wasPlanned
}
