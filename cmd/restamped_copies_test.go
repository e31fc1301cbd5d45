package cmd

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

// A collected is how one collector saved a tunneler's log, which has a burst of two lines every five seconds.
type collected struct {
	layout, host string
	pid          int
	from, to     int           // the bursts that it has
	delay        time.Duration // added to each time
	uptime       float64       // added to each uptime
}

func (c collected) String() string {
	var b strings.Builder
	for i := c.from; i < c.to; i++ {
		at := time.Date(2026, 5, 4, 10, 0, 5*i, 126e6, time.UTC).Add(c.delay).Format(c.layout)
		for _, text := range []string{
			"WARN ziti-sdk:ziti_ctrl.c:179 ctrl_resp_cb() ctrl[https://ctrl.example:1280] request[/version] failed: -111(connection refused)",
			"WARN ziti-sdk:ziti.c:2161 version_pre_auth_cb() ztx[1] failed to get controller version: CONTROLLER_UNAVAILABLE/connection refused",
		} {
			fmt.Fprintf(&b, "%s %s ziti-edge-tunnel[%d]: (%d)[%13.3f]    %s\n", at, c.host, c.pid, c.pid, 100+5.001*float64(i)+c.uptime, text)
		}
	}
	return b.String()
}

func TestRestampedCopies(t *testing.T) {
	t.Parallel()
	const precise, coarse = "2006-01-02T15:04:05.000000-07:00", "2006-01-02T15:04:05-0700"
	syslog := collected{layout: precise, host: "desk", pid: 45, from: 10, to: 50}

	for name, c := range map[string]struct {
		journal       collected
		nodes, bursts int
	}{
		"the same lines":     {collected{layout: coarse, host: "desk", pid: 45, from: 10, to: 50}, 1, 40},
		"the end":            {collected{layout: coarse, host: "desk", pid: 45, from: 44, to: 50}, 1, 40},
		"the middle":         {collected{layout: coarse, host: "desk", pid: 45, from: 20, to: 30}, 1, 40},
		"a later export":     {collected{layout: coarse, host: "desk", pid: 45, from: 40, to: 60}, 1, 50},
		"an earlier export":  {collected{layout: coarse, host: "desk", pid: 45, from: 0, to: 20}, 1, 50},
		"a longer export":    {collected{layout: coarse, host: "desk", pid: 45, from: 0, to: 60}, 1, 60},
		"one burst in both":  {collected{layout: coarse, host: "desk", pid: 45, from: 49, to: 60}, 1, 50},
		"a delay":            {collected{layout: precise, host: "desk", pid: 45, from: 20, to: 50, delay: 3 * time.Millisecond}, 1, 40},
		"another zone":       {collected{layout: coarse, host: "desk", pid: 45, from: 20, to: 50, delay: 2 * time.Hour}, 1, 40},
		"another process":    {collected{layout: coarse, host: "desk", pid: 46, from: 20, to: 50}, 2, 70},
		"another uptime":     {collected{layout: coarse, host: "desk", pid: 45, from: 20, to: 50, uptime: 0.004}, 2, 70},
		"another host alike": {collected{layout: coarse, host: "kiosk", pid: 45, from: 20, to: 50}, 2, 70},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := logFiles{"syslog": syslog.String(), "journal.txt": c.journal.String()}.diagnose(t)
			most := 0
			for _, s := range r.Signatures {
				most = max(most, s.Count)
			}
			if len(r.Nodes) != c.nodes || most != c.bursts && most != 2*c.bursts {
				t.Errorf("%d nodes and a message with %d lines; want %d nodes and %d bursts", len(r.Nodes), most, c.nodes, c.bursts)
			}
		})
	}
}
