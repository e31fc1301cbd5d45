package report

import (
	"testing"
	"time"
)

func moment(s int) time.Time {
	return time.Date(2026, 11, 22, 0, 0, 0, 0, time.UTC).Add(time.Duration(s) * time.Second)
}

func TestQuietDaysAreFoldedAndWhatHappenedHasRoom(t *testing.T) {
	const day = 24 * 3600
	// a month with a 50-second incident on day 2 and a two-hour incident on day 20
	x := newAxis(moment(0), moment(30*day), []time.Time{moment(2 * day), moment(2*day + 50), moment(20 * day), moment(20*day + 7200)}, 0, 1000)
	if n := len(x.parts); n != 4 {
		t.Fatalf("%d stretches: %v", n, x.parts)
	}
	last := -1.0
	for _, at := range []int{0, 2 * day, 2*day + 50, 10 * day, 20 * day, 20*day + 7200, 30 * day} {
		p := x.at(moment(at))
		if p <= last || p > 1000 {
			t.Errorf("second %d stands at %v, after %v", at, p, last)
		}
		last = p
	}
	if room := x.at(moment(2*day+50)) - x.at(moment(2*day)); room < 40 {
		t.Errorf("50 seconds of trouble take %v pixels of 1000", room)
	}
}

func TestAShortLogIsDrawnToOneScale(t *testing.T) {
	x := newAxis(moment(0), moment(100), []time.Time{moment(10), moment(30), moment(50), moment(75)}, 0, 1000)
	if len(x.parts) != 1 || x.at(moment(50)) != 500 || x.at(moment(-5)) != 0 || x.at(moment(500)) != 1000 {
		t.Errorf("%v: 50 s at %v", x.parts, x.at(moment(50)))
	}
}
