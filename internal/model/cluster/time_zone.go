package cluster

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/streams"
)

// Many logs are in local time without saying so: syslog has no zone, and Go's JSON formatter appends Z to local time.
const (
	zoneStep = 15 * time.Minute
	maxZone  = 26 * time.Hour // between UTC-12 and UTC+14
	// maxDialTime is how long after one node another may log the same circuit, if either waited for a timeout.
	maxDialTime = 2 * time.Minute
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
				period[side] = times[i]
				most[side] = j - i
			}
		}
	}
	if len(spans) < 3 || most[1] < 2 {
		return from, to
	}
	return period[0], period[1]
}

// isTimeZone reports whether two clocks that differ by offset may both be right.
func isTimeZone(offset time.Duration) bool {
	return offset.Abs() > zoneStep/2 && offset.Abs() <= maxZone && distanceFromTimeZone(offset) <= 2*time.Second
}

// isZoned reports whether the node's timestamps are known to be UTC.
func (n *Node) isZoned() bool {
	return !slices.ContainsFunc(n.pieces(), func(p *streams.Piece) bool { return p.Records > 0 && !p.Zoned })
}

// A measuredOffset is how far the clock of node b is ahead of that of node a. Both are indexes.
type measuredOffset struct {
	a, b   int
	ahead  time.Duration
	events int
}

// offsetsFromDials compares the clocks of the nodes that logged the same circuits or links.
func offsetsFromDials(ns []*Node, network Network) []measuredOffset {
	if network == nil {
		return nil
	}
	writers := map[streams.Key]int{}
	for i, n := range ns {
		for _, p := range n.pieces() {
			writers[p.Key] = i
		}
	}
	var pairs [][2]int
	all := map[[2]int][]time.Duration{}
	exact := map[[2]int][]time.Duration{}
	network.SharedEvents(func(first, second streams.Key, ahead time.Duration, isExact bool) {
		a, hasA := writers[first]
		b, hasB := writers[second]
		if !hasA || !hasB || a == b {
			return
		}
		pair := [2]int{a, b}
		all[pair] = append(all[pair], ahead)
		if len(all[pair]) == 1 {
			pairs = append(pairs, pair)
		}
		if isExact {
			exact[pair] = append(exact[pair], ahead)
		}
	})
	var out []measuredOffset
	for _, pair := range pairs {
		ahead, ok := agreedOffset(all[pair], exact[pair])
		if !ok {
			continue
		}
		contradictsZones := isTimeZone(ahead) && ns[pair[0]].isZoned() && ns[pair[1]].isZoned()
		if !contradictsZones {
			out = append(out, measuredOffset{pair[0], pair[1], ahead, len(all[pair])})
		}
	}
	return out
}

// agreedOffset returns the offset that nearly all time differences show, if there is one. exact holds those of all that
// include no timeout.
func agreedOffset(all, exact []time.Duration) (time.Duration, bool) {
	median := func(diffs []time.Duration, tolerance time.Duration) (time.Duration, bool) {
		slices.Sort(diffs)
		outliers := len(diffs) / 20
		return diffs[len(diffs)/2], diffs[len(diffs)-1-outliers]-diffs[outliers] <= tolerance
	}
	if len(exact) >= minPairs {
		if offset, agreed := median(exact, time.Second); agreed && distanceFromTimeZone(offset) > 2*time.Second {
			return offset, true
		}
	}
	offset, agreed := median(all, maxDialTime)
	if distanceFromTimeZone(offset) <= maxDialTime && offset.Abs() <= maxZone {
		// Lines that may be a timeout apart do not show that two clocks are in sync.
		zone := offset.Round(zoneStep)
		return zone, agreed && (zone != 0 || offset.Abs() <= time.Second)
	}
	return offset, agreed && len(all) >= minPairs
}

// timeZoneCaveats reports the logs that state no zone and share no event with another, if there is a sign of local
// time: another log turned out to be in it, or both ends of a log lie the same hours away from those of the longest.
func (hist *History) timeZoneCaveats() []diagnosis.Unassessed {
	dated := slices.DeleteFunc(slices.Clone(hist.Nodes), func(n *Node) bool { return !hasDate(n.First) })
	if len(dated) < 2 || len(hist.parts) > 0 {
		return nil
	}
	longest := slices.MaxFunc(dated,
		func(a, b *Node) int { return cmp.Compare(a.Last.Sub(a.First), b.Last.Sub(b.First)) })
	var unsettled []string
	suspect := false
	for _, n := range dated {
		start, end := n.First.Sub(longest.First), n.Last.Sub(longest.Last)
		displaced := end.Abs() > 3*zoneStep && end.Abs() <= maxZone &&
			(start-end).Abs() < min(zoneStep, n.Last.Sub(n.First)/4)
		mayBeLocalTime := displaced && !(n.isZoned() && longest.isZoned())
		suspect = suspect || isTimeZone(n.Offset) || mayBeLocalTime
		if !n.isZoned() && n.Pairs+n.dialPairs == 0 {
			unsettled = append(unsettled, n.Name)
		}
	}
	if !suspect || len(unsettled) == 0 {
		return nil
	}
	return []diagnosis.Unassessed{{
		ID: diagnosis.ZoneUnknown, Need: "the time zone of the hosts, given with --zone",
		Reason: "the logs seem to be in different time zones, so times may be wrong; use --zone to set the zone of " +
			textutil.AndAtMost(unsettled, 2, "others"),
	}}
}

// OffsetOf returns how far the clock of a source and stream is ahead of the common clock.
func (hist *History) OffsetOf(source, stream string) time.Duration {
	if n := hist.Node(hist.NodeOf(source, stream)); n != nil {
		return n.Offset
	}
	return 0
}
