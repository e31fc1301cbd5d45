package dial

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"zlog/internal/event"
	"zlog/internal/event/effect"
)

// at is a moment of a day that all logs tell of.
func at(clock string) time.Time {
	t, err := time.Parse(time.DateTime, "2026-04-02 "+clock)
	if err != nil {
		panic(err)
	}
	return t
}

// line makes a match as the rules of dials give it: its effect, and captures as "key value".
func line(source string, number int, t time.Time, what string, captures ...string) *event.Match {
	m := &event.Match{Signature: "s", Effect: effect.Effect(what), Source: source, Line: number, Time: t, Last: t, Clock: event.ClockZoned, Count: 1}
	for _, c := range captures {
		key, value, _ := strings.Cut(c, " ")
		m.Captures = append(m.Captures, event.Field{Key: key, Value: value})
	}
	return m
}

func fails(source string, number int, t time.Time, place, why string, more ...string) *event.Match {
	return line(source, number, t, EffectDial, append([]string{"at " + place, "went failed", "why " + why}, more...)...)
}

func works(source string, number int, t time.Time, place string, more ...string) *event.Match {
	return line(source, number, t, EffectDial, append([]string{"at " + place, "went ok"}, more...)...)
}

func joined(ms ...*event.Match) *Network {
	n := New()
	for _, m := range ms {
		n.Add(m)
	}
	return n
}

func TestDial_FailingStep(t *testing.T) {
	refused := []*event.Match{
		fails("client", 1, at("08:00:00"), "client", "unsure host-refused", "service billing", "circuit c1"),
		fails("client", 2, at("08:05:00"), "client", "unsure host-refused", "service billing", "circuit c2"),
	}
	host := fails("host", 1, at("08:00:00"), "host", "server refused", "service billing", "client anna", "server db:5432")
	for name, c := range map[string]struct {
		lines         []*event.Match
		step, missing string
	}{
		"the host knows more than the client":  {append(refused, host), "server", ""},
		"without the host's log it is missing": {refused, "", "the log from the tunneler or application that hosts billing"},
		"a client that gives up knows nothing": {[]*event.Match{fails("client", 1, at("08:00:00"), "client", "unsure unanswered", "service billing", "conn 4")}, "", "the log from the client's edge router, at the time of the dial"},
		"its router joins by the connection": {[]*event.Match{
			fails("client", 1, at("08:00:10"), "client", "unsure unanswered", "service billing", "conn 4"),
			fails("router", 1, at("08:00:30"), "ingress-router", "controller no-answer", "conn 4", "peer pc7"),
			fails("router", 2, at("08:00:31"), "ingress-router", "path no-path", "conn 5", "peer pc8"),
		}, "controller", ""},
		"it works again": {[]*event.Match{
			line("client", 1, at("07:00:00"), EffectName, "role client", "service billing", "self client", "client anna"),
			fails("client", 2, at("08:00:00"), "client", "host nobody-hosts", "service billing"),
			works("host", 1, at("08:05:00"), "host", "service billing", "client anna"),
		}, none, ""},
		"others can dial it": {[]*event.Match{
			line("client", 1, at("07:00:00"), EffectName, "self client", "client anna"),
			fails("client", 2, at("08:00:00"), "client", "ingress-router posture", "service billing"),
			works("host", 1, at("08:05:00"), "host", "service billing", "client ben"),
		}, "ingress-router", ""},
		"the client does not get the service": {[]*event.Match{
			line("client", 1, at("07:00:00"), EffectName, "starts yes"),
			line("client", 2, at("07:00:01"), EffectName, "role client", "sees yes", "service wiki"),
			works("host", 1, at("08:05:00"), "host", "service billing", "client ben"),
		}, "intercept", ""},
		"the client is not logged in": {[]*event.Match{
			line("client", 1, at("07:00:00"), EffectName, "starts yes"),
			line("client", 2, at("07:00:01"), EffectName, "login refused"),
			works("host", 1, at("08:05:00"), "host", "service billing", "client ben"),
		}, "client-login", ""},
		"the client never comes to dial it": {[]*event.Match{
			line("client", 1, at("07:00:00"), EffectName, "self client", "client anna"),
			line("client", 2, at("07:00:01"), EffectName, "role client", "sees yes", "service billing"),
			works("host", 1, at("08:05:00"), "host", "service billing", "client ben"),
		}, "intercept", ""},
		"without a client nobody can tell": {[]*event.Match{works("host", 1, at("08:05:00"), "host", "service billing", "client ben")}, "", "the log from the client that cannot dial billing"},
	} {
		t.Run(name, func(t *testing.T) {
			d := joined(c.lines...).Dial("billing")
			if d.Step != c.step || strings.Join(d.Missing[:min(len(d.Missing), 1)], "") != c.missing {
				t.Errorf("%q (%s), missing %q; want %q, %q", d.Step, d.Why, d.Missing, c.step, c.missing)
			}
		})
	}
}

// TestClocksMayDiffer: the host's clock is two hours ahead, and the client's log has no date at all.
func TestClocksMayDiffer(t *testing.T) {
	n := New()
	start := at("06:00:00")
	for i := range 5 {
		circuit, when := fmt.Sprint("circuit c", i), at("08:00:00").Add(time.Duration(i*i)*time.Minute)
		client := works("client", i, time.Unix(0, 0).Add(when.Sub(start)), "client", "service billing", circuit)
		client.Clock = event.ClockStart
		n.Add(client)
		n.Add(works("router", i, when, "egress-router", "service billing", circuit))
		n.Add(works("host", i, when.Add(2*time.Hour), "host", "service billing", "client anna"))
	}
	n.join()
	for _, l := range n.order {
		if got, want := l.marks[4].when(), at("08:16:00"); got.Sub(want).Abs() > time.Second {
			t.Errorf("%s: the last dial was at %s, want %s", l.source, got, want)
		}
	}
}

// TestLinksOverTime: each loss is told by three logs, and each time a minute and more passes until the link is back, or half of one.
func TestLinksOverTime(t *testing.T) {
	for name, c := range map[string]struct {
		every, back time.Duration
		times       int
		want        string
	}{
		"once":                   {time.Hour, 30 * time.Second, 1, ""},
		"each night":             {24 * time.Hour, 30 * time.Second, 9, ""},
		"every ten minutes":      {10 * time.Minute, 30 * time.Second, 9, "fact:link-unsteady ra-rb 08:00 no 9 circuits were dropped."},
		"once for half an hour":  {time.Hour, 30 * time.Minute, 1, "fact:link-lost ra-rb 08:00 no 1 circuit was dropped."},
		"once, and it is so yet": {time.Hour, 0, 1, "fact:link-lost ra-rb 08:00 yes 1 circuit was dropped."},
	} {
		n := New()
		var last time.Time
		for i := range c.times {
			last = at("08:00:00").Add(time.Duration(i) * c.every)
			for _, log := range []string{"router-a", "router-b", "ctrl1"} {
				n.Add(line(log, i, last.Add(-time.Minute), EffectChange, "link l1", "up yes", "router ra", "to rb"))
				n.Add(line(log, i, last, EffectChange, "touches path", "link l1"))
				if log == "ctrl1" {
					n.Add(line(log, i, last, EffectChange, "link l1", "cut yes"))
				}
				if c.back > 0 {
					n.Add(line(log, i, last.Add(c.back), EffectChange, "link l1", "up yes", "router ra", "to rb"))
				}
			}
		}
		got := ""
		for _, f := range n.Facts(Logs{Node: func(source, _ string) string { return source }, End: func(string) time.Time { return last.Add(max(c.back, 10*time.Minute)) }}) {
			got += f.Signature + " " + f.Capture("from") + "-" + f.Capture("to") + " " + f.Capture("since") + " " + f.Capture("now") + " " + f.Capture("cut")
		}
		if got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}
