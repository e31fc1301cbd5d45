package cluster

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/data/event/fact"
)

// A success is a line which shows that a goal was reached.
type success struct {
	line    *event.Match
	goal    verb
	subject party // zero if any subject will do
	// isContact means that the leader replicates to a member. That ends a failed add, but no promotion.
	isContact bool
}

// A successIndex finds the success that ends an operation.
type successIndex struct {
	raft         *Raft
	all          []success                  // in order
	byGoal       map[verb][]success         // in order
	bySubject    map[goalOf][]success       // in order
	addsByHost   map[string][]success       // in order
	byCommand    map[typedCommand][]success // in order
	addsByWriter map[addedBy][]success      // in order

	raftLines map[string][]*event.Match // by node, the lines which show that it runs Raft
}

type goalOf struct {
	goal    verb
	subject string
}

// A typedCommand is what a pasted command has in common with its retries.
type typedCommand struct {
	goal  verb
	place string
	host  string // of its argument
}

func typedCommandOf(goal verb, m *event.Match) typedCommand {
	return typedCommand{goal, m.Capture(capture.TypedAt), hostOf(m.Capture(capture.Argument))}
}

// addedBy selects the adds of other controllers in one controller's log.
type addedBy struct {
	writer  string
	subject string // "" for any
}

// indexSuccesses collects what Raft committed, and the lines by which other operations report success.
func (raft *Raft) indexSuccesses() *successIndex {
	all := slices.Concat(raft.committedChanges(), raft.loggedSuccesses(), raft.newLeaders(), raft.handovers())
	for _, f := range raft.set.Facts {
		if f.Signature == fact.JoinedEmpty.ID {
			subject := raft.partyOf(f.Capture(capture.ID), f.Capture(capture.Address))
			all = append(all, success{line: f.Because[0], goal: verbAdd, subject: subject})
			all = append(all, success{line: f.Because[0], goal: verbInit, subject: subject})
		}
	}
	slices.SortStableFunc(all, func(a, b success) int { return event.ByTime(a.line, b.line) })

	index := &successIndex{
		raft: raft, all: all,
		byGoal: map[verb][]success{}, bySubject: map[goalOf][]success{}, addsByHost: map[string][]success{},
		byCommand: map[typedCommand][]success{}, addsByWriter: map[addedBy][]success{},
		raftLines: map[string][]*event.Match{},
	}
	for _, s := range all {
		index.add(s)
	}
	for _, m := range raft.set.Significant {
		if raftEffects[m.Effect] {
			index.raftLines[m.Node] = append(index.raftLines[m.Node], m)
		}
	}
	return index
}

func (index *successIndex) add(s success) {
	key := goalOf{s.goal, s.subject.name}
	index.bySubject[key] = append(index.bySubject[key], s)
	if s.isContact {
		return
	}

	index.byGoal[s.goal] = append(index.byGoal[s.goal], s)
	if host := hostOf(cmp.Or(s.line.Capture(capture.Argument), s.subject.address)); s.goal == verbAdd && host != "" {
		index.addsByHost[host] = append(index.addsByHost[host], s)
	}
	if command := typedCommandOf(s.goal, s.line); command.place != "" {
		index.byCommand[command] = append(index.byCommand[command], s)
	}
	if s.goal == verbAdd && s.subject.name != s.line.Node {
		for _, by := range []addedBy{{s.line.Node, s.subject.name}, {s.line.Node, ""}} {
			index.addsByWriter[by] = append(index.addsByWriter[by], s)
		}
	}
}

// newLeaders returns a success for each line that shows another leader than the last.
func (raft *Raft) newLeaders() (all []success) {
	var last *member
	for _, l := range raft.roster.leaders {
		if l.leader == nil || l.leader == last {
			continue
		}
		if last != nil || l.Effect == effect.BecameLeader { // the first may have led since before the logs
			all = append(all, success{line: l.Match, goal: verbTransfer})
		}
		last = l.leader
	}
	return all
}

// handovers returns a success for each line in which a leader yields to another, whose log may be missing. A controller
// also becomes a follower when it starts, loses quorum or loses an election.
func (raft *Raft) handovers() (all []success) {
	cannotLead := map[string]bool{} // by node
	for _, m := range raft.set.Significant {
		switch m.Effect {
		case effect.BecameLeader, effect.Leads:
			cannotLead[m.Node] = false
		case effect.Started, effect.Configured, effect.SteppedDown, effect.BecameCandidate:
			cannotLead[m.Node] = true
		case effect.BecameFollower:
			if !cannotLead[m.Node] && raft.roster.yieldsAt(m) {
				all = append(all, success{line: m, goal: verbTransfer})
			}
			cannotLead[m.Node] = true
		}
	}
	return all
}

// yieldsAt reports whether the known leaders allow that the writer of m gave up leadership with that line: no other
// node led throughout, and the writer did not win the election that followed.
func (r *roster) yieldsAt(m *event.Match) bool {
	i := latest(r.leaders, m.At.Add(maxElectionPause))
	return i < 0 || r.leaders[i].leader != r.writerOf(m) && !r.leaders[i].At.Before(m.At)
}

// committedChanges returns a success for each seat that a configuration added, changed or dropped.
func (raft *Raft) committedChanges() (all []success) {
	configurations := raft.roster.configurations
	for i := 1; i < len(configurations); i++ {
		before, after := &configurations[i-1], &configurations[i]
		if after.line == nil {
			continue
		}

		for _, s := range after.seats {
			old := before.seatOf(s.member)
			if old == nil || old.address != s.address || old.mayVote() != s.mayVote() {
				all = append(all, success{line: after.line, goal: verbAdd, subject: s.asParty()})
			}
		}
		for _, s := range before.seats {
			if after.seatOf(s.member) == nil {
				all = append(all, success{line: after.line, goal: verbRemove, subject: s.asParty()})
			}
		}
	}
	return all
}

func (s *seat) asParty() party { return party{s.name, s.id, s.address, s.node} }

// loggedSuccesses returns the successes that single lines show.
func (raft *Raft) loggedSuccesses() (all []success) {
	for _, m := range raft.set.Significant {
		switch m.Effect {
		case effect.OperationSucceeded:
			if a := raft.readAttempt(m); !raft.failedAfterStart(a) {
				all = append(all, success{line: m, goal: a.verb.goal(), subject: a.subject})
			}
		case effect.Founded:
			all = append(all, success{line: m, goal: verbInit, subject: raft.partyNamed(m.Node)})
		case effect.MemberAdded, effect.Replicating:
			peer := raft.partyOf(m.Capture(capture.Peer), m.Capture(capture.Address))
			isContact := m.Effect == effect.Replicating
			all = append(all, success{line: m, goal: verbAdd, subject: peer, isContact: isContact})
		case effect.MemberRemoved:
			peer := raft.partyOf(m.Capture(capture.Peer), m.Capture(capture.Address))
			all = append(all, success{line: m, goal: verbRemove, subject: peer})
		}
	}
	return all
}

// failedAfterStart reports whether the next line about a backup or restore is its error. Both are logged as they begin.
func (raft *Raft) failedAfterStart(start attempt) bool {
	const maxDuration = time.Minute // also the least time between two backups

	if start.verb != verbBackup && start.verb != verbRestore || start.has(capture.Pasted) {
		return false
	}

	lines := raft.set.Controller(start.line.Node).Significant
	position, _ := slices.BinarySearchFunc(lines, start.line, event.ByTime)
	for _, m := range lines[position:] {
		if m.At.Sub(start.line.LastAt) >= maxDuration {
			break
		}
		if m != start.line && verb(m.Capture(capture.Action)) == start.verb {
			return m.Effect == effect.OperationFailed && m.Capture(capture.Needless) == ""
		}
	}
	return false
}

// successesAfter returns the successes that follow every repetition of an attempt.
func successesAfter(successes []success, a attempt) []success {
	return successes[indexAfter(successes, a):]
}

// firstAfter returns the line of the first success that follows every repetition of an attempt, or nil.
func firstAfter(successes []success, a attempt) *event.Match {
	if later := successesAfter(successes, a); len(later) > 0 {
		return later[0].line
	}
	return nil
}

func indexAfter(successes []success, a attempt) int {
	i, _ := slices.BinarySearchFunc(successes, a.line, func(s success, m *event.Match) int {
		return cmp.Or(s.line.At.Compare(m.LastAt), cmp.Compare(s.line.Seq, m.Seq), -1)
	})
	return i
}

// firstLineAfter returns the first of lines, which are in order, that follows every repetition of an attempt, or nil.
func firstLineAfter(lines []*event.Match, a attempt) *event.Match {
	if i := sort.Search(len(lines), func(i int) bool { return lines[i].At.After(a.line.LastAt) }); i < len(lines) {
		return lines[i]
	}
	return nil
}
