package nodes

import (
	"cmp"
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/process"
	"zlog/internal/model/raftlog"
	"zlog/internal/model/subject"
)

// FindPeriods dates the exit of every process, and gives each node the periods that follow from its processes. The gaps
// in the logs must already be known. For controllers, cluster.Raft.CompletePeriods then adds the roles and what their
// peers saw.
func (s *Set) FindPeriods() {
	for _, n := range s.Nodes {
		s.dateExits(n)
		process.FindLoops(n.Lifetimes, n.WatchedUntil, n.Kind() == diagnosis.Controller || n.Kind() == diagnosis.Router)
		if n.isOnlyMentioned() {
			continue
		}
		n.Periods = slices.Grow(n.Periods, len(n.Lifetimes)+1)
		for i := range n.Lifetimes {
			n.addPeriodsOf(i)
		}
		if last := n.LastLifetime(); last != nil && last.FinalStop() != nil {
			at := last.FinalStop().At
			n.Periods = n.Periods.Append(process.Period{
				From: at, State: diagnosis.MemberStopped, Basis: process.Logged, Since: at,
				AwaySince: n.Periods.Last().AwaySince, Line: last.FinalStop(), Process: last,
			})
		}
	}
}

// addPeriodsOf adds the period in which the node's i-th process ran, and the one that follows it.
func (n *Node) addPeriodsOf(i int) {
	l := n.Lifetimes[i]
	if l.Launch() != nil && l.Ended().State == "" && n.HasController && l.Condition(false) != subject.Working {
		return // it would have logged its startup
	}

	before := n.Periods.Last()
	end := l.Ended()
	down := process.Period{
		From: end.At, State: end.State, Basis: end.Basis, Since: end.At, AwaySince: end.At, Line: end.Line, Process: l,
	}

	if n.neverFinishedStarting(l, before) {
		l.SetNeverRan()
		down.From = l.From()
		if before.State.IsDown() {
			down.AwaySince = before.AwaySince
		}
		if l.Loop() != nil && before.Loop() == l.Loop() && before.State.IsDown() {
			down.State = before.State
			down.Basis = before.Basis
			down.Since = before.Since
			down.Line = before.Line
		}
		n.Periods = n.Periods.Append(down)
		return
	}

	running := process.Period{From: l.From(), State: diagnosis.MemberRunning, Basis: process.Logged, Process: l}
	running.Line = l.StartOrLaunch()
	if running.Line != nil {
		running.Since = l.From()
		if l.Start() == nil && l.FirstLine() == nil && running.Line.At.Sub(l.From()) > process.MaxStorageOpenDelay {
			running.Since = running.Line.At // the lifetime begins with a supervisor's lines about an earlier process
		}
	}
	if i == 0 && (running.Line == nil || l.From().Sub(n.First) <= process.MaxStorageOpenDelay) {
		running.From = n.First // the first lines match no rule
	}

	last := n.silentSince(l.From())
	if i == 0 && running.From.After(last) && !last.IsZero() { // no earlier line matches
		n.Periods = n.Periods.Append(process.Period{From: last, State: diagnosis.MemberUnknown, LastSeen: last})
	}
	n.Periods = n.Periods.Append(running)

	switch {
	case end.State != "":
		n.Periods = n.Periods.Append(down)
	case i == len(n.Lifetimes)-1: // an idle process logs nothing
		running.From = end.At
		running.Basis = process.Unproven
		running.LastSeen = end.At
		n.Periods = n.Periods.Append(running)
	case end.At.Before(n.Lifetimes[i+1].From()):
		n.Periods = n.Periods.Append(process.Period{
			From: end.At, State: diagnosis.MemberUnknown, LastSeen: end.At, Line: end.Line, Process: l,
		})
	}
}

// neverFinishedStarting reports whether a process was over before it could serve anything. Its lines then do not show
// that the node was running. before is the period that precedes its start.
func (n *Node) neverFinishedStarting(l *process.Lifetime, before process.Period) bool {
	if l.StartOrLaunch() == nil || l.Ended().At.Sub(l.From()) >= raftlog.MaxListenDelay {
		return false
	}
	if l.Exit() == process.ExitLogEnd && l.Ended().State == "" { // the log ends during a further turn of a loop
		return l.Loop() != nil && before.Loop() == l.Loop() && before.Process.NeverRan()
	}
	if l.Ended().State != diagnosis.MemberCrashed {
		return false
	}
	if l.Failed() || l.Loop() != nil {
		return true
	}

	// What remains is a controller that logged its crash before it completed its startup.
	cameUp := slices.ContainsFunc(n.MatchesBetween(l.From(), l.Ended().At), raftlog.ShowsStartupComplete)
	return n.HasController && l.Ended().Basis == process.Logged && !cameUp
}

// LastPeriod returns the period in which the node logged its last line.
func (n *Node) LastPeriod() process.Period {
	return n.Periods.At(event.Later(n.Last, cmp.Or(n.LastLifetime(), &process.Lifetime{}).From()))
}
