package history_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"zlog/internal/pipeline/logtest"
)

func TestClockJump_DiffersFromSilence(t *testing.T) {
	paced := func(node string, at, step, from, to int) []string { // one entry every step seconds
		var out []string
		for i := from; i <= to; i++ {
			out = append(out, fmt.Sprintf("applied@%s %ds index=%d type=Update", node, at+step*(i-from), i))
		}
		return out
	}
	end := []string{"stopping@ctrl1 300s", "stopping@ctrl2 300s"}
	third := slices.Concat([]string{"started@ctrl3 0s id=ctrl3"}, paced("ctrl3", 10, 3, 5, 20), []string{"stopping@ctrl3 300s"})
	for _, x := range []struct {
		name, limits string
		lines        []string
	}{
		{"set ahead by a minute", "log-jumps-ahead-in-time", slices.Concat(logtest.ConnectedPair(), paced("ctrl1", 10, 3, 5, 20), paced("ctrl2", 10, 3, 5, 12), paced("ctrl2", 94, 3, 13, 20), end)},
		{"confirmed by a third node", "log-jumps-ahead-in-time", slices.Concat(logtest.ConnectedPair(), paced("ctrl1", 10, 3, 5, 20), paced("ctrl2", 10, 3, 5, 12), paced("ctrl2", 94, 3, 13, 20), third, end)},
		{"both idle", "", slices.Concat(logtest.ConnectedPair(), paced("ctrl1", 10, 3, 5, 12), paced("ctrl1", 94, 3, 13, 20), paced("ctrl2", 10, 3, 5, 12), paced("ctrl2", 94, 3, 13, 20), end)},
		{"stall and catch-up", "", slices.Concat(logtest.ConnectedPair(), paced("ctrl1", 10, 3, 5, 20), paced("ctrl2", 10, 3, 5, 12), paced("ctrl2", 94, 0, 13, 16), paced("ctrl2", 94, 3, 17, 20), end)},
		{"stall, then the rest in a burst", "", slices.Concat(logtest.ConnectedPair(), paced("ctrl1", 10, 1, 5, 20), paced("ctrl2", 10, 1, 5, 12), paced("ctrl2", 94, 0, 13, 20), end)},
		{"restart", "", slices.Concat(logtest.ConnectedPair(), paced("ctrl1", 10, 3, 5, 20), paced("ctrl2", 10, 3, 5, 12),
			[]string{"stopping@ctrl2 40s", "started@ctrl2 90s id=ctrl2", "storage-opened@ctrl2 91s"}, paced("ctrl2", 94, 3, 13, 20), end)},
		{"constant offset", "", slices.Concat(logtest.ConnectedPair(), paced("ctrl1", 10, 3, 5, 20), paced("ctrl2", 70, 3, 5, 20), end)},
		{"too few entries", "", slices.Concat(logtest.ConnectedPair(), paced("ctrl1", 10, 3, 5, 20), paced("ctrl2", 10, 3, 5, 17), paced("ctrl2", 109, 3, 18, 20), end)},
	} {
		if got := logtest.LimitIDs(logtest.Build(x.lines...).Coverage.MissingLogLimitations()); got != x.limits {
			t.Errorf("%s: limits %q, want %q", x.name, got, x.limits)
		}
	}
}

func TestClockJump_ReportedAsSkew(t *testing.T) {
	const hour = 3600
	paced := func(node string, at, step, from, to int) []string { // one entry and one other line every step seconds
		var out []string
		for i := from; i <= to; i++ {
			out = append(out, fmt.Sprintf("applied@%s %ds index=%d type=Update", node, at+step*(i-from), i), fmt.Sprintf("sees-leader@%s %ds leader=ctrl1", node, at+step*(i-from)))
		}
		return out
	}
	begin := slices.Concat(logtest.ConnectedPair(), paced("ctrl1", 60, 3, 5, 20))
	for _, x := range []struct {
		name  string
		skew  bool
		lines []string
	}{
		{"ahead by an hour, not on the hour", true, slices.Concat(begin, paced("ctrl2", 60, 3, 5, 12), paced("ctrl2", 84+hour, 3, 13, 20))},
		{"back by 50 seconds", true, slices.Concat(begin, paced("ctrl2", 60, 3, 5, 12), paced("ctrl2", 34, 3, 13, 20))},
		{"daylight saving time starts", false, slices.Concat(logtest.ConnectedPair(), paced("ctrl1", 3578, 3, 5, 20), paced("ctrl2", 3578, 3, 5, 12), paced("ctrl2", 3602+hour, 3, 13, 20))},
		{"earlier lines repeated in the file", false, slices.Concat(begin, paced("ctrl2", 60, 3, 5, 20), paced("ctrl2", 60, 3, 5, 20))},
	} {
		if got := logtest.FactNodes(logtest.Build(x.lines...), "clock-skew") != ""; got != x.skew {
			t.Errorf("%s: clock skew = %v, want %v", x.name, got, x.skew)
		}
	}
}

// A clock that is wrong only after a restart makes no jump, and most entries of its log agree with those of the others.
func TestClockSkew_BeginsWithRestart(t *testing.T) {
	applied := func(node string, from, to int, ahead time.Duration) (lines []string) { // entry N at minute N
		for i := from; i <= to; i++ {
			lines = append(lines, fmt.Sprintf("applied@%s %v index=%d type=Update", node, time.Duration(i)*time.Minute+ahead, i))
		}
		return lines
	}
	restarted := func(ahead time.Duration) []string {
		restart := []string{"stopping@ctrl2 20m10s", fmt.Sprintf("started@ctrl2 %v id=ctrl2", 20*time.Minute+20*time.Second+ahead)}
		return slices.Concat(logtest.ConnectedPair(), applied("ctrl1", 1, 25, 0),
			applied("ctrl2", 1, 20, 0), restart, applied("ctrl2", 21, 25, ahead))
	}
	third := slices.Concat([]string{"started@ctrl3 0s id=ctrl3"}, applied("ctrl3", 1, 25, 0))

	for _, x := range []struct {
		name, want string
		lines      []string
	}{
		{"two witnesses agree", "ctrl2 by 4m from 19:21 to 19:25", slices.Concat(restarted(4*time.Minute), third)},
		{"one witness does not show whose clock is wrong", "", restarted(4 * time.Minute)},
		{"a slow disk would be as late", "", slices.Concat(restarted(10*time.Second), third)},
	} {
		got := ""
		for _, f := range logtest.Build(x.lines...).Facts {
			if f.Signature == "fact:clock-skew" {
				got += fmt.Sprintf("%s by %s from %s to %s", f.Node, f.Capture("offset"), f.At.Format("15:04"), f.LastAt.Format("15:04"))
			}
		}
		if got != x.want {
			t.Errorf("%s: got %q, want %q", x.name, got, x.want)
		}
	}
}
