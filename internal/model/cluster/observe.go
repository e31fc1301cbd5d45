package cluster

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/nodes"
	"zlog/internal/model/process"
	"zlog/internal/model/raftlog"
)

// maxRetryPause is the longest time without a failed attempt during which a member still counts as unreachable. A
// leader retries every few seconds, and a follower tries only during an election.
const maxRetryPause = 3 * time.Minute

// maxElectionPause is the longest time between two elections of a voter that has no leader: twice the default
// electionTimeout of 5s, and one dial.
const maxElectionPause = 15 * time.Second

// A run is a period in which a member's own log proves that its process was running.
type run struct {
	period
	exit      diagnosis.MemberState // how the process ended; "" if the log does not say
	downSince time.Time             // when it ended or, if it failed to start, when the last run that did start ended
	first     *event.Match          // its startup line, or nil
	last      *event.Match          // the line that shows its exit, or else its last line; may be nil
}

// A failure is a period in which one member kept failing to reach another.
type failure struct {
	period
	by                       *member
	address                  string
	dials, refused, timeouts int          // failed dials, and how many of them failed in each way
	line, latest             *event.Match // the first and the last attempt
}

// A contact is a line in which another member heard from a member, or lost its connection to it.
type contact struct {
	*event.Match
	by *member
}

func (c contact) start() time.Time { return c.At }

// An announcement is a line that shows the address at which a member runs.
type announcement struct {
	contact
	address string
}

// A leadership is the leader from some time on, or nil if it is unknown.
type leadership struct {
	contact
	leader *member
}

// followMembers adds to the roster what every log shows about each member. The fact frozen must already be known.
func (raft *Raft) followMembers() {
	r := raft.roster
	for _, mb := range r.members {
		if mb.node != nil {
			mb.runs = findRuns(r.set, mb)
			mb.leaderless = raft.LeaderlessPeriods(mb.node)
		}
	}
	for _, f := range r.set.Facts {
		if mb := r.writerOf(f); mb != nil && f.Signature == "fact:frozen" {
			mb.stalls = append(mb.stalls, period{f.At, f.LastAt})
		}
	}
	for _, m := range r.set.Significant {
		r.noteContact(m)
		r.noteLeader(m)
	}
	for _, by := range r.members {
		for i := 0; by.node != nil && i < len(raft.Outages(by.node)); i++ {
			r.addFailures(by, raft.Outages(by.node)[i])
		}
	}
	for _, mb := range r.members {
		mb.absences = r.mergeFailures(mb)
	}
}

// exitStates maps the exits that a process logs to the state that follows.
var exitStates = map[process.ExitKind]diagnosis.MemberState{
	process.ExitClean: diagnosis.MemberStopped, process.ExitPanic: diagnosis.MemberCrashed,
	process.ExitAborted:  diagnosis.MemberCrashed,
	process.ExitSnapshot: diagnosis.MemberExited,
}

// findRuns returns the runs of a member. A process that crashes before it can listen has an empty run.
func findRuns(set *nodes.Set, mb *member) (runs []run) {
	n := mb.node
	if len(n.Lifetimes) == 0 {
		return []run{{period: period{n.First, n.Last.Add(1)}}}
	}
	// A process that was running when the log begins, and then exits silently, has no lifetime of its own.
	if first := n.Lifetimes[0]; first.Start != nil {
		if last, line := lastSignOfLife(mb, first.From.Add(-time.Second)); first.From.Sub(n.First) > event.Nearby {
			runs = append(runs, run{period: period{n.First, event.Later(last, n.First).Add(1)}, last: line})
		}
	}
	for i, l := range n.Lifetimes {
		one := run{period: period{from: l.From}, exit: exitStates[l.Exit], first: l.Start, last: l.End}
		if i == 0 && l.Start == nil {
			one.from = n.First
		}
		next := never
		if i+1 < len(n.Lifetimes) {
			next = n.Lifetimes[i+1].From
		}
		last, line := lastSignOfLife(mb, next)
		if one.exit == diagnosis.MemberCrashed && last.Sub(l.End.At) > MaxDetectionTime { // it recovered from a panic
			one.exit = ""
		}
		switch report := reportedExit(set, n, last, next); {
		case one.exit == diagnosis.MemberExited:
			one.until = last
		case one.exit != "":
			one.until = l.End.At
		case report != nil:
			one.until, one.exit, one.last = report.At, diagnosis.MemberCrashed, report
		case next.Equal(never):
			one.until, one.last = n.Last.Add(1), line
		default:
			one.until, one.last = last.Add(1), line
		}
		one.downSince = one.until
		if one.exit == diagnosis.MemberCrashed && one.until.Sub(one.from) < MaxListenDelay {
			one.until = one.from
			if n := len(runs); n > 0 && runs[n-1].exit != "" {
				one.downSince = runs[n-1].downSince
			}
		}
		one.until = event.Later(one.until, one.from)
		runs = append(runs, one)
	}
	return runs
}

// lastSignOfLife returns when a member's own process last logged before a time, and its last matched line. The lines
// of a supervisor and those of the next startup do not count.
func lastSignOfLife(mb *member, before time.Time) (at time.Time, line *event.Match) {
	if n := mb.writesUntil(before); n > 0 {
		at = mb.writes[n-1]
	}
	all := mb.node.Matches
	end, _ := slices.BinarySearchFunc(all, before, func(m *event.Match, t time.Time) int { return m.At.Compare(t) })
	for _, m := range slices.Backward(all[:end]) {
		beginsNext := m.Effect == effect.Starting || before.Sub(m.At) < time.Second && m.Silence > 0
		if m.Level != event.LevelUnknown && !beginsNext {
			return event.Later(at, event.Earlier(m.LastAt, before)), m
		}
		if m.Effect == effect.Started {
			return event.Later(at, m.At), m
		}
	}
	return at, nil
}

// reportedExit returns the line between two times in which a supervisor reports that the process failed, or nil.
func reportedExit(set *nodes.Set, n *nodes.Node, from, until time.Time) *event.Match {
	for _, m := range set.SignificantBetween(from, until) {
		if m.Effect == effect.ServiceExited && m.Node == n.Name {
			return m
		}
	}
	return nil
}

// noteContact records what a line shows about the member that it names, and about the address of its writer.
func (r *roster) noteContact(m *event.Match) {
	writer, address := r.writerOf(m), m.Capture("address")
	if writer == nil {
		return
	}
	if own := m.Capture("self"); own != "" {
		writer.announcements = append(writer.announcements, announcement{contact{m, writer}, own})
	}
	isContact := raftlog.ShowsPeerContact(m) || raftlog.FollowsLeader(m) || m.Effect == effect.VoteRequested
	mb := r.find(cmp.Or(m.Capture("peer"), m.Capture("leader")), address)
	if mb == nil || mb == writer || !isContact && m.Effect != effect.PeerDisconnected {
		return
	}
	mb.contacts = append(mb.contacts, contact{m, writer})
	if m.Effect == effect.PeerConnected && address != "" {
		mb.announcements = append(mb.announcements, announcement{contact{m, writer}, address})
	}
}

// heardBetween reports whether another member was in working contact with mb after from and no later than until.
func (mb *member) heardBetween(from, until time.Time) bool {
	for i := latest(mb.contacts, until); i >= 0 && mb.contacts[i].At.After(from); i-- {
		if mb.contacts[i].Effect != effect.PeerDisconnected {
			return true
		}
	}
	return false
}

// voteRequestAt returns a line in which another member rejects the request of mb for a vote, if mb was still sending
// such requests at a time. A run of them is one line, which later ones do not end.
func (mb *member) voteRequestAt(at time.Time) *contact {
	last := latest(mb.contacts, at)
	for i := last; i >= 0 && i > last-maxMembers; i-- {
		if c := &mb.contacts[i]; c.Effect == effect.VoteRequested && at.Sub(c.LastAt) < maxElectionPause {
			return c
		}
	}
	return nil
}

// noteLeader records what a line shows about the leader. Logs that begin during a term have no election, but only the
// leader replicates.
func (r *roster) noteLeader(m *event.Match) {
	var current *member
	if len(r.leaders) > 0 {
		current = r.leaders[len(r.leaders)-1].leader
	}
	writer, next := r.writerOf(m), current
	switch m.Effect {
	case effect.BecameLeader, effect.Leads:
		next = writer
	case effect.Replicating, effect.ContactMissed, effect.MembersChanged:
		next = cmp.Or(current, writer)
	case effect.BecameFollower, effect.SteppedDown, effect.BecameCandidate, effect.Started:
		if raftlog.FollowsLeader(m) {
			next = r.byID[m.Capture("leader")]
		} else if current == writer {
			next = nil
		}
	case effect.LostLeader:
		if current != nil && current.node == nil {
			next = nil
		}
	}
	if next != current {
		r.leaders = append(r.leaders, leadership{contact{m, writer}, next})
	}
}

// addFailures divides an outage into the periods in which the attempts followed each other closely. A restart of the
// peer ends a period, and the attempts while it begins to listen do not count.
func (r *roster) addFailures(by *member, o *Outage) {
	mb := r.find(o.ID, o.Address)
	if mb == nil || mb == by {
		return
	}
	var all []*failure
	for _, m := range o.Attempts {
		from := m.At
		if len(all) == 0 && from.Sub(o.Time) <= event.Nearby {
			from = o.Time // when the connection closed
		}
		if len(all) == 0 || from.Sub(all[len(all)-1].until) > maxRetryPause {
			all = append(all, &failure{period: period{from: from}, by: by, line: m})
		}
		all[len(all)-1].add(m)
	}
	last, end := all[len(all)-1], cmp.Or(o.Until, never)
	if p, found := covering(by.leaderless, last.latest.LastAt); found { // it tries again in every election
		last.until = event.Later(last.until, event.Earlier(p.To, end))
	}
	if pause := event.Earlier(end, r.set.End()).Sub(last.until); pause <= event.Nearby ||
		o.recovery != nil && pause <= maxRetryPause {
		last.until = end
	}
	if mb.failures == nil {
		mb.failures = map[*member][]*failure{}
	}
	for _, f := range all {
		mb.failures[by] = append(mb.failures[by], f.without(mb.runs)...)
	}
}

func (f *failure) add(m *event.Match) {
	f.until = event.Later(f.until, m.LastAt.Add(1))
	f.address, f.latest = cmp.Or(m.Capture("address"), f.address), m
	if m.Effect == effect.Unreachable {
		f.dials += m.Count
	}
	switch m.Capture("why") {
	case "refused":
		f.refused += m.Count
	case "timeout":
		f.timeouts += m.Count
	}
}

// without returns the parts of f that lie outside the startups of some runs. A peer notices a startup only with its
// next attempt.
func (f *failure) without(runs []run) (parts []*failure) {
	rest := *f
	for _, one := range runs[max(0, latest(runs, f.from)):] {
		if !one.from.Before(rest.until) {
			break
		}
		beganBefore := one.first != nil && f.from.Sub(one.from) < minDialTimeout
		if listening := one.from.Add(MaxListenDelay); beganBefore && one.until.After(one.from) {
			if head := rest; head.from.Before(one.from) {
				head.until = one.from
				parts = append(parts, &head)
			}
			if rest.from = event.Earlier(listening, one.until); f.latest.LastAt.Before(rest.from) {
				return parts
			}
		}
	}
	if rest.from.Before(rest.until) {
		parts = append(parts, &rest)
	}
	return parts
}

// isRefusal reports whether the peer's host answered, but nothing listened.
func (f *failure) isRefusal() bool { return 2*f.refused > f.dials }

// isSilence reports whether packets were lost. A request that merely gets no reply may have met a stalled process.
func (f *failure) isSilence() bool { return f.timeouts > 0 && !f.isRefusal() }

// mergeFailures returns the periods in which any member failed to reach mb. A change of leader leaves a short gap.
func (r *roster) mergeFailures(mb *member) (merged []*failure) {
	var all []*failure
	for _, by := range r.members {
		all = append(all, mb.failures[by]...)
	}
	slices.SortStableFunc(all, func(a, b *failure) int { return a.from.Compare(b.from) })
	for _, f := range all {
		if n := len(merged); n > 0 {
			last := merged[n-1]
			if f.from.Sub(last.until) <= maxRetryPause && !mb.heardBetween(last.until.Add(-1), f.from) {
				last.until = event.Later(last.until, f.until)
				last.dials += f.dials
				last.refused += f.refused
				last.timeouts += f.timeouts
				continue
			}
		}
		first := *f
		merged = append(merged, &first)
	}
	return merged
}
