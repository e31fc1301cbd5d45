package report

import (
	"math"
	"slices"
	"time"
)

// timeAxis maps times to x coordinates. Long gaps without events are folded, which leaves more room for the events.
//
//	22 Nov 19:34   19:35      2 Dec 08:10        8:11
//	├───────────────────┤ ⋯ 9 days ⋯ ├──────────────┤
type timeAxis struct {
	from, to time.Time
	segments []axisSegment
}

// axisSegment is a linear part of a timeAxis. The time between two segments is folded.
type axisSegment struct {
	from, to    time.Time
	left, right float64 // in pixels
}

const (
	maxFolds       = 8
	maxFoldWidth   = 64.0 // pixels; enough for the gap's duration label
	pixelsPerFold  = 64.0 // of the axis; a narrow one has fewer folds
	minFoldedGap   = 30 * time.Second
	minFoldDivisor = 200 // gaps shorter than this fraction of the whole range are never folded
)

// newTimeAxis maps the range [from, to] to the pixels [a, b]. at holds the times of the events.
func newTimeAxis(from, to time.Time, at []time.Time, a, b float64) *timeAxis {
	axis := &timeAxis{from: from, to: to}
	at = append(slices.DeleteFunc(slices.Clone(at), func(t time.Time) bool { return t.Before(from) || t.After(to) }),
		from, to)
	slices.SortFunc(at, time.Time.Compare)
	gaps := axis.gapsToFold(at, int((b-a)/pixelsPerFold))

	begin := from
	for _, g := range gaps {
		axis.segments = append(axis.segments, axisSegment{from: begin, to: g[0]})
		begin = g[1]
	}
	axis.segments = append(axis.segments, axisSegment{from: begin, to: to})

	for i := range axis.segments { // pad, so that no event is at the very edge
		s := &axis.segments[i]
		edge := max(s.to.Sub(s.from)/10, 2*time.Second)
		if i > 0 {
			s.from = s.from.Add(-min(edge, gaps[i-1][1].Sub(gaps[i-1][0])/10))
		}
		if i < len(gaps) {
			s.to = s.to.Add(min(edge, gaps[i][1].Sub(gaps[i][0])/10))
		}
	}

	axis.assignPixels(a, b)
	return axis
}

// newLinearAxis maps the range [from, to] to the pixels [a, b] without folding anything.
func newLinearAxis(from, to time.Time, a, b float64) *timeAxis {
	return &timeAxis{from, to, []axisSegment{{from, to, a, b}}}
}

// gapsToFold returns at most limit gaps between the times in at, in time order. It picks the longest first, and stops
// when a gap is no more than a quarter of the remaining time.
func (ta *timeAxis) gapsToFold(at []time.Time, limit int) [][2]time.Time {
	var gaps [][2]time.Time
	minGap := max(minFoldedGap, ta.to.Sub(ta.from)/minFoldDivisor)
	for i := 1; i < len(at); i++ {
		if at[i].Sub(at[i-1]) > minGap {
			gaps = append(gaps, [2]time.Time{at[i-1], at[i]})
		}
	}

	length := func(g [2]time.Time) time.Duration { return g[1].Sub(g[0]) }
	slices.SortStableFunc(gaps, func(a, b [2]time.Time) int { return int(min(max(length(b)-length(a), -1), 1)) })
	left, n := ta.to.Sub(ta.from), 0
	for n < len(gaps) && n < min(maxFolds, limit) && length(gaps[n]) > left/4 {
		left -= length(gaps[n])
		n++
	}

	gaps = gaps[:n]
	slices.SortFunc(gaps, func(a, b [2]time.Time) int { return a[0].Compare(b[0]) })
	return gaps
}

// assignPixels distributes the pixels [a, b] among the segments by the square root of their duration, so that minutes
// stay visible next to hours.
func (ta *timeAxis) assignPixels(a, b float64) {
	total := 0.0
	weigh := func(s axisSegment) float64 { return math.Sqrt(max(s.to.Sub(s.from).Seconds(), 1)) }
	for _, s := range ta.segments {
		total += weigh(s)
	}

	folds := float64(len(ta.segments) - 1)
	foldWidth := min(maxFoldWidth, (b-a)/(4*max(folds, 1))) // together, at most a quarter of the axis
	room := b - a - foldWidth*folds
	minWidth := min(room/float64(2*len(ta.segments)), 80)
	room -= minWidth * float64(len(ta.segments))

	for i := range ta.segments {
		s := &ta.segments[i]
		s.left = a
		s.right = a + minWidth + room*weigh(*s)/total
		a = s.right + foldWidth
	}
}

// position returns the x coordinate of t.
func (ta *timeAxis) position(t time.Time) float64 {
	for i, s := range ta.segments {
		if t.Before(s.from) {
			if i == 0 {
				return s.left
			}
			return (ta.segments[i-1].right + s.left) / 2 // within a fold
		}
		if !t.After(s.to) {
			f := 0.0
			if d := s.to.Sub(s.from); d > 0 {
				f = float64(t.Sub(s.from)) / float64(d)
			}
			return math.Round(10*(s.left+f*(s.right-s.left))) / 10
		}
	}
	return ta.segments[len(ta.segments)-1].right
}
