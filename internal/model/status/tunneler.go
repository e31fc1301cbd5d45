package status

import (
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/connection"
	"zlog/internal/model/dial"
	"zlog/internal/model/history"
	"zlog/internal/model/nodes"
	"zlog/internal/model/subject"
)

// A Tunneler is the ability of a tunneler to dial and host services, for which its current process needs an edge
// router. The line of a failure is the one with which it went offline.
type Tunneler struct{ Node string }

// Offline returns Of for a tunneler, in the form that package dial takes.
func Offline(hist *history.History) dial.OfflineFunc {
	return func(node string) (since time.Time, says string) {
		state := Of(hist, Tunneler{node}, time.Time{})
		if state.Condition != subject.Failing {
			return time.Time{}, ""
		}
		return state.Line.At, state.Says
	}
}

func (t Tunneler) stateIn(hist *history.History, since time.Time) subject.Sign {
	n := hist.Node(t.Node)
	if n == nil || n.Kind() != diagnosis.Tunneler || n.LastLifetime() == nil {
		return subject.Sign{}
	}
	if exit := Process(t).stateIn(hist, since); exit.Condition == subject.Failing {
		return exit
	}

	l := n.LastLifetime()
	if AwaitsController(n) {
		isFailure := func(m *event.Match) bool { return m.Level >= event.LevelWarning && m.LastAt.After(since) }
		if !slices.ContainsFunc(n.MatchesBetween(l.From(), nodes.Never), isFailure) { // it has only just started
			return subject.Sign{}
		}
		return subject.Fails(l.StartLine(), t.Node+" has not authenticated since it last started")
	}

	var lost subject.Sign
	for _, span := range n.Connections.After(l.From().Add(-1)).OfKind(diagnosis.EdgeRouter) {
		if !span.Until.IsZero() {
			continue
		}

		state := stateOfSpan(hist, t.Node, span, since)
		if span.State == connection.Up {
			state.Says = t.Node + " connected to an edge router"
			return state
		}
		lost = later(lost, state)
	}

	// Without its startup, or without info lines, the log may not show every router that it has.
	if lost.Condition != subject.Failing || l.StartLine() == nil || n.Quiet {
		return subject.Sign{}
	}
	lost.Says = t.Node + " has lost all of its edge routers"
	return lost
}

// AwaitsController reports whether n is a router or client whose log shows its start, and neither a connection nor a
// shutdown since.
func AwaitsController(n *nodes.Node) bool {
	l := n.LastLifetime()
	if n.Kind() == diagnosis.Controller || l == nil || l.StartLine() == nil || l.Shutdown() != nil {
		return false
	}
	return !n.Quiet && !n.ConnectedSinceLastStart()
}
