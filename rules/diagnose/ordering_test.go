package diagnose

import (
	"testing"
	"time"

	"zlog/internal/event"
	"zlog/rules"
)

// The client sees only that it was rejected, and the controller logs why.
func TestFindCause_ControllerExplainsClientFailure(t *testing.T) {
	at := time.Date(2026, 4, 21, 5, 28, 8, 0, time.UTC)
	on := func(node string, after time.Duration) []*event.Match {
		return []*event.Match{{Node: node, At: at.Add(after), LastAt: at.Add(after)}}
	}
	client := &findingBuilder{set: engine{&rules.Set{}}, Signature: &rules.Signature{Symptom: true, Operation: "log in", Program: "sdk-c"}, matches: on("laptop", 0)}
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
		other := &findingBuilder{Signature: &rules.Signature{Operation: c.attempt, Program: c.program}, matches: on("ctrl1", c.after)}
		if got := client.findCause([]*findingBuilder{client, other}) == other; got != c.want {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}

// A client that reaches no router cannot dial a service, and logs an error code for that failure too.
func TestOrderCausesFirst_DependentOperationIsSymptom(t *testing.T) {
	at := time.Date(2026, 4, 21, 5, 28, 8, 0, time.UTC)
	set := engine{mustLoad(t, "operations: [{name: dial, depends-on: [connect]}, {name: connect}]")}
	finding := func(sig rules.Signature, after ...time.Duration) *findingBuilder {
		f := &findingBuilder{set: set, Signature: &sig, byNode: map[string][]*event.Match{}}
		for _, d := range after {
			f.matches = append(f.matches, &event.Match{Node: "laptop", At: at.Add(d), LastAt: at.Add(d)})
		}
		f.byNode["laptop"] = f.matches
		return f
	}
	connect := finding(rules.Signature{ID: "connect", Operation: "connect"}, 0, 10*time.Minute)
	for name, c := range map[string]struct {
		dial, code time.Duration
		want       *findingBuilder
	}{
		"while no router is reached": {5 * time.Minute, 5 * time.Minute, connect},
		"an hour later":              {time.Hour, time.Hour, nil},
	} {
		dial := finding(rules.Signature{ID: "dial", Operation: "dial", Symptom: true}, c.dial)
		code := finding(rules.Signature{ID: "code", Symptom: true}, c.code)
		orderCausesFirst([]*findingBuilder{code, connect, dial})
		if dial.cause != c.want || code.cause != c.want {
			t.Errorf("%s: %v and %v, want %v", name, dial.cause, code.cause, c.want)
		}
	}
}
