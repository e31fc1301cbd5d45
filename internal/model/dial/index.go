package dial

import (
	"time"

	"zlog/internal/data/event"
)

// maxLeafSize is the number of observations up to which a timeIndex scans them.
const maxLeafSize = 16

// A timeIndex finds the dials of a period without visiting all observations. It is a tree, because a folded run can
// span a whole log, which rules out a binary search.
type timeIndex struct {
	first, last time.Time // of all its dials
	leaf        []*observation
	left, right *timeIndex // nil in a leaf
}

func newTimeIndex(all []*observation) *timeIndex {
	if len(all) > maxLeafSize {
		x := &timeIndex{left: newTimeIndex(all[:len(all)/2]), right: newTimeIndex(all[len(all)/2:])}
		x.first = event.Earlier(x.left.first, x.right.first)
		x.last = event.Later(x.left.last, x.right.last)
		return x
	}

	x := &timeIndex{leaf: all}
	for i, o := range all {
		if i == 0 || o.firstTime().Before(x.first) {
			x.first = o.firstTime()
		}
		x.last = event.Later(x.last, o.lastTime())
	}
	return x
}

func (x *timeIndex) failedDials(from, to time.Time) []*observation {
	return x.selectDials(false, from, to)
}

func (x *timeIndex) successfulDials(from, to time.Time) []*observation {
	return x.selectDials(true, from, to)
}

// selectDials is like the function of that name, for the observations of x.
func (x *timeIndex) selectDials(ok bool, from, to time.Time) []*observation {
	if x.last.Before(from) || x.first.After(to) {
		return nil
	}
	if x.left == nil {
		return selectDials(x.leaf, ok, from, to)
	}
	return append(x.left.selectDials(ok, from, to), x.right.selectDials(ok, from, to)...)
}
