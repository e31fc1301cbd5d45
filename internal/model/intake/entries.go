package intake

import (
	"maps"
	"math/bits"
	"slices"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

// Entry records that a node applied a Raft log entry. There is one for every write to the data model, so it is
// small and has no pointers for the garbage collector to scan.
type Entry struct {
	Index uint64
	Line  int
	sec   int64 // Unix time
	nsec  int32
	Kind  int32 // command type ID; see Logs.Commands

	// Omitted counts the entries that the node applied between the previous Entry of its stream and this one.
	Omitted    uint32
	IsEstimate bool // see Stream.EntriesAt
	follows    boundary
}

// At returns when the entry was applied by the node's own clock, or the zero time if that is unknown.
func (a Entry) At() time.Time { return time.Unix(a.sec, int64(a.nsec)).UTC() }

// A boundary is what happened between two consecutive entries. The history asks for the last entry before such a thing
// and the first after it, so thinning keeps those at the highest boundaries. Saved states have these values.
type boundary uint8

const (
	noBoundary  boundary = iota
	stateChange          // a line with an effect, such as an election or a failed entry
	indexGap             // Raft's own entries are not logged, and lines may be missing
	restart              // a start, or an index that did not grow
)

func boundaryOf(m *event.Match) boundary {
	switch {
	case effect.IsStartup(m.Effect):
		return restart
	case m.Effect == "" || m.Effect == effect.ConnectionBroke: // any client can break a connection
		return noBoundary
	}
	return stateChange
}

// The quotas for thinning the entries of one stream. About six times a quota remain, of thinAbove times as many.
const (
	batchQuota = 2048
	liveQuota  = 512
	savedQuota = 128
	thinAbove  = 10
)

// entryState is what a stream remembers from one entry to the next.
type entryState struct {
	numEntries     int
	next           boundary      // since the last entry
	longestSilence time.Duration // before any entry
	resumed        *event.Match  // the last entry after a silence, until a later line shows whether it matters
}

// addApplied appends an applied entry.
func (s *Stream) addApplied(a Entry, at time.Time) {
	a.sec, a.nsec = at.Unix(), int32(at.Nanosecond())
	a.follows = max(a.follows, s.next)
	if n := len(s.Applied); n > 0 && a.Omitted == 0 {
		if previous := s.Applied[n-1].Index; a.Index <= previous {
			a.follows = restart
		} else if a.Index > previous+1 {
			a.follows = max(a.follows, indexGap)
		}
	}

	if n := len(s.Applied); n == cap(s.Applied) {
		s.Applied = slices.Grow(s.Applied, max(16, n))
	}
	s.Applied = append(s.Applied, a)
	s.numEntries += 1 + int(a.Omitted)
	s.next = noBoundary
}

// recordsSilence reports whether the line m of an entry belongs in the record, for the silence before it. Steady writes
// would crowd other lines out, so a long log records only its longest silences. Any other may turn out to be a freeze,
// and waits in s.resumed for the next line.
func (s *Stream) recordsSilence(m *event.Match) bool {
	const maxRecorded = 500
	if m.Silence == 0 {
		return false
	}

	isLongest := m.Silence > s.longestSilence+time.Second
	s.longestSilence = max(s.longestSilence, m.Silence)
	s.resumed = nil
	if s.numEntries <= maxRecorded || isLongest {
		return true
	}
	s.resumed = m.Clone("")
	return false
}

// thin bounds the entries that s keeps.
func (c *Collector) thin(s *Stream, quota int) {
	if len(s.Applied) > thinAbove*quota {
		s.Applied = c.thinned(s, quota)
	}
}

// thinned returns the entries of s that a decision may need, each with the number of those omitted before it: the first
// and the last, those that are held, those around boundaries and long pauses, and a sample.
func (c *Collector) thinned(s *Stream, quota int) []Entry {
	all := s.Applied
	keep := make([]bool, len(all))
	for _, i := range highest(len(all), quota, func(i int) int { return int(all[i].follows) }) {
		keep[max(0, i-1)], keep[i] = true, true
	}

	pause := func(i int) int {
		if i == 0 || all[i].Omitted > 0 {
			return 0
		}
		return bits.Len64(uint64(all[i].At().Sub(all[i-1].At()).Abs() / time.Minute))
	}
	for _, i := range highest(len(all), quota/2, pause) {
		keep[i-1], keep[i] = true, true
	}

	// All members keep the same round indexes, by which their clocks and their histories are compared.
	for _, i := range highest(len(all), quota, func(i int) int { return 1 + bits.TrailingZeros64(all[i].Index) }) {
		keep[i] = true
	}

	var kept []Entry
	var omitted uint32
	for i, a := range all {
		a.Omitted += omitted
		omitted = a.Omitted + 1
		isAtEnd := i < quota || i >= len(all)-quota
		if keep[i] || isAtEnd || c.Record.Holds(s.Key.Source, a.Line) {
			kept = append(kept, a)
			omitted = 0
		}
	}
	return kept
}

// highest returns up to n of the positions below length that have the highest positive weight. Later ones win a tie.
func highest(length, n int, weight func(int) int) (positions []int) {
	byWeight := map[int][]int{} // there are few weights, so this is faster than sorting the positions
	for i := length - 1; i >= 0; i-- {
		if w := weight(i); w > 0 {
			byWeight[w] = append(byWeight[w], i)
		}
	}

	for _, w := range slices.Backward(slices.Sorted(maps.Keys(byWeight))) {
		positions = append(positions, byWeight[w][:min(n-len(positions), len(byWeight[w]))]...)
	}
	return positions
}

// EntriesAt returns the entries of s that have one of some sorted indexes. Raft applies entries in order, so that
// includes the omitted ones. Such an entry has an estimated time, no command, and the line of the next that was kept.
// A range with a gap gives none, because the log may have lacked that very entry.
func (s *Stream) EntriesAt(indexes []uint64) (found []Entry) {
	for i, a := range s.Applied {
		end, isWanted := slices.BinarySearch(indexes, a.Index)
		if i > 0 && a.Omitted > 0 && s.Applied[i-1].Index+uint64(a.Omitted)+1 == a.Index {
			previous := s.Applied[i-1]
			start, _ := slices.BinarySearch(indexes, previous.Index+1)
			for _, index := range indexes[start:end] {
				share := float64(index-previous.Index) / float64(a.Index-previous.Index)
				sec := previous.sec + int64(share*float64(a.sec-previous.sec))
				found = append(found, Entry{Index: index, Line: a.Line, sec: sec, IsEstimate: true})
			}
		}
		if isWanted {
			found = append(found, a)
		}
	}
	return found
}

// OmitsEntriesBetween reports whether s may have omitted an entry between two times on its own clock.
func (s *Stream) OmitsEntriesBetween(from, to time.Time) bool {
	first, _ := slices.BinarySearchFunc(s.Applied, from.Add(1),
		func(a Entry, at time.Time) int { return a.At().Compare(at) })
	for i := max(1, first); i < len(s.Applied) && s.Applied[i-1].At().Before(to); i++ {
		if s.Applied[i].Omitted > 0 {
			return true
		}
	}
	return false
}
