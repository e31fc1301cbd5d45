package process

import (
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

// CrashLine returns the first line that reports the crash of the process, or nil if it logged none that ended it. The
// line may be its supervisor's. The exit must already be dated.
func (l *Lifetime) CrashLine() *event.Match {
	if l.ended.State != diagnosis.MemberCrashed || l.ended.Basis != Logged {
		return nil
	}
	if l.ended.Line == l.end {
		return l.firstCrashLine
	}
	return l.ended.Line
}

// noteCrash ends the lifetime with a line that reports a crash. One crash often has several such lines, such as a
// failed assertion, its backtrace and the shell's report, and the first has the reason.
func (l *Lifetime) noteCrash(m *event.Match, kind ExitKind) {
	isSameCrash := l.firstCrashLine != nil && m.At.Sub(l.end.LastAt) <= event.Simultaneous
	if isSameCrash && kind == ExitCrashed {
		return
	}

	if !isSameCrash {
		l.firstCrashLine = m
	}
	l.exit = kind
	l.end = m
}

// hasExitedBefore reports whether m is the fatal line or the panic of a later process, which exited before it logged
// its startup.
func (l *Lifetime) hasExitedBefore(m *event.Match) bool {
	crashesAgain := m.Effect == effect.Crashed && l.exit == ExitCrashed
	panicsAgain := m.Effect == effect.Panicked && l.exit == ExitPanic
	return isOwnCrash(m) && (crashesAgain || panicsAgain) && m.At.Sub(l.end.LastAt) > event.Simultaneous
}

// isOwnCrash reports whether m is a fatal line or a panic, which the process itself logs.
func isOwnCrash(m *event.Match) bool {
	return m.Effect == effect.Panicked || m.Effect == effect.Crashed && m.Level == event.LevelFatal
}

// withLastStarts returns matches with one more for each start that survived a fast crash loop. The record counts the
// turns of such a loop together, so that this start would otherwise seem to precede the last crash.
func withLastStarts(matches []*event.Match) []*event.Match {
	var survivors []*event.Match
	for i, m := range matches {
		isStart := effect.IsStartup(m.Effect) && m.Effect != effect.StartFailed
		if isStart && m.Count > 1 && outlivesCrashes(m, matches[i+1:]) {
			survivors = append(survivors, lastRepeat(m))
		}
	}

	if len(survivors) == 0 {
		return matches
	}
	byTime := func(a, b *event.Match) int { return a.At.Compare(b.At) }
	return slices.SortedStableFunc(slices.Values(append(survivors, matches...)), byTime)
}

// lastRepeat returns a match for the last of the lines that m counts.
func lastRepeat(m *event.Match) *event.Match {
	last := *m
	last.LoggedAt = m.LastLoggedAt
	last.At = m.LastAt
	last.Count = 1
	last.Repeats = nil
	last.Like = m.Quotable()
	return &last
}

// outlivesCrashes reports whether there are crashes between the starts that m stands for, and all precede the last.
func outlivesCrashes(m *event.Match, later []*event.Match) (outlives bool) {
	for _, next := range later {
		if next.At.After(m.LastAt) {
			break
		}
		switch next.Effect {
		case effect.StartFailed, effect.Panicked, effect.Crashed:
			outlives = next.LastAt.Before(m.LastAt) && next.Count < m.Count // a panic has only whole seconds
			if !outlives {
				return false
			}
		}
	}
	return outlives
}

// LastLineOf returns the number of the latest known line of a repeated crash, and whether that is its last.
func LastLineOf(m *event.Match) (number int, isLast bool) {
	if len(m.Repeats) == 0 {
		return m.Line, m.Count <= 1
	}
	last := m.Repeats[len(m.Repeats)-1]
	return int(last.Line), last.Count == 1
}
