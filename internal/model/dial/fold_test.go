package dial

import (
	"fmt"
	"testing"
	"time"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

func TestFold_KeepsTotalsAndStartTime(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)
	const successes, failures = 20_000, 25_000
	start := at("08:00:00")
	timeOf := func(i int) time.Time { return start.Add(time.Duration(i) * 10 * time.Second) }
	var lines []*event.Match
	for _, source := range []string{"router", "ctrl"} { // logs are read one after the other
		for i := range successes + failures {
			circuit := fmt.Sprint("circuit c", i)
			if source == "router" {
				lines = append(lines, successfulDial(source, i, timeOf(i), "egress-router", "service billing", circuit))
			}
			switch {
			case i < successes:
			case source == "router":
				lines = append(lines, failedDial(source, i, timeOf(i), "egress-router", "server refused", "service billing", circuit))
			default: // a failed attempt, then the response to the client, which does not name the service
				lines = append(lines, failedDial(source, i, timeOf(i), "controller", "server refused", "service billing", "egress rb", circuit))
				lines = append(lines, failedDial(source, i, timeOf(i), "controller", "server refused", circuit))
			}
			if i == 7 {
				lines = append(lines, failedDial(source, i, timeOf(i), "controller", "path no-path", "service wiki", "circuit w"))
			}
		}
	}
	n := newNetwork(lines...)
	if kept := len(n.orderedLogs[0].observations); kept > maxRecentLines {
		t.Errorf("%d observations were kept", kept)
	}
	if got := n.Tally("billing", timeOf(successes+5000), timeOf(successes+5099)); got.Failed != 100 {
		t.Errorf("a period has %d failed dials, want 100", got.Failed)
	}
	d := n.Report(n.StateOf("billing", &diagnosis.Result{}, func(string, []string) bool { return false }, nil))
	if d.Dials != successes+failures || d.Failed != failures || d.IncidentFailures != failures {
		t.Errorf("dials, failed, trouble = %d, %d, %d; want %d, %d, %[5]d",
			d.Dials, d.Failed, d.IncidentFailures, successes+failures, failures)
	}
	if first, last := timeOf(successes), timeOf(successes+failures-1); !d.First.Equal(first) || !d.Last.Equal(last) {
		t.Errorf("failures from %s to %s, want %s to %s", d.First, d.Last, first, last)
	}
	if rare := n.AnalyzeService("wiki"); rare.Failed != 1 {
		t.Errorf("an early failure of another service was counted %d times, want 1", rare.Failed)
	}
}

func TestFold_SuccessInsideARunEndsOnlyTheFailuresBeforeIt(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)
	const failures, before = 40_000, 1000
	timeOf := func(i int) time.Time { return at("08:00:00").Add(time.Duration(i) * 10 * time.Second) }
	var lines []*event.Match
	for i := range failures {
		lines = append(lines, failedDial("ctrl", i, timeOf(i), "controller", "server refused", "service billing"))
	}
	lines = append(lines, successfulDial("other", 1, timeOf(before).Add(-time.Second), "client", "service billing"))
	if got := countDials(newNetwork(lines...).AnalyzeService("billing").failing); got != failures-before {
		t.Errorf("%d failures since the success, want %d", got, failures-before)
	}
}

func TestFold_RetryWithoutSourceAddressIsNoDial(t *testing.T) {
	var lines []*event.Match
	for i, after := range []time.Duration{0, 25 * time.Millisecond, 2 * time.Second} {
		lines = append(lines,
			failedDial("gw", i, at("08:00:00").Add(after), "host", "server refused", "service wiki", "client batch"))
	}
	if got := newNetwork(lines...).AnalyzeService("wiki").Failed; got != 2 {
		t.Errorf("%d failed dials, want 2", got)
	}
}
