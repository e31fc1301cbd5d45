package clock

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"
)

// A host shares 15 services with 8 routers, but its dials with only the first. Its clock is two hours ahead.
func TestDifferencesBySeries_BoundsPairsAndFindsOffset(t *testing.T) {
	rnd := rand.New(rand.NewPCG(1, 2))
	host := &Traffic{Log: &Log{}}
	all, routers := []*Traffic{host}, dialIndex{}
	for i := range 8 {
		router := &Traffic{Log: &Log{}, IsRouter: true}
		when := time.Date(2026, 4, 2, 23, 0, 0, 0, time.UTC)
		for range 600 {
			when = when.Add(-time.Duration(3000+rnd.IntN(60_000)) * time.Millisecond)
			subjects := []Subject{{fmt.Sprint("service s", rnd.IntN(15)), ByService}, {"hosted", ByService}}
			router.Dials = append(router.Dials, Dial{when, "egress-router", subjects})
			if i == 0 {
				host.Dials = append(host.Dials, Dial{when.Add(2 * time.Hour), "host", subjects})
			}
		}
		all = append(all, router)
		routers.add(router)
	}
	want := difference{all[1].Log, host.Log, 2 * time.Hour, true}
	if got := slices.Compact(differencesBySeries(all)); len(got) != 1 || got[0] != want {
		t.Errorf("got %v, want %v", got, want)
	}
	if pairs := len(routers.pair(host)); pairs > maxPairsPerLog+1000 {
		t.Errorf("%d pairs", pairs)
	}
}
