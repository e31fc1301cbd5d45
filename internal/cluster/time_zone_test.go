package cluster

import (
	"testing"
	"time"
)

func TestBestZone(t *testing.T) {
	const h, day = time.Hour, 24 * time.Hour
	for name, c := range map[string]struct {
		start, end, span time.Duration
		shared           map[time.Duration]int
		want             time.Duration
	}{
		"the same period":                  {0, 0, day, nil, 0},
		"both ends are off":                {-5 * h, -5 * h, day, nil, -5 * h},
		"one coincidence as logged":        {-5 * h, -5 * h, day, map[time.Duration]int{0: 1}, -5 * h},
		"many failures line up as logged":  {-5 * h, -5 * h, day, map[time.Duration]int{0: 9}, 0},
		"an idle log":                      {3 * h, -4 * h, 17 * h, nil, 0},
		"an idle log whose failures match": {3 * h, -4 * h, 17 * h, map[time.Duration]int{2 * h: 5}, 2 * h},
		"a longer log":                     {-3 * day, 0, 4 * day, nil, 0},
	} {
		if got := bestZone(c.start, c.end, c.span, func(d time.Duration) int { return c.shared[d] }); got != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}
