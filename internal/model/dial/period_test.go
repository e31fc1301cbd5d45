package dial

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/event"
)

// hostLog returns the log of a host at which one dial arrives each minute from 08:00. In dials, "." succeeds, "r" and
// "R" are refused by different servers, "n" finds no server of that name, and " " is a pause of an hour.
func hostLog(dials string) (lines []*event.Match) {
	when := at("08:00:00")
	failures := map[rune][2]string{'r': {"refused", "a:80"}, 'R': {"refused", "b:80"}, 'n': {"name-unknown", "a:80"}}
	for _, dial := range dials {
		if dial == ' ' {
			when = when.Add(time.Hour)
			continue
		}
		lines = append(lines, successfulDial("host", len(lines), when, "host", "service wiki"))
		if f, ok := failures[dial]; ok {
			lines = append(lines, failedDial("host", len(lines), when, "host", "server "+f[0], "service wiki", "server "+f[1]))
		}
		when = when.Add(time.Minute)
	}
	return endingAt(when, lines)
}

func describePeriods(n *Network) string {
	var all []string
	for _, p := range n.Periods("wiki") {
		text := fmt.Sprint(p.Dials, " ok")
		if p.IsFailing() {
			text = strings.TrimSpace(fmt.Sprintf("%d/%d %s %s", p.Failures.Failed, p.Dials, p.Why, p.Target))
		}
		all = append(all, p.From.Format("15:04 ")+text)
	}
	return strings.Join(all, ", ")
}

func TestPeriods(t *testing.T) {
	for name, c := range map[string]struct{ dials, want string }{
		"no failure":      {"....", "08:00 4 ok"},
		"a recovery":      {"..rrrr.", "08:00 2 ok, 08:02 4/4 refused a:80, 08:06 1 ok"},
		"a relapse":       {"rrrrrr....rrr", "08:00 6/6 refused a:80, 08:06 4 ok, 08:10 3/3 refused a:80"},
		"a lucky dial":    {"rrrrrr.rrr", "08:00 9/10 refused a:80"},
		"intermittent":    {"r..r.r...r..", "08:00 4/12 refused a:80"},
		"and then proven": {"r.r.r.r..........", "08:00 4/7 refused a:80, 08:07 10 ok"},
		"another error":   {"rrrrnnn", "08:00 4/4 refused a:80, 08:04 3/3 name-unknown a:80"},
		"another target":  {"rrrrRRR", "08:00 4/4 refused a:80, 08:04 3/3 refused b:80"},
		"and back":        {"rrrnnnnnnnrrr", "08:00 3/3 refused a:80, 08:03 7/7 name-unknown a:80, 08:10 3/3 refused a:80"},
		"errors in turn":  {"rnrnrnrnr", "08:00 9/9 refused a:80"},
		"a stray error":   {"nrrrrn", "08:00 6/6 refused a:80"},
		"a lull":          {"rr rr", "08:00 4/4 refused a:80"},
		"hours of quiet":  {"rr   rr", "08:00 2/2 refused a:80, 11:02 2/2 refused a:80"},
	} {
		if got := describePeriods(newNetwork(hostLog(c.dials)...)); got != c.want {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
}

func TestPeriods_HostKnowsMoreThanClient(t *testing.T) {
	lines := append(hostLog("rrrrnnn"), failureLines("client", "unsure host-refused", "service wiki", minuteRange(0, 6, 1)...)...)
	if got, want := describePeriods(newNetwork(lines...)), "08:00 4/4 refused a:80, 08:04 3/3 name-unknown a:80"; got != want {
		t.Errorf("%s, want %s", got, want)
	}
}

// Each dial arrives twice. The router gives up after ten seconds, and the host two minutes later.
func TestTally_ArrivalThatTimesOutIsNoSuccess(t *testing.T) {
	const dials = 20
	end := at("08:00:00").Add(dials * time.Minute)
	for _, withRouter := range []bool{true, false} {
		lines := []*event.Match{successfulDial("host", 0, at("07:50:00"), "host", "service wiki", "client anna")}
		for i := range dials {
			when := at("08:00:00").Add(time.Duration(i) * time.Minute)
			for _, attempt := range []time.Time{when, when.Add(5 * time.Second)} {
				lines = append(lines, successfulDial("host", 0, attempt, "host", "service wiki", "client anna"))
				if late := attempt.Add(131 * time.Second); late.Before(end) {
					lines = append(lines, failedDial("host", 0, late, "host", "server no-answer", "service wiki", "client anna", fmt.Sprint("socket ", i)))
				}
			}
			if withRouter {
				lines = append(lines, failedDial("router", 0, when.Add(10*time.Second), "ingress-router", "unsure host-silent", "service wiki", "peer pc7"))
			}
		}
		slices.SortStableFunc(lines, func(a, b *event.Match) int { return a.LoggedAt.Compare(b.LoggedAt) })
		for i, m := range lines {
			m.Line = i + 1
		}
		n := newNetwork(lines...)
		if p := n.lastPeriod("wiki"); p.Dials != p.Failures.Failed || p.Dials < dials-2 || p.Why != "no-answer" || len(n.Periods("wiki")) != 2 {
			t.Errorf("with the router's log: %v: %s", withRouter, describePeriods(n))
		}
	}
}

func TestServiceNames_LearnedFromArrivals(t *testing.T) {
	for name, c := range map[string]struct {
		hosted []string
		every  time.Duration // between the arrivals
		want   string
	}{
		"each dial arrives":       {[]string{"wiki"}, time.Minute, "wiki"},
		"two services coincide":   {[]string{"wiki", "crm"}, time.Minute, "s1"},
		"a service is never idle": {[]string{"wiki"}, 500 * time.Millisecond, "s1"},
	} {
		var lines []*event.Match
		for since := time.Duration(0); since < 8*time.Minute; since += c.every {
			when := at("08:00:00").Add(since)
			if since%time.Minute == 0 {
				lines = append(lines, successfulDial("router", len(lines), when, "egress-router", "service-id s1"))
			}
			for _, service := range c.hosted {
				lines = append(lines, successfulDial("host", len(lines), when, "host", "service "+service))
			}
		}
		if got := newNetwork(lines...).AnalyzeService("s1").Service; got != c.want {
			t.Errorf("%s: the service is called %q, want %q", name, got, c.want)
		}
	}
}

func TestPeriods_OnlyDeniedClientEndsDenial(t *testing.T) {
	for _, c := range []struct {
		why, succeeds string
		recovered     bool
	}{
		{"client-session posture", "monitor", false},
		{"ingress-router no-policy", "monitor", false},
		{"client-session posture", "laptop", true},
		{"server refused", "monitor", true},
	} {
		var lines []*event.Match
		for minute := range 20 {
			when := at("08:00:00").Add(time.Duration(minute) * time.Minute)
			if minute < 10 {
				lines = append(lines, failedDial("er", minute, when, "ingress-router", c.why, "service wiki", "client laptop"))
			} else {
				lines = append(lines, successfulDial("host", minute, when, "host", "service wiki", "client "+c.succeeds))
			}
		}
		if n := newNetwork(lines...); n.lastPeriod("wiki").IsFailing() == c.recovered {
			t.Errorf("%s, then %s succeeds: %s; want recovered=%v", c.why, c.succeeds, describePeriods(n), c.recovered)
		}
	}
}
