package dial

import (
	"fmt"
	"testing"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

func TestScope_NamesWhoIsAffected(t *testing.T) {
	const path = "path no-path"
	others := func(from, to int, more ...string) (out []*event.Match) {
		for i := from; i < to; i++ {
			out = append(out, successfulDial("host", i, at("08:00:00").Add(time.Duration(i)*time.Minute), "host", append([]string{"service billing", fmt.Sprint("client c", i)}, more...)...))
		}
		return out
	}
	refused := func(line int, clock, client, server string) *event.Match {
		return failedDial("host", line, at(clock), "host", "server refused", "service billing", "client "+client, "server "+server)
	}
	for name, c := range map[string]struct {
		lines []*event.Match
		want  string
	}{
		"all": {[]*event.Match{refused(1, "08:00:00", "anna", "db:1"), refused(2, "08:05:00", "ben", "db:1")}, ""},
		"one of many": {append(others(1, 30), refused(90, "08:00:00", "anna", "db:1"), refused(91, "08:10:00", "anna", "db:1")),
			"Dials from anna fail, while 29 other clients can dial the service."},
		"the other client failed too": {append(others(6, 7), refused(90, "08:00:00", "anna", "db:1"), refused(91, "08:05:00", "c6", "db:1"),
			refused(92, "08:10:00", "anna", "db:1")), ""},
		"one address": {append(others(1, 9, "server db2:1"), refused(90, "08:00:00", "anna", "db:1"), refused(91, "08:05:00", "ben", "db:1")),
			"Dials to db:1 fail, while another address of the service works."},
		"failing clients unknown": {append(others(1, 9), failedDial("ctrl", 1, at("08:00:00"), "controller", path, "service billing")), ""},
	} {
		if got := newNetwork(c.lines...).AnalyzeService("billing").scope; got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

func TestChanges_NewVersion(t *testing.T) {
	start := func(line int, clock, version string) *event.Match {
		return changeMatch("router", line, at(clock), "touches path", "version "+version)
	}
	n := newNetwork(start(1, "06:00:00", "v2.0.2"), successfulDial("client", 1, at("07:00:00"), "client", "service billing"), start(2, "07:30:00", "v2.0.3"),
		failedDial("client", 2, at("07:31:00"), "client", "path no-path", "service billing"))
	d := n.AnalyzeService("billing")
	if len(d.changes) != 1 || d.changes[0].Description != "Version changed from v2.0.2 to v2.0.3" {
		t.Errorf("%d changes: %+v", len(d.changes), d.changes)
	}
}

func TestChanges_OnlyPlausibleCausesAreNamed(t *testing.T) {
	for name, c := range map[string]struct {
		captures []string
		want     string
	}{
		"its policy":                 {[]string{"touches no-policy", "kind The service policy", "name sales", "did updated", "by anna"}, "At 07:30 the service policy sales was updated by anna."},
		"a certificate":              {[]string{"touches no-router", "kind The certificate of a router", "did renewed"}, " "},
		"another service":            {[]string{"touches no-policy", "kind The service", "service wiki", "did taken"}, " "},
		"unnamed change on the path": {[]string{"touches ingress-router"}, " "},
	} {
		n := newNetwork(successfulDial("client", 1, at("07:29:00"), "client", "service billing"), changeMatch("ctrl", 1, at("07:30:00"), c.captures...),
			failedDial("client", 2, at("07:31:00"), "client", "ingress-router no-policy", "service billing"))
		if got := n.ConcludeFrom(n.AnalyzeService("billing")).Facts[0].Capture("whom"); got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

func changeMatch(source string, number int, t time.Time, captures ...string) *event.Match {
	return newMatch(source, number, t, effect.DialChange, captures...)
}

func TestFacts_ClientLacksServiceThatOthersUse(t *testing.T) {
	client := func(source string) []*event.Match {
		return []*event.Match{newMatch(source, 1, at("07:00:00"), effect.DialName, "starts yes"),
			newMatch(source, 2, at("07:00:01"), effect.DialName, "role client", "sees yes", "service wiki", "self client", "client "+source)}
	}
	used := successfulDial("host", 1, at("08:05:00"), "host", "service billing", "client ben")
	got := newNetwork(append(client("anna"), used)...).Conclude().Facts
	if len(got) != 1 || got[0].Capture("service") != "billing" || got[0].Capture("client") != "anna" || got[0].Capture("gets") != "wiki" {
		t.Errorf("%d facts: %+v", len(got), got)
	}
	if got := newNetwork(append(append(client("anna"), client("carl")...), used)...).Conclude().Facts; len(got) != 0 {
		t.Errorf("got %d facts with two clients, want none", len(got))
	}
}
