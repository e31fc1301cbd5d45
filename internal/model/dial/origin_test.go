package dial

import (
	"fmt"
	"testing"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

func TestOrigins(t *testing.T) {
	// says returns a line of a log at 07:59 about the state of its process.
	says := func(source string, captures ...string) *event.Match {
		return newMatch(source, 1, at("07:59:00"), effect.DialName, captures...)
	}
	fails := func(source, place, why string, more ...string) *event.Match {
		return failedDial(source, 9, at("08:00:00"), place, why, append(more, "service wiki")...)
	}
	connection := func(source, kind, peer, state string) *event.Match {
		return says(source, "connection-type "+kind, "remote "+peer, "state "+state)
	}
	intercepts := func(service, port string) *event.Match {
		return says("client", "service "+service, "addresses app.test", "ports "+port)
	}
	type lines = []*event.Match
	noTerminator := fails("client", "client", "host nobody-hosts")
	hosts, hostsOther := says("host", "hosts yes", "service wiki"), says("host", "hosts yes", "service crm")
	router := says("er1", "self router", "router er1", "router-id r1")
	stops, hostStops := newMatch("er1", 2, at("07:59:30"), effect.RouterStopping), newMatch("host", 2, at("07:59:30"), effect.Stopping)
	usesRouter := says("client", "self client", "client anna", "ingress er1")
	for name, c := range map[string]struct {
		lines lines
		want  string // the step, the reason and the number of lines that prove them
	}{
		"the host stopped":                  {lines{hosts, hostStops, noTerminator}, "host host-stopped 1"},
		"the host is logged out":            {lines{hosts, says("host", "login refused"), noTerminator}, "host host-not-logged-in 1"},
		"its router stopped":                {lines{router, stops, says("ctrl", "hosts yes", "service wiki", "egress r1"), noTerminator}, "egress-router router-stopped 1"},
		"the host lost its router":          {lines{hosts, connection("host", "edge-router", "er1", "up"), connection("host", "edge-router", "er1", "down"), noTerminator}, "egress-router host-lost-router 1"},
		"a bind was rejected":               {lines{says("host", "barred yes", "service wiki"), noTerminator}, "host host-barred 1"},
		"the service was removed":           {lines{hosts, says("host", "sees no", "service wiki"), noTerminator}, "host host-barred 1"},
		"a tunneler never logs in":          {lines{says("host", "login refused"), noTerminator}, "host host-not-logged-in 1"},
		"the host intercepts it":            {lines{hostsOther, says("host", "role client", "service wiki"), noTerminator}, "host host-may-not 1"},
		"the host ignores it":               {lines{says("host", "starts yes"), hostsOther, says("host", "sees yes", "service wiki"), noTerminator}, "host no-host-config 1"},
		"another service has its intercept": {lines{hostsOther, intercepts("wiki", "80"), intercepts("crm", "80"), says("client", "sees yes", "service crm"), noTerminator}, "intercept overlaps 1"},
		"but on another port":               {lines{hostsOther, intercepts("wiki", "80"), intercepts("crm", "443"), says("client", "sees yes", "service crm"), noTerminator}, " nobody-hosts 0"},
		"the host's log is missing":         {lines{noTerminator}, " nobody-hosts 0"},
		"the host shows nothing":            {lines{hosts, noTerminator}, "host nobody-hosts 0"},
		"the client is logged out":          {lines{says("client", "login refused"), fails("client", "client", "ingress-router no-router")}, "client-login not-logged-in 1"},
		"its router lost the controller":    {lines{router, connection("er1", "control-channel", "ctrl", "down"), fails("er1", "ingress-router", "controller no-answer")}, "controller no-answer 1"},
		"the client's router stopped":       {lines{router, stops, usesRouter, fails("client", "client", "unsure unanswered")}, "ingress-router no-router 1"},
	} {
		d := newNetwork(c.lines...).AnalyzeService("wiki")
		if got := fmt.Sprint(d.Step, " ", d.Why, " ", len(d.originLines)); got != c.want {
			t.Errorf("%s: got %q by the row %q, want %q", name, got, d.decidedBy.Name, c.want)
		}
	}
}
