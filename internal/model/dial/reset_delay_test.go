package dial

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"
)

func TestRegularDelay(t *testing.T) {
	const ms = time.Millisecond
	for name, c := range map[string]struct {
		gap, delay, jitter, resolution time.Duration
		oneIn                          int
		want                           bool
	}{
		"at once":               {10 * time.Second, 2 * ms, 18 * ms, ms, 15, true},
		"a timeout":             {7 * time.Second, time.Minute, 500 * ms, ms, 15, true},
		"only a few":            {10 * time.Second, 2 * ms, 18 * ms, ms, 100, false},
		"irregular":             {10 * time.Second, 300 * ms, 1700 * ms, ms, 8, false},
		"short and irregular":   {10 * time.Second, 0, 250 * ms, ms, 8, false},
		"a request's length":    {10 * time.Second, 160 * ms, 80 * ms, ms, 15, false},
		"a fast request's":      {10 * time.Second, 20 * ms, 50 * ms, ms, 15, false},
		"irregular, in seconds": {10 * time.Second, 300 * ms, 1700 * ms, time.Second, 8, false},
		"irregular and busy":    {300 * ms, 300 * ms, 1700 * ms, time.Second, 8, false},
	} {
		random := rand.New(rand.NewPCG(1, 2))
		var arrivals []backendConn
		var resets []time.Time
		for i := range 600 {
			at := time.Unix(1e9, 0).Add(time.Duration(i) * c.gap)
			arrivals = append(arrivals, backendConn{at: at.Truncate(c.resolution)})
			if i%c.oneIn == 0 {
				resets = append(resets, at.Add(c.delay+time.Duration(random.Int64N(int64(c.jitter)))).Truncate(c.resolution))
			}
		}
		slices.SortFunc(resets, time.Time.Compare)

		if _, got := regularDelay(arrivals, resets); got != c.want {
			t.Errorf("%s: regular = %v, want %v", name, got, c.want)
		}
	}
}

func TestRegularDelay_RareConnections(t *testing.T) {
	const ms = time.Millisecond
	for name, c := range map[string]struct {
		gap, drift time.Duration
		isOwn      bool // the resets follow the connections, and not another job's schedule
		want       bool
	}{
		"a timeout":                  {2 * time.Minute, 3 * time.Second, true, true},
		"a timeout on a schedule":    {2 * time.Minute, ms, true, false},
		"another job":                {2 * time.Minute, ms, false, false},
		"another job that drifts":    {2 * time.Minute, 3 * time.Second, false, false},
		"another job, one run a day": {24 * time.Hour, ms, false, false},
	} {
		random := rand.New(rand.NewPCG(1, 2))
		var arrivals []backendConn
		var resets []time.Time
		for i := range 30 {
			tick := time.Unix(1e9, 0).Add(time.Duration(i) * c.gap)
			at := tick.Add(time.Duration(random.Int64N(int64(c.drift))))
			arrivals = append(arrivals, backendConn{at: at})
			if !c.isOwn {
				at = tick.Add(time.Duration(random.Int64N(int64(900 * ms))))
			}
			resets = append(resets, at.Add(45*time.Second))
		}

		if _, got := regularDelay(arrivals, resets); got != c.want {
			t.Errorf("%s: regular = %v, want %v", name, got, c.want)
		}
	}
}
