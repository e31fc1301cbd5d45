package dial

import (
	"slices"
	"testing"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

func TestOrigins_UnlinkedSinceRestart(t *testing.T) {
	type lines = []*event.Match
	starts := func(line int, clock string) lines {
		return lines{
			newMatch("er2", line, at(clock), effect.RouterStarting),
			newMatch("er2", line, at(clock), effect.DialName, "self router", "router er2", "router-id r2"),
		}
	}
	link := func(line int, clock, state string) lines {
		return lines{newMatch("er2", line, at(clock), effect.DialName, "connection-type link", "remote r1", "state "+state)}
	}
	fails := func(route string, clocks ...string) (all lines) {
		for i, clock := range clocks {
			all = append(all, failedDial("client", 9+i, at(clock), "client", "path no-path", "service wiki", route))
		}
		return all
	}
	restart := slices.Concat(lines{newMatch("er2", 3, at("08:00:00"), effect.RouterStopping)}, starts(4, "08:00:05"))
	restarted := slices.Concat(starts(1, "07:00:00"), link(2, "07:00:01", "up"), restart)
	toIt := fails("to r2", "08:01:00", "08:20:00")
	for name, c := range map[string]struct {
		lines lines
		want  string
	}{
		"the terminating router": {slices.Concat(restarted, toIt), "no-links"},
		"the initiating router":  {slices.Concat(restarted, fails("from r2", "08:01:00", "08:20:00")), "no-links"},
		"another router":         {slices.Concat(restarted, fails("to r3", "08:01:00", "08:20:00")), "no-path"},
		"it has a new link":      {slices.Concat(restarted, link(5, "08:00:06", "up"), toIt), "no-path"},
		"its link dials fail":    {slices.Concat(restarted, link(5, "08:05:00", "failed"), toIt), "no-path"},
		"it never had a link":    {slices.Concat(starts(1, "07:00:00"), restart, toIt), "no-path"},
		"it has only started":    {slices.Concat(restarted, fails("to r2", "08:00:10", "08:00:20")), "no-path"},
		"dials failed before":    {slices.Concat(restarted, fails("to r2", "07:55:00", "08:01:00", "08:20:00")), "no-path"},
	} {
		if got := newNetwork(c.lines...).AnalyzeService("wiki").Why; got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
