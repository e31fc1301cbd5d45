package dial

import (
	"slices"
	"testing"
	"time"

	"zlog/internal/data/event"
)

func TestHostSuccesses_FoldedDialsKeepTheirTimes(t *testing.T) {
	const dials, outageFrom = 40_000, 39_900
	var want []time.Time
	timeOf := func(i int) time.Time { return at("08:00:00").Add(time.Duration(i) * time.Minute) }
	var lines []*event.Match
	for i := range dials {
		lines = append(lines, successfulDial("host", 2*i, timeOf(i), "host", "service wiki"))
		if i >= outageFrom || i%7 == 0 && i < 1000 {
			lines = append(lines, failedDial("host", 2*i+1, timeOf(i), "host", "server refused", "service wiki"))
		} else {
			want = append(want, timeOf(i))
		}
	}
	lines = append(lines, failedDial("host", 2*dials, timeOf(dials), "host", "server refused", "service unlogged"))

	n := newNetwork(lines...)
	if _, logged := n.HostSuccesses("host", "unlogged", timeOf(dials)); logged {
		t.Error("a service without arrivals logs its successes")
	}
	if got, _ := n.HostSuccesses("host", "wiki", timeOf(dials)); !slices.EqualFunc(got, want, time.Time.Equal) {
		t.Errorf("the %d successes differ from the %d that were logged", len(got), len(want))
	}
}

func TestTally_RetriedDialCountsOnceAtHost(t *testing.T) {
	attempt := func(clock, client, port string) *event.Match {
		return failedDial("host", 1, at(clock), "host", "server refused", "service wiki", "client "+client, "socket "+port)
	}
	n := newNetwork(
		attempt("08:00:00", "anna", "40000"), attempt("08:00:00", "anna", "40001"), attempt("08:00:00", "bob", "40000"),
		attempt("08:00:05", "anna", "40000"), // the retry
		attempt("08:30:00", "anna", "40000"),
	)
	if got := n.Tally("wiki", at("08:00:00"), at("09:00:00")).Failed; got != 4 {
		t.Errorf("%d dials, want 4", got)
	}
}

func TestFailureReasons_CountsDialsNotLines(t *testing.T) {
	lines := failureLines("host", "server refused", "service wiki", 0, 1, 2)
	for _, place := range []string{"client", "ingress-router", "controller", "egress-router"} {
		lines = append(lines, failureLines(place, "unsure host-refused", "service wiki", 0, 1, 2, 3)...)
	}
	if got := newNetwork(lines...).FailureReasons(at("08:00:00"), at("09:00:00")); !got["server"] {
		t.Error(got)
	}
}
