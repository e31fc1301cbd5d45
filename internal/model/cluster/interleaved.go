package cluster

import (
	"maps"
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

// concurrentStartWindow is how close two startups must be to count as concurrent. No process exits that quickly without
// logging it.
const concurrentStartWindow = 10 * time.Second

// interleavedIDs returns the IDs of the nodes in a stream if their lines are interleaved without attribution, and nil
// otherwise. Concatenated logs are not interleaved: each new ID follows a backward jump in time or the previous
// process's exit.
func (s *stream) interleavedIDs() []string {
	var ids []string
	var last *event.Match // the previous startup
	ended := false
	mixed := false
	for i, m := range s.matches {
		switch m.Effect {
		case effect.Stopping, effect.Stopped, effect.Panicked, effect.Aborted, effect.StartFailed:
			ended = true
		}
		ended = ended || i > 0 && m.Time.Before(s.matches[i-1].Time.Add(-2*time.Second))
		id := m.Capture("id")
		if m.Effect != effect.Started || id == "" {
			continue
		}
		otherStillRuns := last != nil && !ended && last.Capture("id") != id
		if otherStillRuns && (m.Time.Sub(last.Time) < concurrentStartWindow || slices.Contains(ids, id)) {
			mixed = true
		}
		if !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
		last = m
		ended = false
	}
	if !mixed {
		return nil
	}
	slices.Sort(ids)
	return ids
}

// withoutEffects returns a copy of the stream whose matches have no effects, for lines that cannot be attributed to a
// node.
func (s *stream) withoutEffects() *stream {
	out := &stream{key: s.key, pieces: s.pieces,
		first: s.first, last: s.last, continues: s.continues, failed: map[uint64]bool{}}
	for _, m := range s.matches {
		plain := *m
		plain.Effect = ""
		out.matches = append(out.matches, &plain)
	}
	return out
}

// MixedSources reports the sources in which lines from several nodes are interleaved.
func (hist *History) MixedSources() []diagnosis.Unassessed {
	var out []diagnosis.Unassessed
	for _, source := range slices.Sorted(maps.Keys(hist.interleaved)) {
		out = append(out, diagnosis.Unassessed{ID: diagnosis.LinesMixed,
			Reason: source + " mixes lines from " + listNames(hist.interleaved[source]) +
				" and does not show which node wrote each line",
			Need: "a separate log from each node, or a node name prefix on every line"})
	}
	return out
}
