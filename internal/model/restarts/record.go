package restarts

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/fact"
	"zlog/internal/model/connection"
	"zlog/internal/model/health"
	"zlog/internal/model/nodes"
	"zlog/internal/model/process"
	"zlog/internal/model/raftlog"
	"zlog/internal/model/subject"
)

// SetRecords gives each node the record of its process, and adds the facts came-up and stayed-up. The connections must
// already be known. served returns the times, in order, at which a node logged a successful dial.
func SetRecords(set *nodes.Set, served func(node string) []time.Time) {
	for _, n := range set.Nodes {
		if last := n.LastLifetime(); last != nil && n.Periods.Last().State.IsDown() {
			last.SetLost()
		}

		signs := make([]subject.Sign, 0, len(n.Lifetimes))
		work := workOf{n, sync.OnceValue(func() []time.Time { return served(n.Name) })}
		for _, l := range n.Lifetimes {
			if start, ok := work.signOfStart(l); ok {
				signs = append(signs, start)
				addStartFacts(set, n, l, start)
			}
			if exit := l.CrashLine(); exit != nil {
				signs = append(signs, subject.Fails(exit, n.Name+" exited abnormally"))
			}
		}
		n.Process = subject.NewRecord(append(signs, signsElsewhere(set, n)...)...)
	}
}

// signsElsewhere returns what the controllers show about a router whose own log ends with an exit. Only a running
// router opens a control channel.
func signsElsewhere(set *nodes.Set, n *nodes.Node) (signs []subject.Sign) {
	last := n.LastLifetime()
	if last == nil || last.CrashLine() == nil || n.Kind() == diagnosis.Controller {
		return nil
	}

	for _, controller := range set.Nodes {
		for _, s := range controller.Connections.After(last.CrashLine().LastAt.Add(event.Simultaneous)) {
			isOpened := s.Kind == diagnosis.ControlChannel && s.State == connection.Up && s.Peer == n.Name
			if isOpened && last.IsEndedByRun(cmp.Or(s.Until, controller.Last).Sub(s.Time)) {
				signs = append(signs, subject.Works(s.SuccessLine(controller.Name), n.Name+" worked again"))
			}
		}
	}
	return signs
}

// addStartFacts adds the facts about a process whose start is a sign.
func addStartFacts(set *nodes.Set, n *nodes.Node, l *process.Lifetime, start subject.Sign) {
	if start.Condition != subject.Working {
		return
	}
	if l != n.Lifetimes[0] { // a recovery must be later than the last failure
		set.AddFact(fact.StayedUp, n.Name, start.At.Add(1), nil, l.StartOrLaunch())
	}
	if l.Start() != nil {
		captures := nodes.Fields("id", n.ID, "for", textutil.ParsableDuration(l.To().Sub(l.From())))
		set.AddFact(fact.CameUp, n.Name, l.From(), captures, l.Start(), start.Line)
	}
}

// workOf finds the lines that only a working process of a node logs.
type workOf struct {
	*nodes.Node
	dials func() []time.Time
}

// signOfStart returns what the run of a process shows, at the time of its start. Its line is the first work of the
// process, or else the start. A process whose start is not logged ends no failure.
func (n workOf) signOfStart(l *process.Lifetime) (subject.Sign, bool) {
	start := l.StartOrLaunch()
	if start == nil || l.Failed() {
		return subject.Sign{}, false
	}

	work := n.first(l)
	sign := subject.Sign{Condition: l.Condition(work != nil), At: l.From(), Line: start}
	if first := n.MatchesBetween(l.From(), start.At); len(first) > 0 && first[0].Level == event.LevelUnknown {
		sign.At = start.At // the lifetime begins with a supervisor's lines, such as a refusal to start it
	}
	if l == n.LastLifetime() &&
		slices.ContainsFunc(n.MatchesBetween(l.From().Add(-event.Related), l.From()), continuesPodLoop) {
		sign.Condition = subject.Failing
	}

	ran := textutil.Duration(l.Ran())
	switch {
	case sign.Condition == subject.Working && work != nil:
		sign.Line, sign.Says = work, n.Name+" worked again"
	case sign.Condition == subject.Working:
		sign.Says = n.Name + " ran for " + ran + " after its start"
	case l.Exit() == process.ExitClean || l.FinalStop() != nil:
		sign.Condition, sign.Says = subject.Unknown, n.Name+" was stopped before it had been seen to work"
	case sign.Condition == subject.Failing:
		sign.Says = n.Name + " keeps exiting"
	case l.Ran() <= event.Simultaneous:
		sign.Says = "The log ends with the next start, so it is too early to tell whether that worked"
	default:
		sign.Says = "It has run for " + ran + ", which is too early to tell"
	}
	return sign, true
}

// first returns the first line in which a process completes its startup, connects or serves a dial, or nil.
func (n workOf) first(l *process.Lifetime) *event.Match {
	if l.NeverRan() {
		return nil
	}

	for _, s := range n.Connections.After(l.From().Add(-1)) {
		if s.Time.After(l.Ended().At) {
			break
		}
		if s.State == connection.Up && s.Witness == "" {
			return s.SuccessLine(n.Name)
		}
	}
	for _, m := range n.MatchesBetween(l.From(), l.Ended().At) {
		if raftlog.ShowsStartupComplete(m) {
			return m.Quotable()
		}
	}
	if at, ok := health.FirstBetween(n.dials(), l.From(), l.Ended().At); ok {
		return &event.Match{Node: n.Name, Source: l.StartOrLaunch().Source, At: at, LastAt: at, Count: 1}
	}
	return nil
}

// continuesPodLoop reports whether m is the last of a series of exits that Kubernetes has counted, and that the present
// run has yet to outlast. It keeps the logs of only two runs.
func continuesPodLoop(m *event.Match) bool { return m.Capture(capture.Looping) != "" }
