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
func (c claimCheck) replacement() *Refutation {
	later := c.hist.GenerationsAfter(c.name, c.since)
	for i, g := range later {
		isUndone := i+1 < len(later) && later[i+1].Origin == cluster.Returned
		switch {
		case isUndone, g.Origin == cluster.Joined && c.lostNetworkBy(g.From):
		case g.Origin == cluster.Joined && c.Kind.IsLoss():
			return c.shownByJoin(g, "received the cluster's data", nil)
		case g.Origin == cluster.Joined && !g.KeptDatabase:
			return c.shownByJoin(g, "was reset and rejoined", g.Emptied)
		case g.Origin == cluster.Imported && (c.Kind != diagnosis.SeparateData || c.reachedBothSides(g)):
			return c.shownBy(g.From, "imported a database", g.Line)
		case g.Origin == cluster.Standalone && c.IsAboutData() && !c.isAboutStandalone():
			return c.shownBy(g.From, "returned to its standalone database", g.Line)
		}
	}
	return nil
}

// shownByJoin returns the refutation by the join that began g. The first sign of a join is often "log not found", so
// it quotes a success that follows, if there is one. reset may be nil.
func (c claimCheck) shownByJoin(g cluster.Generation, what string, reset *event.Match) *Refutation {
	successes := []*event.Match{c.hist.NextReplicationTo(c.name, g.From), c.hist.NextEntry(c.name, g.From, 0)}
	for _, success := range successes {
		if g.Line.Effect == effect.LogShort && success != nil && success.At.Sub(g.From) <= event.Related {
			return c.shownBy(g.From, what, success, reset)
		}
	}
	return c.shownBy(g.From, what, g.Line, reset).noted(catchesUp)
}

// isAboutStandalone reports whether the fault is in the standalone database itself.
func (c claimCheck) isAboutStandalone() bool {
	if c.Kind == diagnosis.CorruptData {
		return !c.hist.RunsRaft(c.name, c.since)
	}
	return c.Kind == diagnosis.NoData && c.hist.StandaloneDataLoss(c.name, c.since) != nil
}

// lostNetworkBy reports whether the claim is about a network that an empty one had replaced by a time. Neither a join
// nor a retirement brings it back.
func (c claimCheck) lostNetworkBy(at time.Time) bool {
	isAboutLoss := c.Kind.IsLoss() || c.Kind == diagnosis.CannotServe || c.Kind == diagnosis.CorruptData
	return isAboutLoss && c.hist.LostNetworkBy(c.name, c.since, at)
}

// reachedBothSides reports whether both controllers applied an import as members of one cluster. A restore of one side
// is only the first half of a repair.
func (c claimCheck) reachedBothSides(imported cluster.Generation) bool {
	later := c.hist.GenerationsAfter(c.otherSide(), c.since)
	return slices.ContainsFunc(later, func(g cluster.Generation) bool {
		return g.Origin == cluster.Imported && g.From.Sub(imported.From).Abs() <= event.Simultaneous
	})
}

// otherSide returns the name of the claim's other controller, or "".
func (c claimCheck) otherSide() string {
	for _, given := range c.Nodes {
		if name := c.hist.MemberName(given); name != c.name {
			return name
		}
	}
	return ""
}

func (c claimCheck) returnOfData() *Refutation {
	for _, g := range c.hist.GenerationsAfter(c.name, c.since) {
		if g.Origin == cluster.Returned && c.hist.RunsRaft(c.name, g.From.Add(-1)) {
			return c.shownBy(g.From, "started with its earlier data", g.Line)
		}
	}
	return earlier(c.returnOfDatabase(), c.returnAfterInitialization())
}

// returnAfterInitialization serves a log that does not show the earlier members or index, as that of a cluster of one
// may not. A router of the earlier network proves the data, unless the controller has rejoined or imported meanwhile.
func (c claimCheck) returnAfterInitialization() *Refutation {
	data := c.hist.GenerationAt(c.name, c.since.Add(event.Simultaneous))
	if data.Origin != cluster.Initialized {
		return nil
	}

	restored := c.runsWithRoutersFrom(data.Emptied)
	for l := range c.laterRuns() {
		if restored[l] && c.hist.GenerationAt(c.name, l.To()) == data {
			return c.shownBy(l.From(), "started with its earlier data", l.Start())
		}
	}
	return nil
}

// catchUp returns the first sign that the controller receives a leader's entries into the Raft log that lacked them.
func (c claimCheck) catchUp() (first *Refutation) {
	for _, line := range []*event.Match{c.hist.NextReplicationTo(c.name, c.since), c.nextEntryOfSameData()} {
		if line == nil || c.lostNetworkBy(line.At) || !c.hasSameDataAt(line.At) {
			continue
		}
		if c.hist.PeriodsOf(c.name).At(line.At).Role.Name != process.Leader { // a leader only reuses the lost indexes
			first = earlier(first, c.shownBy(line.At, "received the missing entries", line))
		}
	}
	return first
}

// passedIndex relies on a controller not logging the entries that it skips.
func (c claimCheck) passedIndex() *Refutation {
	line := c.nextEntryOfSameData()
	if line == nil {
		return nil
	}
	return c.shownBy(line.At, "stored changes again", line)
}

// nextEntryOfSameData returns the first entry with which the controller reached the claim's index, or nil if there is
// none or the controller had other data by then.
func (c claimCheck) nextEntryOfSameData() *event.Match {
	line := c.hist.NextEntry(c.name, c.since.Add(1), c.Index)
	if line == nil || c.Index == 0 || !c.hasSameDataAt(line.At) {
		return nil
	}
	return line
}

func (c claimCheck) hasSameDataAt(at time.Time) bool {
	return c.hist.GenerationAt(c.name, at) == c.hist.GenerationAt(c.name, c.since)
}

// endOfClusterID serves logs that show no reset of a side, or that identify a side only by its cluster ID. Controllers
// that compare cluster IDs connect only if those are equal, or if one controller is empty.
func (c claimCheck) endOfClusterID() *Refutation {
	if c.ClusterID == "" {
		return nil
	}

	other := c.otherSide()
	if other == "" {
		c.name = c.hist.FormerMemberOf(c.ClusterID, c.since)
		return c.replacement()
	}

	// A logged reset is left to endOfSide, which also waits for the join.
	if len(c.hist.GenerationsAfter(other, c.since)) > 0 {
		return nil
	}
	for h := range c.hist.Handshakes(c.since) {
		if h.Line.Node == c.name && h.Joins(c.name, other) && c.hasSameDataAt(h.Line.At) {
			return c.shownBy(h.Line.At, "accepted "+other+" as a peer", h.Line)
		}
	}
	return nil
}

// endOfSide returns when the controller gave up its data. The other members of its own cluster must have done so too,
// or it may have received the same data again.
func (c claimCheck) endOfSide() *Refutation {
	last := earlier(c.replacement(), c.retirement())
	if back := c.returnOfData(); back != nil && c.hist.GenerationAt(c.name, back.At.Add(-1)).Origin != cluster.Empty {
		return earlier(last, back) // it has dropped the cluster that it initialized
	}
	if last == nil {
		return nil
	}

	for _, name := range c.hist.Companions(c.name, c.otherSide(), c.since) {
		companion := c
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
func (c claimCheck) handshake() *Refutation {
	for h := range c.hist.Handshakes(c.since) {
		switch {
		case c.Inbound && h.To == c.name:
			return c.shownBy(h.Line.At, "accepted a new connection from a peer", h.Line)
		case c.Outbound && h.From == c.name:
			return c.shownBy(h.Line.At, "opened a new connection to a peer", h.Line)
		}
	}
	return nil
}

// contact returns the dialer's first connection with the controller, which Raft uses in either direction, or the first
// replication to the controller. Followers do not dial each other, so that may come from a later leader.
func (c claimCheck) contact() (first *Refutation) {
	const connected = "was connected again"
	if line := c.hist.NextReplicationTo(c.name, c.since); line != nil {
		first = c.shownBy(line.At, connected, line)
	}

	for h := range c.hist.Handshakes(c.since) {
		if h.Joins(c.name, c.Dialer) {
			return earlier(first, c.shownBy(h.Line.At, connected, h.Line))
		}
	}
	return first
}

func (c claimCheck) uniqueID() *Refutation {
	line := c.hist.EndOfSharedID(c.Nodes[0], c.since)
	if line == nil {
		return nil
	}
	return c.shownBy(line.At, "no longer shared its ID", line)
}

func (c claimCheck) retirement() *Refutation {
	at, line := c.hist.Retirement(c.name, c.since)
	if line == nil || c.lostNetworkBy(c.hist.End()) {
		return nil
	}

	r := c.shownBy(at, "was retired", line).noted("the retirement")
	r.IsRetirement = true
	return r
}
