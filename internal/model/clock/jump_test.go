package clock_test

import (
	"fmt"
	"slices"
	"testing"

	"zlog/internal/model/history/historytest"
)

func TestClockJump_DiffersFromSilence(t *testing.T) {
	paced := func(node string, at, step, from, to int) []string { // one entry every step seconds
		var out []string
		for i := from; i <= to; i++ {
			out = append(out, fmt.Sprintf("%s %d applied index=%d type=Update", node, at+step*(i-from), i))
		}
		return out
	}
	end := []string{"ctrl1 300 stopping", "ctrl2 300 stopping"}
	third := slices.Concat([]string{"ctrl3 0 started id=ctrl3"}, paced("ctrl3", 10, 3, 5, 20), []string{"ctrl3 300 stopping"})
	for _, x := range []struct {
		name, limits string
		lines        []string
	}{
		{"set ahead by a minute", "log-jumps-ahead-in-time", slices.Concat(historytest.ConnectedPair(), paced("ctrl1", 10, 3, 5, 20), paced("ctrl2", 10, 3, 5, 12), paced("ctrl2", 94, 3, 13, 20), end)},
		{"confirmed by a third node", "log-jumps-ahead-in-time", slices.Concat(historytest.ConnectedPair(), paced("ctrl1", 10, 3, 5, 20), paced("ctrl2", 10, 3, 5, 12), paced("ctrl2", 94, 3, 13, 20), third, end)},
		{"both idle", "", slices.Concat(historytest.ConnectedPair(), paced("ctrl1", 10, 3, 5, 12), paced("ctrl1", 94, 3, 13, 20), paced("ctrl2", 10, 3, 5, 12), paced("ctrl2", 94, 3, 13, 20), end)},
		{"stall and catch-up", "", slices.Concat(historytest.ConnectedPair(), paced("ctrl1", 10, 3, 5, 20), paced("ctrl2", 10, 3, 5, 12), paced("ctrl2", 94, 0, 13, 16), paced("ctrl2", 94, 3, 17, 20), end)},
		{"stall, then the rest in a burst", "", slices.Concat(historytest.ConnectedPair(), paced("ctrl1", 10, 1, 5, 20), paced("ctrl2", 10, 1, 5, 12), paced("ctrl2", 94, 0, 13, 20), end)},
		{"restart", "", slices.Concat(historytest.ConnectedPair(), paced("ctrl1", 10, 3, 5, 20), paced("ctrl2", 10, 3, 5, 12),
			[]string{"ctrl2 40 stopping", "ctrl2 90 started id=ctrl2", "ctrl2 91 storage-opened"}, paced("ctrl2", 94, 3, 13, 20), end)},
		{"constant offset", "", slices.Concat(historytest.ConnectedPair(), paced("ctrl1", 10, 3, 5, 20), paced("ctrl2", 70, 3, 5, 20), end)},
		{"too few entries", "", slices.Concat(historytest.ConnectedPair(), paced("ctrl1", 10, 3, 5, 20), paced("ctrl2", 10, 3, 5, 17), paced("ctrl2", 109, 3, 18, 20), end)},
	} {
		if got := historytest.LimitIDs(historytest.Build(x.lines...).Coverage.MissingLogLimitations()); got != x.limits {
			t.Errorf("%s: limits %q, want %q", x.name, got, x.limits)
		}
	}
}

func TestClockJump_ReportedAsSkew(t *testing.T) {
	const hour = 3600
	paced := func(node string, at, step, from, to int) []string { // one entry and one other line every step seconds
		var out []string
		for i := from; i <= to; i++ {
			out = append(out, fmt.Sprintf("%s %d applied index=%d type=Update", node, at+step*(i-from), i), fmt.Sprintf("%s %d sees-leader leader=ctrl1", node, at+step*(i-from)))
		}
		return out
	}
	begin := slices.Concat(historytest.ConnectedPair(), paced("ctrl1", 60, 3, 5, 20))
	for _, x := range []struct {
		name  string
		skew  bool
		lines []string
	}{
		{"ahead by an hour, not on the hour", true, slices.Concat(begin, paced("ctrl2", 60, 3, 5, 12), paced("ctrl2", 84+hour, 3, 13, 20))},
		{"back by 50 seconds", true, slices.Concat(begin, paced("ctrl2", 60, 3, 5, 12), paced("ctrl2", 34, 3, 13, 20))},
		{"daylight saving time starts", false, slices.Concat(historytest.ConnectedPair(), paced("ctrl1", 3578, 3, 5, 20), paced("ctrl2", 3578, 3, 5, 12), paced("ctrl2", 3602+hour, 3, 13, 20))},
		{"earlier lines repeated in the file", false, slices.Concat(begin, paced("ctrl2", 60, 3, 5, 20), paced("ctrl2", 60, 3, 5, 20))},
	} {
		if got := historytest.FactNodes(historytest.Build(x.lines...), "clock-skew") != ""; got != x.skew {
			t.Errorf("%s: clock skew = %v, want %v", x.name, got, x.skew)
		}
	}
}
