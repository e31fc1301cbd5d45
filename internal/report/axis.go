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
type axis struct {
	from, to time.Time
	parts    []stretch
}

// axisSegment is a linear part of a timeAxis. The time between two segments is folded.
type stretch struct {
	from, to time.Time
	a, b     float64 // in pixels
}

const (
	mostFolds   = 8
	foldWidth   = 64.0 // pixels; enough for the gap's duration label
	leastFolded = 30 * time.Second
	smallPart   = 200 // gaps shorter than this fraction of the whole range are never folded
)

// newTimeAxis maps the range [from, to] to the pixels [a, b]. at holds the times of the events.
func newAxis(from, to time.Time, at []time.Time, a, b float64) *axis {
	x := &axis{from: from, to: to}
	at = append(slices.DeleteFunc(slices.Clone(at), func(t time.Time) bool { return t.Before(from) || t.After(to) }), from, to)
	slices.SortFunc(at, time.Time.Compare)
	gaps := x.quiet(at, int((b-a)/(3*foldWidth)))
	begin := from
	for _, g := range gaps {
		x.parts = append(x.parts, stretch{from: begin, to: g[0]})
		begin = g[1]
	}
	x.parts = append(x.parts, stretch{from: begin, to: to})
	for i := range x.parts { // pad, so that no event is at the very edge
		s := &x.parts[i]
		edge := max(s.to.Sub(s.from)/10, 2*time.Second)
		if i > 0 {
			s.from = s.from.Add(-min(edge, gaps[i-1][1].Sub(gaps[i-1][0])/10))
		}
		if i < len(gaps) {
			s.to = s.to.Add(min(edge, gaps[i][1].Sub(gaps[i][0])/10))
		}
	}
	x.place(a, b)
	return x
}

// gapsToFold returns at most limit gaps between the times in at, in time order. It picks the longest first, and stops
// when a gap is no more than a quarter of the remaining time.
func (x *axis) quiet(at []time.Time, most int) [][2]time.Time {
	var gaps [][2]time.Time
	least := max(leastFolded, x.to.Sub(x.from)/smallPart)
	for i := 1; i < len(at); i++ {
		if at[i].Sub(at[i-1]) > least {
			gaps = append(gaps, [2]time.Time{at[i-1], at[i]})
		}
	}
	long := func(g [2]time.Time) time.Duration { return g[1].Sub(g[0]) }
	slices.SortStableFunc(gaps, func(a, b [2]time.Time) int { return int(min(max(long(b)-long(a), -1), 1)) })
	left, n := x.to.Sub(x.from), 0
	for n < len(gaps) && n < min(mostFolds, most) && long(gaps[n]) > left/4 {
		left -= long(gaps[n])
		n++
	}
	gaps = gaps[:n]
	slices.SortFunc(gaps, func(a, b [2]time.Time) int { return a[0].Compare(b[0]) })
	return gaps
}

// assignPixels distributes the pixels [a, b] among the segments by the square root of their duration, so that minutes
// stay visible next to hours.
func (x *axis) place(a, b float64) {
	total := 0.0
	weigh := func(s stretch) float64 { return math.Sqrt(max(s.to.Sub(s.from).Seconds(), 1)) }
	for _, s := range x.parts {
		total += weigh(s)
	}
	room := b - a - foldWidth*float64(len(x.parts)-1)
	least := min(room/float64(len(x.parts)), 80)
	room -= least * float64(len(x.parts))
	for i := range x.parts {
		s := &x.parts[i]
		s.a = a
		s.b = a + least + room*weigh(*s)/total
		a = s.b + foldWidth
	}
}

// position returns the x coordinate of t.
func (x *axis) at(t time.Time) float64 {
	for i, s := range x.parts {
		if t.Before(s.from) {
			if i == 0 {
				return s.a
			}
			return (x.parts[i-1].b + s.a) / 2 // within a fold
		}
		if !t.After(s.to) {
			f := 0.0
			if d := s.to.Sub(s.from); d > 0 {
				f = float64(t.Sub(s.from)) / float64(d)
			}
			return math.Round(10*(s.a+f*(s.b-s.a))) / 10
		}
	}
	return x.parts[len(x.parts)-1].b
}
