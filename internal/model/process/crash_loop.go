package process

import (
	"cmp"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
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
	// Until is the start of the first process that outlived those of the loop. It is zero if the logs show none.
	Until time.Time
	Count int
	// The first and the last start that followed one of the crashes. They are zero if there was none.
	FirstRestart, LastRestart time.Time
	Line                      *event.Match // the last line that shows a crash; nil if none was logged
	Reason                    string       // the error in Line, or ""

	longestRun time.Duration
}

// Crashes returns how many crashes the lifetime stands for. Repeated lines are counted together, so that may be more
// than one. A signal such as SIGQUIT is an operator's doing, and no crash.
func (l *Lifetime) Crashes() int {
	switch {
	case (l.Exit == ExitPanic || l.Exit == ExitCrashed) && l.Ended.Basis == Logged && l.Ended.Line == l.End:
		return l.End.Count
	case l.Exit == ExitSilent && l.Ended.State == "": // many clients never log a shutdown, so only a short run counts
		return generic.Btoi(l.StartLine() != nil && l.Ended.At.Sub(l.From) <= maxLoopWindow)
	case l.Exit == ExitSilent, l.Exit == ExitLogEnd && l.Ended.Basis == Logged:
		return 1
	}
	return 0
}

// FindLoops sets the Loop of each process that is part of one. The exits must already be dated.
func FindLoops(all []*Lifetime) {
	var crashed []int // indexes into all; one appears repeatedly if it stands for several crashes
	for i, l := range all {
		for range min(l.Crashes(), MinLoopCrashes) {
			crashed = append(crashed, i)
		}
	}
	for k := MinLoopCrashes; k <= len(crashed); k++ {
		window := crashed[k-MinLoopCrashes : k]
		first, last := all[window[0]], all[window[len(window)-1]]
		if last.Ended.At.Sub(first.Ended.At) > maxLoopWindow {
			continue
		}
		loop := first.Loop
		if loop == nil {
			loop = &CrashLoop{From: first.Ended.At}
		}
		for _, i := range window {
			loop.add(all[i])
		}
	}
	for i := len(all) - 1; i > 0; i-- {
		if loop := all[i-1].Loop; loop != nil && all[i].Loop != loop && loop.Until.IsZero() &&
			!all[i].Ended.At.Before(loop.Last) {
			loop.endWith(all[i])
		}
	}
	for i := 1; i < len(all); i++ {
		if loop := all[i-1].Loop; loop != nil {
			loop.FirstRestart, loop.LastRestart = cmp.Or(loop.FirstRestart, all[i].From), all[i].From
		}
	}
}

// add counts the crashes of l, unless it is already part of a loop.
func (c *CrashLoop) add(l *Lifetime) {
	if l.Loop != nil {
		return
	}
	l.Loop = c
	c.Count += l.Crashes()
	c.Last = event.Later(c.Last, l.Ended.At)
	if l.Ended.Basis == Logged {
		c.Line = l.Ended.Line
		c.Last = event.Later(c.Last, c.Line.LastAt)
	}
	if c.Count > l.Crashes() { // the first process may have run for days
		c.longestRun = max(c.longestRun, l.Ended.At.Sub(l.From))
	}
}

// endWith ends the loop at the start of the next process, unless the log ends before that process has outlived those
// of the loop. It is then the loop's latest turn.
func (c *CrashLoop) endWith(next *Lifetime) {
	if next.Exit == ExitLogEnd && next.Ended.At.Sub(next.From) <= 2*c.longestRun+event.Simultaneous {
		next.Loop = c
		return
	}
	c.Until = next.From
}

// CrashLoopAt returns the crash loop that the node is in at a time within the period, as reports show it, or nil.
func (p Period) CrashLoopAt(at time.Time) *diagnosis.CrashLoop {
	c := p.Loop()
	if c == nil || at.Before(c.From) && !p.Process.NeverRan {
		return nil
	}
	return &diagnosis.CrashLoop{
		Since: diagnosis.Time{Time: c.From}, Last: diagnosis.Time{Time: c.Last}, Count: c.Count, Reason: c.Reason,
	}
}
