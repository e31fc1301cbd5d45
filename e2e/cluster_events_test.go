package e2e

import (
	"os"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

// A controller's event stream is enough to detect a period without a leader. An immediate change of leader is not such
// a period.
func TestEvents_LeaderlessPeriod(t *testing.T) {
	t.Parallel()
	event := func(of, clock, kind, more string) string {
		return `{"namespace":"cluster","event_src_id":"` + of + `","timestamp":"2026-09-02T` + clock + `.1Z","eventType":"` + kind + `"` + more + "}\n"
	}
	begin := event("c1", "06:00:01", "state.is_leaderless", "") + event("c1", "06:00:05", "leadership.gained", "") + event("c1", "06:00:05", "state.has_leader", `,"leaderId":"c1"`)
	for name, c := range map[string]struct{ lines, want string }{
		"no leader for 12 minutes": {event("c1", "09:00:00", "leadership.lost", "") + event("c1", "09:00:00", "state.is_leaderless", "") +
			event("c1", "09:12:00", "state.has_leader", `,"leaderId":"c2"`), "events-tell-of-no-leader@c1"},
		"immediate new leader": {event("c1", "09:00:00", "leadership.lost", "") + event("c1", "09:00:00", "state.has_leader", `,"leaderId":"c2"`), ""},
	} {
		end := event("c1", "12:00:00", "peer.connected", `,"peers":[{"id":"c2","addr":"tls:c2:6262"}]`)
		if got := strings.Join(findingsFor(t, map[string]string{"c1.events": begin + c.lines + end}), " "); got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

// Entity change events show who changed what, but nothing about the health of the network.
func TestEvents_EntityChangesAloneAreNotHealthy(t *testing.T) {
	t.Parallel()
	line := `{"namespace":"entityChange","event_src_id":"c1","timestamp":"2026-11-22T19:31:42.2Z","eventId":"8a9b","eventType":"updated","entityType":"servicePolicies","finalState":{"id":"p1","name":"ledger-dial"}}` + "\n"
	code, out, errOut := zlogtest.Run(t, line, "-")
	if code != 2 || !strings.Contains(out, "Not enough data: the controller's log is missing") {
		t.Errorf("%d\n%s%s", code, out, errOut)
	}
	log, err := os.ReadFile("testdata/logs/healthy-join/ctrl1.log")
	if err != nil {
		t.Fatal(err)
	}
	if code, out, _ := zlogtest.Run(t, line+string(log), "-"); code != 0 {
		t.Errorf("with the controller's log: %d\n%s", code, out)
	}
}
