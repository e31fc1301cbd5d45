package clock

import (
	"cmp"
	"slices"
	"time"
)

// PlaceUndated puts each log without dates on the common clock, at the offset where its dials coincide with those of
// the other logs. It follows Align. A log without dates never shifts one that has them, because its count of seconds
// begins again at each restart and stands still while a laptop sleeps.
func PlaceUndated(logs []*Log, traffic []*Traffic) {
	var undated []*Traffic
	for _, t := range traffic {
		t.Log.IsUnplaced = !t.Log.isDated()
		if t.Log.IsUnplaced && len(t.Dials) > 0 {
			undated = append(undated, t)
		}
	}

	if len(undated) > 0 {
		placeByDials(undated, logs, traffic)
	}
	countFromFirstStartup(logs)
}

// placeByDials places each log in undated that shares dials with a log that is already placed.
func placeByDials(undated []*Traffic, logs []*Log, traffic []*Traffic) {
	placed := dialIndex{}
	for _, t := range traffic {
		if !t.Log.IsUnplaced {
			placed.add(t)
		}
	}
	if len(placed) == 0 { // no log with dates has dials, so the first one without is the reference
		undated[0].Log.place(undated[0].Log.Offset, logs)
	}

	for range 2 { // a log may share dials only with an undated one that comes after it
		var rest []*Traffic
		for _, t := range undated {
			if !t.Log.IsUnplaced || t.placeAmong(placed, logs) {
				placed.add(t)
			} else {
				rest = append(rest, t)
			}
		}
		undated = rest
	}
}

// placeAmong places the log of t at the offset where most of its dials coincide with those in placed, and reports
// whether it did. As in matchSeries, that offset must fit more than twice as well as any other.
func (t *Traffic) placeAmong(placed dialIndex, logs []*Log) bool {
	pairs := placed.pair(t)
	for i, p := range pairs {
		pairs[i].ahead += p.other.Log.Offset
	}

	offset, weight, rival := bestOffsetAndRival(slices.Clone(pairs))
	if weight <= 2*max(rival, 1) {
		return false
	}

	for _, p := range pairs {
		if p.isAt(offset) {
			t.Log.dialPairs++
			if !p.other.Log.logsDates() { // the pair says nothing about a real clock
				p.other.Log.dialPairs++
			}
		}
	}

	t.Log.place(offset, logs)
	return true
}

// place gives an undated log its offset. The other logs that Raft events have aligned with it move by as much.
func (log *Log) place(offset time.Duration, logs []*Log) {
	together := []*Log{log}
	if log.Pairs > 0 {
		together = slices.DeleteFunc(slices.Clone(logs), func(o *Log) bool { return o.Pairs == 0 || o.isDated() })
	}

	by := offset - log.Offset
	for _, o := range together {
		o.Offset += by
		o.IsUnplaced = false
	}
}

// countFromFirstStartup makes the logs that are aligned only with each other count from the earliest of their startups,
// so that none of their times is negative.
func countFromFirstStartup(logs []*Log) {
	aligned := slices.DeleteFunc(slices.Clone(logs), func(log *Log) bool { return !log.IsMeasured() || log.isDated() })
	if len(aligned) == 0 {
		return
	}

	first := slices.MaxFunc(aligned, func(a, b *Log) int { return cmp.Compare(a.Offset, b.Offset) }).Offset
	for _, log := range aligned {
		log.Offset -= first
	}
}
