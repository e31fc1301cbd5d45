package follow

import (
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
)

func TestSession_Resolution(t *testing.T) {
	back := time.Date(2026, 11, 22, 19, 0, 20, 0, time.UTC)
	at := diagnosis.Time{Time: back}
	line := diagnosis.Evidence{Source: "a.log", Line: 6, Node: "ctrl1", Time: at}
	for _, x := range []struct {
		name, want string
		d          diagnosis.Diagnosis
		after      time.Duration
	}{
		{"a line shows it", "recovered at 19:00:20 on ctrl1 (a.log:6)", diagnosis.Diagnosis{Status: diagnosis.Resolved, Until: at, Evidence: []diagnosis.Evidence{line}}, 6 * time.Second},
		{"too recent", "", diagnosis.Diagnosis{Status: diagnosis.Resolved, Until: at, Evidence: []diagnosis.Evidence{line}}, 4 * time.Second},
		{"no line has that time", "recovered at 19:00:20", diagnosis.Diagnosis{Status: diagnosis.Resolved, Until: at}, time.Minute},
		{"ongoing", "", diagnosis.Diagnosis{Status: diagnosis.Ongoing, Evidence: []diagnosis.Evidence{line}}, time.Hour},
		{"silence proves nothing", "", diagnosis.Diagnosis{Status: diagnosis.UnknownStatus, Evidence: []diagnosis.Evidence{line}}, 24 * time.Hour},
		{"transient", "recovered automatically", diagnosis.Diagnosis{Role: diagnosis.Transient, Status: diagnosis.Resolved, Until: at}, 0},
	} {
		s := &Session{ledger: NewLedger(), logTime: back.Add(x.after)}
		if got := s.resolution(&x.d); got != x.want {
			t.Errorf("%s: resolution %q, want %q", x.name, got, x.want)
		}
	}
}
