// Package status answers one question: does a service, a connection, a process or a cluster member work at the end of
// the logs? It also says whether the claim of a lasting fault still holds (claim.go). It reads the history, and knows
// neither rules nor findings, so logs that begin at a repair can prove it.
package status

import (
	"time"

	"zlog/internal/data/event"
	"zlog/internal/model/history"
	"zlog/internal/model/subject"
)

// A Subject is something that can work or fail: a Service, a Host, a Connection, a Process, a Tunneler or a Member.
type Subject interface {
	stateIn(hist *history.History, since time.Time) subject.Sign
}

// Of returns the state of a subject at the end of the logs. Only the lines after since count, so that a success before
// a known failure proves nothing.
func Of(hist *history.History, s Subject, since time.Time) subject.Sign {
	var latest subject.Sign
	for _, part := range hist.Parts() {
		latest = later(latest, s.stateIn(part.History, since))
	}
	return latest
}

// A Tally is the states of several subjects.
type Tally struct {
	Working, Failing []subject.Sign
	Unknown          []Subject
}

// OfAll is Of for several subjects. It reads the spans of a node only once, however many connections it has.
func OfAll(hist *history.History, subjects []Subject, since time.Time) (t Tally) {
	indexes := peerIndexes{}
	for _, s := range subjects {
		indexed := s
		if c, ok := s.(Connection); ok {
			indexed = indexedConnection{c, indexes}
		}

		switch state := Of(hist, indexed, since); state.Condition {
		case subject.Working, subject.Retired:
			t.Working = append(t.Working, state)
		case subject.Failing:
			t.Failing = append(t.Failing, state)
		default:
			t.Unknown = append(t.Unknown, s)
		}
	}
	return t
}

// AllWork reports whether there are subjects, and a line shows each to work.
func (t Tally) AllWork() bool { return len(t.Working) > 0 && len(t.Failing)+len(t.Unknown) == 0 }

// later returns the state whose line is the more recent.
func later(a, b subject.Sign) subject.Sign {
	if a.Line == nil || b.Line != nil && b.Line.LastAt.After(a.Line.LastAt) {
		return b
	}
	return a
}

// lineAt returns a line of a node of which only the position is known. at is on the common clock.
func lineAt(hist *history.History, node, source string, line int, at time.Time) *event.Match {
	logged := at
	if n := hist.Node(node); n != nil {
		logged = at.Add(n.Offset)
	}
	return &event.Match{
		Node: node, Source: source, Line: line, LoggedAt: logged, LastLoggedAt: logged, At: at, LastAt: at, Count: 1,
	}
}
