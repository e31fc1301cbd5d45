package dial

import (
	"testing"
	"time"

	"zlog/internal/data/event"
)

func TestBreakthrough(t *testing.T) {
	failures := map[rune][]string{
		't': {"unsure unanswered"}, 'p': {"client-session posture", "service crm"},
		'r': {"unsure host-refused", "service wiki"}, 'n': {"host nobody-hosts", "service wiki"},
	}
	for dials, want := range map[string]struct {
		at       time.Time
		isProven bool
	}{
		"tttrrr": {at("08:03:00"), true}, "ppprrr": {at("08:03:00"), false},
		"tttrr": {}, "rrrttt": {}, "trrtrrtrrr": {},
		"tttnnn": {}, // a host that dies causes both errors
	} {
		var lines []*event.Match
		for i, dial := range dials {
			when, f := at("08:00:00").Add(time.Duration(i)*time.Minute), failures[dial]
			lines = append(lines, failedDial("laptop", i+1, when, "client", f[0], f[1:]...))
		}
		got, isProven := newNetwork(lines...).Breakthrough("laptop", at("08:00:00"))
		if !got.Equal(want.at) || isProven != want.isProven {
			t.Errorf("%s: %v, %v; want %+v", dials, got, isProven, want)
		}
	}
}
