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

func TestSeries_Requests(t *testing.T) {
	// The error changes at minute 200.
	series := func(source Source, at string, end float64) *Series {
		sample := func(o Outage) []Failure { return list(Failure{Error: show(o.From.Before(minute(200)))}) }
		return &Series{Source: source, Attempts: timesAt(at), End: minute(end), Sample: sample}
	}
	persists := func(at string, end float64) bool {
		s := series(Requests, at, end)
		return s.Persists(Merge(FailuresAt(s.Attempts)), s.End)
	}
	starts := func(at string) int { return len(series(Requests, at, 500).Starts()) }
	check(t, []row{
		{"three dials are stray", len(series(Requests, "1-3", 9).Stray()), 1},
		{"four are not", len(series(Requests, "1-4", 9).Stray()), 0},
		{"six logins are", len(series(Logins, "1-6", 9).Stray()), 1},
		{"seven are not", len(series(Logins, "1-7", 9).Stray()), 0},
		{"a retry is overdue", series(OwnRetries, "0", 3).IsUnrepeated(), true},
		{"it may still come", series(OwnRetries, "0", 2).IsUnrepeated(), false},
		{"it came", series(OwnRetries, "0 1", 9).IsUnrepeated(), false},
		{"five minutes of failures persist", persists("0-5/.5", 60), true},
		{"four do not", persists("0-4", 5), false},
		{"nor do those over an hour ago", persists("0-6", 70), false},
		{"nor two distant bursts", persists("0 1 30 31", 32), false},
		{"two bursts at the end may", persists("0 1 7 8", 9), true},
		{"the same error after a lull is one outage", starts("0-9 120"), 1},
		{"after two hours it is another", starts("0-9 140"), 2},
		{"so is a burst with another error", starts("150-159 210"), 2},
		{"lasting failures may change their error", starts("150-159 210-219"), 1},
	})
}
