package process

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/subject"
)

// A node is in a crash loop if MinLoopCrashes of its processes crash within maxLoopWindow. systemd restarts a unit
// within seconds, and Kubernetes waits for at most five minutes.
const (
	MinLoopCrashes = 3
	maxLoopWindow  = 10 * time.Minute
)

// A CrashLoop is a series of processes of one node that each exited without a shutdown.
type CrashLoop struct {
	From, Last time.Time // the first and the last crash
	Until      time.Time // the start of the process that ended it or came too late to continue it, or zero
	Count      int
	IsSlow     bool // its crashes are too far apart for the node to count as down in between
	// The first and the last start that followed one of the crashes. They are zero if there was none.
	FirstRestart, LastRestart time.Time
	Line                      *event.Match // the last line that shows a crash; nil if none was logged
	Reason                    string       // the error in Line, or ""

	longestRun time.Duration
}

// Crashes returns how many crashes the lifetime stands for. Repeated lines are counted together, so that may be more
// than one. A signal such as SIGQUIT is an operator's doing, and no crash.
func (l *Lifetime) Crashes() int {
	crashed := l.exit == ExitPanic || l.exit == ExitCrashed
	turns := cmp.Or(l.StartLine(), &event.Match{Count: 1}).Count
	endsAtExitLine := l.ended.Basis == Logged && l.ended.Line == l.end
	switch {
	case l.launch != nil && l.CrashLine() != nil:
		return l.launches
	case crashed && endsAtExitLine:
		return l.end.Count
	case l.exit == ExitSilent && l.ended.State == "": // many clients never log a shutdown, so only a short run counts
		return turns * generic.Btoi(l.StartLine() != nil && l.ended.At.Sub(l.from) <= maxLoopWindow)
	case l.exit == ExitSilent, l.exit == ExitLogEnd && l.ended.Basis == Logged:
		return turns
	}
	return 0
}

// FindLoops sets the Loop of each process that is part of one. The exits must already be dated. watchedUntil is how
// long a log would have shown the exit of the last process, and logsShutdown is whether the program always logs one.
func FindLoops(all []*Lifetime, watchedUntil time.Time, logsShutdown bool) {
	var recent []*Lifetime // the last crashes; a lifetime appears repeatedly if it stands for several
	var loop *CrashLoop
	for i, l := range all {
		l.ran = l.ended.At.Sub(l.from) / time.Duration(max(1, l.launches))
		if i == len(all)-1 && l.ended.State == "" {
			l.ran = watchedUntil.Sub(l.from)
		}
		l.endsOtherwise = i > 0 && l.ran >= AssumeStartedAfter && !l.endsLike(all[i-1])

		if n := len(recent); loop == nil && n > 1 && l.from.Sub(recent[n-2].ended.At) <= maxLoopWindow {
			l.follows = &CrashLoop{longestRun: recent[n-1].ran} // two crashes in a row may be the first of a loop
		} else if l.follows = loop; loop != nil {
			loop.noteRestart(l)
			if l.hasOutlived(loop) || l.Crashes() > 0 && l.from.Sub(loop.Last) > maxLoopWindow {
				loop.Until = l.from
				loop, recent = nil, nil
			}
		}

		// A power cut may be the cause of a loop, but is no part of it.
		if i+1 < len(all) && l.endsLongRunSilently() && all[i+1].CrashLine() != nil {
			continue
		}
		recent = append(recent, slices.Repeat([]*Lifetime{l}, min(l.Crashes(), MinLoopCrashes))...)
		recent = recent[max(0, len(recent)-MinLoopCrashes):]
		switch {
		case loop != nil && l.Crashes() > 0:
			loop.add(l)
		case loop != nil && l.exit == ExitLogEnd && l.Condition(false) == subject.Failing: // the latest turn
			l.loop = loop
		case loop == nil && len(recent) == MinLoopCrashes && l.ended.At.Sub(recent[0].ended.At) <= maxLoopWindow:
			loop = newLoop(recent)
		}
	}

	awaitSlowLoop(all, logsShutdown)
}

// newLoop returns the loop that begins with the crashes of some processes.
func newLoop(crashed []*Lifetime) *CrashLoop {
	loop := &CrashLoop{From: crashed[0].ended.At}
	for _, l := range slices.Compact(slices.Clone(crashed)) {
		if l != crashed[0] {
			l.follows = loop
			loop.noteRestart(l)
		}
		loop.add(l)
	}
	return loop
}

// endsLike reports whether two processes logged the same crash, or neither logged one.
func (l *Lifetime) endsLike(other *Lifetime) bool {
	return cmp.Or(l.CrashLine(), &event.Match{}).Words == cmp.Or(other.CrashLine(), &event.Match{}).Words
}

// endsLongRunSilently reports whether the process logged no exit, and had run for longer than any in a loop.
func (l *Lifetime) endsLongRunSilently() bool {
	if l.exit != ExitSilent || l.ended.Basis == Logged {
		return false
	}
	return l.predatesLog || l.ended.At.Sub(l.from) > maxLoopWindow
}

// add counts the crashes of l.
func (c *CrashLoop) add(l *Lifetime) {
	if c.Count > 0 { // the first process may have run for days
		c.longestRun = max(c.longestRun, l.ran)
	}

	l.loop = c
	c.Count += l.Crashes()
	c.Last = event.Later(c.Last, l.ended.At)
	if l.ended.Basis == Logged {
		c.Line = l.ended.Line
		c.Last = event.Later(c.Last, c.Line.LastAt)
	}
}

// noteRestart records the start of a process that follows c. If no line dates the crashes, the starts bound the runs.
func (c *CrashLoop) noteRestart(l *Lifetime) {
	if c.Line == nil && !c.LastRestart.IsZero() {
		c.longestRun = max(c.longestRun, min(l.from.Sub(c.LastRestart), maxLoopWindow))
	}
	c.FirstRestart = cmp.Or(c.FirstRestart, l.from)
	c.LastRestart = l.from
}

// CrashLoopAt returns the crash loop that the node is in at a time within the period, as reports show it, or nil.
func (p Period) CrashLoopAt(at time.Time) *diagnosis.CrashLoop {
	c := p.Loop()
	if c == nil || at.Before(c.From) && !p.Process.neverRan {
		return nil
	}
	return &diagnosis.CrashLoop{
		Since: diagnosis.Time{Time: c.From}, Last: diagnosis.Time{Time: c.Last}, Count: c.Count, Reason: c.Reason,
	}
}

// awaitSlowLoop makes the last processes follow a loop if the crashes before them are alike, but too far apart for
// FindLoops, as those of a leak are. The node works in between, so only the last of those crashes is left open.
func awaitSlowLoop(all []*Lifetime, logsShutdown bool) {
	hasFailed := func(l *Lifetime) bool { return l.Crashes() > 0 || logsShutdown && l.exit == ExitSilent }
	last := len(all) - 1
	for last >= 0 && !hasFailed(all[last]) {
		last--
	}

	if last < 0 {
		return
	}

	loop, runs := &CrashLoop{Last: all[last].ended.At, Line: all[last].CrashLine(), IsSlow: true}, 0
	for i := last; i >= 0 && hasFailed(all[i]) && all[i].endsLike(all[last]); i-- {
		if i < last && all[i+1].ran >= AssumeStartedAfter { // a burst of crashes is one turn
			runs++
			loop.longestRun = max(loop.longestRun, all[i+1].ran)
		}
		loop.From = all[i].ended.At
		loop.FirstRestart = all[min(i+1, len(all)-1)].from
		loop.LastRestart = cmp.Or(loop.LastRestart, loop.FirstRestart)
		loop.Count += max(1, all[i].Crashes())
		if all[i].ran > diagnosis.AlwaysStable {
			break
		}
	}

	for _, l := range all[last+1:] {
		if runs+1 >= MinLoopCrashes && (l.OpenLoop() == nil || l.follows.longestRun < loop.longestRun) {
			l.follows = loop
		}
	}
}
