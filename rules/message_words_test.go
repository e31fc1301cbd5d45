package rules

import (
	"testing"

	"zlog/internal/data/event"
)

func TestHashWords(t *testing.T) {
	hash := func(msg, err string) uint32 {
		return hashWords(&event.Event{Msg: msg, Fields: []event.Field{{Key: "error", Value: err}}})
	}
	for _, test := range []struct {
		a, b string
		same bool
	}{
		{"failed to heartbeat to", "failed to appendEntries to", false},
		{"dial failed (no route)", "dial failed (no listener)", false},
		{"attempt 1 from [tls:10.0.0.1:5321] failed", "attempt 22 from [tls:10.0.0.2:5400] failed", true},
		{"request[/services] failed", "request[/current-identity] failed", false},
		{"request[/sessions/cm4x7] failed", "request[/sessions/cm9k2] failed", true},
		{"circuit 496iNDVu closed", "circuit kYwiNDVu closed", true},
	} {
		if (hash(test.a, "") == hash(test.b, "")) != test.same || (hash("", test.a) == hash("", test.b)) != test.same {
			t.Errorf("%q and %q: want the same hash to be %v", test.a, test.b, test.same)
		}
	}
}
