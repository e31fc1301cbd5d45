package process

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
)

// maxStopTime is how long after a request to stop a process may still run. systemd kills it after 90 seconds.
const maxStopTime = 2 * time.Minute

// supervision is what the supervisor of a process, such as systemd, logs about it.
type supervision struct {
	launch, stopRequest, exitReport, finalStop *event.Match
	stoppedSilently, isGivenUp                 bool

	launches int  // how many starts the lifetime stands for
	loggedOn bool // the process kept logging after stopRequest
}

// withSilentTurns prepares the matches that follow the last startup or crash that a process logged itself, and
// returns the index of the first of them. The record counts the lines of a fast loop together, so the last of each such
// series gets a match of its own.
func withSilentTurns(matches []*event.Match, hasController bool) (all []*event.Match, first int) {
	var lastOwn time.Time
	for i, m := range matches {
		if IsStartup(m, hasController) || isOwnCrash(m) {
			lastOwn = event.Later(lastOwn, m.LastAt)
			first = i + 1
		} else if m.At.Before(lastOwn) {
			first = i + 1
		}
	}

	isRepeatedTurn := func(m *event.Match) bool {
		isExit := m.Effect == effect.ServiceExited || m.Effect == effect.Crashed // such as SIGSEGV
		return m.Count > 1 && (isExit || m.Effect == effect.ServiceStarted)
	}
	if !slices.ContainsFunc(matches[first:], isRepeatedTurn) {
		return matches, first
	}

	var starts, rest, exits []*event.Match
	for _, m := range matches[first:] {
		if m.Count > 1 && m.Effect == effect.ServiceStarted {
			starts = append(starts, lastRepeat(m))
			earlier := *m
			earlier.Count--
			m = &earlier
		} else if isRepeatedTurn(m) {
			last := lastRepeat(m)
			last.Count = m.Count // so that its line number is known to be that of an earlier exit
			exits = append(exits, last)
		}
		rest = append(rest, m)
	}

	all = slices.Concat(matches[:first], starts, rest, exits) // within a second, a start precedes its exit
	slices.SortStableFunc(all[first:], func(a, b *event.Match) int { return a.At.Compare(b.At) })
	return all, first
}

// noteSupervision updates the Supervision of the lifetime with one of its lines.
func (l *Lifetime) noteSupervision(m *event.Match) {
	switch {
	case m.Capture(capture.StopRequested) != "":
		l.stopRequest = m
		l.loggedOn = false
	case m.Effect == effect.ServiceExited:
		l.exitReport = m
	case m.Capture(capture.StartLimit) != "":
		l.isGivenUp = true
	case m.Effect == effect.ServiceStarted:
		l.launches += m.Count
	case m.Level != event.LevelUnknown && l.stopRequest != nil:
		isLate := m.LastAt.Sub(l.stopRequest.LastAt) > maxStopTime
		l.loggedOn = l.loggedOn || isLate || effect.IsStartup(m.Effect)
	}
}

// isReplacedAt reports whether m is a supervisor's start of the next process. That line may also follow the first lines
// of the process that it starts, so l must have ended, or be past its startup.
func (l *Lifetime) isReplacedAt(m *event.Match) bool {
	hasEnded := l.exit != "" || l.stopRequest != nil || l.exitReport != nil
	return m.Effect == effect.ServiceStarted && (hasEnded || m.At.Sub(l.from) > AssumeStartedAfter)
}

// endAtStopRequest takes the request to stop for the shutdown of a process that logged no exit, unless the process had
// already exited, did not react to it, or took longer than a limit.
func (l *Lifetime) endAtStopRequest(limit time.Duration) {
	if l.exit != "" || l.stopRequest == nil || l.loggedOn {
		return
	}
	if exit := l.exitReport; exit != nil {
		wouldLogShutdown := l.start != nil // a controller that logs its startup, and so had to be killed
		if took := exit.LastAt.Sub(l.stopRequest.LastAt); took < 0 || took > limit || wouldLogShutdown {
			return
		}
	}

	l.exit = ExitClean
	l.end = l.stopRequest
	l.shutdown = l.stopRequest
	l.stoppedSilently = true
}

// findFinalStop sets the FinalStop of the last process. Such a stop has no request, because no process runs. systemd
// also stops a unit before it restarts it, but logs that it will.
func (l *Lifetime) findFinalStop(matches []*event.Match) {
	exit := cmp.Or(l.exitReport, l.firstCrashLine) // a signal such as SIGSEGV counts as a crash
	if l.launch == nil || exit == nil || l.stoppedSilently {
		return
	}

	var stop *event.Match
	var scheduled, end time.Time
	for _, m := range matches {
		end = event.Later(end, m.LastAt)
		if m.Capture(capture.RestartScheduled) != "" {
			scheduled = m.LastAt
		} else if m.Capture(capture.UnitStopped) != "" {
			stop = m
		}
	}

	endsLog := stop != nil && stop.LastAt.Equal(end) && end.After(l.launch.LastAt)
	if endsLog && end.After(scheduled) && !scheduled.After(exit.LastAt) {
		l.finalStop = lastRepeat(stop)
	}
}

// IgnoredStop reports whether only the supervisor logged the shutdown, and had to wait for its timeout to end the
// process. That is routine during a restart, but does not show that the process was working.
func (l *Lifetime) IgnoredStop() bool {
	return l.stoppedSilently && l.exitReport != nil && l.exitReport.LastAt.Sub(l.stopRequest.LastAt) > event.Nearby
}
