package dial

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/dialstep"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/health"
)

func second(n int) time.Time { return at("08:00:00").Add(time.Duration(n) * time.Second) }

func arrivedAt(n, socket int, client string) *event.Match {
	return successfulDial("host", n+1, second(n), "host",
		"service wiki", "client "+client, "server wiki:80", fmt.Sprint("socket ", socket))
}

func abortedAt(n, socket int) *event.Match {
	return failedDial("anna", n+1, second(n), "client", "unsure unanswered", fmt.Sprint("socket ", socket))
}

// withAnna returns the network of some lines, in which the client's log names its identity.
func withAnna(end int, lines ...*event.Match) *Network {
	named := newMatch("anna", 1, second(0), effect.DialName, "self client", "client anna")
	return newNetwork(endingAt(second(end), append([]*event.Match{named}, lines...))...)
}

func TestAbort_JoinsItsArrival(t *testing.T) {
	own := func() *event.Match { return arrivedAt(0, 1, "anna") }
	timeout := failedDial("host", 131, second(130), "host", "server no-answer", "service wiki", "client anna", "socket 1")
	for name, c := range map[string]struct {
		n      *Network
		failed int
		step   dialstep.Step
	}{
		"the host is still waiting":  {withAnna(60, own(), abortedAt(40, 1)), 1, "server"},
		"the host times out":         {withAnna(300, own(), abortedAt(40, 1), timeout), 1, "server"},
		"the host never times out":   {withAnna(300, own(), abortedAt(40, 1)), 1, ""},
		"another dial never arrives": {withAnna(60, own(), abortedAt(40, 1), abortedAt(50, 2)), 1, ""},
		"another socket":             {withAnna(60, own(), abortedAt(40, 2)), 0, dialstep.None},
		"another client":             {withAnna(60, arrivedAt(0, 1, "ben"), abortedAt(40, 1)), 0, ""},
		"a write fails at once":      {withAnna(60, own(), abortedAt(2, 1)), 0, dialstep.None},
		"a keepalive expires later":  {withAnna(300, own(), abortedAt(200, 1)), 0, dialstep.None},
		"the next dial is pending":   {withAnna(45, own(), arrivedAt(8, 2, "anna"), abortedAt(40, 1)), 1, "server"},
	} {
		if d := c.n.AnalyzeService("wiki"); d.Dials != 1 || d.Failed != c.failed || d.Step != c.step {
			t.Errorf("%s: %d of %d dials failed at %q, want %d of 1 at %q", name, d.Failed, d.Dials, d.Step, c.failed, c.step)
		}
	}
}

func TestConclude_ThreeHangingDialsAreProvisional(t *testing.T) {
	for dials, want := range map[int]bool{2: false, 3: true} {
		var lines []*event.Match
		for i := range dials {
			lines = append(lines, arrivedAt(10*i, i, "anna"), abortedAt(10*i+40, i))
		}
		c := withAnna(70, lines...).Conclude()
		if got := slices.ContainsFunc(c.Facts, c.IsProvisional); got != want {
			t.Errorf("%d dials give a provisional fact: %v, want %v", dials, got, want)
		}
	}
}

func TestRecovery_ManySuccessesEndIntermittentAborts(t *testing.T) {
	for end, want := range map[int]bool{260: false, 500: true} {
		var lines []*event.Match
		for n := 10; n <= end; n += 10 {
			if n <= 200 {
				lines = append(lines, abortedAt(n, -n))
			}
			if n >= 150 {
				lines = append(lines, arrivedAt(n, n, "anna"))
			}
		}
		n := withAnna(end, lines...)
		e := &health.Outage{From: second(10), Last: second(200)}
		for _, f := range n.outcomeLogOf("").failures {
			e.Lines = append(e.Lines, n.cite(f.match))
		}
		if got := !n.Recovery(e).IsZero(); got != want {
			t.Errorf("the logs end after %ds: recovered: %v, want %v", end, got, want)
		}
	}
}

func TestTally_AbortWithoutRouterIsItsOwnDial(t *testing.T) {
	router := func(n int, name, state string) *event.Match {
		return newMatch("anna", n+1, second(n), effect.DialName,
			capture.ConnectionType+" edge-router", capture.Remote+" "+name, capture.State+" "+state)
	}
	for state, want := range map[string]int{"down": 3, "up": 2} {
		n := withAnna(300, router(1, "er1", "up"), router(2, "er2", "up"),
			router(3, "er1", "down"), router(4, "er2", state), abortedAt(50, 1), abortedAt(60, 2), router(60, "er1", "up"),
			failedDial("anna", 101, second(100), "client", "host nobody-hosts", "service wiki"))
		if got := n.Tally("", second(0), second(300)).Failed; got != want {
			t.Errorf("the other router is %s: %d dials failed, want %d", state, got, want)
		}
	}
}
