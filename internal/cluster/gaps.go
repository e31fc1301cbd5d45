package cluster

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/event/effect"
)

// A gap is a period in which a node's log is, or may be, missing lines.
//
//	late   · · · · · ├──────────────────────┤  the log starts after the process did
//	hole   ├──────────┤ · · · ├─────────────┤  peers saw events that the log lacks
//	early  ├────────────────────┤ · · · · · ·  the log ends without a shutdown, while others continue
//	start  ├──────────────────┤s · · · · · ·   the log ends during startup
type gap struct {
	kind     gapKind
	node     *Node
	from, to time.Time    // on the common clock
	lost     int          // number of Raft entries that the log lacks; 0 if unknown
	more     int          // number of further holes merged into this one
	why      string       // evidence from the node's own log, or ""
	sign     *event.Match // a peer's line about the node that its log does not reflect, or nil
}

type gapKind string

const (
	gapLate  gapKind = "late"
	gapHole  gapKind = "hole"
	gapEarly gapKind = "early"
	gapStart gapKind = "start"
)

const (
	longSilence = 30 * time.Second // a log that starts or ends this far from the others may be truncated
	leastLost   = 3                // entries that must be missing; one or two may be in flight when a process exits
	leastStrewn = 5                // entries that must be missing if they are not consecutive
	mostGaps    = 100              // per node and detection method
)

// findGaps sets each node's gaps, in time order.
func (s *Story) completeness() {
	begin, end := s.Begin(), s.End()
	for _, n := range s.Nodes {
		if len(n.Runs) == 0 {
			continue
		}
		compares := !n.Last.IsZero() && dated(n.First) == dated(begin) && dated(n.Last) == dated(end)
		if compares && n.beginsLate() && s.startShows(n) && !n.Runs[0].begins && n.First.Sub(begin) > longSilence {
			n.gaps = append(n.gaps, gap{kind: gapLate, node: n, from: begin, to: n.First})
		}
		gs := append(s.skips(n), s.unseenRestarts(n)...)
		gs = append(append(append(gs, s.unseenMeetings(n)...), n.unseenTurns()...), s.unseenEnds(n)...)
		n.gaps = append(n.gaps, joined(gs)...)
		last := lastRun(n)
		if last.How != LogEnd {
			continue
		}
		p := s.parting(n, len(n.Runs)-1)
		g := gap{kind: gapEarly, node: n, from: n.Last, to: end, lost: p.missed, sign: p.lost}
		switch {
		case p.missed < leastLost && last.startsOnly(n):
			g.kind, g.lost = gapStart, 0
			n.gaps = append(n.gaps, g)
		case p.cut() || p.unbroken() && p.missed >= leastLost || compares && end.Sub(n.Last) > longSilence:
			n.gaps = append(n.gaps, g)
		}
	}
}

// logsStartup reports whether a node's startup would be recognized in its log. That is not so for routers and clients.
func (s *Story) startShows(n *Node) bool {
	kind := s.kind(n)
	return kind == diagnosis.Controller || kind == diagnosis.UnknownKind
}

// hasHole reports whether the node's log has a hole between from and to.
func (n *Node) holed(from, to time.Time) bool {
	for _, g := range n.gaps {
		if g.kind == gapHole && g.from.Before(to) && g.to.After(from) {
			return true
		}
	}
	return false
}

// gapsFromUnloggedExits finds processes that only appear to have been killed because the lines before the next startup
// are missing. It changes their exit kind to ExitInGap.
func (s *Story) unseenEnds(n *Node) []gap {
	var out []gap
	looked := 0
	for i := range n.Runs[1:] {
		was, is := n.Runs[i], n.Runs[i+1]
		if was.How != NoTrace || was.Start == nil {
			continue
		}
		if looked++; looked > mostGaps {
			break
		}
		if p := s.parting(n, i); p.cut() || p.unbroken() && is.took(n) {
			was.How = Unseen
			out = append(out, gap{kind: gapHole, node: n, from: was.To, to: is.From, lost: p.missed, sign: p.lost})
		}
	}
	return out
}

// mergeGaps sorts holes by time and merges those that touch or overlap.
func joined(gs []gap) []gap {
	slices.SortStableFunc(gs, func(a, b gap) int { return a.from.Compare(b.from) })
	var out []gap
	for _, g := range gs {
		if k := len(out) - 1; k >= 0 && !g.from.After(out[k].to) {
			out[k].to, out[k].lost = later(out[k].to, g.to), max(out[k].lost, g.lost)
			if out[k].sign == nil {
				out[k].sign = g.sign
			}
			if out[k].why == "" {
				out[k].why = g.why
			}
			continue
		}
		out = append(out, g)
	}
	return out
}

// gapsFromSkippedEntries finds places where one process skips Raft entries that another node applied, unless it
// installed a snapshot instead.
func (s *Story) skips(n *Node) []gap {
	if len(s.Nodes) < 2 {
		return nil
	}
	own := map[uint64]bool{}
	for _, st := range n.streams {
		for _, a := range st.applied {
			own[a.index] = true
		}
	}
	var out []gap
	for _, o := range n.beside {
		if len(own) == 0 || s.strangers(o, n) {
			continue
		}
		theirs := o.entries()
		for _, st := range n.streams {
			var strewn gap // accumulates losses that are too small to count individually
			for i := 1; i < len(st.applied); i++ {
				a, b := st.applied[i-1], st.applied[i]
				from, to := a.at().Add(-n.Offset), b.at().Add(-n.Offset)
				if b.index <= a.index+1 || len(out) >= mostGaps {
					continue
				}
				var lost []apply
				for k := sort.Search(len(theirs), func(k int) bool { return theirs[k].index > a.index }); k < len(theirs) && theirs[k].index < b.index; k++ {
					if !own[theirs[k].index] {
						lost = append(lost, theirs[k])
					}
				}
				if len(lost) == 0 || n.runAt(from) != n.runAt(to) || n.has(from, to, effect.SnapshotReceived, effect.Blank, effect.Started) {
					continue
				}
				if len(lost) < leastLost {
					if strewn.lost == 0 {
						strewn = gap{kind: gapHole, node: n, from: n.First, to: n.Last}
					}
					strewn.lost += len(lost)
					continue
				}
				g := gap{kind: gapHole, node: n, from: from, to: to, lost: len(lost)}
				g.narrow(lost[0].at().Add(-o.Offset), lost[len(lost)-1].at().Add(-o.Offset))
				out = append(out, g)
			}
			if strewn.lost >= leastStrewn { // a logger that drops these lines drops others too
				out = append(out, strewn)
			}
		}
	}
	return out
}

// narrow shrinks the gap to the node's nearest lines around the period from first to last, which is known to be
// missing.
func (g *gap) narrow(first, last time.Time) {
	for _, m := range g.node.matches {
		if m.At.After(g.from) && m.At.Before(first) {
			g.from = m.At
		}
		if m.At.After(last) && m.At.Before(g.to) {
			g.to = m.At
		}
	}
}

// gapsFromUnloggedRestarts finds periods in which a peer got connection refused and later reconnected, while n's log
// shows no restart. If n logged anything in that period, it was running and the peer's address is wrong.
func (s *Story) unseenRestarts(n *Node) []gap {
	var out []gap
	for _, o := range s.speakers(n) {
		if o.ID == n.ID || !compared(o, n) {
			continue
		}
		for _, d := range s.outages(o) {
			if d.peer != n || d.refused == 0 || !n.up(d.from.Add(-2*time.Second), d.to.Add(2*time.Second)) || d.shut == nil {
				continue
			}
			before, after := n.around(d.from, d.to)
			if !before.IsZero() && !after.IsZero() {
				out = append(out, gap{kind: gapHole, node: n, from: before, to: after, sign: d.why[0]})
			}
		}
	}
	return out
}

// gapsFromUnloggedConnections finds connections to n that a peer logged while n's log is silent. Normally both ends log
// them.
func (s *Story) unseenMeetings(n *Node) []gap {
	if !n.informs() {
		return nil
	}
	var out []gap
	for _, m := range s.about(n) {
		if m.Effect != effect.PeerConnected || len(out) >= mostGaps || s.whose(m.Capture("peer"), "") != n || !compared(s.node(m.Node), n) || m.Capture("address") != n.Address || s.twin(n) {
			continue
		}
		from, to := m.At.Add(-2*time.Second), m.At.Add(2*time.Second)
		if before, after := n.around(from, to); n.up(from, to) && !before.IsZero() && !after.IsZero() {
			out = append(out, gap{kind: gapHole, node: n, from: before, to: after, sign: m})
		}
	}
	return out
}

// gapsFromUnloggedTransitions finds lines that imply an earlier line that is missing: the node leaves read-only mode
// without having entered it, or has changed version without a restart.
func (n *Node) unseenTurns() []gap {
	var turns []*event.Match
	for _, m := range n.telling {
		if m.Effect == effect.ReadOnly || m.Effect == effect.ReadWrite {
			turns = append(turns, m)
		}
	}
	var out []gap
	for _, r := range n.Runs {
		readOnly := r.Start == nil // the state before the log starts is unknown
		from := r.From
		for _, m := range turns {
			if m.At.Before(r.From) || m.At.After(r.To) {
				continue
			}
			switch {
			case m.Effect == effect.ReadOnly:
				if v := m.Capture("version"); v != "" && v == r.Version && len(out) < mostGaps {
					out = append(out, gap{kind: gapHole, node: n, from: from, to: m.At, why: "the node reported a version mismatch with " + v + ", the version it last logged for itself"})
				}
				readOnly, from = true, m.At
			case m.Effect == effect.ReadWrite && !readOnly && len(out) < mostGaps:
				out = append(out, gap{kind: gapHole, node: n, from: from, to: m.At, why: "the node left read-only mode, but no line shows it entering that mode"})
				readOnly, from = false, m.At
			case m.Effect == effect.ReadWrite:
				readOnly, from = false, m.At
			}
		}
	}
	return out
}

// hasInfoLines reports whether the node's log has lines at info level, at which connections are logged.
func (n *Node) informs() bool {
	for _, m := range n.matches {
		if m.Level == event.LevelInfo {
			return true
		}
	}
	return false
}

// isTruncated reports whether the node's log ends before its process did, so that the exit is unknown.
func (n *Node) cutShort() bool {
	for _, g := range n.gaps {
		if g.kind == gapStart || g.kind == gapEarly && g.lost >= leastLost {
			return true
		}
	}
	return false
}

// clocksComparable reports whether the clocks of two distinct nodes are aligned well enough to compare their
// timestamps.
func compared(a, b *Node) bool {
	return a != b && a.Pairs > 0 && b.Pairs > 0 && a.ahead == 0 && b.ahead == 0
}

// linesAround returns the times of the node's last line before from and its first line after to. Both are zero if it
// has lines in between.
func (n *Node) around(from, to time.Time) (before, after time.Time) {
	see := func(at time.Time) bool {
		switch {
		case !at.After(from):
			before = later(before, at)
		case at.Before(to):
			return false
		case after.IsZero() || at.Before(after):
			after = at
		}
		return true
	}
	for _, m := range n.matches {
		if !see(m.At) {
			return time.Time{}, time.Time{}
		}
	}
	for _, st := range n.streams {
		for _, a := range st.applied {
			if !see(a.at().Add(-n.Offset)) {
				return time.Time{}, time.Time{}
			}
		}
	}
	return before, after
}

// sortedEntries returns the entries that the node applied, sorted by index and without duplicates.
func (n *Node) entries() []apply {
	if n.risen != nil {
		return n.risen
	}
	all := []apply{}
	for _, st := range n.streams {
		all = append(all, st.applied...)
	}
	byIndex := func(a, b apply) int { return cmp.Compare(a.index, b.index) }
	if !slices.IsSortedFunc(all, byIndex) { // usually due to duplicates, so removing them avoids the sort
		seen, once := make(map[uint64]bool, len(all)), all[:0]
		for _, a := range all {
			if !seen[a.index] {
				seen[a.index] = true
				once = append(once, a)
			}
		}
		if all = once; !slices.IsSortedFunc(all, byIndex) {
			slices.SortFunc(all, byIndex)
		}
	}
	n.risen = slices.CompactFunc(all, func(a, b apply) bool { return a.index == b.index })
	return n.risen
}

// hasEffect reports whether the node logged any of the effects between from and to.
func (n *Node) has(from, to time.Time, effects ...effect.Effect) bool {
	for _, m := range n.telling {
		if !m.At.Before(from) && !m.At.After(to) && slices.Contains(effects, m.Effect) {
			return true
		}
	}
	return false
}
