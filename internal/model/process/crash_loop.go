package process

import (
	"cmp"
	"sort"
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
	Until        time.Time
	EndIsAssumed bool // the logs end with the start at Until, so that it may be one more turn
	Count        int
	// The first and the last start that followed one of the crashes. They are zero if there was none.
	FirstRestart, LastRestart time.Time
	Line                      *event.Match // the last line that shows a crash; nil if none was logged
	Reason                    string       // the error in Line, or ""

	longestRun time.Duration
}

// Crashes returns how many crashes the lifetime stands for. Repeated lines are counted together, so that may be more
// than one. A signal such as SIGQUIT is an operator's doing, and no crash.
func (l *Lifetime) Crashes() int {
	crashed := l.Exit == ExitPanic || l.Exit == ExitCrashed
	endsAtExitLine := l.Ended.Basis == Logged && l.Ended.Line == l.End
	switch {
	case l.Launch != nil && l.CrashLine() != nil:
		return l.launches
	case crashed && endsAtExitLine:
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
		if i+1 < len(all) && l.endsLongRunSilently() && all[i+1].CrashLine() != nil {
			continue // such as a power cut, which may be the cause of the loop but is no part of it
		}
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
			loop.FirstRestart = cmp.Or(loop.FirstRestart, all[i].From)
			loop.LastRestart = all[i].From
		}
	}
}

// endsLongRunSilently reports whether the process logged no exit, and had run for longer than any in a loop.
func (l *Lifetime) endsLongRunSilently() bool {
	if l.Exit != ExitSilent || l.Ended.Basis == Logged {
		return false
	}
	return l.predatesLog || l.Ended.At.Sub(l.From) > maxLoopWindow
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
		c.longestRun = max(c.longestRun, l.runTime())
	}
}

// endWith ends the loop at the start of the next process, unless the log ends before that process has outlived those
// of the loop. It is then the loop's latest turn.
func (c *CrashLoop) endWith(next *Lifetime) {
	hasOutlived := next.runTime() > 2*c.longestRun+event.Simultaneous
	if next.Exit == ExitLogEnd && !hasOutlived && !next.isAssumedUp {
		next.Loop = c
		return
	}
	c.Until = next.From
	c.EndIsAssumed = next.isAssumedUp && !hasOutlived && !next.isManual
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

// A slow loop is over after maxMissedTurns of its usual intervals without a crash. After maxQuiet, another crash may
// well follow, but it is no current outage.
const (
	maxMissedTurns = 2.5
	maxQuiet       = 7 * 24 * time.Hour
)

// A SlowLoop is a series of crashes that may be too far apart for a CrashLoop. The node recovers at every turn, so only
// a failure that recurs with them shows that they belong together. The zero value is no loop.
type SlowLoop struct {
	From     time.Time // the first crash
	Count    int
	Interval time.Duration // the mean time from one turn to the next
}

// FindSlowLoop returns the loop that the crashes of some processes form during a failure, if they form one.
func FindSlowLoop(all []*Lifetime, from, last time.Time, maxBurstPause time.Duration) SlowLoop {
	crashes := crashesBetween(all, from.Add(-event.Nearby), last.Add(event.Nearby))
	turns := 0
	for i, at := range crashes {
		if i == 0 || at.Sub(crashes[i-1]) > maxBurstPause { // a burst of crashes is one turn
			turns++
		}
	}

	if turns < MinLoopCrashes {
		return SlowLoop{}
	}
	interval := crashes[len(crashes)-1].Sub(crashes[0]) / time.Duration(turns-1)
	loop := SlowLoop{From: crashes[0], Count: len(crashes), Interval: interval}
	// The log of a process that only its supervisor shows ends with its start, so the time since then counts here.
	if l := all[len(all)-1]; l.isAssumedUp || !loop.MayContinueAfter(l.silentRun) {
		return SlowLoop{}
	}
	return loop
}

// MayContinueAfter reports whether the next crash is not yet overdue after some time without a failure.
func (s SlowLoop) MayContinueAfter(quiet time.Duration) bool {
	return s.Count > 0 && quiet < maxQuiet && float64(quiet) < maxMissedTurns*float64(s.Interval)
}

// crashesBetween returns the times at which processes crashed in a period.
func crashesBetween(all []*Lifetime, from, to time.Time) (crashes []time.Time) {
	next := sort.Search(len(all), func(i int) bool { return all[i].From.After(from) })
	for _, l := range all[max(0, next-1):] {
		if l.Ended.At.After(to) {
			break
		}
		// If nothing dates the exit, it may have come at any time before the next start.
		exitedEarlier := l.Ended.State != "" && l.Ended.At.Before(from)
		if l.Crashes() > 0 && !exitedEarlier {
			crashes = append(crashes, l.Ended.At)
		}
	}
	return crashes
}
