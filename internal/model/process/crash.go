package process

import (
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

// CrashLine returns the first line that reports the crash of the process, or nil if it logged none that ended it. The
// line may be its supervisor's. The exit must already be dated.
func (l *Lifetime) CrashLine() *event.Match {
	if l.Ended.State != diagnosis.MemberCrashed || l.Ended.Basis != Logged {
		return nil
	}
	if l.Ended.Line == l.End {
		return l.firstCrashLine
	}
	return l.Ended.Line
}

// noteCrash ends the lifetime with a line that reports a crash. One crash often has several such lines, such as a
// failed assertion, its backtrace and the shell's report, and the first has the reason.
func (l *Lifetime) noteCrash(m *event.Match, kind ExitKind) {
	isSameCrash := l.firstCrashLine != nil && m.At.Sub(l.End.LastAt) <= event.Simultaneous
	if isSameCrash && kind == ExitCrashed {
		return
	}
	if !isSameCrash {
		l.firstCrashLine = m
	}
	l.Exit, l.End = kind, m
}

// isAlsoFailedStart reports whether the line of m also shows a failed start. later are the matches that follow m.
func isAlsoFailedStart(m *event.Match, later []*event.Match) bool {
	for _, other := range later {
		if other.Position() != m.Position() {
			return false
		}
		if other.Effect == effect.StartFailed {
			return true
		}
	}
	return false
}
