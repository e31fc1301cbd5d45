package rules

import (
	"testing"
	"time"

	"zlog/internal/event"
)

// The client sees only that it was rejected, and the controller logs why.
func TestBothEndsOfARefusedLoginAreOneFinding(t *testing.T) {
	at := time.Date(2026, 4, 21, 5, 28, 8, 0, time.UTC)
	on := func(node string, after time.Duration) []*event.Match {
		return []*event.Match{{Node: node, At: at.Add(after), LastAt: at.Add(after)}}
	}
	client := &telling{set: &Set{}, Signature: &Signature{Vague: true, Attempt: "log in", Program: "sdk-c"}, all: on("laptop", 0)}
	for name, c := range map[string]struct {
		attempt, program string
		after            time.Duration
		want             bool
	}{
		"the controller at that moment": {"log in", "controller", time.Second, true},
		"an hour later":                 {"log in", "controller", time.Hour, false},
		"about something else":          {"connect", "controller", time.Second, false},
		"another client":                {"log in", "sdk-c", time.Second, false},
	} {
		other := &telling{Signature: &Signature{Attempt: c.attempt, Program: c.program}, all: on("ctrl1", c.after)}
		if got := client.causeAmong([]*telling{client, other}) == other; got != c.want {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}

// A client that reaches no router cannot dial a service, and logs an error code for that failure too.
func TestWhatNeedsAnotherAttemptIsItsEcho(t *testing.T) {
	at := time.Date(2026, 4, 21, 5, 28, 8, 0, time.UTC)
	set := &Set{attempts: map[string]*Attempt{"dial": {Needs: []string{"connect"}}}}
	finding := func(sig Signature, after ...time.Duration) *telling {
		f := &telling{set: set, Signature: &sig, nodes: map[string][]*event.Match{}}
		for _, d := range after {
			f.all = append(f.all, &event.Match{Node: "laptop", At: at.Add(d), LastAt: at.Add(d)})
		}
		f.nodes["laptop"] = f.all
		return f
	}
	connect := finding(Signature{ID: "connect", Attempt: "connect"}, 0, 10*time.Minute)
	for name, c := range map[string]struct {
		dial, code time.Duration
		want       *telling
	}{
		"while no router is reached": {5 * time.Minute, 5 * time.Minute, connect},
		"an hour later":              {time.Hour, time.Hour, nil},
	} {
		dial := finding(Signature{ID: "dial", Attempt: "dial", Vague: true}, c.dial)
		code := finding(Signature{ID: "code", Vague: true}, c.code)
		causesFirst([]*telling{code, connect, dial})
		if dial.cause != c.want || code.cause != c.want {
			t.Errorf("%s: %v and %v, want %v", name, dial.cause, code.cause, c.want)
		}
	}
}
