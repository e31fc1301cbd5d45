package clock

import (
	"cmp"
	"math"
	"slices"
	"sort"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/intake"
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

// A Jump is a change of a clock while its process ran.
type Jump struct {
	By     time.Duration // negative for backward, 0 for no jump
	Line   int
	Before *event.Match // the last match before it
}

// DetectJumps records, for each node, whether its clock jumped relative to the other nodes, and when it differed.
func DetectJumps(logs []*Log, witnesses Witnesses) {
	if len(logs) < 2 {
		return // nothing to compare with, so avoid sorting the entries
	}

	theirs := map[*Log][]intake.Entry{}
	for _, log := range logs {
		if all := log.SortedEntries(); len(all) >= MinPairs {
			theirs[log] = all
		}
	}
	if len(theirs) < 2 {
		return
	}

	for _, log := range logs {
		log.Jump = log.findClockJump(witnesses[log], theirs)
		log.Skew = log.findSkew(witnesses[log], theirs)
	}
}

// findClockJump returns the first jump of the clock that no witness contradicts, or the zero Jump. theirs holds the
// sorted entries of each witness.
func (log *Log) findClockJump(witnesses []*Log, theirs map[*Log][]intake.Entry) Jump {
	for _, pieces := range log.StreamsByLog() {
		st, starts := concatenate(pieces)
		var all []sharedEntries
		for _, o := range witnesses {
			all = append(all, pairEntries(st, theirs[o]))
		}

		for _, sh := range all {
			by, line := sh.firstJump(st)
			if by != 0 && !mayBeSlowDisk(by) {
				i := max(0, sort.SearchInts(starts, line)-1)
				line -= starts[i]
				before := cmp.Or(matchBeforeLine(pieces[i], line), matchBeforeLine(pieces[max(i-1, 0)], math.MaxInt))
				return Jump{by, line, before}
			}
		}
	}
	return Jump{}
}

// concatenate returns the entries, times and effects of some streams as one, and the number that it adds to the line
// numbers of each.
func concatenate(pieces []*intake.Stream) (whole *intake.Stream, starts []int) {
	if len(pieces) == 1 || !slices.ContainsFunc(pieces, func(st *intake.Stream) bool { return len(st.Applied) > 0 }) {
		return pieces[0], []int{0}
	}

	whole = &intake.Stream{}
	end := 0
	for _, st := range pieces {
		start := end
		starts = append(starts, start)

		for _, a := range st.Applied {
			a.Line += start
			whole.Applied = append(whole.Applied, a)
			end = max(end, a.Line)
		}
		for _, m := range st.Matches {
			whole.Matches = append(whole.Matches,
				&event.Match{Line: m.Line + start, LoggedAt: m.LoggedAt, Effect: m.Effect})
			end = max(end, m.Line+start)
		}
	}
	return whole, starts
}

// matchBeforeLine returns the stream's last match before a line number, or nil.
func matchBeforeLine(st *intake.Stream, line int) (last *event.Match) {
	for _, m := range st.Matches {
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

func pairEntries(st *intake.Stream, theirs []intake.Entry) sharedEntries {
	step := 1 + len(st.Applied)/jumpSampleSize
	size := (len(st.Applied) + step - 1) / step
	if len(theirs) == 0 || size == 0 {
		return sharedEntries{}
	}

	sh := sharedEntries{make([]eventPair, 0, size), make([]int, 0, size)}
	for i := 0; i < len(st.Applied); i += step {
		e := st.Applied[i]
		k := sort.Search(len(theirs), func(k int) bool { return theirs[k].Index >= e.Index })
		bothApplied := k < len(theirs) && theirs[k].Index == e.Index && theirs[k].Kind == e.Kind
		if bothApplied && !e.At().IsZero() && !theirs[k].At().IsZero() {
			sh.pairs = append(sh.pairs, eventPair{e.At(), e.At().Sub(theirs[k].At())})
			sh.lines = append(sh.lines, e.Line)
		}
	}
	return sh
}

// firstJump returns the size and line number of the first clock jump in either direction, or 0.
func (sh sharedEntries) firstJump(st *intake.Stream) (time.Duration, int) {
	pairs := sh.pairs
	for i := 1; i < len(pairs); i++ {
		by := pairs[i].diff - pairs[i-1].diff
		isLastingJump := by.Abs() >= minClockJump &&
			offsetHolds(pairs, i-1, -1, jumpMinSpanBefore) && offsetHolds(pairs, i, 1, jumpMinSpanAfter)
		if !isLastingJump || isDSTChange(pairs[i-1].at, pairs[i].at, by) {
			continue
		}

		jumpedForward := by > 0 && silentFor(st, pairs[i-1].at, pairs[i].at, by-jumpTolerance)
		jumpedBack := by < 0 && jumpsBackward(st, sh.lines[i-1], sh.lines[i])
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
func silentFor(st *intake.Stream, from, to time.Time, length time.Duration) bool {
	last := from
	found := false
	for _, m := range st.Matches {
		if !m.LoggedAt.After(from) || !m.LoggedAt.Before(to) {
			continue
		}
		if effect.IsStartup(m.Effect) {
			return false
		}

		found = found || m.LoggedAt.Sub(last) >= length
		last = m.LoggedAt
	}
	return found || to.Sub(last) >= length
}

// minClockJump is the smallest clock change that is reported. After a stall, lines can be out of order by half a
// second.
const minClockJump = 5 * time.Second

// maxStartupMatches is how many matched lines after a backward time jump are searched for a startup message.
const maxStartupMatches = 8

// FindBackwardJump returns the matches before and after the node's first backward jump in time, or nil.
func (log *Log) FindBackwardJump() (before, after *event.Match) {
	for _, st := range log.Streams {
		if before, after := findBackwardJump(st, 0, math.MaxInt); after != nil {
			return before, after
		}
	}
	return nil, nil
}

// findBackwardJump returns the matches around the first backward jump in time between two line numbers, or nil.
func findBackwardJump(st *intake.Stream, from, to int) (before, after *event.Match) {
	for i := 1; i < len(st.Matches); i++ {
		a, b := st.Matches[i-1], st.Matches[i]
		jumpsBack := !a.LoggedAt.IsZero() && !b.LoggedAt.IsZero() && a.LoggedAt.Sub(b.LoggedAt) >= minClockJump
		if !jumpsBack || b.Line <= from || a.Line >= to {
			continue
		}
		if b.Line < a.Line { // a crash dump is added after the lines that interrupt it
			continue
		}
		if b.Capture(capture.LastStatus) != "" { // it is appended to the log, but has the time of the last exit
			continue
		}

		restarted := false
		for _, m := range st.Matches[i:min(len(st.Matches), i+maxStartupMatches)] {
			isStartup := m.Effect == effect.Starting || m.Effect == effect.Started || m.Effect == effect.StartFailed
			restarted = restarted || isStartup
		}
		if !restarted {
			return a, b
		}
	}
	return nil, nil
}

// jumpsBackward reports whether time goes backward between two line numbers.
func jumpsBackward(st *intake.Stream, from, to int) bool {
	_, after := findBackwardJump(st, from, to)
	return after != nil
}
