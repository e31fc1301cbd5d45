package status

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/connection"
	"zlog/internal/model/health"
	"zlog/internal/model/history"
	"zlog/internal/model/nodes"
	"zlog/internal/model/process"
	"zlog/internal/model/raftlog"
	"zlog/internal/model/restarts"
)

// A Process is the program of a node. It works again once a later process stays up and does its work.
type Process struct{ Node string }

func (p Process) stateIn(hist *history.History, since time.Time) Assessment {
	n := hist.Node(p.Node)
	if n == nil || n.LastLifetime() == nil {
		return Assessment{}
	}

	last := n.LastLifetime()
	if crash := last.CrashLine(); crash != nil && crash.LastAt.After(since) {
		return Assessment{Failing, crash, p.Node + " exited abnormally"}
	}

	// Every turn of a crash loop logs a start.
	if loop := last.Loop; loop != nil && loop.Until.IsZero() && loop.Last.After(since) {
		if line := cmp.Or(loop.Line, last.StartLine()); line != nil {
			return Assessment{Failing, line, p.Node + " keeps exiting"}
		}
	}

	if start := last.StartLine(); start != nil && start.At.After(since) && ranWell(hist, n, last) {
		if awaitsNextKill(hist, n, since) {
			return Assessment{}
		}
		return Assessment{Working, start, p.Node + " started, stayed up and did its work"}
	}
	return Assessment{}
}

// awaitsNextKill reports whether a router has exited without a shutdown since a time, and its last process has yet to
// outlive two of the runs that ended so.
func awaitsNextKill(hist *history.History, n *nodes.Node, since time.Time) bool {
	if n.Kind() != diagnosis.Router {
		return false
	}

	var longest time.Duration
	for i := len(n.Lifetimes) - 1; i > 0; i-- {
		killed, next := n.Lifetimes[i-1], n.Lifetimes[i]
		run := next.From.Sub(killed.From)
		if killed.Exit != process.ExitSilent || !killed.To.After(since) || run > restarts.MaxRunBetweenKills {
			break
		}
		longest = max(longest, run)
	}
	return hist.End().Sub(n.LastLifetime().From) < 2*longest
}

// GoodStarts returns, in order, when a node started a process that stayed up and did its work. Each ends the failures
// of the processes before it.
func GoodStarts(hist *history.History, node string) (times []time.Time) {
	n := hist.Node(node)
	if n == nil {
		return nil
	}

	for i, l := range n.Lifetimes {
		// A process that logs only warnings shows no work.
		endsLoop := l.Launch != nil && n.Lifetimes[i-1].Loop != nil && hist.HasStayedUp(n, l)
		if endsLoop || l.StartLine() != nil && ranWell(hist, n, l) {
			times = append(times, l.From)
		}
	}
	return times
}

// GotPastStartup reports whether the last process of a node works, and is the first since a time to do any work. The
// others failed as they started, so no further crash is due.
func GotPastStartup(hist *history.History, node string, since time.Time) bool {
	n := hist.Node(node)
	if n == nil || Of(hist, Process{node}, since).Condition != Working {
		return false
	}

	for i, next := range n.Lifetimes[1:] {
		if l := n.Lifetimes[i]; l.From.After(since) && didWork(n, l, next.From.Add(-1)) {
			return false
		}
	}
	return true
}

// ranWell reports whether a process outlived its startup, and logged something that only a working process does.
func ranWell(hist *history.History, n *nodes.Node, l *process.Lifetime) bool {
	if l.Failed || continuesLoop(n, l) {
		return false
	}

	until := l.Ended.At
	if l.Exit == process.ExitLogEnd && l.Ended.State == "" { // an idle process logs nothing, but a crash would show
		until = event.Later(until, hist.End())
	}
	if until.Sub(l.From) < process.AssumeStartedAfter {
		return false
	}
	return didWork(n, l, until)
}

// didWork reports whether a process logged, by a time, something that only a working process does.
func didWork(n *nodes.Node, l *process.Lifetime, until time.Time) bool {
	if n.Kind() == diagnosis.Controller && l.Start != nil && !l.NeverRan {
		return hasServed(n, l, until)
	}
	return hasConnected(n.Connections.After(l.From.Add(-1)), until)
}

// hasServed reports whether a controller completed its startup. One that waits for a lock only stays up.
func hasServed(n *nodes.Node, l *process.Lifetime, until time.Time) bool {
	return slices.ContainsFunc(n.MatchesBetween(l.From, until), raftlog.ShowsStartupComplete) ||
		hasConnected(n.Connections.After(l.From), until)
}

func hasConnected(spans health.Spans, until time.Time) bool {
	for _, s := range spans {
		if s.Time.After(until) {
			break
		}
		if s.State == connection.Up {
			return true
		}
	}
	return false
}

// continuesLoop reports whether a process is part of a crash loop, unless it ran for a while and then crashed with
// another message than the process before it.
func continuesLoop(n *nodes.Node, l *process.Lifetime) bool {
	if l.Loop == nil {
		return false
	}
	if l.CrashLine() == nil || l.Ended.At.Sub(l.From) < process.AssumeStartedAfter {
		return true
	}

	previous := n.LifetimeAt(l.From.Add(-1))
	return previous != nil && previous.CrashLine() != nil && previous.CrashLine().Words == l.CrashLine().Words
}
