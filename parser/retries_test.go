package parser

import (
	"testing"

	"zlog/internal/data/event"
)

func TestFailureSeries_LooksLikeRetries(t *testing.T) {
	tests := []struct {
		name    string
		clock   event.TimestampKind
		seconds []int64
		want    bool
	}{
		{"hours apart", event.ClockZoned, []int64{0, 9000, 19800, 21000, 40000}, false},
		{"three quick tries", event.ClockZoned, []int64{0, 8, 20}, false},
		{"twice", event.ClockZoned, []int64{0, 300}, false},
		{"backoff", event.ClockZoned, []int64{0, 1, 3, 7, 15}, true},
		{"every refresh", event.ClockZoned, []int64{0, 300, 600}, true},
		{"newest first", event.ClockZoned, []int64{600, 300, 0}, true},
		{"hourly job", event.ClockZoned, []int64{0, 3602, 7201}, true},
		{"hourly job that tries twice", event.ClockZoned, []int64{0, 2, 3600, 3602, 7200, 7202}, true},
		{"hourly job with a random delay", event.ClockZoned, []int64{0, 3700, 7220}, true},
		{"two tries at irregular hours", event.ClockZoned, []int64{0, 9, 9000, 9009, 19800, 19809}, false},
		{"no times", event.ClockNone, []int64{0, 0, 0}, true},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			var series failureSeries
			for _, sec := range test.seconds {
				series.add(timestamp{sec: sec, clock: test.clock})
			}

			if got := series.looksLikeRetries(); got != test.want {
				t.Errorf("got %v, want %v", got, test.want)
			}
		})
	}
}
