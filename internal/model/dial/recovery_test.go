package dial

import (
	"slices"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/health"
)

func newTerminator(clock string) *event.Match {
	return newMatch("ctrl", 1, at(clock), effect.DialName, "hosts yes", "service wiki", "service-id s1", "egress r1")
}

func TestRecovery(t *testing.T) {
	const refused, unhosted = "unsure host-refused", "host nobody-hosts"
	dialed := func(clock, service, client string) *event.Match {
		return successfulDial("host", 1, at(clock), "host", "service "+service, "client "+client)
	}

	for _, c := range []struct {
		name, why string
		next      *event.Match
		want      string
	}{
		{"the host logs the client's next dial", refused, dialed("08:20:00", "wiki", "anna"), "08:20"},
		{"an earlier dial", refused, dialed("07:50:00", "wiki", "anna"), ""},
		{"another service", refused, dialed("08:20:00", "crm", "anna"), ""},
		{"another client", refused, dialed("08:20:00", "wiki", "ben"), ""},
		{"any client finds a terminator", unhosted, dialed("08:20:00", "wiki", "ben"), "08:20"},
		{"a new terminator", unhosted, newTerminator("08:30:00"), "08:30"},
		{"it does not repair a backend", refused, newTerminator("08:30:00"), ""},
	} {
		failure := failedDial("router", 1, at("08:00:00"), "ingress-router", c.why, "service wiki", "client anna")
		n := newNetwork(failure, c.next)
		failure.At, failure.LastAt = failure.LoggedAt, failure.LoggedAt

		got := ""
		if recovered := n.Recovery(&health.Failures([]*event.Match{failure})[0]); !recovered.IsZero() {
			got = recovered.Format("15:04")
		}

		if got != c.want {
			t.Errorf("%s: %q, want %q", c.name, got, c.want)
		}
	}
}

func TestRecovery_OutageGoesOn(t *testing.T) {
	dialed := func(clock string) *event.Match { return successfulDial("host", 1, at(clock), "host", "service wiki") }
	for name, c := range map[string]struct {
		others    []*event.Match
		recovered bool
	}{
		"it does not":                 {[]*event.Match{dialed("08:11:00")}, true},
		"some dials worked all along": {[]*event.Match{dialed("08:08:30"), dialed("08:11:00")}, false},
		"the host keeps restarting":   {[]*event.Match{newTerminator("08:08:30"), newTerminator("08:11:00")}, false},
		"another service still fails": {append(failureLines("client", "host nobody-hosts", "service crm", 9), dialed("08:11:00")), false},
	} {
		failures := failureLines("client", "host nobody-hosts", "service wiki", minuteRange(0, 10, 2)...)
		n := newNetwork(slices.SortedFunc(slices.Values(slices.Concat(failures, c.others)),
			func(a, b *event.Match) int { return a.LoggedAt.Compare(b.LoggedAt) })...)
		last := failures[len(failures)-1]
		last.LastAt = last.LoggedAt
		if got := n.Recovery(&health.Outage{From: failures[0].LoggedAt, Last: last.LoggedAt, Lines: failures}); got.IsZero() == c.recovered {
			t.Errorf("%s: recovered at %v", name, got)
		}
	}
}

func TestServiceRecovery_NewTerminator(t *testing.T) {
	for why, want := range map[string]time.Time{"host nobody-hosts": at("08:21:00"), "unsure host-refused": {}} {
		n := newNetwork(append(failureLines("controller", why, "service wiki", 10, 20), newTerminator("08:21:00"))...)
		if got := n.RecoveryOf("s1", at("08:10:00"), at("08:20:00")).At; !got.Equal(want) {
			t.Errorf("after %s: %v, want %v", why, got, want)
		}
	}
}

func TestAnalyzeService_NewTerminatorSeparatesOutages(t *testing.T) {
	for hosted, want := range map[string]string{"07:00:00": "08:00", "08:06:00": "08:30", "08:50:00": "08:00"} {
		failures := failureLines("controller", "host nobody-hosts", "service wiki", 0, 2, 5, 30, 35, 40)
		n := newNetwork(append(failures, newTerminator(hosted))...)
		if got := n.AnalyzeService("wiki").Since().Format("15:04"); got != want {
			t.Errorf("terminator at %s: since %s, want %s", hosted, got, want)
		}
	}
}

func TestRouterReturned(t *testing.T) {
	n := newNetwork()
	lost := &health.Span{Until: at("09:31:00"), Recovery: &health.Span{}}
	lost.Time, lost.Kind = at("09:00:00"), diagnosis.ControlChannel
	n.around.Connections = map[string]health.Spans{"ctrl": {lost}}
	for _, c := range []struct {
		name, from, last string
		want             bool
	}{
		{"a router returns", "09:01:00", "09:30:00", true},
		{"it left after they began", "08:50:00", "09:30:00", false},
		{"they outlast its return", "09:01:00", "09:40:00", false},
	} {
		if got := n.RouterReturned(health.Outage{From: at(c.from), Last: at(c.last)}); got != c.want {
			t.Errorf("%s: %v, want %v", c.name, got, c.want)
		}
	}
}

func TestRecoveryOf_LateTimeouts(t *testing.T) {
	const timeout = "unsure unanswered"
	for name, c := range map[string]struct {
		why       string
		successes []int // in seconds; dials fail until 100
		recovered bool
	}{
		"the last dials began before the repair": {timeout, []int{85, 95, 150}, true},
		"a router awaited its controller":        {"controller no-answer", []int{85, 95, 150}, true},
		"the next timeout is not yet due":        {timeout, []int{85, 95, 115}, false},
		"they began after a success":             {timeout, []int{55, 95, 150}, false},
		"they were rejected at once":             {"host nobody-hosts", []int{85, 95, 150}, false},
	} {
		var lines []*event.Match
		for n := 0; n <= 100; n += 10 {
			lines = append(lines, failedDial("anna", n+1, second(n), "client", c.why, "service wiki"))
		}
		for _, n := range c.successes {
			lines = append(lines, successfulDial("ben", n, second(n), "client", "service wiki"))
		}
		got := newNetwork(endingAt(second(160), lines)...).RecoveryOf("wiki", second(0), second(100)).Dialed
		if got.IsZero() == c.recovered {
			t.Errorf("%s: recovered at %v", name, got)
		}
	}
}

func TestRecoveryOf_IncidentOutlastsFailuresOfService(t *testing.T) {
	lines := failureLines("client", "unsure unanswered", "service wiki", minuteRange(0, 10, 1)...)
	for n := 610; n <= 800; n += 10 {
		lines = append(lines, successfulDial("ben", n, second(n), "client", "service wiki"))
	}
	n := newNetwork(lines...)
	for last, want := range map[int]time.Time{635: second(640), 695: {}} {
		if got := n.RecoveryOf("wiki", second(0), second(last)).Dialed; !got.Equal(want) {
			t.Errorf("the incident lasts %ds: recovered at %v, want %v", last, got, want)
		}
	}
}
