package analysis

import (
	"slices"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/inventory"
	"zlog/internal/model/connection"
	"zlog/internal/model/dial"
	"zlog/internal/model/health"
	"zlog/internal/model/history"
	"zlog/internal/model/process"
	"zlog/rules"
)

// currentLogs answers the questions of a baseline from the history.
type currentLogs struct {
	history       *history.History
	rules         *rules.Set
	evidenceFiles []diagnosis.Source
}

// EvidenceFiles implements diagnosis.Logs.
func (l currentLogs) EvidenceFiles() []diagnosis.Source { return l.evidenceFiles }

// ServiceName implements diagnosis.Logs.
func (l currentLogs) ServiceName(nameOrID string) string {
	if e := l.history.Inventory.Find(inventory.Service, nameOrID); e != nil {
		return e.Name
	}
	return nameOrID
}

// ServiceIDs implements diagnosis.Logs.
func (l currentLogs) ServiceIDs(line string) (ids []string) {
	for _, ref := range l.rules.References(line) {
		if ref.Kind == string(inventory.Service) && ref.ID != "" {
			textutil.AppendUnique(&ids, ref.ID)
		}
	}
	return ids
}

// Worked implements diagnosis.Logs. It knows about dials, connections and crash loops.
func (l currentLogs) Worked(d *diagnosis.Diagnosis, after, before time.Time) bool {
	wasDialed := func(t diagnosis.DialTally) bool {
		return slices.ContainsFunc(l.history.Dials.Periods(t.Service), func(p dial.Period) bool {
			return !p.IsFailing() && p.Last.After(after) && p.From.Before(before)
		})
	}
	wasConnected := func(c diagnosis.FailedConnection) bool {
		return l.connected(c.Kind, c.From, c.To, after, before) || l.connected(c.Kind, c.To, c.From, after, before)
	}
	stayedUp := func(node string) bool { return l.stayedUpBeforeLoop(node, after, before) }

	return d.Impact != nil && slices.ContainsFunc(d.Impact.Dials, wasDialed) ||
		slices.ContainsFunc(d.Identity().Connections, wasConnected) ||
		d.Layer == diagnosis.ProcessLayer && slices.ContainsFunc(d.Nodes, stayedUp)
}

// connected reports whether a node logged, between two times, that a connection to a peer came up.
func (l currentLogs) connected(kind diagnosis.LinkKind, node, peer string, after, before time.Time) bool {
	return slices.ContainsFunc(l.history.Connected(node, after, before), func(s *health.Span) bool {
		isToPeer := s.Peer == peer || l.history.Inventory.NodeName(s.Peer) == peer
		return s.Kind == kind && s.State == connection.Up && isToPeer
	})
}

// stayedUpBeforeLoop reports whether a node has a crash loop, and a run between two times that would have ended it.
func (l currentLogs) stayedUpBeforeLoop(name string, after, before time.Time) bool {
	node := l.history.Node(name)
	if node == nil {
		return false
	}

	for _, crashed := range slices.Backward(node.Lifetimes) {
		if crashed.Loop() != nil {
			return slices.ContainsFunc(node.Lifetimes, func(run *process.Lifetime) bool {
				return run.To().After(after) && run.From().Before(before) && crashed.IsEndedByRun(run.Ran())
			})
		}
	}
	return false
}
