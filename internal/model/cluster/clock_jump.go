package cluster

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"sort"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

// In a node's own log, a forward clock jump looks like a silence. Raft entries that another node also applied
// distinguish the two. After a silence, the entries are on time again or arrive in a burst; after a jump, they stay
// late. Likewise, they stay early after a backward jump, but not when two logs were concatenated.
//
//	ctrl1   5    6    7         8    9    10
//	ctrl2   5    6    7    ┊         ┊         8    9    10
const (
	jumpMinEntries    = 4               // entries needed on each side of a jump
	jumpMinSpanBefore = 2 * time.Second // time that the entries before a jump must span, to rule out a catch-up burst
	jumpMinSpanAfter  = 5 * time.Second // time that the entries after a jump must span, to show that it persists
	jumpTolerance     = time.Second     // how closely the entries' offsets must agree
	jumpSampleSize    = 800             // entries sampled per stream
)

// forwardClockJumpCaveats reports the nodes whose timestamps jump forward without a restart.
func (hist *History) forwardClockJumpCaveats() []diagnosis.Unassessed {
	var out []diagnosis.Unassessed
	for _, n := range hist.Nodes {
		if n.clockJump > 0 {
			reason := fmt.Sprintf("timestamps in the log from %s jump %s ahead of the other nodes at line %d without "+
				"a restart, so the order of nearby events is uncertain. A clock was probably changed",
				n.Name, FormatParsableDuration(n.clockJump), n.jumpLine)
			out = append(out, diagnosis.Unassessed{ID: limitForwardJump, Reason: reason,
				Need: describeNeededClockLogs(n)})
		}
	}
	return out
}

// detectClockJumps records, for each node, whether its clock jumped relative to the other nodes.
func (hist *History) detectClockJumps() {
	if len(hist.Nodes) < 2 {
		return // nothing to compare with, so avoid sorting the entries
	}
	theirs := map[*Node][]appliedEntry{}
	for _, n := range hist.Nodes {
		if all := n.sortedEntries(); len(all) >= 2*jumpMinEntries {
			theirs[n] = all
		}
	}
	if len(theirs) < 2 {
		return
	}
	for _, n := range hist.Nodes {
		n.clockJump, n.jumpLine, n.beforeJump = hist.findClockJump(n, theirs)
	}
}

// findClockJump returns how far n's clock jumped (negative for backward), the line number of the jump, and the last
// match before it. It returns 0 if there is no jump or if another node's entries contradict it.
func (hist *History) findClockJump(
	n *Node, theirs map[*Node][]appliedEntry,
) (by time.Duration, line int, before *event.Match) {
	for _, pieces := range n.streamsByLog() {
		st, starts := concatenate(pieces)
		var all []sharedEntries
		for _, o := range n.witnesses {
			if o.ID != n.ID && !hist.InDifferentClusters(o, n) {
				all = append(all, st.pairEntries(theirs[o]))
			}
		}
		for _, sh := range all {
			by, line = sh.firstJump(st)
			for _, other := range all {
				if by != 0 && other.steadyAt(line) {
					by = 0
				}
			}
			if by != 0 {
				i := max(0, sort.SearchInts(starts, line)-1)
				line -= starts[i]
				return by, line, cmp.Or(pieces[i].matchBeforeLine(line),
					pieces[max(i-1, 0)].matchBeforeLine(math.MaxInt))
			}
		}
	}
	return 0, 0, nil
}

// streamsByLog groups the node's consecutive streams of one log.
func (n *Node) streamsByLog() [][]*stream {
	var logs [][]*stream
	for i, st := range n.streams {
		if i == 0 || n.streams[i-1].log() != st.log() {
			logs = append(logs, nil)
		}
		logs[len(logs)-1] = append(logs[len(logs)-1], st)
	}
	return logs
}

// concatenate returns the entries, times and effects of some streams as one, and the number that it adds to the line
// numbers of each.
func concatenate(pieces []*stream) (whole *stream, starts []int) {
	if len(pieces) == 1 || !slices.ContainsFunc(pieces, func(st *stream) bool { return len(st.applied) > 0 }) {
		return pieces[0], []int{0}
	}
	whole = &stream{}
	end := 0
	for _, st := range pieces {
		start := end
		starts = append(starts, start)
		for _, a := range st.applied {
			a.line += start
			whole.applied = append(whole.applied, a)
			end = max(end, a.line)
		}
		for _, m := range st.matches {
			whole.matches = append(whole.matches, &event.Match{Line: m.Line + start, Time: m.Time, Effect: m.Effect})
			end = max(end, m.Line+start)
		}
	}
	return whole, starts
}

// matchBeforeLine returns the stream's last match before a line number, or nil.
func (st *stream) matchBeforeLine(line int) (last *event.Match) {
	for _, m := range st.matches {
		if m.Line < line {
			last = m
		}
	}
	return last
}

// sharedEntries holds the Raft entries that both a stream and another node applied, with their line numbers in the
// stream.
type sharedEntries struct {
	pairs []eventPair
	lines []int
}

func (st *stream) pairEntries(theirs []appliedEntry) sharedEntries {
	step := 1 + len(st.applied)/jumpSampleSize
	size := (len(st.applied) + step - 1) / step
	if len(theirs) == 0 || size == 0 {
		return sharedEntries{}
	}
	sh := sharedEntries{make([]eventPair, 0, size), make([]int, 0, size)}
	for i := 0; i < len(st.applied); i += step {
		e := st.applied[i]
		k := sort.Search(len(theirs), func(k int) bool { return theirs[k].index >= e.index })
		bothApplied := k < len(theirs) && theirs[k].index == e.index && theirs[k].kind == e.kind
		if bothApplied && !e.at().IsZero() && !theirs[k].at().IsZero() {
			sh.pairs = append(sh.pairs, eventPair{e.at(), e.at().Sub(theirs[k].at())})
			sh.lines = append(sh.lines, e.line)
		}
	}
	return sh
}

// firstJump returns the size and line number of the first clock jump in either direction, or 0.
func (sh sharedEntries) firstJump(st *stream) (time.Duration, int) {
	ps := sh.pairs
	for i := 1; i < len(ps); i++ {
		by := ps[i].diff - ps[i-1].diff
		isLastingJump := by.Abs() >= minClockJump &&
			offsetHolds(ps, i-1, -1, jumpMinSpanBefore) && offsetHolds(ps, i, 1, jumpMinSpanAfter)
		if !isLastingJump || isDSTChange(ps[i-1].at, ps[i].at, by) {
			continue
		}
		jumpedForward := by > 0 && st.silentFor(ps[i-1].at, ps[i].at, by-jumpTolerance)
		jumpedBack := by < 0 && st.jumpsBackward(sh.lines[i-1], sh.lines[i])
		if jumpedForward || jumpedBack {
			return by, sh.lines[i]
		}
	}
	return 0, 0
}

// isDSTChange reports whether a jump may be a daylight saving change in a log with local time: one hour, on the hour.
func isDSTChange(before, after time.Time, by time.Duration) bool {
	return (by.Abs()-time.Hour).Abs() <= 2*jumpTolerance &&
		!after.Add(-by).Truncate(time.Hour).Equal(before.Truncate(time.Hour))
}

// steadyAt reports whether the entries around a line show that the clock did not jump there.
func (sh sharedEntries) steadyAt(line int) bool {
	i := sort.SearchInts(sh.lines, line)
	if i == 0 || i == len(sh.pairs) {
		return false
	}
	by := sh.pairs[i].diff - sh.pairs[i-1].diff
	return by.Abs() < minClockJump && offsetHolds(sh.pairs, i-1, -1, jumpMinSpanBefore) &&
		offsetHolds(sh.pairs, i, 1, jumpMinSpanAfter)
}

// offsetHolds reports whether the clock offset in ps stays within jumpTolerance of that at index from for at least
// jumpMinEntries pairs and for longer than spread. step is 1 to scan forward and -1 to scan backward.
func offsetHolds(ps []eventPair, from, step int, spread time.Duration) bool {
	count := 0
	for i := from; i >= 0 && i < len(ps) && (ps[i].diff-ps[from].diff).Abs() <= jumpTolerance; i += step {
		count++
		if elapsed := ps[i].at.Sub(ps[from].at).Abs(); count >= jumpMinEntries && elapsed >= spread+jumpTolerance {
			return true
		}
	}
	return false
}

// silentFor reports whether the stream has a silence of at least the given length between from and to, and no restart.
func (st *stream) silentFor(from, to time.Time, length time.Duration) bool {
	last := from
	found := false
	for _, m := range st.matches {
		if !m.Time.After(from) || !m.Time.Before(to) {
			continue
		}
		if effect.IsStartup(m.Effect) {
			return false
		}
		found = found || m.Time.Sub(last) >= length
		last = m.Time
	}
	return found || to.Sub(last) >= length
}
