package dial

import (
	"testing"
	"time"
)

// Compaction folds the successes of a busy service. The failures between them must not add up to an outage.
func TestHostOutages_AfterCompaction(t *testing.T) {
	const dials, outageFrom = 4 * maxObservations, 4*maxObservations - 100
	timeOf := func(i int) time.Time { return at("08:00:00").Add(time.Duration(i) * time.Minute) }
	n := New()
	n.SetNodeNameLookup(func(source, _ string) string { return source })
	for i := range dials {
		n.Add(successfulDial("host", 2*i, timeOf(i), "host", "service wiki"))
		if i >= outageFrom || i%7 == 0 && i < 1000 {
			n.Add(failedDial("host", 2*i+1, timeOf(i), "host", "server refused", "service wiki"))
		}
	}
	n.Add(failedDial("host", 2*dials, timeOf(dials), "host", "server refused", "service unlogged"))

	all := n.HostOutages("host", timeOf(dials))
	if got := all["unlogged"]; got != nil {
		t.Errorf("a service without arrivals has the outages %v", got)
	}
	outages := all["wiki"]
	if got, want := outages[len(outages)-1], (Outage{From: timeOf(outageFrom), Last: timeOf(dials - 1)}); got != want {
		t.Errorf("the last outage is %v, want %v", got, want)
	}
	for _, o := range outages[:len(outages)-1] {
		if !o.Last.Equal(o.From) {
			t.Errorf("single failures became the outage %v", o)
		}
	}
}
