package cluster

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

// A Gap is a period in which a node's log is, or may be, missing lines.
//
//	late   · · · · · ├──────────────────────┤  the log starts after the process did
//	hole   ├──────────┤ · · · ├─────────────┤  peers saw events that the log lacks
//	early  ├────────────────────┤ · · · · · ·  the log ends without a shutdown, while others continue
//	start  ├──────────────────┤s · · · · · ·   the log ends during startup
type Gap struct {
	Kind           GapKind
	node           *Node
	From, To       time.Time    // on the common clock
	missingEntries int          // number of Raft entries that the log lacks; 0 if unknown
	extraHoles     int          // number of further holes merged into this one
	ownEvidence    string       // evidence from the node's own log, or ""
	peerEvidence   *event.Match // a peer's line about the node that its log does not reflect, or nil
}

// GapKind describes which part of a node's log is missing.
type GapKind string

// Gap kinds: the log starts late, has a hole in the middle, ends early, or ends during a startup.
const (
	GapLate  GapKind = "late"
	GapHole  GapKind = "hole"
	GapEarly GapKind = "early"
	GapStart GapKind = "start"
)

const (
	longSilence         = 30 * time.Second // a log that starts or ends this far from the others may be truncated
	minMissingEntries   = 3                // one or two entries may be in flight when a process exits
	minScatteredEntries = 5                // entries that must be missing if they are not consecutive
	maxGaps             = 100              // per node and detection method
)

// findGaps sets each node's gaps, in time order.
func (hist *History) findGaps() {
	begin, end := hist.Begin(), hist.End()
	for _, n := range hist.Nodes {
		if len(n.Lifetimes) == 0 {
			continue
		}
		comparableTimes := !n.Last.IsZero() && hasDate(n.First) == hasDate(begin) && hasDate(n.Last) == hasDate(end)
		startupMissing := comparableTimes && n.startsMidProcess() && n.canRecognizeStartup()
		if startupMissing && n.Lifetimes[0].FirstLine == nil && n.First.Sub(begin) > longSilence {
			n.Gaps = append(n.Gaps, Gap{Kind: GapLate, node: n, From: begin, To: n.First})
		}
		gs := slices.Concat(hist.gapsFromSkippedEntries(n), hist.gapsFromUnloggedRestarts(n),
			hist.gapsFromUnloggedConnections(n), n.gapsFromUnloggedTransitions(), hist.gapsFromUnloggedExits(n))
		n.Gaps = append(n.Gaps, mergeGaps(gs)...)
		last := n.LastLifetime()
		if last.Exit != ExitLogEnd || n.ContinuesAfterRange() {
			continue
		}
		p := hist.peerViewOfExit(n, len(n.Lifetimes)-1)
		g := Gap{
			Kind:           GapEarly,
			node:           n,
			From:           n.Last,
			To:             end,
			missingEntries: p.missedEntries,
			peerEvidence:   p.lostContact,
		}
		outlivedLog := p.showsTruncation() || p.neverLostContact() && p.missedEntries >= minMissingEntries
		switch {
		case p.missedEntries < minMissingEntries && last.endsDuringStartup(n):
			g.Kind = GapStart
			g.missingEntries = 0
			n.Gaps = append(n.Gaps, g)
		case outlivedLog || comparableTimes && end.Sub(n.Last) > max(longSilence, n.normalSilence()):
			n.Gaps = append(n.Gaps, g)
		}
	}
}

// ContinuesAfterRange reports whether the node's log only seems to end, because of the requested time range.
func (n *Node) ContinuesAfterRange() bool {
	return slices.ContainsFunc(n.streams, func(s *stream) bool { return s.continues })
}

// normalSilence returns how long a node can log nothing while it runs. An idle client or router logs little, and so
// does a controller, compared with a long log.
func (n *Node) normalSilence() time.Duration {
	if !n.canRecognizeStartup() {
		return time.Hour
	}
	return min(n.Last.Sub(n.First)/20, time.Hour)
}

// canRecognizeStartup reports whether a node's startup would be recognized in its log. That is not so for routers and
// clients.
func (n *Node) canRecognizeStartup() bool {
	kind := n.Kind()
	return kind == diagnosis.Controller || kind == diagnosis.UnknownKind
}

// hasHole reports whether the node's log has a hole between from and to.
func (n *Node) hasHole(from, to time.Time) bool {
	return slices.ContainsFunc(n.Gaps, func(g Gap) bool {
		return g.Kind == GapHole && g.From.Before(to) && g.To.After(from)
	})
}

// gapsFromUnloggedExits finds processes that only appear to have been killed because the lines before the next startup
// are missing. It changes their exit kind to ExitInGap.
func (hist *History) gapsFromUnloggedExits(n *Node) []Gap {
	var out []Gap
	examined := 0
	for i := range n.Lifetimes[1:] {
		prev, next := n.Lifetimes[i], n.Lifetimes[i+1]
		if prev.Exit != ExitSilent || prev.Start == nil {
			continue
		}
		examined++
		if examined > maxGaps {
			break
		}
		if p := hist.peerViewOfExit(n, i); p.showsTruncation() || p.neverLostContact() && next.openedStorage(n) {
			prev.Exit = ExitInGap
			out = append(out, Gap{
				Kind:           GapHole,
				node:           n,
				From:           prev.To,
				To:             next.From,
				missingEntries: p.missedEntries,
				peerEvidence:   p.lostContact,
			})
		}
	}
	return out
}

// mergeGaps sorts holes by time and merges those that touch or overlap.
func mergeGaps(gs []Gap) []Gap {
	slices.SortStableFunc(gs, func(a, b Gap) int { return a.From.Compare(b.From) })
	var out []Gap
	for _, g := range gs {
		if k := len(out) - 1; k >= 0 && !g.From.After(out[k].To) {
			out[k].To = event.Later(out[k].To, g.To)
			out[k].missingEntries = max(out[k].missingEntries, g.missingEntries)
			out[k].peerEvidence = cmp.Or(out[k].peerEvidence, g.peerEvidence)
			out[k].ownEvidence = cmp.Or(out[k].ownEvidence, g.ownEvidence)
			continue
		}
		out = append(out, g)
	}
	return out
}

// gapsFromSkippedEntries finds places where one process skips Raft entries that another node applied, unless it
// installed a snapshot instead.
func (hist *History) gapsFromSkippedEntries(n *Node) []Gap {
	if len(hist.Nodes) < 2 {
		return nil
	}
	own := map[uint64]bool{}
	for _, a := range n.applied() {
		own[a.index] = true
	}
	var out []Gap
	for _, o := range n.witnesses {
		if len(own) == 0 || hist.InDifferentClusters(o, n) {
			continue
		}
		theirs := o.sortedEntries()
		for _, st := range n.streams {
			var scattered Gap // accumulates losses that are too small to count individually
			for i := 1; i < len(st.applied); i++ {
				a, b := st.applied[i-1], st.applied[i]
				from, to := a.at().Add(-n.Offset), b.at().Add(-n.Offset)
				if b.index <= a.index+1 || len(out) >= maxGaps {
					continue
				}
				var lost []appliedEntry
				first := sort.Search(len(theirs), func(k int) bool { return theirs[k].index > a.index })
				for k := first; k < len(theirs) && theirs[k].index < b.index; k++ {
					if !own[theirs[k].index] {
						lost = append(lost, theirs[k])
					}
				}
				if len(lost) == 0 || n.LifetimeAt(from) != n.LifetimeAt(to) ||
					n.loggedEffectBetween(from, to, effect.SnapshotReceived, effect.Blank, effect.Started) {
					continue
				}
				if len(lost) < minMissingEntries {
					if scattered.missingEntries == 0 {
						scattered = Gap{Kind: GapHole, node: n, From: n.First, To: n.Last}
					}
					scattered.missingEntries += len(lost)
					continue
				}
				g := Gap{Kind: GapHole, node: n, From: from, To: to, missingEntries: len(lost)}
				g.narrow(lost[0].at().Add(-o.Offset), lost[len(lost)-1].at().Add(-o.Offset))
				out = append(out, g)
			}
			if scattered.missingEntries >= minScatteredEntries { // a logger that drops these lines drops others too
				out = append(out, scattered)
			}
		}
	}
	return out
}

// narrow shrinks the gap to the node's nearest lines around the period from first to last, which is known to be
// missing.
func (g *Gap) narrow(first, last time.Time) {
	for _, m := range g.node.Matches {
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
func (hist *History) gapsFromUnloggedRestarts(n *Node) []Gap {
	var out []Gap
	for _, o := range hist.nodesMentioning(n) {
		if o.ID == n.ID || !clocksComparable(o, n) {
			continue
		}
		for _, d := range hist.Outages(o) {
			looksLikeRestart := d.peer == n && d.refused != 0 && d.recovery != nil
			if !looksLikeRestart || !n.RanThroughout(d.From.Add(-2*time.Second), d.To.Add(2*time.Second)) {
				continue
			}
			before, after := n.silenceBounds(d.From, d.To)
			if !before.IsZero() && !after.IsZero() {
				out = append(out, Gap{Kind: GapHole, node: n, From: before, To: after, peerEvidence: d.evidence[0]})
			}
		}
	}
	return out
}

// gapsFromUnloggedConnections finds connections to n that a peer logged while n's log is silent. Normally both ends log
// them.
func (hist *History) gapsFromUnloggedConnections(n *Node) []Gap {
	if !n.hasInfoLines() {
		return nil
	}
	var out []Gap
	for _, m := range hist.MentionsOf(n) {
		if m.Effect != effect.PeerConnected || len(out) >= maxGaps {
			continue
		}
		reachedNode := hist.FindNode(m.Capture("peer"), "") == n && m.Capture("address") == n.Address
		if !reachedNode || !clocksComparable(hist.Node(m.Node), n) || hist.hasConcurrentDuplicate(n) {
			continue
		}
		from, to := m.At.Add(-2*time.Second), m.At.Add(2*time.Second)
		if before, after := n.silenceBounds(from, to); n.RanThroughout(from, to) && !before.IsZero() &&
			!after.IsZero() {
			out = append(out, Gap{Kind: GapHole, node: n, From: before, To: after, peerEvidence: m})
		}
	}
	return out
}

// gapsFromUnloggedTransitions finds lines that imply an earlier line that is missing: the node leaves read-only mode
// without having entered it, or has changed version without a restart.
func (n *Node) gapsFromUnloggedTransitions() []Gap {
	var transitions []*event.Match
	for _, m := range n.Significant {
		if m.Effect == effect.ReadOnly || m.Effect == effect.ReadWrite {
			transitions = append(transitions, m)
		}
	}
	var out []Gap
	for _, r := range n.Lifetimes {
		readOnly := r.Start == nil // the state before the log starts is unknown
		from := r.From
		for _, m := range transitions {
			if m.At.Before(r.From) || m.At.After(r.To) {
				continue
			}
			switch {
			case m.Effect == effect.ReadOnly:
				if v := m.Capture("version"); v != "" && v == r.Version && len(out) < maxGaps {
					why := "the node reported a version mismatch with " + v + ", the version it last logged for itself"
					out = append(out, Gap{Kind: GapHole, node: n, From: from, To: m.At, ownEvidence: why})
				}
			case m.Effect == effect.ReadWrite && !readOnly && len(out) < maxGaps:
				const why = "the node left read-only mode, but no line shows it entering that mode"
				out = append(out, Gap{Kind: GapHole, node: n, From: from, To: m.At, ownEvidence: why})
			}
			readOnly = m.Effect == effect.ReadOnly
			from = m.At
		}
	}
	return out
}

// hasInfoLines reports whether the node's log has lines at info level, at which connections are logged.
func (n *Node) hasInfoLines() bool {
	return slices.ContainsFunc(n.Matches, func(m *event.Match) bool { return m.Level == event.LevelInfo })
}

// isTruncated reports whether the node's log ends before its process did, so that the exit is unknown.
func (n *Node) isTruncated() bool {
	return slices.ContainsFunc(n.Gaps, func(g Gap) bool {
		return g.Kind == GapStart || g.Kind == GapEarly && g.missingEntries >= minMissingEntries
	})
}

// clocksComparable reports whether the clocks of two distinct nodes are aligned well enough to compare their
// timestamps.
func clocksComparable(a, b *Node) bool {
	aligned := func(n *Node) bool { return n.Pairs > 0 && n.clockJump == 0 }
	return a != b && aligned(a) && aligned(b)
}

// silenceBounds returns the times of the node's last line before from and its first line after to. Both are zero if it
// has lines in between.
func (n *Node) silenceBounds(from, to time.Time) (before, after time.Time) {
	if n.lineTimes == nil {
		for _, m := range n.Matches {
			n.lineTimes = append(n.lineTimes, m.At)
		}
		for when := range n.applied() {
			n.lineTimes = append(n.lineTimes, when)
		}
		slices.SortFunc(n.lineTimes, time.Time.Compare)
	}
	i := sort.Search(len(n.lineTimes), func(i int) bool { return n.lineTimes[i].After(from) })
	if i > 0 {
		before = n.lineTimes[i-1]
	}
	if i < len(n.lineTimes) {
		after = n.lineTimes[i]
		if after.Before(to) {
			return time.Time{}, time.Time{}
		}
	}
	return before, after
}

// sortedEntries returns the entries that the node applied, sorted by index and without duplicates.
func (n *Node) sortedEntries() []appliedEntry {
	if n.sorted != nil {
		return n.sorted
	}
	all := []appliedEntry{}
	for _, st := range n.streams {
		all = append(all, st.applied...)
	}
	byIndex := func(a, b appliedEntry) int { return cmp.Compare(a.index, b.index) }
	if !slices.IsSortedFunc(all, byIndex) { // usually due to duplicates, so removing them avoids the sort
		seen := make(map[uint64]bool, len(all))
		once := all[:0]
		for _, a := range all {
			if !seen[a.index] {
				seen[a.index] = true
				once = append(once, a)
			}
		}
		all = once
		if !slices.IsSortedFunc(all, byIndex) {
			slices.SortFunc(all, byIndex)
		}
	}
	n.sorted = slices.CompactFunc(all, func(a, b appliedEntry) bool { return a.index == b.index })
	return n.sorted
}

// loggedEffectBetween reports whether the node logged any of the effects between from and to.
func (n *Node) loggedEffectBetween(from, to time.Time, effects ...effect.Effect) bool {
	return slices.ContainsFunc(n.Significant, func(m *event.Match) bool {
		return !m.At.Before(from) && !m.At.After(to) && slices.Contains(effects, m.Effect)
	})
}
