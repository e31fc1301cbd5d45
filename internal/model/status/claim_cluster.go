package status

import (
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/cluster"
	"zlog/internal/model/process"
)

const catchesUp = "it joins with an empty Raft log"

// replacement returns when the controller first got other data. An initialization gives it none.
func (q inquiry) replacement() *Refutation {
	later := q.hist.GenerationsAfter(q.name, q.since)
	for i, g := range later {
		isUndone := i+1 < len(later) && later[i+1].Origin == cluster.Returned
		switch {
		case isUndone, g.Origin == cluster.Joined && q.lostNetworkBy(g.From):
		case g.Origin == cluster.Joined && q.Kind.IsLoss():
			return q.shownByJoin(g, "received the cluster's data", nil)
		case g.Origin == cluster.Joined && !g.KeptDatabase:
			return q.shownByJoin(g, "was reset and rejoined", g.Emptied)
		case g.Origin == cluster.Imported && (q.Kind != diagnosis.SeparateData || q.reachedBothSides(g)):
			return q.shownBy(g.From, "imported a database", g.Line)
		case g.Origin == cluster.Standalone && q.IsAboutData() && !q.isAboutStandalone():
			return q.shownBy(g.From, "returned to its standalone database", g.Line)
		}
	}
	return nil
}

// shownByJoin returns the refutation by the join that began g. The first sign of a join is often "log not found", so
// it quotes a success that follows, if there is one. reset may be nil.
func (q inquiry) shownByJoin(g cluster.Generation, what string, reset *event.Match) *Refutation {
	successes := []*event.Match{q.hist.NextReplicationTo(q.name, g.From), q.hist.NextEntry(q.name, g.From, 0)}
	for _, success := range successes {
		if g.Line.Effect == effect.LogShort && success != nil && success.At.Sub(g.From) <= event.Related {
			return q.shownBy(g.From, what, success, reset)
		}
	}
	return q.shownBy(g.From, what, g.Line, reset).noted(catchesUp)
}

// isAboutStandalone reports whether the fault is in the standalone database itself.
func (q inquiry) isAboutStandalone() bool {
	if q.Kind == diagnosis.CorruptData {
		return !q.hist.RunsRaft(q.name, q.since)
	}
	return q.Kind == diagnosis.NoData && q.hist.StandaloneDataLoss(q.name, q.since) != nil
}

// lostNetworkBy reports whether the claim is about a network that an empty one had replaced by a time. Neither a join
// nor a retirement brings it back.
func (q inquiry) lostNetworkBy(at time.Time) bool {
	isAboutLoss := q.Kind.IsLoss() || q.Kind == diagnosis.CannotServe || q.Kind == diagnosis.CorruptData
	return isAboutLoss && q.hist.LostNetworkBy(q.name, q.since, at)
}

// reachedBothSides reports whether both controllers applied an import as members of one cluster. A restore of one side
// is only the first half of a repair.
func (q inquiry) reachedBothSides(imported cluster.Generation) bool {
	later := q.hist.GenerationsAfter(q.otherSide(), q.since)
	return slices.ContainsFunc(later, func(g cluster.Generation) bool {
		return g.Origin == cluster.Imported && g.From.Sub(imported.From).Abs() <= event.Simultaneous
	})
}

// otherSide returns the name of the claim's other controller, or "".
func (q inquiry) otherSide() string {
	for _, given := range q.Nodes {
		if name := q.hist.MemberName(given); name != q.name {
			return name
		}
	}
	return ""
}

func (q inquiry) returnOfData() *Refutation {
	for _, g := range q.hist.GenerationsAfter(q.name, q.since) {
		if g.Origin == cluster.Returned && q.hist.RunsRaft(q.name, g.From.Add(-1)) {
			return q.shownBy(g.From, "started with its earlier data", g.Line)
		}
	}
	return earlier(q.returnOfDatabase(), q.returnAfterInitialization())
}

// returnAfterInitialization serves a log that does not show the earlier members or index, as that of a cluster of one
// may not. A router of the earlier network proves the data, unless the controller has rejoined or imported meanwhile.
func (q inquiry) returnAfterInitialization() *Refutation {
	data := q.hist.GenerationAt(q.name, q.since.Add(event.Simultaneous))
	if data.Origin != cluster.Initialized {
		return nil
	}

	restored := q.runsWithRoutersFrom(data.Emptied)
	for l := range q.laterRuns() {
		if restored[l] && q.hist.GenerationAt(q.name, l.To) == data {
			return q.shownBy(l.From, "started with its earlier data", l.Start)
		}
	}
	return nil
}

// catchUp returns the first sign that the controller receives a leader's entries into the Raft log that lacked them.
func (q inquiry) catchUp() (first *Refutation) {
	for _, line := range []*event.Match{q.hist.NextReplicationTo(q.name, q.since), q.nextEntryOfSameData()} {
		if line == nil || q.lostNetworkBy(line.At) || !q.hasSameDataAt(line.At) {
			continue
		}
		if q.hist.PeriodsOf(q.name).At(line.At).Role.Name != process.Leader { // a leader only reuses the lost indexes
			first = earlier(first, q.shownBy(line.At, "received the missing entries", line))
		}
	}
	return first
}

// passedIndex relies on a controller not logging the entries that it skips.
func (q inquiry) passedIndex() *Refutation {
	line := q.nextEntryOfSameData()
	if line == nil {
		return nil
	}
	return q.shownBy(line.At, "stored changes again", line)
}

// nextEntryOfSameData returns the first entry with which the controller reached the claim's index, or nil if there is
// none or the controller had other data by then.
func (q inquiry) nextEntryOfSameData() *event.Match {
	line := q.hist.NextEntry(q.name, q.since.Add(1), q.Index)
	if line == nil || q.Index == 0 || !q.hasSameDataAt(line.At) {
		return nil
	}
	return line
}

func (q inquiry) hasSameDataAt(at time.Time) bool {
	return q.hist.GenerationAt(q.name, at) == q.hist.GenerationAt(q.name, q.since)
}

// endOfClusterID serves logs that show no reset of a side, or that identify a side only by its cluster ID. Controllers
// that compare cluster IDs connect only if those are equal, or if one controller is empty.
func (q inquiry) endOfClusterID() *Refutation {
	if q.ClusterID == "" {
		return nil
	}

	other := q.otherSide()
	if other == "" {
		q.name = q.hist.FormerMemberOf(q.ClusterID, q.since)
		return q.replacement()
	}

	for h := range q.hist.Handshakes(q.since) {
		isBetweenSides := h.Line.Node == q.name && h.Joins(q.name, other)
		// A logged reset is left to endOfSide, which also waits for the join.
		isResetLogged := !q.hasSameDataAt(h.Line.At) || len(q.hist.GenerationsAfter(other, q.since)) > 0
		if isBetweenSides && !isResetLogged {
			return q.shownBy(h.Line.At, "accepted "+other+" as a peer", h.Line)
		}
	}
	return nil
}

// endOfSide returns when the controller gave up its data. The other members of its own cluster must have done so too,
// or it may have received the same data again.
func (q inquiry) endOfSide() *Refutation {
	last := earlier(q.replacement(), q.retirement())
	if back := q.returnOfData(); back != nil && q.hist.GenerationAt(q.name, back.At.Add(-1)).Origin != cluster.Empty {
		return earlier(last, back) // it has dropped the cluster that it initialized
	}
	if last == nil {
		return nil
	}

	for _, name := range q.hist.Companions(q.name, q.otherSide(), q.since) {
		companion := q
		companion.name = name
		r := companion.replacement()
		if r == nil {
			return nil
		}
		if r.At.After(last.At) {
			last = r
		}
	}
	return last
}

// handshake returns the first new connection in a direction that failed. Applied entries prove nothing, since they also
// arrive over a connection from before the fault, or over one in the other direction.
func (q inquiry) handshake() *Refutation {
	for h := range q.hist.Handshakes(q.since) {
		switch {
		case q.Inbound && h.To == q.name:
			return q.shownBy(h.Line.At, "accepted a new connection from a peer", h.Line)
		case q.Outbound && h.From == q.name:
			return q.shownBy(h.Line.At, "opened a new connection to a peer", h.Line)
		}
	}
	return nil
}

// contact returns the dialer's first connection with the controller, which Raft uses in either direction, or the first
// replication to the controller. Followers do not dial each other, so that may come from a later leader.
func (q inquiry) contact() (first *Refutation) {
	const connected = "was connected again"
	if line := q.hist.NextReplicationTo(q.name, q.since); line != nil {
		first = q.shownBy(line.At, connected, line)
	}

	for h := range q.hist.Handshakes(q.since) {
		if h.Joins(q.name, q.Dialer) {
			return earlier(first, q.shownBy(h.Line.At, connected, h.Line))
		}
	}
	return first
}

func (q inquiry) uniqueID() *Refutation {
	line := q.hist.EndOfSharedID(q.Nodes[0], q.since)
	if line == nil {
		return nil
	}
	return q.shownBy(line.At, "no longer shared its ID", line)
}

func (q inquiry) retirement() *Refutation {
	at, line := q.hist.Retirement(q.name, q.since)
	if line == nil || q.lostNetworkBy(q.hist.End()) {
		return nil
	}

	r := q.shownBy(at, "was retired", line).noted("the retirement")
	r.IsRetirement = true
	return r
}
