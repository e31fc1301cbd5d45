package clock

import (
	"slices"
	"time"
)

// Traffic is what one log says about the dials and the router links that other nodes log too.
type Traffic struct {
	Log      *Log
	IsRouter bool
	Events   []Event
	Dials    []Dial // at most MaxDials, the latest first
}

// An Event is a line about a circuit or a router link, which has the same ID in every log.
type Event struct {
	ID      string
	At      time.Time
	IsExact bool // the line was not written after a timeout
}

// maxDialTime is how long after one node another may log the same circuit, if either waited for a timeout.
const maxDialTime = 2 * time.Minute

// A measuredOffset is how far the clock of node b is ahead of that of node a. Both are indexes.
type measuredOffset struct {
	a, b   int
	ahead  time.Duration
	events int
}

// offsetsFromTraffic compares the clocks of the nodes that have dates and logged the same dials or links. rank has the
// index of each log that is to be compared.
func offsetsFromTraffic(rank map[*Log]int, traffic []*Traffic) (offsets []measuredOffset) {
	var pairs [][2]*Log
	all := map[[2]*Log][]time.Duration{}
	exact := map[[2]*Log][]time.Duration{}
	dated := slices.DeleteFunc(slices.Clone(traffic), func(t *Traffic) bool {
		_, isRanked := rank[t.Log]
		return !isRanked || !t.Log.logsDates()
	})

	for _, d := range slices.Concat(differencesByID(dated), differencesBySeries(dated)) {
		if d.a == d.b {
			continue
		}

		pair := [2]*Log{d.a, d.b}
		all[pair] = append(all[pair], d.ahead)
		if len(all[pair]) == 1 {
			pairs = append(pairs, pair)
		}
		if d.isExact {
			exact[pair] = append(exact[pair], d.ahead)
		}
	}

	for _, pair := range pairs {
		ahead, ok := agreedOffset(all[pair], exact[pair])
		contradictsZones := IsTimeZone(ahead) && pair[0].IsZoned() && pair[1].IsZoned()
		if ok && !contradictsZones {
			offsets = append(offsets, measuredOffset{rank[pair[0]], rank[pair[1]], ahead, len(all[pair])})
		}
	}
	return offsets
}

// A difference is how far the time of a line in the log b is ahead of that of a line in a about the same event.
type difference struct {
	a, b    *Log
	ahead   time.Duration
	isExact bool // neither line was written after a timeout
}

// differencesByID compares the first line about each circuit or link with the first in each later log.
func differencesByID(traffic []*Traffic) (all []difference) {
	type sighting struct {
		Event
		in, pairedWith *Traffic
	}
	first := map[string]*sighting{}
	for _, t := range traffic {
		for _, e := range t.Events {
			switch known := first[e.ID]; {
			case e.At.IsZero():
			case known == nil:
				first[e.ID] = &sighting{Event: e, in: t}
			case known.in != t && known.pairedWith != t:
				known.pairedWith = t
				all = append(all, difference{known.in.Log, t.Log, e.At.Sub(known.At), known.IsExact && e.IsExact})
			}
		}
	}
	return all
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
