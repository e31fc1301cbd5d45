package dial

import (
	"slices"
	"testing"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

func TestUnlinkingRestart(t *testing.T) {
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
		want  bool
	}{
		"the terminating router": {slices.Concat(restarted, toIt), true},
		"the initiating router":  {slices.Concat(restarted, fails("from r2", "08:01:00", "08:20:00")), true},
		"no service is known":    {slices.Concat(restarted, lines{failedDial("ctrl", 9, at("08:20:00"), "controller", "path no-path", "to r2")}), true},
		"another router":         {slices.Concat(restarted, fails("to r3", "08:01:00", "08:20:00")), false},
		"it has a new link":      {slices.Concat(restarted, link(5, "08:00:06", "up"), toIt), false},
		"it never had a link":    {slices.Concat(starts(1, "07:00:00"), restart, toIt), false},
		"it has only started":    {slices.Concat(restarted, fails("to r2", "08:00:10", "08:00:20")), false},
		"dials failed before":    {slices.Concat(restarted, fails("to r2", "07:55:00", "08:01:00", "08:20:00")), false},
	} {
		if got := newNetwork(c.lines...).UnlinkingRestart(at("07:00:00"), at("09:00:00")) != nil; got != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}
