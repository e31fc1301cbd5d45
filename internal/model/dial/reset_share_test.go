package dial

import (
	"slices"
	"testing"
	"time"
)

func TestResetShare(t *testing.T) {
	type service struct {
		every, delay time.Duration // between its connections, and from one to its reset
		isReset      func(i int) bool
	}
	const s, ms = time.Second, time.Millisecond
	oneIn := func(n int) func(int) bool { return func(i int) bool { return i%n == 1 } }
	always := func(int) bool { return true }
	never := func(int) bool { return false }

	for name, c := range map[string]struct {
		lasts    time.Duration
		services map[string]service
		want     ResetShare
	}{
		"a steady sixth": {time.Hour, map[string]service{"wiki": {30 * s, s, oneIn(6)}}, ResetShare{IsOrdinary: true}},
		"a quarter":      {time.Hour, map[string]service{"wiki": {30 * s, s, oneIn(4)}}, ResetShare{Resets: 30, Connections: 120}},
		"a third":        {time.Hour, map[string]service{"wiki": {30 * s, s, oneIn(3)}}, ResetShare{Resets: 40, Connections: 120}},
		"a rise at the end": {time.Hour, map[string]service{"wiki": {30 * s, s, func(i int) bool { return i >= 114 }}},
			ResetShare{Resets: 6, Connections: 120}},
		"the start of a rise": {time.Hour, map[string]service{"wiki": {30 * s, s, func(i int) bool { return i >= 117 }}},
			ResetShare{}},
		"a quiet service beside a busy one": {time.Hour,
			map[string]service{"wiki": {3 * s, s, never}, "db": {301 * s, ms, always}}, ResetShare{Resets: 12, Connections: 12}},
		"a busy service takes the resets": {time.Hour,
			map[string]service{"wiki": {s, s, never}, "db": {301 * s, 5 * s, always}}, ResetShare{}},
		"a busy service takes half of them": {time.Hour,
			map[string]service{"wiki": {s, s, never}, "db": {121 * s, 2 * s, oneIn(2)}}, ResetShare{}},
		"a busy service takes slow resets": {time.Hour,
			map[string]service{"wiki": {s, s, never}, "db": {121 * s, 15 * s, always}}, ResetShare{}},
		"long after their connections": {time.Hour, map[string]service{"wiki": {30 * s, 20 * s, oneIn(6)}}, ResetShare{}},
		"too few connections":          {5 * time.Minute, map[string]service{"wiki": {30 * s, s, oneIn(6)}}, ResetShare{}},
	} {
		start := time.Date(2026, 3, 4, 8, 0, 0, 0, time.UTC)
		var conns []backendConn
		var resets []time.Time
		for id, one := range c.services {
			for i := 0; time.Duration(i)*one.every < c.lasts; i++ {
				at := start.Add(time.Duration(i)*one.every + time.Duration(len(id))*10*ms)
				conns = append(conns, backendConn{at: at, service: id})
				if one.isReset(i) {
					resets = append(resets, at.Add(one.delay))
				}
			}
		}
		slices.SortFunc(conns, func(a, b backendConn) int { return a.at.Compare(b.at) })
		slices.SortFunc(resets, time.Time.Compare)

		if got := resetShare(conns, resets); got != c.want {
			t.Errorf("%s: got %+v, want %+v", name, got, c.want)
		}
	}
}
