package report

import (
	"testing"
	"time"
)

func secondsAfterMidnight(s int) time.Time {
	return time.Date(2026, 11, 22, 0, 0, 0, 0, time.UTC).Add(time.Duration(s) * time.Second)
}

func TestTimeAxis_FoldsLongGaps(t *testing.T) {
	const day = 24 * 3600
	// a month with a 50-second incident on day 2 and a two-hour incident on day 20
	x := newTimeAxis(secondsAfterMidnight(0), secondsAfterMidnight(30*day), []time.Time{secondsAfterMidnight(2 * day), secondsAfterMidnight(2*day + 50), secondsAfterMidnight(20 * day), secondsAfterMidnight(20*day + 7200)}, 0, 1000)
	if n := len(x.segments); n != 4 {
		t.Fatalf("%d segments: %v", n, x.segments)
	}
	last := -1.0
	for _, at := range []int{0, 2 * day, 2*day + 50, 10 * day, 20 * day, 20*day + 7200, 30 * day} {
		p := x.position(secondsAfterMidnight(at))
		if p <= last || p > 1000 {
			t.Errorf("second %d is at %v, after %v", at, p, last)
		}
		last = p
	}
	if room := x.position(secondsAfterMidnight(2*day+50)) - x.position(secondsAfterMidnight(2*day)); room < 40 {
		t.Errorf("the 50-second incident takes %v pixels of 1000", room)
	}
}

func TestTimeAxis_ShortLogIsLinear(t *testing.T) {
	x := newTimeAxis(secondsAfterMidnight(0), secondsAfterMidnight(100), []time.Time{secondsAfterMidnight(10), secondsAfterMidnight(30), secondsAfterMidnight(50), secondsAfterMidnight(75)}, 0, 1000)
	if len(x.segments) != 1 || x.position(secondsAfterMidnight(50)) != 500 || x.position(secondsAfterMidnight(-5)) != 0 || x.position(secondsAfterMidnight(500)) != 1000 {
		t.Errorf("%v: 50 s at %v", x.segments, x.position(secondsAfterMidnight(50)))
	}
}

func TestTimeAxis_NarrowAxisKeepsEventsApart(t *testing.T) {
	const day = 24 * 3600
	var at []time.Time // three rolling restarts, a week apart, with ten minutes between the nodes
	for _, start := range []int{2 * day, 9 * day, 16 * day} {
		at = append(at, secondsAfterMidnight(start), secondsAfterMidnight(start+600), secondsAfterMidnight(start+1200))
	}
	x := newTimeAxis(secondsAfterMidnight(0), secondsAfterMidnight(17*day), at, 0, narrowChartWidth)
	for i := 1; i < len(at); i++ {
		if room := x.position(at[i]) - x.position(at[i-1]); room < 15 {
			t.Errorf("%v is %v pixels after the event before it", at[i], room)
		}
	}
}
