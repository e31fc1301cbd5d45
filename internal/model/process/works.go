package process

import (
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/subject"
)

// JudgeRun returns what a run shows about a process that had failed. longest is the longest run of the loop before it,
// or 0.
func JudgeRun(run, longest time.Duration) subject.Condition {
	switch {
	case diagnosis.HasStayedUp(run, longest):
		return subject.Working
	case run > longest+event.Simultaneous:
		return subject.Unknown
	}
	return subject.Failing
}

// Condition returns what the run of a process shows about the failures before it. Its first work ends a single exit or
// a refused start. Every turn of a loop may do some work, so only staying up ends one.
func (l *Lifetime) Condition(hasWorked bool) subject.Condition {
	switch {
	case l.failed:
		return subject.Failing
	case hasWorked && l.OpenLoop() == nil:
		return subject.Working
	case l.follows != nil:
		return JudgeRun(l.ran, l.follows.longestRun)
	case JudgeRun(l.ran, 0) == subject.Working:
		return subject.Working
	}
	return subject.Unknown
}

// IsEndedByRun reports whether the failure of a process is over if the next one did some work and ran for so long.
func (l *Lifetime) IsEndedByRun(run time.Duration) bool {
	return l.loop == nil || JudgeRun(run, l.loop.longestRun) == subject.Working
}

// hasOutlived reports whether a process ends a loop, by staying up or by getting past the fault behind it.
func (l *Lifetime) hasOutlived(loop *CrashLoop) bool {
	gotFurther := l.endsOtherwise && (l.CrashLine() != nil || l.isLost)
	return gotFurther || JudgeRun(l.ran, loop.longestRun) == subject.Working
}

// SetLost records that the peers of the process show its exit, although its own log does not.
func (l *Lifetime) SetLost() { l.isLost = l.ended.State == "" }

// Ran returns for how long the process ran. If the lifetime stands for several turns of a loop, that is their mean.
func (l *Lifetime) Ran() time.Duration { return l.ran }

// OpenLoop returns the loop, fast or slow, that the process follows and has not ended, or nil.
func (l *Lifetime) OpenLoop() *CrashLoop {
	if l.follows == nil || l.follows.Count < MinLoopCrashes || l.hasOutlived(l.follows) {
		return nil
	}
	return l.follows
}
