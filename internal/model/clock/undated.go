package clock

import "time"

// PlaceUndated places each log that only counts seconds since startup by its dials, because two logs write their lines
// about one dial at nearly the same moment. The logs that have dates must already be aligned.
func PlaceUndated(traffic []*Traffic) {
	var undated []*Traffic
	for _, t := range traffic {
		if !t.HasDates && len(t.Dials) > 0 {
			undated = append(undated, t)
		}
	}
	if len(undated) == 0 {
		return
	}
	placed := dialIndex{}
	for _, t := range traffic {
		if t.HasDates {
			placed.add(t)
		}
	}
	if len(placed) == 0 { // no log has dates, so the first undated log is the reference
		placed.add(undated[0])
	}
	for range 2 { // a log may share dials only with another undated one
		for _, t := range undated {
			if !t.Log.IsPlaced && t.placeAmong(placed) {
				placed.add(t)
			}
		}
	}
}

// placeAmong gives the log of t the offset at which most of its dials coincide with those of the placed logs. It reports
// whether t shares any dial with them.
func (t *Traffic) placeAmong(placed dialIndex) bool {
	pairs := placed.pair(t)
	for i, p := range pairs {
		pairs[i].ahead += p.other.Log.OffsetOf(p.other.HasDates)
	}
	t.Log.Placement, _ = bestOffset(pairs)
	t.Log.IsPlaced = len(pairs) > 0
	return t.Log.IsPlaced
}

// OffsetOf returns how far the timestamps with or without dates are ahead of the common clock.
func (log *Log) OffsetOf(hasDates bool) time.Duration {
	if hasDates || !log.IsPlaced {
		return log.Offset
	}
	return log.Placement
}
