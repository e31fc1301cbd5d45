package clock

import (
	"slices"
	"time"

	"zlog/internal/input/streams"
)

// Many logs are in local time without saying so: syslog has no zone, and Go's JSON formatter appends Z to local time.
const (
	ZoneStep = 15 * time.Minute
	MaxZone  = 26 * time.Hour // between UTC-12 and UTC+14
	// maxDialTime is how long after one node another may log the same circuit, if either waited for a timeout.
	maxDialTime = 2 * time.Minute
)

// IsTimeZone reports whether two clocks that differ by offset may both be right.
func IsTimeZone(offset time.Duration) bool {
	return offset.Abs() > ZoneStep/2 && offset.Abs() <= MaxZone && distanceFromTimeZone(offset) <= 2*time.Second
}

// IsZoned reports whether the node's timestamps are known to be UTC.
func (log *Log) IsZoned() bool {
	return !slices.ContainsFunc(log.Pieces(), func(p *streams.Piece) bool { return p.Records > 0 && !p.Zoned })
}

// A measuredOffset is how far the clock of node b is ahead of that of node a. Both are indexes.
type measuredOffset struct {
	a, b   int
	ahead  time.Duration
	events int
}

// offsetsFromDials compares the clocks of the nodes that logged the same circuits or links.
func offsetsFromDials(logs []*Log, dials Dials) []measuredOffset {
	if dials == nil {
		return nil
	}
	writers := map[streams.Key]int{}
	for i, log := range logs {
		for _, p := range log.Pieces() {
			writers[p.Key] = i
		}
	}
	var pairs [][2]int
	all := map[[2]int][]time.Duration{}
	exact := map[[2]int][]time.Duration{}
	dials.SharedEvents(func(first, second streams.Key, ahead time.Duration, isExact bool) {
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
		contradictsZones := IsTimeZone(ahead) && logs[pair[0]].IsZoned() && logs[pair[1]].IsZoned()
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
	if len(exact) >= MinPairs {
		if offset, agreed := median(exact, time.Second); agreed && distanceFromTimeZone(offset) > 2*time.Second {
			return offset, true
		}
	}
	offset, agreed := median(all, maxDialTime)
	if distanceFromTimeZone(offset) <= maxDialTime && offset.Abs() <= MaxZone {
		// Lines that may be a timeout apart do not show that two clocks are in sync.
		zone := offset.Round(ZoneStep)
		return zone, agreed && (zone != 0 || offset.Abs() <= time.Second)
	}
	return offset, agreed && len(all) >= MinPairs
}

// distanceFromTimeZone returns how far offset is from the nearest multiple of 15 minutes.
func distanceFromTimeZone(offset time.Duration) time.Duration {
	return (offset - offset.Round(15*time.Minute)).Abs()
}

// IsPlausibleOffset reports whether two clocks could differ by offset: a few minutes of drift, or a time zone.
func IsPlausibleOffset(offset time.Duration) bool {
	return offset.Abs() <= 5*time.Minute ||
		offset.Abs() <= 26*time.Hour && distanceFromTimeZone(offset) <= 2*time.Second
}
