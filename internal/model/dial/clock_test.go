package dial

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/input/streams"
)

// A host shares 15 services with 8 routers, but its dials with only the first. Its clock is two hours ahead.
func TestSharedSeries_BoundsPairsAndFindsOffset(t *testing.T) {
	var lines []*event.Match
	rnd := rand.New(rand.NewPCG(1, 2))
	for router := range 8 {
		when := at("01:00:00")
		for i := range 600 {
			when = when.Add(time.Duration(3000+rnd.IntN(60_000)) * time.Millisecond)
			service, circuit := fmt.Sprint("service s", rnd.IntN(15)), fmt.Sprintf("circuit c%d-%d", router, i)
			lines = append(lines, successfulDial(fmt.Sprint("router", router), i, when, "egress-router", service, circuit))
			if router == 0 {
				lines = append(lines, successfulDial("host", i, when.Add(2*time.Hour), "host", service, fmt.Sprint("client c", i)))
			}
		}
	}
	n, offsets := newNetwork(lines...), map[string]time.Duration{}
	n.SharedEvents(func(a, _ streams.Key, ahead time.Duration, _ bool) { offsets[a.Source] = ahead })
	if len(offsets) != 1 || offsets["router0"] != 2*time.Hour {
		t.Errorf("offsets %v", offsets)
	}
	routers := map[string][]*observation{}
	for _, l := range n.orderedLogs {
		if l.isRouter() {
			l.addBySubject(routers)
		}
	}
	for _, l := range n.orderedLogs {
		if pairs := len(l.pairWith(routers)); pairs > maxPairsPerLog+1000 {
			t.Errorf("%s: %d pairs", l.source, pairs)
		}
	}
}
