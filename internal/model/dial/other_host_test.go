package dial

import (
	"testing"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

func servedAt(host, clock, client string) *event.Match {
	return successfulDial(host, 9, at(clock), "host", "service wiki", "client "+client)
}

func TestTally_RetryOnAnotherHost(t *testing.T) {
	refused := func(line int) *event.Match {
		return failedDial("a", line, at("08:00:00"), "host", "server refused", "service wiki", "client pc1", "socket 1")
	}
	atController := func(line int, more ...string) *event.Match {
		return failedDial("ctrl", line, at("08:00:00"), "controller", "unsure host-refused",
			append(more, "service wiki", "circuit c1")...)
	}
	for name, c := range map[string]struct {
		then   []*event.Match
		failed int
	}{
		"the retry succeeds":      {[]*event.Match{servedAt("b", "08:00:00", "pc1")}, 0},
		"another client":          {[]*event.Match{servedAt("b", "08:00:00", "pc2")}, 1},
		"a later dial":            {[]*event.Match{servedAt("b", "08:00:30", "pc1")}, 1},
		"both attempts fail":      {[]*event.Match{refused(2), servedAt("b", "08:00:00", "pc1")}, 1},
		"the controller gives up": {[]*event.Match{atController(2), servedAt("b", "08:00:00", "pc1")}, 1},
	} {
		n := newNetwork(append([]*event.Match{refused(1), atController(1, "egress r1")}, c.then...)...)
		if got := n.Tally("wiki", at("07:00:00"), at("09:00:00")).Failed; got != c.failed {
			t.Errorf("%s: %d dials failed, want %d", name, got, c.failed)
		}
	}
}

func TestTakeover(t *testing.T) {
	hosts := func(host, clock string) *event.Match {
		return newMatch(host, 1, at(clock), effect.DialName, "hosts yes", "service wiki")
	}
	for name, c := range map[string]struct {
		then []*event.Match
		want time.Time
	}{
		"the other host was ready": {[]*event.Match{hosts("b", "07:50:00"), servedAt("b", "09:00:00", "pc1")}, at("08:00:02")},
		"it began later":           {[]*event.Match{hosts("b", "08:30:00"), servedAt("b", "09:00:00", "pc1")}, at("08:30:00")},
		"no dial proves it":        {then: []*event.Match{hosts("b", "07:50:00"), servedAt("b", "07:55:00", "pc1")}},
		"the same host":            {then: []*event.Match{servedAt("a", "09:00:00", "pc1")}},
	} {
		removed := newMatch("a", 2, at("08:00:00"), effect.DialName, "sees no", "service wiki")
		n := newNetwork(append([]*event.Match{hosts("a", "07:00:00"), removed}, c.then...)...)
		if got := n.Takeover(n.cite(removed)); !got.Equal(c.want) {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}
