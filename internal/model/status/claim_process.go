package status

import (
	"iter"
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/model/cluster"
	"zlog/internal/model/connection"
	"zlog/internal/model/history"
	"zlog/internal/model/nodes"
	"zlog/internal/model/process"
)

// laterRuns yields the later processes of the controller that completed their startup, each with the line that shows
// that, if there is one.
func (q inquiry) laterRuns() iter.Seq2[*process.Lifetime, *event.Match] {
	n := q.hist.Controller(q.name)
	return func(yield func(*process.Lifetime, *event.Match) bool) {
		for _, l := range n.StartedBetween(q.since, nodes.Never) {
			line, cameUp := n.CameUp(l)
			if !cameUp && (l.Start == nil || !ranWell(q.hist, n, l)) {
				continue
			}
			if !yield(l, line) {
				return
			}
		}
	}
}

func (q inquiry) goodStart() *Refutation {
	for l, line := range q.laterRuns() {
		return q.shownBy(l.From, "started normally", l.Start, line)
	}
	return nil
}

func (q inquiry) longRun() *Refutation {
	for l, line := range q.laterRuns() {
		if l.To.Sub(l.From) >= event.Related {
			return q.shownBy(l.From, "started and stayed up", l.Start, line)
		}
	}
	return nil
}

// startWithData is goodStart for a process that has data to serve. One that waits empty is halfway through a repair.
func (q inquiry) startWithData() *Refutation {
	var lost *event.Match
	if q.Kind != diagnosis.CannotWrite {
		lost = q.hist.StandaloneDataLoss(q.name, q.since)
	}
	restored := q.runsWithRoutersFrom(lost)

	for l, line := range q.laterRuns() {
		data := q.hist.GenerationAt(q.name, l.To)
		if continuesLoop(q.hist.Controller(q.name), l) || q.waitsForData(l, data) || q.mayHaveLostNetwork(data) {
			continue
		}
		isRestored := restored[l] && l.From.After(lost.At)
		if lost != nil && !lost.At.After(l.To) && !isRestored {
			continue
		}
		if data.From.After(l.From) && l.Blank != nil {
			return q.shownBy(data.From, "started again without its old data", data.Line, l.Blank)
		}
		if q.Kind != diagnosis.CorruptData {
			return q.shownBy(l.From, "started normally", l.Start, line)
		}
	}
	return nil
}

// waitsForData reports whether a process ended without the network's data. A log without Raft's own lines shows that
// only by the warning that the controller is uninitialized.
func (q inquiry) waitsForData(l *process.Lifetime, data cluster.Generation) bool {
	if data.Origin != cluster.Unlogged {
		return data.Origin == cluster.Empty
	}
	return q.hist.PeriodsOf(q.name).At(l.To).Role.Name == process.Waiting
}

// wasStarting reports whether the process that failed at a time had not completed its startup.
func wasStarting(n *nodes.Node, at time.Time) bool {
	l := n.LifetimeAt(at)
	if l == nil || l.Failed {
		return true
	}

	admitsRouter := func(e connection.Event) bool {
		connected := e.Time.Add(-n.Offset)
		return e.AdmitsRouter() && connected.After(l.From) && !connected.After(at)
	}
	_, cameUp := n.CameUp(l)
	return l.Start != nil && !cameUp && !slices.ContainsFunc(n.ConnectionEvents, admitsRouter)
}

// returnOfDatabase returns the first start of a standalone controller with the data that it had lost.
func (q inquiry) returnOfDatabase() *Refutation {
	restored := q.runsWithRoutersFrom(q.hist.StandaloneDataLoss(q.name, q.since))
	for l := range q.laterRuns() {
		if restored[l] {
			return q.shownBy(l.From, "started with its earlier data", l.Start)
		}
	}
	return nil
}

// NewDatabase returns the line since a time in which a standalone controller created an empty database, unless its
// earlier data has returned. routers are the IDs of some routers that the earlier data is known to have.
func NewDatabase(hist *history.History, name string, since time.Time, routers []string) *event.Match {
	n := hist.Controller(name)
	for loss := range hist.StandaloneDataLosses(name, since) {
		admitsEarlierRouter := func(e connection.Event) bool {
			l := n.LifetimeAt(e.Time.Add(-n.Offset))
			hasRestarted := l != nil && l.From.Sub(loss.At) > event.Nearby
			return hasRestarted && e.AdmitsRouter() && slices.Contains(routers, e.Peer)
		}
		q := inquiry{hist: hist, name: name, since: loss.At}
		if q.returnOfDatabase() == nil && !slices.ContainsFunc(n.ConnectionEvents, admitsEarlierRouter) {
			return loss
		}
	}
	return nil
}

// runsWithRoutersFrom returns the processes that admitted a router from before a loss of data, which may be nil. No
// line says that a backup has replaced the empty database, but only the backup has that router's ID.
func (q inquiry) runsWithRoutersFrom(loss *event.Match) map[*process.Lifetime]bool {
	if loss == nil {
		return nil
	}

	n := q.hist.Controller(q.name)
	known := map[string]bool{}
	rejectedAt := map[string]time.Time{} // by a database without the router's ID, which an earlier one must have issued
	for _, m := range slices.Backward(n.MatchesBetween(loss.At, nodes.Never)) {
		if id := m.Capture(capture.UnknownRouter); id != "" {
			rejectedAt[id] = m.At
		}
	}

	runs := map[*process.Lifetime]bool{}
	for _, e := range n.ConnectionEvents {
		at := e.Time.Add(-n.Offset)
		rejection, wasRejected := rejectedAt[e.Peer]
		switch {
		case e.Kind != connection.FromRouter || e.Peer == "":
		case at.Before(loss.At):
			known[e.Peer] = true
		case e.State != connection.Up:
		case n.LifetimeAt(at) == n.LifetimeAt(loss.At): // it was registered again under its ID
			delete(known, e.Peer)
			delete(rejectedAt, e.Peer)
		case known[e.Peer], wasRejected && rejection.Before(at):
			runs[n.LifetimeAt(at)] = true
		default: // the router belongs to the new network
			delete(rejectedAt, e.Peer)
		}
	}
	return runs
}

// mayHaveLostNetwork reports whether the controller's data is an empty network from after the fault, and no finding of
// its own says so: another controller was initialized, or the logs begin too late to show what this one replaced.
func (q inquiry) mayHaveLostNetwork(data cluster.Generation) bool {
	if data.Origin == cluster.Joined {
		return q.lostNetworkBy(data.From)
	}
	return data.Origin == cluster.Initialized && q.hist.Controller(q.name).First.After(q.since)
}

// storedChange returns the first sign that the controller can write. A nearly full disk still takes some writes, so
// those of the process that failed count only after ten minutes without an error.
func (q inquiry) storedChange() (first *Refutation) {
	const stored = "stored changes again"
	if line := q.hist.NextReplicationTo(q.name, q.since); line != nil {
		first = q.shownBy(line.At, stored, line)
	}

	from := q.since.Add(event.Related)
	if start := q.startWithData(); start != nil {
		if !q.hist.RunsRaft(q.name, start.At) { // a standalone controller logs no changes
			return start
		}
		from = event.Earlier(from, start.At)
	}

	line := q.hist.NextEntry(q.name, from, 0)
	if line == nil || q.mayHaveLostNetwork(q.hist.GenerationAt(q.name, line.At)) {
		return first
	}
	return earlier(first, q.shownBy(line.At, stored, line))
}

// admission returns the first control channel of a later process of the router. An older controller may still accept
// the process that logged the fault.
func (q inquiry) admission() *Refutation {
	n, start := q.hist.Node(q.name), q.hist.NextStart(q.name, q.since)
	if n == nil || start.IsZero() {
		return nil
	}

	for _, e := range n.ConnectionEvents {
		at := e.Time.Add(-n.Offset)
		if e.Kind == diagnosis.ControlChannel && e.State == connection.Up && !at.Before(start) {
			return q.shownBy(at, "restarted and connected to a controller", n.LifetimeAt(at).StartLine())
		}
	}
	return nil
}
