package cluster

import (
	"maps"
	"slices"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/event/effect"
)

// oneMoment is within what time controllers start at one moment: no process lives so short and leaves no word.
const oneMoment = 10 * time.Second

// mixed gives the ids of the nodes whose lines a stream holds, if they are mixed and no line says whose it is; else nil. Logs that were put
// one behind the other are not mixed: a new id comes with a jump back in time, or after the end of the process before.
func (s *stream) mixed() []string {
	var ids []string
	var last *event.Match // the start of the process before
	over, mixed := false, false
	for i, m := range s.matches {
		switch m.Effect {
		case effect.Stopping, effect.Stopped, effect.Panicked, effect.Aborted, effect.StartFailed:
			over = true
		}
		over = over || i > 0 && m.Time.Before(s.matches[i-1].Time.Add(-2*time.Second))
		id := m.Capture("id")
		if m.Effect != effect.Started || id == "" {
			continue
		}
		if last != nil && !over && last.Capture("id") != id && (m.Time.Sub(last.Time) < oneMoment || slices.Contains(ids, id)) {
			mixed = true
		}
		if !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
		last, over = m, false
	}
	if !mixed {
		return nil
	}
	slices.Sort(ids)
	return ids
}

// withoutStory gives a stream whose lines say what they say alone: who did what cannot be told.
func (s *stream) withoutStory() *stream {
	out := &stream{key: s.key, first: s.first, last: s.last, failed: map[uint64]bool{}}
	for _, m := range s.matches {
		alone := *m
		alone.Effect = ""
		out.matches = append(out.matches, &alone)
	}
	return out
}

// Mixed names the sources in which the lines of several nodes are mixed.
func (s *Story) Mixed() []diagnosis.Unassessed {
	var out []diagnosis.Unassessed
	for _, source := range slices.Sorted(maps.Keys(s.mixed)) {
		out = append(out, diagnosis.Unassessed{ID: diagnosis.LinesMixed,
			Reason: source + " mixes lines from " + listed(s.mixed[source]) + " and does not show which node wrote each line",
			Need:   "a separate log from each node, or a node name prefix on every line"})
	}
	return out
}
