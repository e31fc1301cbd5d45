package cmd

import (
	"testing"
	"time"

	"zlog/internal/diagnosis"
)

// TestAnIncidentIsOverAsItsStatusSays: whoever follows is told what the report says, once a recovery has held for a while.
func TestAnIncidentIsOverAsItsStatusSays(t *testing.T) {
	back := time.Date(2026, 11, 22, 19, 0, 20, 0, time.UTC)
	at := diagnosis.Time{Time: back}
	line := diagnosis.Evidence{Source: "a.log", Line: 6, Node: "ctrl1", Time: at}
	for _, x := range []struct {
		name, want string
		d          diagnosis.Diagnosis
		after      time.Duration
	}{
		{"a line shows it", "since 19:00:20, a.log:6 of ctrl1", diagnosis.Diagnosis{Status: diagnosis.Over, Until: at, Evidence: []diagnosis.Evidence{line}}, 6 * time.Second},
		{"only just", "", diagnosis.Diagnosis{Status: diagnosis.Over, Until: at, Evidence: []diagnosis.Evidence{line}}, 4 * time.Second},
		{"no line has that time", "since 19:00:20", diagnosis.Diagnosis{Status: diagnosis.Over, Until: at}, time.Minute},
		{"it goes on", "", diagnosis.Diagnosis{Status: diagnosis.Ongoing, Evidence: []diagnosis.Evidence{line}}, time.Hour},
		{"silence proves nothing", "", diagnosis.Diagnosis{Status: diagnosis.UnknownStatus, Evidence: []diagnosis.Evidence{line}}, 24 * time.Hour},
		{"what heals by itself", "it healed by itself", diagnosis.Diagnosis{Role: diagnosis.Transient, Status: diagnosis.Over, Until: at}, 0},
	} {
		l := &live{latest: back.Add(x.after)}
		if got := l.over(&x.d); got != x.want {
			t.Errorf("%s: over %q, want %q", x.name, got, x.want)
		}
	}
}
