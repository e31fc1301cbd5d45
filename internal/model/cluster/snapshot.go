package cluster

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

// A Snapshot is the cluster at one moment.
type Snapshot struct {
	At        time.Time
	Members   []*Status // in order of name
	Outsiders []*Status // the controllers that are not members, yet or any more
	Listed    bool      // a log lists the members; otherwise there may be more than Members
	Leader    string    // "" if there is none, or no log names it
	LastWrite time.Time // when any member last applied a Raft entry; zero if none had

	witnesses []*Status // Members, and the logs that do not identify their writer, who may be any of them
}

// Status is the state of one member at a moment.
type Status struct {
	Name, ID string
	Address  string // at which the others dial it
	Suffrage diagnosis.Suffrage
	HasLog   bool

	State diagnosis.MemberState
	Since time.Time    // when the state began; zero if it is unknown
	Line  *event.Match // the line that shows the state; may be nil
	// LastSeen is set if nothing proves the state at this moment. It is the time of the last sign of life.
	LastSeen time.Time

	Leaderless    bool // it is running and has no leader
	Uninitialized bool // it is running and has no Raft state
	NewAddress    string
	Removal       *event.Match // the line that removed it, if it is a former member

	member       *member
	at           time.Time
	failures     []*failure // the other members' current failures to reach it
	announcement *event.Match
}

// IsProven reports whether some log shows that the member is running at this very moment.
func (st *Status) IsProven() bool { return st.State == diagnosis.MemberRunning && st.LastSeen.IsZero() }

// MayVote reports whether the member is a voter, or may be one.
func (st *Status) MayVote() bool { return st.Suffrage != diagnosis.NonVoter }

// failureBy returns the current failure of another member to reach st, or nil.
func (st *Status) failureBy(other *Status) *failure {
	if i := slices.IndexFunc(st.failures, func(f *failure) bool { return f.by == other.member }); i >= 0 {
		return st.failures[i]
	}
	return nil
}

// hasLeader reports whether the member's own log shows that it has a leader. A voter without one starts an election
// within seconds, so a voter that runs and does not is proof. A non-voter may wait in silence.
func (st *Status) hasLeader() bool {
	return st.HasLog && st.IsProven() && st.MayVote() && !st.Leaderless && !st.Uninitialized
}

// HasLeader reports whether the logs show that the cluster has a leader.
func (s *Snapshot) HasLeader() bool { return slices.ContainsFunc(s.witnesses, (*Status).hasLeader) }

// IsHealthy reports whether a member's own log shows it running with a leader, and no other member fails to reach it.
func (s *Snapshot) IsHealthy(st *Status) bool {
	isWorking := st.HasLog && st.State == diagnosis.MemberRunning && !st.Leaderless && !st.Uninitialized
	return isWorking && len(st.failures) == 0 && slices.Contains(s.Members, st)
}

// Find returns the member or outsider with a name, ID or address, or nil.
func (s *Snapshot) Find(name string) *Status {
	for _, st := range slices.Concat(s.Members, s.Outsiders) {
		if name != "" && (st.Name == name || st.ID == name || st.Address == name) {
			return st
		}
	}
	return nil
}

// Voters returns the voters. If the logs do not show whether a member votes, it counts only while it is away, because a
// voter that runs without a leader shows itself by starting elections.
func (s *Snapshot) Voters() []*Status {
	return generic.Filter(s.Members, func(st *Status) bool {
		return st.Suffrage == diagnosis.Voter || st.Suffrage == "" && st.State.IsAway()
	})
}

// Quorum returns how many of a number of voters elect a leader.
func Quorum(voters int) int { return voters/2 + 1 }

// At returns the cluster at a time.
func (raft *Raft) At(at time.Time) *Snapshot { return raft.roster.snapshotAt(at) }

// Now returns the cluster at the end of the logs or, if all controllers were stopped at the end, just before that.
// Operators often stop a cluster before they collect its logs.
func (raft *Raft) Now() *Snapshot {
	end := raft.set.End()
	at := end
	for _, mb := range raft.roster.members {
		switch last := len(mb.runs) - 1; {
		case last < 0 || end.Sub(mb.runs[last].until) > event.Nearby:
		case mb.runs[last].exit == "":
			return raft.At(end)
		case mb.runs[last].exit == diagnosis.MemberStopped:
			at = event.Earlier(at, mb.runs[last].until.Add(-time.Millisecond))
		}
	}
	return raft.At(at)
}

func (r *roster) snapshotAt(at time.Time) *Snapshot {
	config := r.configurationAt(at)
	s := &Snapshot{At: at, Listed: config.listed}
	for _, mb := range r.members {
		st := r.statusAt(mb, at)
		place := config.seatOf(mb)
		if place == nil {
			st.Removal = r.removalOf(mb, at)
			s.Outsiders = append(s.Outsiders, st)
			if mb.id == "" && st.Removal == nil {
				s.witnesses = append(s.witnesses, st)
			}
			continue
		}
		st.take(place, config.listed, at)
		if slices.ContainsFunc(config.seats, func(s seat) bool { return s.address == st.NewAddress }) {
			st.NewAddress = "" // up to 1.3, a member goes by the name in its certificate, which another can share
		}
		s.Members = append(s.Members, st)
		s.witnesses = append(s.witnesses, st)
		if n := mb.writesUntil(at); n > 0 {
			s.LastWrite = event.Later(s.LastWrite, mb.writes[n-1])
		}
		if i := latest(r.leaders, at); i >= 0 && r.leaders[i].leader == mb && !st.State.IsAway() && !st.Leaderless {
			s.Leader = mb.name
		}
	}
	return s
}

// take gives st the suffrage and the address of its seat, and notes whether it runs at another address. Without a list
// of members, its address is the one that the others dial.
func (st *Status) take(place *seat, listed bool, at time.Time) {
	st.Suffrage, st.Address = place.suffrage, cmp.Or(place.address, st.Address)
	if !listed && len(st.failures) > 0 {
		st.Address = cmp.Or(st.failures[0].address, st.Address)
	}
	i := latest(st.member.announcements, at)
	if i < 0 || !listed && len(st.failures) == 0 || st.HasLog && st.State != diagnosis.MemberRunning {
		return
	}
	if last := st.member.announcements[i]; last.address != st.Address && last.At.After(place.since) {
		st.NewAddress, st.announcement = last.address, last.Match
	}
}

// statusAt returns the state of a member. Its own log comes first, and the other logs fill in what that leaves open.
func (r *roster) statusAt(mb *member, at time.Time) *Status {
	st := &Status{
		Name: mb.name, ID: mb.id, Address: mb.address, HasLog: mb.node != nil, State: diagnosis.MemberUnknown,
		member: mb,
		at:     at,
	}
	for _, by := range r.members {
		if f, found := covering(mb.failures[by], at); found {
			st.failures = append(st.failures, f)
		}
	}
	i := latest(mb.runs, at)
	stall, isStalled := covering(mb.stalls, at)
	switch {
	case isStalled:
		st.State, st.Since = diagnosis.MemberStalled, stall.from
	case i >= 0 && mb.runs[i].covers(at):
		st.setRunning(mb.runs[i], at)
	case i < 0 || mb.runs[i].exit != "" && mb.heardBetween(mb.runs[i].until.Add(MaxDetectionTime), at):
		st.setFromPeers(at) // its log begins later, or lacks a restart
	case mb.runs[i].exit != "":
		st.State, st.Since, st.Line = mb.runs[i].exit, mb.runs[i].downSince, mb.runs[i].last
	default:
		st.setAfterLastLine(mb.runs[i], i+1 < len(mb.runs), at)
	}
	return st
}

func (st *Status) setRunning(current run, at time.Time) {
	st.State, st.Line = diagnosis.MemberRunning, current.first
	if current.first != nil {
		st.Since = current.from
	}
	_, st.Uninitialized = covering(st.member.uninitialized, at)
	_, isLeaderless := covering(st.member.leaderless, at)
	st.Leaderless = isLeaderless && !st.Uninitialized
}

// setAfterLastLine sets the state after a run whose exit is not logged. An idle controller logs nothing, so it counts
// as running until a peer loses it.
func (st *Status) setAfterLastLine(last run, restartsLater bool, at time.Time) {
	mb := st.member
	i := latest(mb.absences, at)
	if i < 0 || !mb.absences[i].followsExit(last, restartsLater) {
		st.setRunning(last, last.until.Add(-1))
		st.LastSeen = last.until
		return
	}
	lost := mb.absences[i]
	since := event.Later(lost.from, last.until)
	if mb.heardBetween(since.Add(MaxDetectionTime), at) { // its log was collected early
		st.setFromPeers(at)
		return
	}
	st.State, st.Since, st.Line, st.LastSeen = diagnosis.MemberSilent, since, lost.line, last.until
	if restartsLater || lost.isRefusal() {
		st.State, st.LastSeen = diagnosis.MemberCrashed, time.Time{}
	}
}

// followsExit reports whether an absence suggests that a run ended with its last line. One that began while the process
// was still logging has another cause, and a brief one may be a hiccup of a process that stays idle.
func (f *failure) followsExit(last run, restartsLater bool) bool {
	if restartsLater {
		return !f.until.Before(last.until)
	}
	return last.until.Sub(f.from) < MaxListenDelay && f.until.Sub(last.until) >= MaxDetectionTime
}

// setFromPeers sets the state of a member whose own log does not cover a time.
func (st *Status) setFromPeers(at time.Time) {
	var last contact
	if i := latest(st.member.contacts, at); i >= 0 {
		last = st.member.contacts[i]
	}
	lost, isLost := covering(st.member.absences, at)
	asksForVotes := last.Match != nil && last.Effect == effect.VoteRequested
	switch i := latest(st.member.absences, at); {
	case asksForVotes && at.Sub(last.LastAt) < maxElectionPause:
		st.State, st.Line, st.Leaderless = diagnosis.MemberRunning, last.Match, true
	case isLost && lost.isRefusal():
		st.State, st.Since, st.Line = diagnosis.MemberRefusing, lost.from, lost.line
	case isLost:
		st.State, st.Since, st.Line = diagnosis.MemberSilent, lost.from, lost.line
	case last.Match == nil || last.Effect == effect.PeerDisconnected || asksForVotes:
	case !last.by.keptRunning(last.At, at): // it would not have logged the loss of the connection
	case i < 0 || last.At.After(st.member.absences[i].from):
		st.State, st.Line, st.LastSeen = diagnosis.MemberRunning, last.Match, last.At
	}
}

// keptRunning reports whether the process of mb that ran at one time had not exited by a later one.
func (mb *member) keptRunning(from, until time.Time) bool {
	i := latest(mb.runs, from)
	return i >= 0 && (mb.runs[i].covers(until) || i == len(mb.runs)-1 && mb.runs[i].exit == "")
}

// Names returns the names of some members.
func Names(members []*Status) (names []string) {
	for _, st := range members {
		names = append(names, st.Name)
	}
	return names
}
