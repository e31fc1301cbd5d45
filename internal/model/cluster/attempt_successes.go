package cluster

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/data/event/fact"
)

// correctionWindow is how soon after a mistyped command a success with another argument counts as its correction.
const correctionWindow = 15 * time.Minute

// A success is a line which shows that a goal was reached.
type success struct {
	line    *event.Match
	goal    action
	subject party // zero if any subject will do
	// isContact means that the leader replicates to a member. That ends a failed add, but no promotion.
	isContact bool
}

// A successIndex finds the success that ends an operation.
type successIndex struct {
	raft      *Raft
	all       []success            // in order
	byGoal    map[action][]success // in order
	bySubject map[goalOf][]success // in order
}

type goalOf struct {
	goal    action
	subject string
}

// indexSuccesses collects what Raft committed, and the lines by which other operations report success.
func (raft *Raft) indexSuccesses() *successIndex {
	all := slices.Concat(raft.committedChanges(), raft.loggedSuccesses())
	for _, t := range raft.Tenures {
		if t.Start != nil {
			all = append(all, success{line: t.Start, goal: actionTransfer})
		}
	}
	for _, f := range raft.set.Facts {
		if f.Signature == fact.JoinedEmpty.ID {
			subject := raft.partyOf(f.Capture(capture.ID), f.Capture(capture.Address))
			all = append(all, success{line: f.Because[0], goal: actionAdd, subject: subject})
			all = append(all, success{line: f.Because[0], goal: actionInit, subject: subject})
		}
	}
	slices.SortStableFunc(all, func(a, b success) int { return event.ByTime(a.line, b.line) })

	index := &successIndex{raft: raft, all: all, byGoal: map[action][]success{}, bySubject: map[goalOf][]success{}}
	for _, s := range all {
		if !s.isContact {
			index.byGoal[s.goal] = append(index.byGoal[s.goal], s)
		}
		key := goalOf{s.goal, s.subject.name}
		index.bySubject[key] = append(index.bySubject[key], s)
	}
	return index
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
				all = append(all, success{line: after.line, goal: actionAdd, subject: s.asParty()})
			}
		}
		for _, s := range before.seats {
			if after.seatOf(s.member) == nil {
				all = append(all, success{line: after.line, goal: actionRemove, subject: s.asParty()})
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
				all = append(all, success{line: m, goal: a.action.goal(), subject: a.subject})
			}
		case effect.Founded:
			all = append(all, success{line: m, goal: actionInit, subject: raft.partyNamed(m.Node)})
		case effect.BecameFollower:
			all = append(all, success{line: m, goal: actionTransfer})
		case effect.MemberAdded, effect.Replicating:
			peer := raft.partyOf(m.Capture(capture.Peer), m.Capture(capture.Address))
			isContact := m.Effect == effect.Replicating
			all = append(all, success{line: m, goal: actionAdd, subject: peer, isContact: isContact})
		case effect.MemberRemoved:
			peer := raft.partyOf(m.Capture(capture.Peer), m.Capture(capture.Address))
			all = append(all, success{line: m, goal: actionRemove, subject: peer})
		}
	}
	return all
}

// failedAfterStart reports whether the next line about a backup or restore is its error. Both are logged as they begin.
func (raft *Raft) failedAfterStart(start attempt) bool {
	const maxDuration = time.Minute // also the least time between two backups

	if start.action != actionBackup && start.action != actionRestore || start.has(capture.Pasted) {
		return false
	}

	lines := raft.set.Controller(start.line.Node).Significant
	position, _ := slices.BinarySearchFunc(lines, start.line, event.ByTime)
	for _, m := range lines[position:] {
		if m.At.Sub(start.line.LastAt) >= maxDuration {
			break
		}
		if m != start.line && action(m.Capture(capture.Action)) == start.action {
			return m.Effect == effect.OperationFailed && m.Capture(capture.Needless) == ""
		}
	}
	return false
}

// after returns the first line that shows a success after the last attempt of op, or nil.
func (index *successIndex) after(op *operation) *event.Match {
	last := op.latest()
	goal := last.action.goal()
	if last.has(capture.Standalone) {
		return index.raft.firstRaftLine(last.line)
	}
	if line := index.raft.adminCreatedAfter(last); line != nil {
		return line
	}

	anySubject := firstAfter(index.byGoal[goal], last)
	if last.subject.name == "" || goal == actionTransfer {
		return anySubject
	}

	own := index.bySubject[goalOf{goal, last.subject.name}]
	for _, s := range own[indexAfter(own, last):] {
		if !s.isContact || last.action != actionPromote {
			return s.line
		}
	}

	// A controller whose log was provided is no typo.
	mayBeTypo := last.has(capture.Misaddressed) && last.subject.node == nil
	if mayBeTypo && anySubject != nil && anySubject.At.Sub(last.line.LastAt) <= correctionWindow {
		return anySubject
	}
	return nil
}

// precedes reports whether op had succeeded before another attempt at the same goal.
func (index *successIndex) precedes(op *operation, next attempt) bool {
	line := index.after(op)
	return line != nil && event.ByTime(line, next.line) < 0
}

// wasApplied reports whether an add changed the configuration although it reported an error, as when the leader loses
// its leadership before the commit. The findings about the new member then apply.
func (index *successIndex) wasApplied(a attempt) bool {
	const maxCommitWait = 30 * time.Second // a leader without quorum steps down within its lease timeout

	if !a.has(capture.Uncommitted) || a.line.At.IsZero() {
		return false
	}

	successes := index.byGoal[a.action.goal()]
	before := successes[:indexAfter(successes, a)]
	return len(before) > 0 && a.line.At.Sub(before[len(before)-1].line.At) <= maxCommitWait
}

// firstAfter returns the line of the first success that follows every repetition of an attempt, or nil.
func firstAfter(successes []success, a attempt) *event.Match {
	if i := indexAfter(successes, a); i < len(successes) {
		return successes[i].line
	}
	return nil
}

func indexAfter(successes []success, a attempt) int {
	i, _ := slices.BinarySearchFunc(successes, a.line, func(s success, m *event.Match) int {
		return cmp.Or(s.line.At.Compare(m.LastAt), cmp.Compare(s.line.Seq, m.Seq), -1)
	})
	return i
}

// firstRaftLine returns the first line after m which shows that its writer runs Raft, or nil.
func (raft *Raft) firstRaftLine(m *event.Match) *event.Match {
	lines := raft.set.Controller(m.Node).Significant
	after, _ := slices.BinarySearchFunc(lines, m, event.ByTime)
	for _, line := range lines[after:] {
		if raftEffects[line.Effect] && line.At.After(m.LastAt) {
			return line
		}
	}
	return nil
}

// identityCommand is part of the type of each Raft entry that creates an identity, such as the first administrator.
const identityCommand = "Identity"

// adminCreatedAfter returns the line in which the subject of an init later stored an identity, or nil. An init can time
// out after its bootstrap, so that the one which succeeds logs none.
func (raft *Raft) adminCreatedAfter(a attempt) *event.Match {
	n := a.subject.node
	if a.action != actionInit || n == nil {
		return nil
	}

	for _, st := range n.Streams {
		for _, entry := range st.Applied {
			isLater := entry.At().Add(-n.Offset).After(a.line.LastAt)
			if isLater && strings.Contains(raft.commandNames[entry.Kind], identityCommand) {
				return raft.entryLine(n, st, entry)
			}
		}
	}
	return nil
}
