package views

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/data/event/fact"
	"zlog/internal/model/nodes"
	"zlog/internal/model/raftlog"
)

// An Operation is something that was done to a node or a cluster.
type Operation struct {
	Line *event.Match
	What string // a phrase that follows the node's name; empty if the line has to speak for itself

	Member  string // whose membership changed, if any
	IsSetup bool   // the node created its database in its first logged run
}

// Operations returns the membership changes, cluster commands, restores, migrations and version changes, in order.
func (v *Views) Operations() (all []Operation) {
	for _, part := range v.clusters() {
		for _, m := range part.Matches {
			if what, ok := part.describeOperation(m); ok {
				all = append(all, Operation{Line: m, What: what, Member: part.changedMember(m), IsSetup: v.isSetup(m)})
			}
		}
		for _, f := range part.Facts {
			lostData := f.Signature == fact.BlankAgain.ID || f.Signature == fact.RolledBack.ID
			i := slices.IndexFunc(f.Because, func(m *event.Match) bool { return m.Node == f.Node && m.At.Equal(f.At) })
			if lostData && i >= 0 {
				_, what := describeFact(f)
				all = append(all, Operation{Line: f.Because[i], What: what})
			}
		}
		for _, n := range part.Nodes {
			all = append(all, versionChanges(n)...)
		}
	}
	slices.SortStableFunc(all, func(a, b Operation) int { return a.Line.At.Compare(b.Line.At) })
	return all
}

// describeOperation returns Operation.What for a line, and whether it shows an operation.
func (v *Views) describeOperation(m *event.Match) (what string, ok bool) {
	switch m.Effect {
	case effect.Founded, effect.MembersChanged:
		_, what = describeRaftEvent(m)
		if member := v.changedMember(m); what != "" && member != "" && m.Capture(capture.Address) == "" {
			removed := v.At(m.At.Add(-1)).Find(member)
			if removed != nil && removed.Address != "" {
				what += " at " + removed.Address
			}
		}
		return what, true
	case effect.ModelMigrated:
		if raftlog.CreatesDatabase(m) {
			return "created an empty database", true
		}
		return "", true
	case effect.SnapshotApplied:
		return "began to apply a database snapshot from the Raft log", true
	case effect.OperationSucceeded:
		return "", m.Capture("path") == "" // a backup changes nothing
	case effect.OperationFailed, effect.OperationRequested, effect.Transfer, effect.RestartDue, effect.RouterDeleted:
		return "", true
	}
	return "", false
}

// changedMember returns the name of the member that an operation is about, or "".
func (v *Views) changedMember(m *event.Match) string {
	id := m.Capture(capture.Member)
	if id == "" {
		return ""
	}
	return cmp.Or(v.Inventory.ControllerName(id), id)
}

func (v *Views) isSetup(m *event.Match) bool {
	n := v.Node(m.Node)
	isFirstRun := n != nil && n.LifetimeIndexAt(m.LastAt) <= 0
	return isFirstRun && m.Effect == effect.ModelMigrated && raftlog.CreatesDatabase(m)
}

func versionChanges(n *nodes.Node) (all []Operation) {
	former := ""
	for _, l := range n.Lifetimes {
		if line := l.StartLine(); line != nil && former != "" && l.Version() != "" && l.Version() != former {
			all = append(all, Operation{Line: line, What: "changed from version " + former + " to " + l.Version()})
		}
		former = cmp.Or(l.Version(), former)
	}
	return all
}

// Restarts returns the starts and exits of processes since a time, in order.
func (v *Views) Restarts(since time.Time) (all []diagnosis.Moment) {
	var l momentList
	stuck := v.stuckStarts()
	for _, n := range v.Nodes {
		l.addProcesses(n, stuck)
	}
	l = slices.DeleteFunc(l, func(m *moment) bool { return m.Time.Before(since) })
	slices.SortStableFunc(l, func(a, b *moment) int { return a.Time.Compare(b.Time.Time) })
	for _, m := range l {
		all = append(all, m.Moment)
	}
	return all
}

// RestartsBetween returns the starts and exits within a period. An orderly stop and the next start are one moment.
func (v *Views) RestartsBetween(from, to time.Time) (all []diagnosis.Moment) {
	stuck := v.stuckStarts()
	for _, n := range v.Nodes {
		var l momentList
		l.addProcesses(n, stuck)
		l = slices.DeleteFunc(l, func(m *moment) bool { return m.Time.Before(from) || m.Time.After(to) })

		for i, m := range l {
			if m.Kind == diagnosis.ProcessStarted {
				m.Started = m.Time
				if change := n.VersionChangeAt(m.Time.Time); change != nil && change.Start.At.Equal(m.Time.Time) {
					m.What += " " + change.Phrase()
				}
				if listens := addressesOf(n, m.Time.Time).Listens; len(listens) > 0 {
					m.What += ", listening on " + textutil.And(listens)
				}
			} else if m.weight == routine {
				m.Stopped = m.Time
			}

			if i > 0 && !l[i-1].Stopped.IsZero() && !m.Started.IsZero() {
				all[len(all)-1].What += " and " + m.What
				all[len(all)-1].Started = m.Time
			} else {
				m.What = n.Name + " " + m.What
				all = append(all, m.Moment)
			}
		}
	}
	return all
}
