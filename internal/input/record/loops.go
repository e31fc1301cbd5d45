package record

import (
	"maps"
	"slices"
	"time"
)

// countRepeatedStarts counts the lines of each minute together where a process starts again and again, and reports
// whether there were any.
func (l *Log) countRepeatedStarts(since time.Time) bool {
	isInner := l.innerStarts(since)
	if len(isInner) == 0 {
		return false
	}

	var minute *tick // the start with which it began; nil outside a loop
	counts := map[uint32]*tick{}
	for _, t := range l.ticks.all {
		role := l.series[t.series].role
		if role == startup && !isInner[t] {
			minute = nil
		} else if role == startup && (minute == nil || t.series == minute.series && minute.until(t.at) > time.Minute) {
			minute = t
			clear(counts)
		}

		switch {
		case minute == nil || role.isTraced():
		case counts[t.series] != nil && counts[t.series].absorb(t):
			t.count = 0
		default:
			counts[t.series] = t
		}
	}
	l.removeEmptyTicks()
	return true
}

// innerStarts returns the starts that only repeat their neighbors. Those near either end of a loop stay apart, to show
// how it began and ended. So do those near where a message begins or ends, or the time from which lines are reported.
func (l *Log) innerStarts(since time.Time) map[*tick]bool {
	const keptAtEnds, keptAtChange, maxAbsence = 500, 8, 100 // starts
	var starts []*tick
	var changes []int            // indexes of starts
	lastSeen := map[uint32]int{} // by series
	for _, t := range l.ticks.all {
		role := l.series[t.series].role
		if role == startup {
			starts = append(starts, t)
		}
		if role.isTraced() {
			continue
		}
		if last, wasSeen := lastSeen[t.series]; !wasSeen || len(starts)-last > maxAbsence {
			changes = append(changes, last, len(starts))
		}
		lastSeen[t.series] = len(starts)
	}
	changes = slices.AppendSeq(changes, maps.Values(lastSeen))
	slices.Sort(changes)

	isInner := map[*tick]bool{}
	first := 0
	for i := 1; i <= len(starts); i++ {
		if i < len(starts) && starts[i-1].until(starts[i].at).Abs() <= time.Minute {
			continue
		}
		for k := first + keptAtEnds; k < i-keptAtEnds; k++ {
			next, _ := slices.BinarySearch(changes, k-keptAtChange)
			isNearChange := next < len(changes) && changes[next] <= k+keptAtChange
			if !isNearChange && starts[k].time().Sub(since).Abs() > time.Minute {
				isInner[starts[k]] = true
			}
		}
		first = i
	}
	return isInner
}
