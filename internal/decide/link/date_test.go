package link

import (
	"testing"
	"time"

	"zlog/internal/decide/finding"
	"zlog/internal/event"
)

func TestHasFallenSilent_CountsRequestsRatherThanLines(t *testing.T) {
	const interval, linesPerDial = 3 * time.Minute, 9
	f := &finding.Failure{Of: &finding.Candidate{}, OnDemand: true, Start: time.Date(2026, 4, 2, 8, 0, 0, 0, time.UTC)}
	for i := range 40 * linesPerDial {
		f.Last = f.Start.Add(time.Duration(i/linesPerDial) * interval)
		f.Lines = append(f.Lines, &event.Match{At: f.Last, LastAt: f.Last, Count: 1})
	}
	for quiet, want := range map[time.Duration]bool{3 * interval: false, 30 * interval: true} {
		if got := hasFallenSilent([]*finding.Failure{f}, quiet); got != want {
			t.Errorf("after %s: got %t, want %t", quiet, got, want)
		}
	}
}

func TestCountRequests_BusyServiceHasMany(t *testing.T) {
	var lines []*event.Match
	for second := range 60 {
		at := time.Date(2026, 4, 2, 8, 0, second, 0, time.UTC)
		lines = append(lines, &event.Match{At: at, LastAt: at, Count: 1})
	}
	if got := countRequests(lines); got != 20 {
		t.Errorf("got %d, want one for every three seconds", got)
	}
}
