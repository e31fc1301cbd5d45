package dial

import (
	"slices"
	"testing"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/model/health"
)

// failureLines returns a failure at each of some minutes after 08:00, in a log that is named after its place.
func failureLines(place, why, capture string, minutes ...int) (all []*event.Match) {
	for _, minute := range minutes {
		all = append(all, failedDial(place, 100*minute+len(all), at("08:00:00").Add(time.Duration(minute)*time.Minute), place, why, capture))
	}
	return all
}

func minuteRange(from, to, step int) (minutes []int) {
	for ; from <= to; from += step {
		minutes = append(minutes, from)
	}
	return minutes
}

func TestAnalyzeService_CurrentIncident(t *testing.T) {
	const refused, gone, noRouter = "unsure host-refused", "egress-router router-gone", "ingress-router no-router"
	client := func(why string, minutes ...int) []*event.Match {
		return failureLines("client", why, "service wiki", minutes...)
	}
	outage := func() []*event.Match { return client(refused, 60, 62, 64, 70, 72) }

	for name, c := range map[string]struct {
		lines []*event.Match
		want  string
	}{
		"an earlier burst of another kind": {append(outage(), client(noRouter, 0)...), "host-refused since 09:00"},
		"a later burst of another kind":    {append(outage(), client(noRouter, 120)...), "no-router since 10:00"},
		"an earlier dial of the same kind": {append(outage(), client(refused, 0)...), "host-refused since 08:00"},
		"a laptop woke earlier":            {client(noRouter, 1, 60, 62, 64), "no-router since 09:00"},
		"a laptop wakes during the outage": {append(client(refused, 60, 62, 64, 66, 68, 70), client(noRouter, 71)...), "host-refused since 09:00"},
		"a laptop woke minutes before":     {append(outage(), client(noRouter, 53)...), "host-refused since 09:00"},
		"an isolated dial":                 {failureLines("controller", refused, "service wiki", append(minuteRange(60, 80, 1), 0)...), "host-refused since 09:00"},
		"two lasting runs":                 {append(outage(), client(gone, 100, 110)...), "router-gone since 09:00"},
		"a very long pause":                {append(outage(), client(refused, 240)...), "host-refused since 12:00"},
		"the reason changes at the end":    {append(outage(), client(gone, 73)...), "router-gone since 09:00"},
		"a short log knows more":           {append(outage(), failureLines("host", "server refused", "service wiki", 66)...), "refused since 09:00"},
	} {
		slices.SortFunc(c.lines, func(a, b *event.Match) int { return a.LoggedAt.Compare(b.LoggedAt) })
		n := newNetwork(c.lines...)
		n.around.Wakings = health.Wakings{"client": health.FailuresAt([]time.Time{at("08:01:00"), at("08:53:00"), at("09:11:00")})}

		d := n.AnalyzeService("wiki")

		if got := d.Why + d.Since().Format(" since 15:04"); got != c.want {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
}

func TestAnalyzeService_StrayDialBeforeOutageOfManyServices(t *testing.T) {
	lines := slices.Concat(failureLines("controller", "host nobody-hosts", "service wiki", 0, 62, 70),
		failureLines("controller", "host nobody-hosts", "service crm", minuteRange(61, 81, 2)...))
	slices.SortFunc(lines, func(a, b *event.Match) int { return a.LoggedAt.Compare(b.LoggedAt) })
	if got := newNetwork(lines...).AnalyzeService("wiki").Since().Format("15:04"); got != "09:02" {
		t.Errorf("since %s, want 09:02", got)
	}
}

func TestAnalyzeService_RouterServesManyUsers(t *testing.T) {
	for earlier, want := range map[string]string{"anna": "08:00", "ben": "09:00"} {
		var lines []*event.Match
		for _, minute := range append([]int{0}, minuteRange(60, 80, 1)...) {
			client := "client anna"
			if minute == 0 {
				client = "client " + earlier
			}
			when := at("08:00:00").Add(time.Duration(minute) * time.Minute)
			lines = append(lines, failedDial("router", minute, when, "ingress-router", "host nobody-hosts", "service wiki", client))
		}
		if got := newNetwork(lines...).AnalyzeService("wiki").Since().Format("15:04"); got != want {
			t.Errorf("an earlier dial of %s: since %s, want %s", earlier, got, want)
		}
	}
}

func TestFacts_TwoBurstsFarApartAreNoOutage(t *testing.T) {
	for want, minutes := range [][]int{{0, 1, 40}, {0, 20, 40}} {
		n := newNetwork(endingAt(at("08:45:00"), failureLines("controller", "host nobody-hosts", "service wiki", minutes...))...)
		if got := len(n.Conclude().Facts); got != want {
			t.Errorf("failures at %v: %d facts, want %d", minutes, got, want)
		}
	}
}

func TestAnalyzeService_FoldedFailuresWithoutDates(t *testing.T) {
	m := failedDial("client", 1, time.Unix(60, 0), "client", "unsure host-refused", "service wiki")
	m.Clock = event.ClockStart
	n := newNetwork(m)
	k := n.byService["wiki"][0]
	k.repeats, k.span = []time.Duration{time.Minute}, time.Minute
	if why := n.AnalyzeService("wiki").Why; why != "host-refused" {
		t.Errorf("why = %q, want host-refused", why)
	}
}

func TestAnalyzeService_LogsContinueAfterALateDial(t *testing.T) {
	for end, want := range map[string]int{"09:01:00": 22, "09:30:00": 21} {
		n := newNetwork(failureLines("controller", "host nobody-hosts", "service wiki", append(minuteRange(0, 20, 1), 60)...)...)
		n.around.End = at(end)
		if got := len(n.AnalyzeService("wiki").failing); got != want {
			t.Errorf("logs until %s: %d failures, want %d", end, got, want)
		}
	}
}
