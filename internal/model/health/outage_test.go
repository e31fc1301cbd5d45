package health

import (
	"slices"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
)

func TestPersistent_OnlySuccessEndsAnOccurrence(t *testing.T) {
	at := func(h int) time.Time { return time.Date(2026, 11, 23, h, 0, 0, 0, time.UTC) }
	const over, ongoing, unknown = diagnosis.Resolved, diagnosis.Ongoing, diagnosis.UnknownStatus
	failures := []Outage{{From: at(1), Last: at(1)}, {From: at(10), Last: at(10)}}
	for name, tc := range map[string]struct {
		successes  []time.Time
		observable bool
		end        int
		want       []diagnosis.Status
	}{
		"both recover":           {[]time.Time{at(2), at(11)}, true, 50, []diagnosis.Status{over, over}},
		"no success in the log":  {nil, true, 50, []diagnosis.Status{ongoing}},
		"success is not logged":  {nil, false, 50, []diagnosis.Status{unknown, unknown}},
		"the last one is recent": {nil, false, 11, []diagnosis.Status{unknown, ongoing}},
	} {
		var got []diagnosis.Status
		for _, o := range PersistentOccurrences(failures, tc.successes, tc.observable, at(tc.end)) {
			got = append(got, o.Status)
		}
		if !slices.Equal(got, tc.want) {
			t.Errorf("%s: got %v, want %v", name, got, tc.want)
		}
	}
}
