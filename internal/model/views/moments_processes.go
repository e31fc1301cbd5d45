package views

import (
	"cmp"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/fact"
	"zlog/internal/model/nodes"
	"zlog/internal/model/process"
)

// stuckStarts returns the startup lines of the processes that wait for another process to release its storage.
func (v *Views) stuckStarts() map[*event.Match]bool {
	stuck := map[*event.Match]bool{}
	for _, f := range v.Facts {
		if f.Signature == fact.StartStuck.ID {
			stuck[f.Because[0]] = true
		}
	}
	return stuck
}

// addProcesses adds the starts and exits of a node's processes. A crash loop is one event. A stuck start does not show
// that the process before it exited.
func (l *momentList) addProcesses(n *nodes.Node, stuck map[*event.Match]bool) {
	var loop *process.CrashLoop
	for i, run := range n.Lifetimes {
		if run.Loop() != nil && run.Loop() == loop {
			if run.Crashes() == 0 && !run.NeverRan() { // the latest turn is still running
				l.addStart(n, i)
			}
			continue
		}

		if !run.IsFailedStart() {
			l.addStart(n, i)
		}
		if run.Loop() == nil {
			if run.Exit() != process.ExitSilent || i+1 == len(n.Lifetimes) || !stuck[n.Lifetimes[i+1].Start()] {
				l.addExit(n, run)
			}
			continue
		}

		loop = run.Loop()
		l.add(alarming, loop.From, n.Name, describeLoop(loop, loop.From), loop.Line).Kind = diagnosis.ProcessExited
	}
}

// addStart adds the start of the node's i-th process, if the log shows it.
func (l *momentList) addStart(n *nodes.Node, i int) {
	run := n.Lifetimes[i]
	line := cmp.Or(run.Start(), run.Launch())
	if line == nil && !n.HasController {
		line = run.FirstLine()
	}
	if line == nil {
		return
	}

	weight := routine
	what := "started"
	if i > 0 {
		what = "restarted"
		if since := n.Periods.At(run.From().Add(-1)).AwaySince; !since.IsZero() && run.From().After(since) &&
			n.Lifetimes[i-1].Exit() != process.ExitInGap {
			what += " after " + textutil.ParsableDuration(run.From().Sub(since))
		}
	}

	switch {
	case i == 0 && !n.HasController:
		weight = detail
	case i > 0 && n.HasController && n.Lifetimes[i-1].Exit() != process.ExitClean:
		weight = notable
	}

	if run.Version() != "" && run.Version() != "v0.0.0" {
		what += " (" + run.Version() + ")"
	}
	l.add(weight, line.At, n.Name, what, line).Kind = diagnosis.ProcessStarted
}

// addExit adds the exit of a process, if the logs show it.
func (l *momentList) addExit(n *nodes.Node, run *process.Lifetime) {
	end := run.Ended()
	weight := alarming
	what := describeExit(run)
	switch {
	case run.Exit() == process.ExitInGap, end.State == "" && run == n.LastLifetime():
		return
	case end.State == "" && !n.HasController: // many clients never log a shutdown
		return
	case end.State == "":
		what = "exited at an unknown later time, without logging a shutdown"
	case end.State == diagnosis.MemberStopped:
		weight = routine
	case end.State == diagnosis.MemberExited:
		weight = notable
	}

	line := end.Line
	if end.Basis != process.Logged {
		line = nil
	} else if line.Untimed && end.At.Equal(line.At) {
		what += diagnosis.UntimedNote
	}

	m := l.add(weight, end.At, n.Name, what, line)
	m.Kind = diagnosis.ProcessExited
	m.Count = max(1, run.Crashes())
}

// addAbsences adds what only peers saw after a node's log fell silent for good.
func (l *momentList) addAbsences(n *nodes.Node) {
	var before process.Period
	for _, p := range n.Periods {
		isNews := p.Process != nil && p.Process == n.LastLifetime() && p.Process.Ended().State == "" &&
			p.Basis == process.Inferred && p.State != before.State
		switch {
		case isNews && p.State == diagnosis.MemberCrashed:
			l.add(alarming, p.Since, n.Name, describeExit(p.Process), p.Line).Kind = diagnosis.ProcessExited
		case isNews && p.State == diagnosis.MemberSilent:
			l.add(alarming, p.Since, n.Name, "became unreachable", p.Line)
		}
		before = p
	}
}
