package solve

import (
	"slices"
	"time"

	"zlog/internal/data/event"
)

// A timeline holds the matches of some signatures in time order.
type timeline struct {
	matches []*event.Match
	reached []time.Time // reached[i] is the latest end in matches[:i+1]; nil until it is needed
}

// timelineOf returns the timeline of a list of signatures in a clause.
func (s *solver) timelineOf(ids []string) *timeline {
	if len(ids) == 0 {
		return &timeline{}
	}
	if known := s.timelines[&ids[0]]; known != nil {
		return known
	}
	t := &timeline{matches: slices.Clip(s.byID[ids[0]])}
	for _, id := range ids[1:] {
		t.matches = append(t.matches, s.byID[id]...)
	}
	if len(t.matches) > len(s.byID[ids[0]]) {
		slices.SortStableFunc(t.matches, func(a, b *event.Match) int { return a.At.Compare(b.At) })
	}
	s.timelines[&ids[0]] = t
	return t
}

// from returns the matches from the first one that lasts at least until a time, which may be zero.
func (t *timeline) from(at time.Time) []*event.Match {
	if at.IsZero() {
		return t.matches
	}
	if t.reached == nil {
		t.reached = make([]time.Time, len(t.matches))
		var last time.Time
		for i, m := range t.matches {
			last = event.Later(last, m.LastAt)
			t.reached[i] = last
		}
	}
	first, _ := slices.BinarySearchFunc(t.reached, at, time.Time.Compare)
	return t.matches[first:]
}
