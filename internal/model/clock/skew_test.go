package clock

import (
	"testing"
	"time"
)

func TestLastSkew(t *testing.T) {
	start := time.Date(2026, 11, 22, 9, 0, 0, 0, time.UTC)
	const ahead = 4 * time.Minute
	for name, c := range map[string]struct {
		gap         time.Duration // between entries
		diffs       []time.Duration
		by          time.Duration
		first, last int // the entries that measure the skew
	}{
		"ahead since the third entry": {time.Minute, []time.Duration{0, 0, ahead, ahead, ahead}, ahead, 2, 4},
		"behind, and then corrected":  {time.Minute, []time.Duration{-ahead, -ahead, -ahead, 0, 0, 0}, -ahead, 0, 2},
		"too few entries":             {time.Minute, []time.Duration{0, 0, 0, ahead, ahead}, 0, 0, 0},
		"replayed in a burst":         {time.Second, []time.Duration{0, ahead, ahead, ahead}, 0, 0, 0},
		"a time zone":                 {time.Minute, []time.Duration{time.Hour, time.Hour, time.Hour}, 0, 0, 0},
	} {
		at := func(i int) time.Time { return start.Add(time.Duration(i) * c.gap) }
		var pairs []eventPair
		for i, diff := range c.diffs {
			pairs = append(pairs, eventPair{at(i).Add(diff), diff})
		}
		var want Skew
		if c.by != 0 {
			want = Skew{c.by, at(c.first), at(c.last)}
		}
		if got := lastSkew(pairs); got != want {
			t.Errorf("%s: got %v, want %v", name, got, want)
		}
	}
}
