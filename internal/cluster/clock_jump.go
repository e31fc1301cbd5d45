package cluster

import (
	"fmt"
	"sort"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// In a node's own log, a forward clock jump looks like a silence. Raft entries that another node also applied
// distinguish the two. After a silence, the entries are on time again or arrive in a burst; after a jump, they stay
// late. Likewise, they stay early after a backward jump, but not when two logs were concatenated.
//
//	ctrl1   5    6    7         8    9    10
//	ctrl2   5    6    7    ┊         ┊         8    9    10
const (
	aheadEach = 4               // entries needed on each side of a jump
	aheadFrom = 2 * time.Second // time that the entries before a jump must span, to rule out a catch-up burst
	aheadLong = 5 * time.Second // time that the entries after a jump must span, to show that it persists
	aheadFit  = time.Second     // how closely the entries' offsets must agree
	aheadLook = 800             // entries sampled per stream
)

// forwardJumpLimits reports the nodes whose timestamps jump forward without a restart.
func (s *Story) setAhead() []diagnosis.Unassessed {
	var out []diagnosis.Unassessed
	for _, n := range s.Nodes {
		if n.ahead > 0 {
			reason := fmt.Sprintf("timestamps in the log from %s jump %s ahead of the other nodes at line %d without "+
				"a restart, so the order of nearby events is uncertain. A clock was probably changed",
				n.Name, spell(n.ahead), n.jumped)
			out = append(out, diagnosis.Unassessed{ID: limitAhead, Reason: reason, Need: clockHistoryRequest(n)})
		}
	}
	return out
}

// detectClockJumps records, for each node, whether its clock jumped relative to the other nodes.
func (s *Story) jumps() {
	if len(s.Nodes) < 2 {
		return // nothing to compare with, so avoid sorting the entries
	}
	theirs := map[*Node][]apply{}
	for _, n := range s.Nodes {
		if all := n.entries(); len(all) >= 2*aheadEach {
			theirs[n] = all
		}
	}
	if len(theirs) < 2 {
		return
	}
	for _, n := range s.Nodes {
		n.ahead, n.jumped, n.leapt = s.jump(n, theirs)
	}
}

// findClockJump returns how far n's clock jumped (negative for backward), the line number of the jump, and the last
// match before it. It returns 0 if there is no jump or if another node's entries contradict it.
func (s *Story) jump(n *Node, theirs map[*Node][]apply) (by time.Duration, line int, before *event.Match) {
	for _, st := range n.streams {
		var all []shared
		for _, o := range n.beside {
			if o.ID != n.ID && !s.strangers(o, n) {
				all = append(all, st.with(theirs[o]))
			}
		}
		for _, sh := range all {
			by, line = sh.jump(st)
			for _, other := range all {
				if by != 0 && other.steady(line) {
					by = 0
				}
			}
			if by != 0 {
				return by, line, st.before(line)
			}
		}
	}
	return 0, 0, nil
}

// matchBeforeLine returns the stream's last match before a line number, or nil.
func (st *stream) before(line int) (last *event.Match) {
	for _, m := range st.matches {
		if m.Line < line {
			last = m
		}
	}
	return last
}

// sharedEntries holds the Raft entries that both a stream and another node applied, with their line numbers in the
// stream.
type shared struct {
	pairs []pair
	lines []int
}

func (st *stream) with(theirs []apply) shared {
	step := 1 + len(st.applied)/aheadLook
	most := (len(st.applied) + step - 1) / step
	if len(theirs) == 0 || most == 0 {
		return shared{}
	}
	sh := shared{make([]pair, 0, most), make([]int, 0, most)}
	for i := 0; i < len(st.applied); i += step {
		e := st.applied[i]
		k := sort.Search(len(theirs), func(k int) bool { return theirs[k].index >= e.index })
		if k < len(theirs) && theirs[k].index == e.index && theirs[k].kind == e.kind && !e.at().IsZero() && !theirs[k].at().IsZero() {
			sh.pairs, sh.lines = append(sh.pairs, pair{e.at(), e.at().Sub(theirs[k].at())}), append(sh.lines, e.line)
		}
	}
	return sh
}

// firstJump returns the size and line number of the first clock jump in either direction, or 0.
func (sh shared) jump(st *stream) (time.Duration, int) {
	ps := sh.pairs
	for i := 1; i < len(ps); i++ {
		by := ps[i].diff - ps[i-1].diff
		if by.Abs() < leastBack || !agree(ps, i-1, -1, aheadFrom) || !agree(ps, i, 1, aheadLong) || summer(ps[i-1].at, ps[i].at, by) {
			continue
		}
		if by > 0 && st.silent(ps[i-1].at, ps[i].at, by-aheadFit) || by < 0 && st.goesBack(sh.lines[i-1], sh.lines[i]) != nil {
			return by, sh.lines[i]
		}
	}
	return 0, 0
}

// isDSTChange reports whether a jump may be a daylight saving change in a log with local time: one hour, on the hour.
func summer(before, after time.Time, by time.Duration) bool {
	return (by.Abs()-time.Hour).Abs() <= 2*aheadFit && !after.Add(-by).Truncate(time.Hour).Equal(before.Truncate(time.Hour))
}

// steadyAt reports whether the entries around a line show that the clock did not jump there.
func (sh shared) steady(line int) bool {
	i := sort.SearchInts(sh.lines, line)
	if i == 0 || i == len(sh.pairs) {
		return false
	}
	by := sh.pairs[i].diff - sh.pairs[i-1].diff
	return by.Abs() < leastBack && agree(sh.pairs, i-1, -1, aheadFrom) && agree(sh.pairs, i, 1, aheadLong)
}

// offsetHolds reports whether the pairs starting at index from, in the direction of step, keep the same offset for at
// least spread.
func agree(ps []pair, from, step int, spread time.Duration) bool {
	far := 0
	for i := from; i >= 0 && i < len(ps) && (ps[i].diff-ps[from].diff).Abs() <= aheadFit; i += step {
		far++
		if long := ps[i].at.Sub(ps[from].at).Abs(); far >= aheadEach && long >= spread+aheadFit {
			return true
		}
	}
	return false
}

// silentFor reports whether the stream has a silence of at least the given length between from and to, and no restart.
func (st *stream) silent(from, to time.Time, long time.Duration) bool {
	last, found := from, false
	for _, m := range st.matches {
		if !m.Time.After(from) || !m.Time.Before(to) {
			continue
		}
		if starts(m.Effect) {
			return false
		}
		found, last = found || m.Time.Sub(last) >= long, m.Time
	}
	return found || to.Sub(last) >= long
}
