package dial

import (
	"fmt"
	"testing"
	"time"
)

func TestCompact_KeepsTotalsAndStartTime(t *testing.T) {
	const successes, failures = 20_000, 25_000
	start := at("08:00:00")
	timeOf := func(i int) time.Time { return start.Add(time.Duration(i) * 10 * time.Second) }
	n, peak := New(), 0
	for _, source := range []string{"router", "ctrl"} { // logs are read one after the other
		for i := range successes + failures {
			circuit := fmt.Sprint("circuit c", i)
			if source == "router" {
				n.Add(successfulDial(source, i, timeOf(i), "egress-router", "service billing", circuit))
			}
			switch {
			case i < successes:
			case source == "router":
				n.Add(failedDial(source, i, timeOf(i), "egress-router", "server refused", "service billing", circuit))
			default: // a failed attempt, then the response to the client, which does not name the service
				n.Add(failedDial(source, i, timeOf(i), "controller", "server refused", "service billing", "egress rb", circuit))
				n.Add(failedDial(source, i, timeOf(i), "controller", "server refused", circuit))
			}
			if i == 7 {
				n.Add(failedDial(source, i, timeOf(i), "controller", "path no-path", "service wiki", "circuit w"))
			}
			peak = max(peak, n.observationCount)
		}
	}
	if peak > maxObservations {
		t.Errorf("%d marks were kept, want at most %d", peak, maxObservations)
	}
	d := n.ServiceReport("billing")
	if d.Dials != successes+failures || d.Failed != failures || d.IncidentFailures != failures {
		t.Errorf("dials, failed, trouble = %d, %d, %d; want %d, %d, %[5]d",
			d.Dials, d.Failed, d.IncidentFailures, successes+failures, failures)
	}
	if first, last := timeOf(successes), timeOf(successes+failures-1); !d.First.Equal(first) || !d.Last.Equal(last) {
		t.Errorf("failures from %s to %s, want %s to %s", d.First, d.Last, first, last)
	}
	if rare := n.ServiceReport("wiki"); rare.Failed != 1 {
		t.Errorf("an early failure of another service was counted %d times, want 1", rare.Failed)
	}
}
