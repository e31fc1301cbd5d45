package health

import (
	"maps"
	"slices"
	"testing"
	"time"
)

func TestSeries_Isolated(t *testing.T) {
	type bursts = map[float64]Failure
	same, otherError, otherService := Failure{"wiki", "refused"}, Failure{"wiki", "dns"}, Failure{"crm", "refused"}
	worked := func(at float64) func(string, time.Time, time.Time) []time.Time {
		return func(string, time.Time, time.Time) []time.Time { return []time.Time{minute(at)} }
	}
	requests := Series{Source: Requests}
	// An outage fails every minute from 100 to 130, and the logs end at 200.
	for _, tc := range []struct {
		name   string
		series Series
		bursts bursts
		want   int // how many bursts are set aside; the others count
	}{
		{"one on either side", requests, bursts{50: same, 170: same}, 2},
		{"the pace explains the pause", requests, bursts{92: otherError, 138: otherError}, 0},
		{"more than ten missed attempts", requests, bursts{87: same, 143: same}, 2},
		{"retries have no lull", Series{Source: PeerRetries}, bursts{143: same}, 1},
		{"the logs end soon after", requests, bursts{195: same}, 0},
		{"a few have missed ten turns", requests, bursts{188: same}, 1},
		{"with another error", requests, bursts{195: otherError}, 1},
		{"with another service", requests, bursts{195: otherService}, 1},
		{"after a success", Series{Source: Requests, Successes: worked(140)}, bursts{195: same}, 1},
		{"a success would be logged", Series{Source: Requests, Successes: worked(5)}, bursts{170: same}, 0},
		{"dials keep failing, but rarely", requests, bursts{160: same, 180: same}, 0},
		{"another pattern", requests, bursts{150: otherError, 170: otherError, 190: otherError}, 0},
		{"more than a burst", requests, bursts{170: otherError, 173: otherError}, 0},
		{"one user tries again", Series{Source: Requests, OneUser: true}, bursts{50: same, 170: same}, 0},
		{"one user gets another error", Series{Source: Requests, OneUser: true}, bursts{195: otherError}, 0},
		{"scanners form no pattern", Series{Source: PeerRetries}, bursts{150: same, 170: same, 190: same}, 3},
		{"an early retry", Series{}, bursts{50: same}, 1},
		{"a TCP timeout and a backoff", Series{}, bursts{84: otherError, 170: same}, 0},
	} {
		s := tc.series
		s.End = minute(200)
		if s.Successes == nil {
			s.Successes = func(string, time.Time, time.Time) []time.Time { return nil }
		}
		for at := 100.0; at <= 130; at++ {
			tc.bursts[at] = same
		}
		for _, at := range slices.Sorted(maps.Keys(tc.bursts)) {
			s.Attempts = append(s.Attempts, minute(at))
		}
		s.Sample = func(o Outage) []Failure { return []Failure{tc.bursts[o.From.Sub(minute(0)).Minutes()]} }
		if got := s.Isolated(); len(got) != tc.want {
			t.Errorf("%s: %d bursts are set aside by %v, want %d", tc.name, len(got), s.DecidedBy, tc.want)
		}
	}
}
