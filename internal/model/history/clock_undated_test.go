package history_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/history"
	"zlog/internal/model/status"
	"zlog/internal/pipeline/logtest"
)

// buildUndated returns the history of a log in which some nodes count seconds since their startups. Those were the
// given time before logtest.Start.
func buildUndated(uptimes map[string]time.Duration, entries ...string) *history.History {
	c := logtest.NewCollector()
	logtest.Add(func(line ...*event.Match) {
		m := line[0]
		if uptime, ok := uptimes[strings.TrimSuffix(m.Source, ".log")]; ok {
			m.LoggedAt = time.Unix(0, 0).UTC().Add(uptime + m.LoggedAt.Sub(logtest.Start))
			m.LastLoggedAt, m.Clock = m.LoggedAt, event.ClockStart
		}
		c.Add(m)
	}, entries...)
	return history.Build(c)
}

// hostedDials returns a router's and a host's lines about dials at some minutes.
func hostedDials(atRouter, atHost []int) (entries []string) {
	for _, minute := range atRouter {
		entries = append(entries, fmt.Sprintf("dial@router %d at=egress-router went=ok service=wiki circuit=c%[1]d", minute))
	}
	for _, minute := range atHost {
		entries = append(entries, fmt.Sprintf("dial@host %d at=host went=ok service=wiki", minute))
	}
	return entries
}

func TestPlaceUndated_NeedsOneClearOffset(t *testing.T) {
	irregular := []int{0, 1, 4, 9, 11}
	for name, c := range map[string]struct {
		uptime           time.Duration
		atRouter, atHost []int
		isPlaced         bool
	}{
		"the same series":           {time.Hour, irregular, irregular, true},
		"after a month of uptime":   {720 * time.Hour, irregular, irregular, true},
		"one dial that may be any":  {time.Hour, irregular, []int{4}, false},
		"a series that fits in two": {time.Hour, []int{0, 1, 4, 20, 21, 24}, []int{0, 1, 4}, false},
	} {
		h := buildUndated(map[string]time.Duration{"host": c.uptime}, hostedDials(c.atRouter, c.atHost)...)
		host := h.Node("host")
		if host.First.Equal(logtest.Start) != c.isPlaced || host.IsUnplaced == c.isPlaced || h.Node("router").Offset != 0 {
			t.Errorf("%s: the host's log starts at %s, and the router's at %s", name, host.First, h.Node("router").First)
		}
	}
}

func TestPlaceUndated_ControllersThatCountFromStartup(t *testing.T) {
	cluster := logtest.ConnectedPair(append(logtest.AppliedLines("ctrl1", 10, 1, 20), logtest.AppliedLines("ctrl2", 10, 1, 20)...)...)
	both := map[string]time.Duration{"ctrl1": 0, "ctrl2": 100 * time.Second}
	for name, c := range map[string]struct {
		uptimes map[string]time.Duration
		more    []string
		want    time.Time
	}{
		"the earlier startup is the origin": {both, nil, time.Unix(100, 0)},
		"one controller has dates":          {map[string]time.Duration{"ctrl1": 0}, nil, logtest.Start},
		"one shares a circuit with a router": {both, []string{
			"dial@ctrl2 1 at=controller went=failed circuit=c1", "dial@router 1 at=egress-router went=failed circuit=c1",
		}, logtest.Start},
	} {
		h := buildUndated(c.uptimes, append(cluster, c.more...)...)
		for _, node := range []string{"ctrl1", "ctrl2"} {
			if first := h.Node(node).First; !first.Equal(c.want) {
				t.Errorf("%s: the log of %s starts at %s, want %s", name, node, first, c.want)
			}
		}
		if skewed := logtest.FactNodes(h, "clock-skew"); skewed != "" {
			t.Errorf("%s: clock skew on %s", name, skewed)
		}
	}
}

func TestPlaceUndated_OtherSuccessesEndOnlyOldFailures(t *testing.T) {
	const log = "dial@client 5 at=client went=failed why=host~nobody-hosts service=wiki; dial@host 1 at=host went=ok service=wiki"
	for lastLine, want := range map[string]int{"other@client 30": 1, "other@client 90": 0} {
		h := buildUndated(map[string]time.Duration{"client": time.Hour}, log, lastLine)
		if got := h.Dials.StateOf("wiki", &diagnosis.Result{}, status.Dialed(h), status.Offline(h)).Tally.Failed; got != want {
			t.Errorf("if the log ends with %q, %d dials are failing, want %d", lastLine, got, want)
		}
	}
}
