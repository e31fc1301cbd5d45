package cluster

import (
	"slices"
	"time"

	"zlog/internal/event"
)

// Many logs are in local time without saying so: syslog has no zone, and Go's JSON formatter appends Z to local time.
// Routers and tunnelers share no Raft events with other nodes, so their zone is inferred from two things: the logs of
// one incident cover about the same period, and nodes notice the same failures at the same moments.
const (
	minZonedSpan = 6 * time.Hour // a shorter log fits the period in too many ways
	zoneStep     = 30 * time.Minute
	// minSharedOnsets is how many failures must line up before a log that fits the period as it is gets shifted.
	minSharedOnsets = 4
)

// Period returns the start and the end on which most of the logs agree. It returns zero times unless there are three
// logs, of which two end together.
func (hist *History) Period() (from, to time.Time) {
	var spans [][2]time.Time
	for _, n := range hist.Nodes {
		if !n.First.IsZero() {
			spans = append(spans, [2]time.Time{n.First, n.Last})
		}
	}
	return commonPeriod(spans)
}

func commonPeriod(spans [][2]time.Time) (from, to time.Time) {
	var period [2]time.Time
	var most [2]int
	for side := range period {
		times := make([]time.Time, len(spans))
		for i := range spans {
			times[i] = spans[i][side]
		}
		if slices.SortFunc(times, time.Time.Compare); side == 1 {
			slices.Reverse(times) // prefer the widest period
		}
		for i, j := 0, 0; i < len(times); i++ {
			for j < len(times) && times[j].Sub(times[i]).Abs() <= 2*event.Related {
				j++
			}
			if j-i > most[side] {
				period[side], most[side] = times[i], j-i
			}
		}
	}
	if len(spans) < 3 || most[1] < 2 {
		return from, to
	}
	return period[0], period[1]
}

// inferTimeZones sets the offset of each long log that no paired events have aligned, if it is in another time zone.
func inferTimeZones(ns []*Node) {
	var spans [][2]time.Time
	onsets, dated := map[*Node][]time.Time{}, []*Node(nil)
	for _, n := range ns {
		if first, last := n.ownSpan(); first.Year() > 1970 {
			spans, dated = append(spans, [2]time.Time{first.Add(-n.Offset), last.Add(-n.Offset)}), append(dated, n)
		}
	}
	from, to := commonPeriod(spans)
	if to.Sub(from) < minZonedSpan {
		return
	}
	seconds := map[int64]int{} // how many nodes have an onset in each second
	for _, n := range dated {
		onsets[n] = n.onsets()
		for _, t := range onsets[n] {
			seconds[t.Add(-n.Offset).Unix()]++
		}
	}
	for i, n := range dated {
		if first, last := spans[i][0], spans[i][1]; n.Pairs == 0 && last.Sub(first) >= time.Hour {
			for _, t := range onsets[n] {
				seconds[t.Add(-n.Offset).Unix()]--
			}
			n.Offset += bestZone(first.Sub(from), last.Sub(to), last.Sub(first), func(shift time.Duration) int {
				return countShared(onsets[n], n.Offset+shift, seconds)
			})
			for _, t := range onsets[n] {
				seconds[t.Add(-n.Offset).Unix()]++
			}
		}
	}
}

// bestZone returns the offset of a log that starts and ends the given times after the common period, or 0. shared
// counts the failures that line up with other logs at an offset.
func bestZone(start, end, span time.Duration, shared func(time.Duration) int) time.Duration {
	const slack = 2 * event.Related
	fits := func(shift time.Duration) bool { return start-shift > -slack && end-shift < slack }
	distance := func(shift time.Duration) time.Duration { return min((start - shift).Abs(), (end - shift).Abs()) }
	var best time.Duration
	most := -1
	for shift := -12 * time.Hour; shift <= 14*time.Hour; shift += zoneStep {
		if shift == 0 || !fits(shift) {
			continue
		}
		if n := shared(shift); n > most || n == most && distance(shift) < distance(best) {
			best, most = shift, n
		}
	}
	asLogged := shared(0)
	bothEnds := (start-best).Abs() < slack && (end-best).Abs() < slack
	if most >= minSharedOnsets && most > 3*asLogged ||
		!fits(0) && span >= minZonedSpan &&
			(most > asLogged || most == asLogged && end > slack || bothEnds && asLogged < minSharedOnsets) {
		return best
	}
	return 0
}

// countShared returns how many of the times, less an offset, are simultaneous with one of the counted seconds.
func countShared(times []time.Time, offset time.Duration, seconds map[int64]int) int {
	const tolerance = int64(event.Simultaneous / time.Second)
	n := 0
	for _, t := range times {
		at := t.Add(-offset).Unix()
		for s := at - tolerance; s <= at+tolerance; s++ {
			if seconds[s] > 0 {
				n++
				break
			}
		}
	}
	return n
}

// ownSpan returns the times of the node's first and last lines, on its own clock.
func (n *Node) ownSpan() (first, last time.Time) {
	for _, st := range n.streams {
		if first.IsZero() || !st.first.IsZero() && st.first.Before(first) {
			first = st.first
		}
		last = event.Later(last, st.last)
	}
	return first, last
}

// maxOnsets limits the lines of one node that are compared with other logs.
const maxOnsets = 500

// onsets returns the times, on the node's own clock, of the matches that follow a pause. Retries do not count: two
// nodes that back off to the same interval line up at every multiple of it.
func (n *Node) onsets() []time.Time {
	var times []time.Time
	for _, st := range n.streams {
		var last time.Time
		previous := map[string]time.Time{} // by signature
		for _, m := range st.matches {
			retry := m.Time.Sub(previous[m.Signature]) <= 2*event.Related
			if m.Time.Sub(last) > event.Nearby && !retry && len(times) < maxOnsets {
				times = append(times, m.Time)
			}
			last, previous[m.Signature] = event.Later(last, m.Last), m.Last
		}
	}
	return times
}

// OffsetOf returns how far the clock of a source and stream is ahead of the common clock.
func (hist *History) OffsetOf(source, stream string) time.Duration {
	if n := hist.node(hist.NodeOf(source, stream)); n != nil {
		return n.Offset
	}
	return 0
}
