package coverage

import (
	"cmp"
	"slices"
	"sort"
	"sync"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/clock"
	"zlog/internal/model/intake"
	"zlog/internal/model/nodes"
	"zlog/internal/model/process"
	"zlog/internal/model/raftlog"
)

const (
	longSilence         = 30 * time.Second // a log that starts or ends this far from the others may be truncated
	minScatteredEntries = 5                // entries that must be missing if they are not consecutive
	maxGaps             = 100              // per node and detection method
)

// findGaps sets each node's gaps, in time order.
func (c *Report) findGaps() {
	begin, end := c.set.Begin(), c.usualEnd()
	for _, n := range c.set.Nodes {
		c.longestLog = max(c.longestLog, n.Last.Sub(n.First))
		if len(n.Matches) == 0 {
			continue
		}

		// A platform logs only when something happens, so the ends of its output say nothing.
		comparableTimes := !n.IsPlatformOutput() && !n.Last.IsZero() &&
			event.HasDate(n.First) == event.HasDate(begin) && event.HasDate(n.Last) == event.HasDate(end)
		startupMissing := comparableTimes && startsMidProcess(n) && canRecognizeStartup(n)
		if startupMissing && n.Lifetimes[0].FirstLine() == nil && n.First.Sub(begin) > longSilence {
			n.Gaps = append(n.Gaps, nodes.Gap{Kind: nodes.GapLate, Node: n, From: begin, To: n.First})
		}

		holes := slices.Concat(c.gapsFromSkippedEntries(n), c.gapsFromUnloggedRestarts(n),
			c.gapsFromUnloggedConnections(n), gapsFromUnloggedTransitions(n), c.gapsFromUnloggedExits(n))
		n.Gaps = append(n.Gaps, mergeGaps(holes)...)

		last := n.LastLifetime()
		if last.Exit() != process.ExitLogEnd || n.ContinuesAfterRange() {
			continue
		}

		peers := c.raft.PeerViewOfExit(n, len(n.Lifetimes)-1)
		gap := nodes.Gap{
			Kind:           nodes.GapEarly,
			Node:           n,
			From:           n.Last,
			To:             event.Later(end, n.Last),
			MissingEntries: peers.MissedEntries,
			PeerEvidence:   peers.LostContact,
		}

		outlivedLog := peers.ShowsTruncation() ||
			peers.NeverLostContact() && peers.MissedEntries >= raftlog.MinMissingEntries
		switch {
		case peers.MissedEntries < raftlog.MinMissingEntries && endsDuringStartup(last, n):
			gap.Kind = nodes.GapStart
			gap.MissingEntries = 0
			n.Gaps = append(n.Gaps, gap)
		case outlivedLog || comparableTimes && end.Sub(n.Last) > max(longSilence, normalSilence(n)):
			n.Gaps = append(n.Gaps, gap)
		}
	}
}

// usualEnd returns when the logs end, apart from the latest tenth. One log that was collected later, or is in another
// time zone, does not make all others incomplete.
func (c *Report) usualEnd() time.Time {
	outliers := len(c.set.Nodes) / 10
	if outliers == 0 {
		return c.set.End()
	}
	latestFirst := func(a, b *nodes.Node) int { return b.Last.Compare(a.Last) }
	return slices.SortedFunc(slices.Values(c.set.Nodes), latestFirst)[outliers].Last
}

// normalSilence returns how long a node can log nothing while it runs. An idle client or router logs little, and so
// does a controller, compared with a long log.
func normalSilence(n *nodes.Node) time.Duration {
	if !canRecognizeStartup(n) {
		return time.Hour
	}
	return min(n.Last.Sub(n.First)/20, time.Hour)
}

// canRecognizeStartup reports whether a node's startup would be recognized in its log. That is not so for routers and
// clients.
func canRecognizeStartup(n *nodes.Node) bool {
	kind := n.Kind()
	return kind == diagnosis.Controller || kind == diagnosis.UnknownKind
}

// gapsFromUnloggedExits finds processes that only appear to have been killed because the lines before the next startup
// are missing. It changes their exit kind to ExitInGap.
func (c *Report) gapsFromUnloggedExits(n *nodes.Node) []nodes.Gap {
	var out []nodes.Gap
	examined := 0
	for i := range n.Lifetimes[1:] {
		prev := n.Lifetimes[i]
		// The log may begin after the first start.
		if prev.Exit() != process.ExitSilent || prev.Start() == nil && i > 0 {
			continue
		}

		examined++
		if examined > maxGaps {
			break
		}

		if gap, isMissing := c.gapAtExit(n, i); isMissing {
			prev.SetExitInGap()
			out = append(out, gap)
		}
	}
	return out
}

// gapAtExit returns the gap between the node's i-th process and the next, if something shows that the former ran on
// after its last line.
func (c *Report) gapAtExit(n *nodes.Node, i int) (gap nodes.Gap, isMissing bool) {
	prev, next := n.Lifetimes[i], n.Lifetimes[i+1]
	gap = nodes.Gap{Kind: nodes.GapHole, Node: n, From: prev.To(), To: next.From()}
	if p := c.raft.PeerViewOfExit(n, i); p.ShowsTruncation() || p.NeverLostContact() && openedStorage(next, n) {
		gap.MissingEntries, gap.PeerEvidence = p.MissedEntries, p.LostContact
		return gap, true
	}
	if loggedEffectBetween(n, prev.To(), next.From(), effect.ServiceExited) {
		return gap, false
	}

	if n.SkipsEntriesAfter(prev) {
		gap.OwnEvidence = "the next process resumed at a later Raft index than the log had reached"
	} else if c.set.MissesRenewal(n, prev) {
		gap.OwnEvidence = "its routers' regular subscription renewals stop long before a peer lost the connection"
	}
	return gap, gap.OwnEvidence != ""
}

// mergeGaps sorts holes by time and merges those that touch or overlap.
func mergeGaps(holes []nodes.Gap) []nodes.Gap {
	slices.SortStableFunc(holes, func(a, b nodes.Gap) int { return a.From.Compare(b.From) })

	var out []nodes.Gap
	for _, g := range holes {
		if k := len(out) - 1; k >= 0 && !g.From.After(out[k].To) {
			out[k].To = event.Later(out[k].To, g.To)
			out[k].MissingEntries = max(out[k].MissingEntries, g.MissingEntries)
			out[k].PeerEvidence = cmp.Or(out[k].PeerEvidence, g.PeerEvidence)
			out[k].OwnEvidence = cmp.Or(out[k].OwnEvidence, g.OwnEvidence)
			continue
		}
		out = append(out, g)
	}
	return out
}

// gapsFromSkippedEntries finds places where one process skips Raft entries that another node applied, unless it
// installed a snapshot instead.
func (c *Report) gapsFromSkippedEntries(n *nodes.Node) []nodes.Gap {
	if len(c.set.Nodes) < 2 {
		return nil
	}

	own := sync.OnceValue(func() map[uint64]bool { // most logs skip nothing
		indexes := map[uint64]bool{}
		for _, a := range n.Applied() {
			indexes[a.Index] = true
		}
		return indexes
	})

	var out []nodes.Gap
	for _, witness := range n.Witnesses {
		if c.raft.InDifferentClusters(witness, n) {
			continue
		}

		entriesOfWitness := sync.OnceValue(witness.SortedEntries)
		for _, st := range n.Streams {
			var scattered nodes.Gap // accumulates losses that are too small to count individually
			for i := 1; i < len(st.Applied); i++ {
				previous, next := st.Applied[i-1], st.Applied[i]
				from, to := previous.At().Add(-n.Offset), next.At().Add(-n.Offset)
				if next.Index <= previous.Index+1 || next.Omitted > 0 || len(out) >= maxGaps {
					continue
				}

				var lost []intake.Entry
				theirs := entriesOfWitness()
				first := sort.Search(len(theirs), func(k int) bool { return theirs[k].Index > previous.Index })
				for k := first; k < len(theirs) && theirs[k].Index < next.Index; k++ {
					if !own()[theirs[k].Index] {
						lost = append(lost, theirs[k])
					}
				}

				if len(lost) == 0 || n.LifetimeAt(from) != n.LifetimeAt(to) ||
					loggedEffectBetween(n, from, to, effect.SnapshotReceived, effect.Blank, effect.Started) {
					continue
				}

				if len(lost) < raftlog.MinMissingEntries {
					if scattered.MissingEntries == 0 {
						scattered = nodes.Gap{Kind: nodes.GapHole, Node: n, From: n.First, To: n.Last}
					}
					scattered.MissingEntries += len(lost)
					continue
				}

				g := nodes.Gap{Kind: nodes.GapHole, Node: n, From: from, To: to, MissingEntries: len(lost)}
				narrowGap(&g, lost[0].At().Add(-witness.Offset), lost[len(lost)-1].At().Add(-witness.Offset))
				out = append(out, g)
			}

			if scattered.MissingEntries >= minScatteredEntries { // a logger that drops these lines drops others too
				out = append(out, scattered)
			}
		}
	}
	return out
}

// narrowGap shrinks the gap to the node's nearest lines around the period from first to last, which is known to be
// missing.
func narrowGap(g *nodes.Gap, first, last time.Time) {
	for _, m := range g.Node.Matches {
		if m.At.After(g.From) && m.At.Before(first) {
			g.From = m.At
		}
		if m.At.After(last) && m.At.Before(g.To) {
			g.To = m.At
		}
	}
}

// gapsFromUnloggedRestarts finds periods in which a peer got connection refused and later reconnected, while n's log
// shows no restart. If n logged anything in that period, it was running and the peer's address is wrong.
func (c *Report) gapsFromUnloggedRestarts(n *nodes.Node) []nodes.Gap {
	var out []nodes.Gap
	for _, o := range c.set.Mentioning(n) {
		if o.ID == n.ID || !clock.Comparable(&o.Log, &n.Log) {
			continue
		}
		for _, outage := range c.raft.Outages(o) {
			if !outage.LooksLikeRestartOf(n) ||
				!n.RanThroughout(outage.From.Add(-2*time.Second), outage.To.Add(2*time.Second)) {
				continue
			}

			before, after := n.SilenceBounds(outage.From, outage.To)
			if !before.IsZero() && !after.IsZero() {
				hole := nodes.Gap{
					Kind: nodes.GapHole, Node: n, From: before, To: after, PeerEvidence: outage.Evidence[0],
				}
				out = append(out, hole)
			}
		}
	}
	return out
}

// gapsFromUnloggedConnections finds connections to n that a peer logged while n's log is silent. Normally both ends log
// them.
func (c *Report) gapsFromUnloggedConnections(n *nodes.Node) []nodes.Gap {
	if !hasInfoLines(n) {
		return nil
	}

	var out []nodes.Gap
	for _, m := range c.set.MentionsOf(n) {
		if m.Effect != effect.PeerConnected || len(out) >= maxGaps {
			continue
		}
		reachedNode := c.set.FindNode(m.Capture(capture.Peer), "") == n && m.Capture(capture.Address) == n.Address
		if !reachedNode || !clock.Comparable(&c.set.Node(m.Node).Log, &n.Log) || c.set.HasConcurrentDuplicate(n) {
			continue
		}

		from, to := m.At.Add(-2*time.Second), m.At.Add(2*time.Second)
		if before, after := n.SilenceBounds(from, to); n.RanThroughout(from, to) && !before.IsZero() &&
			!after.IsZero() {
			out = append(out, nodes.Gap{Kind: nodes.GapHole, Node: n, From: before, To: after, PeerEvidence: m})
		}
	}
	return out
}

// gapsFromUnloggedTransitions finds lines that imply an earlier line that is missing: the node leaves read-only mode
// without having entered it, or has changed version without a restart.
func gapsFromUnloggedTransitions(n *nodes.Node) []nodes.Gap {
	var transitions []*event.Match
	for _, m := range n.Significant {
		if m.Effect == effect.ReadOnly || m.Effect == effect.ReadWrite {
			transitions = append(transitions, m)
		}
	}

	var out []nodes.Gap
	for _, lifetime := range n.Lifetimes {
		readOnly := lifetime.Start() == nil // the state before the log starts is unknown
		from := lifetime.From()
		for _, m := range transitions {
			if m.At.Before(lifetime.From()) || m.At.After(lifetime.To()) {
				continue
			}

			switch {
			case m.Effect == effect.ReadOnly:
				if v := m.Capture(capture.Version); v != "" && v == lifetime.Version() && len(out) < maxGaps {
					why := "the node reported a version mismatch with " + v + ", the version it last logged for itself"
					out = append(out, nodes.Gap{Kind: nodes.GapHole, Node: n, From: from, To: m.At, OwnEvidence: why})
				}
			case m.Effect == effect.ReadWrite && !readOnly && len(out) < maxGaps:
				const why = "the node left read-only mode, but no line shows it entering that mode"
				out = append(out, nodes.Gap{Kind: nodes.GapHole, Node: n, From: from, To: m.At, OwnEvidence: why})
			}

			readOnly = m.Effect == effect.ReadOnly
			from = m.At
		}
	}
	return out
}

// hasInfoLines reports whether the node's log has lines at info level, at which connections are logged.
func hasInfoLines(n *nodes.Node) bool {
	return slices.ContainsFunc(n.Matches, func(m *event.Match) bool { return m.Level == event.LevelInfo })
}

// loggedEffectBetween reports whether the node logged any of the effects between from and to.
func loggedEffectBetween(n *nodes.Node, from, to time.Time, effects ...effect.Effect) bool {
	return slices.ContainsFunc(n.Significant, func(m *event.Match) bool {
		return !m.At.Before(from) && !m.At.After(to) && slices.Contains(effects, m.Effect)
	})
}

// openedStorage reports whether the process opened its storage, which shows that no other process held the lock.
func openedStorage(l *process.Lifetime, n *nodes.Node) bool {
	for _, m := range n.Significant {
		inLifetime := !m.At.Before(l.From()) && !m.At.After(l.To())
		if inLifetime && (raftlog.OpensStorage(m.Effect) || m.Effect == effect.ModelOpened) {
			return true
		}
	}
	return false
}

// endsDuringStartup reports whether the log of l, the node's last process, ends before the outcome of the startup is
// known. A standalone controller logs little after opening its database, so that counts as success.
func endsDuringStartup(l *process.Lifetime, n *nodes.Node) bool {
	startedBeforeLog := l.Start() == nil && len(n.Lifetimes) < 2 && l.FirstLine() == nil
	if n.Last.Sub(l.From()) >= process.MaxStorageOpenDelay || startedBeforeLog || l.Launch() != nil {
		return false
	}

	clustered := false
	open := false
	for _, m := range n.Significant {
		if m.At.Before(l.From()) {
			continue
		}
		if raftlog.ShowsStartupComplete(m) {
			return false
		}
		clustered = clustered || raftlog.OpensStorage(m.Effect)
		open = open || m.Effect == effect.ModelOpened
	}
	return clustered || !open
}
