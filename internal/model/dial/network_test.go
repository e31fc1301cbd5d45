package dial

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/dialstep"
	"zlog/internal/data/event/effect"
)

// at returns a time of day on the date that all test logs share.
func at(clock string) time.Time {
	t, err := time.Parse(time.DateTime, "2026-04-02 "+clock)
	if err != nil {
		panic(err)
	}
	return t
}

// newMatch returns a match with the given effect. Each capture is written as "key value".
func newMatch(source string, number int, t time.Time, what effect.Effect, captures ...string) *event.Match {
	m := &event.Match{Signature: "s", Effect: what, Source: source, Line: number, LoggedAt: t, LastLoggedAt: t, Clock: event.ClockZoned, Count: 1}
	for _, c := range captures {
		key, value, _ := strings.Cut(c, " ")
		m.Captures = append(m.Captures, event.Field{Key: key, Value: value})
	}
	return m
}

func failedDial(source string, number int, t time.Time, place, why string, more ...string) *event.Match {
	return newMatch(source, number, t, effect.Dial, append([]string{"at " + place, "went failed", "why " + why}, more...)...)
}

func successfulDial(source string, number int, t time.Time, place string, more ...string) *event.Match {
	return newMatch(source, number, t, effect.Dial, append([]string{"at " + place, "went ok"}, more...)...)
}

// BuildWithHistory returns the dials in the history of some lines, as the product builds it. history_test.go sets it.
var BuildWithHistory func(lines []*event.Match) *Network

// newNetwork returns the network of some lines. Each node is named after its source, or after its identity.
func newNetwork(lines ...*event.Match) *Network { return BuildWithHistory(lines) }

// endingAt returns lines, followed by an unrelated line at the time end in each of their logs.
func endingAt(end time.Time, lines []*event.Match) []*event.Match {
	seen := map[string]bool{}
	for _, m := range lines {
		if !seen[m.Source] {
			seen[m.Source] = true
			lines = append(lines, newMatch(m.Source, math.MaxInt32, end, ""))
		}
	}
	return lines
}

func TestDial_FailingStep(t *testing.T) {
	refused := []*event.Match{
		failedDial("client", 1, at("08:00:00"), "client", "unsure host-refused", "service billing", "circuit c1"),
		failedDial("client", 2, at("08:05:00"), "client", "unsure host-refused", "service billing", "circuit c2"),
	}
	host := failedDial("host", 1, at("08:00:00"), "host", "server refused", "service billing", "client anna", "server db:5432")

	for name, c := range map[string]struct {
		lines   []*event.Match
		step    dialstep.Step
		missing string
	}{
		"the host knows more than the client": {append(refused, host), "server", ""},
		"the host's log is missing":           {refused, "", "the log from the tunneler or application that hosts billing"},
		"the client times out":                {[]*event.Match{failedDial("client", 1, at("08:00:00"), "client", "unsure unanswered", "service billing", "conn 4")}, "", "the log from the client's edge router, at the time of the dial"},
		"the router is correlated by connection ID": {[]*event.Match{
			failedDial("client", 1, at("08:00:10"), "client", "unsure unanswered", "service billing", "conn 4"),
			failedDial("router", 1, at("08:00:30"), "ingress-router", "controller no-answer", "conn 4", "peer pc7"),
			failedDial("router", 2, at("08:00:31"), "ingress-router", "path no-path", "conn 5", "peer pc8"),
		}, "controller", ""},
		"it works again": {[]*event.Match{
			newMatch("client", 1, at("07:00:00"), effect.DialName, "role client", "service billing", "self client", "client anna"),
			failedDial("client", 2, at("08:00:00"), "client", "host nobody-hosts", "service billing"),
			successfulDial("host", 1, at("08:05:00"), "host", "service billing", "client anna"),
		}, dialstep.None, ""},
		"others can dial it": {[]*event.Match{
			newMatch("client", 1, at("07:00:00"), effect.DialName, "self client", "client anna"),
			failedDial("client", 2, at("08:00:00"), "client", "ingress-router posture", "service billing"),
			successfulDial("host", 1, at("08:05:00"), "host", "service billing", "client ben"),
		}, "ingress-router", ""},
		"the client has no access": {[]*event.Match{
			newMatch("client", 1, at("07:00:00"), effect.DialName, "starts yes"),
			newMatch("client", 2, at("07:00:01"), effect.DialName, "role client", "sees yes", "service wiki"),
			successfulDial("host", 1, at("08:05:00"), "host", "service billing", "client ben"),
		}, "intercept", ""},
		"the client is not logged in": {[]*event.Match{
			newMatch("client", 1, at("07:00:00"), effect.DialName, "starts yes"),
			newMatch("client", 2, at("07:00:01"), effect.DialName, "login refused"),
			successfulDial("host", 1, at("08:05:00"), "host", "service billing", "client ben"),
		}, "client-login", ""},
		"the client never dials": {[]*event.Match{
			newMatch("client", 1, at("07:00:00"), effect.DialName, "self client", "client anna"),
			newMatch("client", 2, at("07:00:01"), effect.DialName, "role client", "sees yes", "service billing"),
			successfulDial("host", 1, at("08:05:00"), "host", "service billing", "client ben"),
		}, "", "the log from any client that cannot dial billing"},
		"no client log": {[]*event.Match{successfulDial("host", 1, at("08:05:00"), "host", "service billing", "client ben")}, "", "the log from any client that cannot dial billing"},
	} {
		t.Run(name, func(t *testing.T) {
			d := newNetwork(c.lines...).AnalyzeService("billing")

			if d.Step != c.step || strings.Join(d.Missing[:min(len(d.Missing), 1)], "") != c.missing {
				t.Errorf("%q (%s), missing %q; want %q, %q", d.Step, d.Why, d.Missing, c.step, c.missing)
			}
		})
	}
}

// The host's clock is seven minutes ahead, and the client's log has no dates.
func TestAlignClocks_OffsetAndUndatedLogs(t *testing.T) {
	var lines []*event.Match
	start := at("06:00:00")
	for i := range 5 {
		circuit, when := fmt.Sprint("circuit c", i), at("08:00:00").Add(time.Duration(i*i)*time.Minute)
		client := successfulDial("client", i, time.Unix(0, 0).Add(when.Sub(start)), "client", "service billing", circuit)
		client.Clock = event.ClockStart
		lines = append(lines, client)
		lines = append(lines, successfulDial("router", i, when, "egress-router", "service billing", circuit))
		lines = append(lines, successfulDial("host", i, when.Add(7*time.Minute), "host", "service billing", "client anna"))
	}
	n := newNetwork(lines...)
	for _, l := range n.orderedLogs {
		if got, want := l.observations[4].firstTime(), at("08:16:00"); got.Sub(want).Abs() > time.Second {
			t.Errorf("%s: the last dial was at %s, want %s", l.source, got, want)
		}
	}
}

func TestAlignClocks_TheDurationOfADialIsNoOffset(t *testing.T) {
	var lines []*event.Match
	for i := range 5 {
		circuit, when := fmt.Sprint("circuit c", i), at("08:00:00").Add(time.Duration(i*i)*time.Minute)
		lines = append(lines, successfulDial("router", i, when, "egress-router", "service billing", circuit))
		lines = append(lines, successfulDial("client", i, when.Add(300*time.Millisecond), "client", "service billing", circuit))
	}
	n := newNetwork(lines...)
	for _, l := range n.orderedLogs {
		if l.node.Offset != 0 {
			t.Errorf("%s: offset %s", l.source, l.node.Offset)
		}
	}
}

func TestNodesByStep_FollowsOneDial(t *testing.T) {
	n := newNetwork(
		failedDial("client", 1, at("08:00:00"), "client", "host nobody-hosts", "service billing"),
		failedDial("ctrl1", 1, at("08:00:00"), "controller", "host nobody-hosts", "service billing"),
		failedDial("ctrl2", 1, at("08:07:00"), "controller", "host nobody-hosts", "service billing"))
	if got := n.nodesByStep(n.AnalyzeService("billing")); got["intercept"] != "client" || got["controller"] != "ctrl1" {
		t.Errorf("got %v", got)
	}
}

// Three logs report each link outage.
func TestLostLinks_OutagePatterns(t *testing.T) {
	const reported = "connection-type reported-link"

	for name, c := range map[string]struct {
		every, back time.Duration
		times       int
		want        string
	}{
		"once":                  {time.Hour, 30 * time.Second, 1, ""},
		"each night":            {24 * time.Hour, 30 * time.Second, 9, ""},
		"every ten minutes":     {10 * time.Minute, 30 * time.Second, 9, "fact:link-unsteady ra-rb 08:00 no 9 circuits were dropped."},
		"once for half an hour": {time.Hour, 30 * time.Minute, 1, "fact:link-lost ra-rb 08:00 no 1 circuit was dropped."},
		"once, still down":      {time.Hour, 0, 1, "fact:link-lost ra-rb 08:00 yes 1 circuit was dropped."},
	} {
		var lines []*event.Match
		var last time.Time
		for i := range c.times {
			last = at("08:00:00").Add(time.Duration(i) * c.every)
			for _, log := range []string{"router-a", "router-b", "ctrl1"} {
				lines = append(lines, newMatch(log, i, last.Add(-time.Minute), effect.DialChange, reported, "state up", "instance l1", "origin ra", "remote rb"))
				lines = append(lines, newMatch(log, i, last, effect.DialChange, "touches path", reported, "state down", "instance l1"))
				if log == "ctrl1" {
					lines = append(lines, newMatch(log, i, last, effect.DialChange, reported, "state cut", "instance l1"))
				}
				if c.back > 0 {
					lines = append(lines, newMatch(log, i, last.Add(c.back), effect.DialChange, reported, "state up", "instance l1", "origin ra", "remote rb"))
				}
			}
		}

		got := ""
		for _, f := range newNetwork(endingAt(last.Add(max(c.back, 10*time.Minute)), lines)...).Conclude().Facts {
			got += f.Signature + " " + f.Capture("from") + "-" + f.Capture("to") + " " + f.Capture("since") + " " + f.Capture("now") + " " + f.Capture("cut")
		}

		if got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

func TestServiceNames_LearnedFromDials(t *testing.T) {
	for name, c := range map[string]struct {
		lines []*event.Match
		want  string
	}{
		"one line": {[]*event.Match{failedDial("client", 1, at("08:00:00"), "client", "host nobody-hosts", "service billing", "service-id s1")}, "billing"},
		"one circuit": {[]*event.Match{
			successfulDial("client", 1, at("08:00:00"), "client", "service billing", "circuit c1"),
			successfulDial("router", 1, at("08:00:00"), "egress-router", "service-id s1", "circuit c1"),
		}, "billing"},
	} {
		if got := newNetwork(c.lines...).AnalyzeService("s1").Service; got != c.want {
			t.Errorf("%s: the service is called %q, want %q", name, got, c.want)
		}
	}
}

func TestDial_EarlierLoginFailureInALogOfWarnings(t *testing.T) {
	for want, logins := range map[string][]string{"no-router": {"08:00:00"}, "not-logged-in 08:09": {"08:00:00", "08:09:00"}} {
		var lines []*event.Match
		for i, clock := range logins {
			lines = append(lines, newMatch("client", i, at(clock), effect.DialName, "login refused"))
		}
		lines = append(lines, failedDial("client", 9, at("08:10:00"), "client", "ingress-router no-router", "service billing"))
		for _, m := range lines {
			m.Level = event.LevelError
		}
		d := newNetwork(lines...).AnalyzeService("billing")
		got := d.Why
		for _, m := range d.originLines {
			got += m.LoggedAt.Format(" 15:04")
		}
		if got != want {
			t.Errorf("logins failed at %v: %s, want %s", logins, got, want)
		}
	}
}

func TestDial_AnySuccessShowsThatAServiceIsHostedAgain(t *testing.T) {
	d := newNetwork(
		failedDial("router", 1, at("08:00:00"), "ingress-router", "host nobody-hosts", "service billing", "peer pc7"),
		successfulDial("host", 1, at("08:05:00"), "host", "service billing", "client ben"),
	).AnalyzeService("billing")
	if len(d.failing) > 0 {
		t.Errorf("dials still fail: %s", d.Why)
	}
}
