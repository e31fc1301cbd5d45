package cluster

import (
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/process"
	"zlog/internal/model/raftlog"
)

// CompletePeriods adds to the periods of each controller its role, and what its peers saw while its own log is silent.
// A member without a log gets periods too. The nodes' own periods must already be known.
func (raft *Raft) CompletePeriods() {
	raft.followMembers()
	r := raft.roster
	r.moments = r.momentsOfChange()

	times := slices.Clone(r.moments)
	for _, l := range r.leaders {
		times = append(times, l.At)
	}
	for _, mb := range r.members {
		r.findPeriods(mb, times)
	}

	for _, n := range raft.set.Nodes {
		mb := r.byNode[n]
		if !slices.Contains(r.members, mb) { // its own lines may still show a role
			mb = &member{node: n, isOutsider: true}
			raft.findStalls(mb)
			r.findPeriods(mb, mb.stallBoundaries())
		}
		n.Periods = mb.periods
	}
}

// findPeriods sets the periods of a member. They can change with its own periods and roles, and at the given times.
func (r *roster) findPeriods(mb *member, times []time.Time) {
	roles := replayRoles(mb)
	times = slices.Concat(times, roles.momentsOfChange(mb))
	for _, p := range mb.ownPeriods() {
		times = append(times, p.From)
	}
	slices.SortFunc(times, time.Time.Compare)

	mb.periods = slices.Grow(mb.periods, len(mb.ownPeriods()))
	for _, at := range slices.CompactFunc(times, time.Time.Equal) {
		p := r.stateAt(mb, at)
		p.From = at
		if p.State == diagnosis.MemberRunning && p.Role.Name == "" {
			p.Role = r.roleAt(mb, roles, p)
		}
		mb.periods = mb.periods.Append(p)
	}
}

// ownPeriods returns the periods that follow from the member's own processes, until CompletePeriods replaces them.
func (mb *member) ownPeriods() process.Periods {
	if mb.node == nil {
		return nil
	}
	return mb.node.Periods
}

// stateAt returns the state of a member. Its own log comes first, and the other logs fill in what that leaves open.
func (r *roster) stateAt(mb *member, at time.Time) process.Period {
	own := mb.ownPeriods().At(at)
	switch stalls := mb.stallsAt(at); {
	case len(stalls) > 0:
		return away(stalls[0].state, stalls[0].from, stalls[0].line, own.Process)
	case own.IsProven():
		return own
	case own.Process == nil: // its log begins later, or was not provided
		return r.stateFromPeers(mb, at)
	case !own.State.IsDown():
		return r.stateAfterLastLine(mb, own, at)
	case mb.heardBetween(own.Process.Ended().At.Add(raftlog.MaxDetectionTime), at): // its log lacks a restart
		return r.stateFromPeers(mb, at)
	}
	return own
}

// away returns a period in which other logs show that a member took no part.
func away(state diagnosis.MemberState, since time.Time, line *event.Match, l *process.Lifetime) process.Period {
	return process.Period{State: state, Basis: process.Inferred, Since: since, AwaySince: since, Line: line, Process: l}
}

// stateAfterLastLine returns the state of a member whose log has fallen silent without an exit. An idle controller logs
// nothing, so nothing changes until a peer loses it.
func (r *roster) stateAfterLastLine(mb *member, own process.Period, at time.Time) process.Period {
	lost := mb.lossAfter(own.LastSeen, at)
	if lost == nil || r.isMissedOnlyByMinority(mb, lost, at) {
		return own
	}

	since := event.Later(lost.from, own.LastSeen)
	switch {
	case mb.heardBetween(since.Add(raftlog.MaxDetectionTime), at): // its log was collected early
		return r.stateFromPeers(mb, at)
	case lost.isRefusal() || own.Process != mb.node.LastLifetime():
		return away(diagnosis.MemberCrashed, since, lost.line, own.Process)
	}

	p := away(diagnosis.MemberSilent, since, lost.line, own.Process)
	p.LastSeen = own.LastSeen
	return p
}

// lossAfter returns the failure to reach mb that suggests, at a time, that its process ended with its last line. A
// member that was cut off earlier says nothing about that, and must not hide what another one saw.
func (mb *member) lossAfter(lastLine, at time.Time) (lost *failure) {
	if i := latest(mb.absences, at); i >= 0 && mb.absences[i].followsExitAt(lastLine) {
		return mb.absences[i]
	}

	for _, failures := range mb.failures {
		i := latest(failures, at)
		if i < 0 {
			continue
		}

		f := failures[i]
		suggestsExit := f.isRefusal() && f.followsExitAt(lastLine)
		isEarliest := lost == nil || f.line.Seq < lost.line.Seq
		if suggestsExit && isEarliest {
			lost = f
		}
	}
	return lost
}

// followsExitAt reports whether an absence suggests that a process ended with its last line. One that began while the
// process was still logging has another cause, and a brief one may be a hiccup of a process that stays idle.
func (f *failure) followsExitAt(lastLine time.Time) bool {
	return lastLine.Sub(f.from) < raftlog.MaxListenDelay && f.until.Sub(lastLine) >= raftlog.MaxDetectionTime
}

// stateFromPeers returns the state of a member whose own log does not cover a time.
func (r *roster) stateFromPeers(mb *member, at time.Time) process.Period {
	var last contact
	if i := latest(mb.contacts, at); i >= 0 {
		last = mb.contacts[i]
	}

	running := process.Period{State: diagnosis.MemberRunning, Basis: process.Inferred, Line: last.Match}
	lost, isLost := covering(mb.absences, at)
	asksForVotes := last.Match != nil && last.Effect == effect.VoteRequested
	switch i := latest(mb.absences, at); {
	case asksForVotes && at.Sub(last.LastAt) < maxElectionPause:
		running.Role = process.Role{Name: process.Candidate, Basis: process.Inferred, Line: last.Match}
		return running
	case isLost && lost.isRefusal():
		return away(diagnosis.MemberRefusing, lost.from, lost.line, nil)
	case isLost && !r.isMissedOnlyByMinority(mb, lost, at):
		return away(diagnosis.MemberSilent, lost.from, lost.line, nil)
	case last.Match == nil || last.Effect == effect.PeerDisconnected || asksForVotes:
	case !last.by.keptRunning(last.At, at): // it would not have logged the loss of the connection
	case i < 0 || last.At.After(mb.absences[i].from):
		running.LastSeen = last.At
		return running
	}
	return process.Period{State: diagnosis.MemberUnknown}
}

// keptRunning reports whether the process of mb that ran at one time had not exited by a later one.
func (mb *member) keptRunning(from, until time.Time) bool {
	then, now := mb.ownPeriods().At(from), mb.ownPeriods().At(until)
	return now.State == diagnosis.MemberRunning && now.Process == then.Process
}

// PeriodsOf returns the periods of a node, or of a member whose log was not provided.
func (raft *Raft) PeriodsOf(name string) process.Periods {
	if n := raft.set.Node(name); n != nil {
		return n.Periods
	}
	if mb := raft.roster.named(name); mb != nil {
		return mb.periods
	}
	return nil
}

// UnloggedMembers returns the names of the members whose logs were not provided.
func (raft *Raft) UnloggedMembers() (names []string) {
	for _, mb := range raft.roster.members {
		if mb.node == nil {
			names = append(names, mb.name)
		}
	}
	return names
}
