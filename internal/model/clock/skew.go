package clock

import (
	"slices"
	"time"

	"zlog/internal/model/intake"
)

// A Skew is a period in which a clock was measured to differ from those of its witnesses. Outside that period, nothing
// is known about the clock.
type Skew struct {
	By          time.Duration // negative if the clock is behind, 0 for no skew
	From, Until time.Time     // the first and the last shared event, on the common clock
}

// mayBeSlowDisk reports whether a member that applies entries so much later than the others may only have a slow disk.
// Only the offset of the whole log, which connections confirm, can tell that from a clock that is ahead.
func mayBeSlowDisk(delay time.Duration) bool { return delay > 0 && delay <= 15*time.Second }

// findSkew returns the last period in which the log applied Raft entries at a steady distance from its witnesses, or
// the zero Skew. Two witnesses must agree, unless the distance is the offset of the whole log, because one does not
// show whose clock is wrong. entries holds the sorted entries of each log.
func (log *Log) findSkew(witnesses []*Log, entries map[*Log][]intake.Entry) Skew {
	var found []Skew
	for _, o := range witnesses {
		pairs := pairEntries(&intake.Stream{Applied: entries[log]}, entries[o]).pairs
		for i := range pairs {
			pairs[i].diff += o.Offset
		}

		s := lastSkew(pairs)
		agrees := func(by time.Duration) bool { return (by - s.By).Abs() <= jumpTolerance }
		hasSecondWitness := slices.ContainsFunc(found, func(earlier Skew) bool { return agrees(earlier.By) })
		isConfirmed := agrees(log.Offset) || hasSecondWitness && !mayBeSlowDisk(s.By)
		if s.By != 0 && isConfirmed {
			return s
		}
		found = append(found, s)
	}
	return Skew{}
}

// lastSkew returns the last run of pairs with one difference that is no time zone. The run must last for a minute,
// which rules out entries that were replayed in a burst.
func lastSkew(pairs []eventPair) Skew {
	for end := len(pairs); end > 0; {
		last := pairs[end-1]
		start := end - 1
		for start > 0 && (pairs[start-1].diff-last.diff).Abs() <= jumpTolerance {
			start--
		}

		isSteady := end-start >= MinPairs && last.at.Sub(pairs[start].at) >= time.Minute
		if isSteady && distanceFromTimeZone(last.diff) >= minClockJump {
			return Skew{last.diff, pairs[start].at.Add(-last.diff), last.at.Add(-last.diff)}
		}
		end = start
	}
	return Skew{}
}
