package cluster

import (
	"cmp"
	"regexp"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
)

// correctionWindow is how soon after a mistyped command a success with another argument may be its correction.
const correctionWindow = 15 * time.Minute

// maxSubstitutes is how many later successes are searched for a correction. Other members may be added first.
const maxSubstitutes = 16

// An ending is the line after which an operation needs no more work.
type ending struct {
	line    *event.Match
	outcome outcome // succeeded or superseded
}

// endOf returns what ended op after its last attempt, or zero.
func (index *successIndex) endOf(op *operation) ending {
	if line := index.proofAfter(op.latest()); line != nil {
		return ending{line, outcomeSucceeded}
	}
	if line := index.addAsFounderAfter(op.latest(), op.contact); line != nil && op.contact != "" {
		return ending{line, outcomeSucceeded}
	}
	if line := index.addAsFounderAfter(op.latest(), ""); line != nil && op.foundNoCluster {
		return ending{line, outcomeSuperseded}
	}
	if line := index.substituteAfter(op.latest()); line != nil {
		return ending{line, outcomeSuperseded}
	}
	return ending{}
}

// precedes reports whether op had ended before another attempt at the same goal.
func (index *successIndex) precedes(op *operation, next attempt) bool {
	line := index.endOf(op).line
	return line != nil && event.ByTime(line, next.line) < 0
}

// proofAfter returns the first line after an attempt which shows that its own goal was reached, or nil.
func (index *successIndex) proofAfter(a attempt) *event.Match {
	goal := a.verb.goal()
	switch {
	case a.has(capture.Standalone):
		return firstLineAfter(index.raftLines[a.line.Node], a)
	case a.isAboutItsPlace():
		return index.retryAfter(a)
	case goal == verbAdd && a.has(capture.Argument) && hostOf(a.line.Capture(capture.Argument)) != a.typedHost():
		// The command ran on the subject, so its success names only the member that it asked.
		return cmp.Or(index.ownSuccessAfter(a), index.addOnHostAfter(a), index.retryAfter(a))
	case goal == verbAdd:
		return cmp.Or(index.ownSuccessAfter(a), index.addOnHostAfter(a))
	case goal == verbTransfer, goal != verbRemove && a.subject.name == "":
		return firstAfter(index.byGoal[goal], a)
	}
	return index.ownSuccessAfter(a)
}

// retryAfter returns the first success of a pasted command that was run again in the same place, or nil.
func (index *successIndex) retryAfter(a attempt) *event.Match {
	return firstAfter(index.byCommand[typedCommandOf(a.verb.goal(), a.line)], a)
}

// addAsFounderAfter returns the line in which the subject of a failed join, having been initialized instead, adds the
// named controller, or any if the name is empty. It returns nil if there is none.
func (index *successIndex) addAsFounderAfter(a attempt, name string) *event.Match {
	if a.verb.goal() != verbAdd || a.subject.node == nil {
		return nil
	}
	if firstAfter(index.bySubject[goalOf{verbInit, a.subject.name}], a) == nil {
		return nil
	}
	return firstAfter(index.addsByWriter[addedBy{a.subject.name, name}], a)
}

// ownSuccessAfter returns the first success after an attempt that names the same subject, or nil.
func (index *successIndex) ownSuccessAfter(a attempt) *event.Match {
	if a.subject.name == "" {
		return nil
	}

	for _, s := range successesAfter(index.bySubject[goalOf{a.verb.goal(), a.subject.name}], a) {
		if !s.isContact || a.verb != verbPromote {
			return s.line
		}
	}
	return nil
}

// addOnHostAfter returns the first add after an attempt on the host that it named, with any port, or nil. That proves
// nothing on a host with several controllers.
func (index *successIndex) addOnHostAfter(a attempt) *event.Match {
	host := a.typedHost()
	residents := generic.Filter(index.raft.roster.members, func(mb *member) bool {
		return mb.id != "" && hostOf(mb.address) == host
	})
	if a.subject.isKnown() || len(residents) > 1 {
		return nil
	}
	return firstAfter(index.addsByHost[host], a)
}

// substituteAfter returns a later success at the goal of an attempt that may be what the operator meant, or nil.
func (index *successIndex) substituteAfter(a attempt) *event.Match {
	later := successesAfter(index.byGoal[a.verb.goal()], a)
	if len(later) == 0 || a.has(capture.Standalone) {
		return nil
	}

	switch {
	case a.has(capture.Uncommitted) && a.has(capture.Argument): // it reached the controller that it named
		return nil
	case a.subject.name != "" && (!a.has(capture.Misaddressed) || a.subject.isKnown()):
		return nil
	}

	for _, s := range later[:min(len(later), maxSubstitutes)] {
		if s.mayStandFor(a) {
			return s.line
		}
	}
	return nil
}

// mayStandFor reports whether s may be what the operator meant by an attempt whose subject is unnamed or mistyped.
func (s success) mayStandFor(a attempt) bool {
	switch {
	case a.isAboutItsPlace() && a.verb == verbBackup:
		return false
	case a.isAboutItsPlace() && a.verb == verbJoin: // the same command elsewhere joins another controller
		return !a.has(capture.Argument) || hostOf(s.line.Capture(capture.Argument)) != a.typedHost()
	case a.subject.name == "": // this includes an init elsewhere, after which a retry would bootstrap a second cluster
		return true
	}

	isSoon := s.line.At.Sub(a.line.LastAt) <= correctionWindow
	return isSoon && !areNumberedApart(hostOf(a.subject.address), hostOf(s.subject.address))
}

// areNumberedApart reports whether two hosts are different ones of a series, such as ctrl2 and ctrl3, or ctrl.dc2 and
// ctrl.dc3.
func areNumberedApart(a, b string) bool {
	first, second := hostNumber(a), hostNumber(b)
	if first == "" && second == "" {
		return a != b && digits.ReplaceAllString(a, "0") == digits.ReplaceAllString(b, "0")
	}
	return isIPAddress(a) == isIPAddress(b) && first != "" && second != "" && first != second
}

var (
	digits         = regexp.MustCompile(`\d+`)
	trailingNumber = regexp.MustCompile(`[1-9]\d*$|0$`)
)

// hostNumber returns the number that ends an IP address or the first label of a hostname, or "".
func hostNumber(host string) string {
	if !isIPAddress(host) {
		host, _, _ = strings.Cut(host, ".")
	}
	return trailingNumber.FindString(host)
}

// wasApplied reports whether an attempt changed the configuration although it reported an error, as when the leader
// loses its leadership before the commit. The findings about the new member then apply.
func (index *successIndex) wasApplied(a attempt) bool {
	const maxCommitWait = 30 * time.Second // a leader without quorum steps down within its lease timeout

	if !a.has(capture.Uncommitted) || a.line.At.IsZero() {
		return false
	}

	successes := index.byGoal[a.verb.goal()]
	if a.subject.isKnown() {
		successes = index.bySubject[goalOf{a.verb.goal(), a.subject.name}]
	}
	before := successes[:indexAfter(successes, a)]
	return len(before) > 0 && a.line.At.Sub(before[len(before)-1].line.At) <= maxCommitWait
}
