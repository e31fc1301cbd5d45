package dial

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"zlog/internal/data/event"
)

func TestSustainedOutages_WithoutServiceNames(t *testing.T) {
	for routers, want := range map[int]int{1: 1, 4: 0} {
		var lines []*event.Match
		for i := range 8 {
			when := at("08:00:00").Add(time.Duration(i) * time.Minute)
			lines = append(lines, failedDial("router", i, when, "ingress-router", "unsure host-silent", fmt.Sprint("to r", i%routers)))
		}
		if got := newNetwork(lines...).SustainedOutages(0); len(got) != want {
			t.Errorf("toward %d routers: %v", routers, got)
		}
	}
}

func TestSustainedOutages_OutlastTheirDials(t *testing.T) {
	for _, c := range []struct{ dials, seconds, want int }{{6, 48, 1}, {6, 40, 0}, {25, 10, 0}, {5, 70, 0}} {
		var lines []*event.Match
		for i := range c.dials {
			when := at("08:00:00").Add(time.Duration(i*c.seconds) * time.Second)
			lines = append(lines, failedDial("ctrl", i, when, "controller", "host nobody-hosts", "service wiki"))
		}
		if got := newNetwork(lines...).SustainedOutages(0); len(got) != c.want {
			t.Errorf("%d dials, %d seconds apart: %v", c.dials, c.seconds, got)
		}
	}
}

func TestSustainedOutages_Surge(t *testing.T) {
	unnamed := func(minutes ...int) []*event.Match {
		return failureLines("ingress-router", "controller no-answer", "peer pc7", minutes...)
	}

	surge := minuteRange(100, 112, 1)
	var ofManyServices []*event.Match
	for _, minute := range surge {
		ofManyServices = append(ofManyServices, failureLines("client", "host nobody-hosts", fmt.Sprint("service s", minute), minute)...)
	}

	for name, c := range map[string]struct {
		lines    []*event.Match
		observed time.Duration
		want     int
	}{
		"dials fail for minutes":         {unnamed(surge...), 5 * time.Hour, 1},
		"a lull":                         {unnamed(1, 2, 3, 4, 5, 8, 9, 10, 11, 12), 5 * time.Hour, 1},
		"rare dials":                     {unnamed(100, 101, 105, 106, 110, 112), 5 * time.Hour, 1},
		"too few":                        {unnamed(minuteRange(100, 112, 3)...), 5 * time.Hour, 0},
		"two bursts":                     {unnamed(1, 1, 1, 2, 2, 2, 7, 7, 7, 8, 8, 8), 5 * time.Hour, 0},
		"too brief":                      {unnamed(1, 1, 2, 2, 3, 3, 4, 4, 5, 5), 5 * time.Hour, 0},
		"they often fail":                {unnamed(append(surge, minuteRange(120, 300, 3)...)...), 5 * time.Hour, 0},
		"nothing to compare with":        {unnamed(surge...), 15 * time.Minute, 0},
		"each of another service":        {ofManyServices, 5 * time.Hour, 1},
		"attempts that may have retries": {failureLines("controller", "unsure route-error", "egress r1", surge...), 5 * time.Hour, 0},
		"the controller gives up":        {failureLines("controller", "unsure route-error", "router r1", surge...), 5 * time.Hour, 1},
	} {
		if got := newNetwork(c.lines...).SustainedOutages(c.observed); len(got) != c.want {
			t.Errorf("%s: %v", name, got)
		}
	}
}

func TestSustainedOutages_StrayFailuresDoNotExtendSurge(t *testing.T) {
	lines := failureLines("ingress-router", "controller no-answer", "peer pc7", append(minuteRange(100, 112, 1), 116, 120)...)
	if got := newNetwork(lines...).SustainedOutages(5 * time.Hour); len(got) != 1 || !got[0].Last.Equal(at("09:52:00")) {
		t.Error(got)
	}
}

func TestSustainedOutages_RarelyDialedServices(t *testing.T) {
	unhosted := func(service string, minutes ...int) []*event.Match {
		return failureLines("controller", "host nobody-hosts", "service "+service, minutes...)
	}
	var stranded []*event.Match
	for minute := range 8 {
		stranded = append(stranded, failureLines("client", "ingress-router no-router", fmt.Sprint("service s", minute), minute)...)
	}
	success := func(place string) []*event.Match {
		return []*event.Match{successfulDial(place, 450, at("08:04:30"), place, "service wiki")}
	}
	for name, c := range map[string]struct {
		lines []*event.Match
		want  int
	}{
		"a lull in demand":            {unhosted("wiki", 0, 1, 2, 3, 10, 11), 1},
		"a success in the lull":       {slices.Concat(unhosted("wiki", 0, 1, 2, 3, 10, 11), success("host")), 0},
		"three restarts":              {unhosted("wiki", 0, 1, 8, 9, 16, 17), 0},
		"a client without a router":   {slices.Concat(stranded, success("host")), 1},
		"the client connects between": {slices.Concat(stranded[:5], success("client"), stranded[5:]), 0},
	} {
		if got := newNetwork(c.lines...).SustainedOutages(0); len(got) != c.want { // no surge without a baseline
			t.Errorf("%s: %v", name, got)
		}
	}
}
