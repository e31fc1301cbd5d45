package finding

import (
	"slices"
	"sort"

	"zlog/internal/data/event"
)

// During returns a function that reports whether a line coincides with one of some failed attempts on its node.
func During(attempts []*event.Match) func(*event.Match) bool {
	attempts = slices.SortedStableFunc(slices.Values(attempts), event.ByTime)
	return func(m *event.Match) bool {
		later := sort.Search(len(attempts), func(i int) bool {
			return !m.At.IsZero() && attempts[i].At.After(m.LastAt.Add(event.Simultaneous))
		})
		for _, attempt := range slices.Backward(attempts[:later]) { // the nearest first
			// A match can stand for many lines, which may continue after the attempt.
			if attempt.Node == m.Node && attempt.Coincides(m) && m.LastAt.Sub(attempt.LastAt) <= event.Nearby {
				return true
			}
		}
		return false
	}
}
