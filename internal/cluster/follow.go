package cluster

import (
	"maps"
	"slices"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/event/effect"
)

// Kept returns the number of matches that the Builder holds.
func (b *Builder) Kept() int { return b.kept }

// SetSources replaces all source summaries; growing reports whether more lines may arrive. Streams are reordered to
// match srcs, as if the sources had been read in sequence, because the order of arrival is arbitrary.
func (b *Builder) SetSources(srcs []diagnosis.Source, growing bool) {
	b.sources, b.growing = srcs, growing
	rank := make(map[string]int, len(srcs))
	for i := range srcs {
		rank[srcs[i].Name] = i + 1
	}
	slices.SortStableFunc(b.order, func(x, y *stream) int { return rank[x.key.source] - rank[y.key.source] })
}

// Rename renames a source after log rotation. It returns false if the new name is already in use.
func (b *Builder) Rename(from, to string) bool {
	for k := range b.streams {
		if k.source == to {
			return false
		}
	}
	for _, s := range b.order {
		if s.key.source != from {
			continue
		}
		delete(b.streams, s.key)
		b.addAppliedCount(to, b.applied.bySource[from])
		b.addAppliedCount(from, -b.applied.bySource[from])
		s.key.source = to
		b.streams[s.key] = s
		for _, m := range s.matches {
			m.Source = to
		}
	}
	return true
}

// stateEffects are the effects that define a node's identity and state. Evict keeps each stream's latest match of each.
var stateEffects = effectSet(
	effect.Started, effect.Named, effect.ClusterID, effect.Blank, effect.Founded, effect.BecameLeader,
	effect.BecameFollower, effect.BecameCandidate, effect.SteppedDown, effect.ElectionWon,
	effect.MembersChanged, effect.Stopping, effect.Stopped, effect.Waiting, effect.ReadOnly, effect.ReadWrite,
)

// Evict drops the oldest matches until at most limit remain, which bounds memory when logs are followed for weeks. It
// keeps the matches that define a node's identity and state, and those for which hold returns true.
func (b *Builder) Evict(limit int, hold func(source string, line int) bool) {
	const maxApplied = 4_000
	needed := map[*event.Match]bool{}
	var all []*event.Match
	for _, s := range b.order {
		last := map[string]bool{}
		for i := len(s.matches) - 1; i >= 0; i-- {
			m := s.matches[i]
			who := string(m.Effect) + m.Capture("peer") + m.Capture("address")
			if (stateEffects[m.Effect] || m.Effect == effect.PeerConnected ||
				len(parseServers(m.Capture("servers"))) > 0) && !last[who] && len(last) < 64 {
				last[who] = true
				needed[m] = true
			}
			if hold(m.Source, m.Line) {
				needed[m] = true
			}
		}
		all = append(all, s.matches...)
		if n := len(s.applied); n > maxApplied {
			s.applied = slices.Clone(s.applied[n-maxApplied:])
			b.addAppliedCount(s.key.source, maxApplied-n)
		}
	}
	slices.SortStableFunc(all, func(x, y *event.Match) int { return x.Last.Compare(y.Last) })
	evicted := map[*event.Match]bool{}
	for _, m := range all {
		if len(all)-len(evicted) <= limit {
			break
		}
		if !needed[m] {
			evicted[m] = true
		}
	}
	b.kept = 0
	for _, s := range b.order {
		s.matches = slices.DeleteFunc(s.matches, func(m *event.Match) bool { return evicted[m] })
		clear(s.perSignature)
		for _, m := range s.matches {
			s.perSignature[m.Signature]++
		}
		clear(s.folds)
		b.kept += len(s.matches)
	}
}

// Saved is the serializable form of a Builder.
type Saved struct {
	Streams []SavedStream `json:"streams"`
	Seq     int           `json:"seq"`
}

// SavedStream is the serializable form of one stream.
type SavedStream struct {
	Source  string         `json:"source"`
	Name    string         `json:"name"`
	Matches []*event.Match `json:"matches"`
	Applied []SavedApply   `json:"applied"`
	Failed  []uint64       `json:"failed"` // Raft indexes that failed to apply, in ascending order
	First   time.Time      `json:"first"`
	Last    time.Time      `json:"last"`
}

// SavedApply is the serializable form of an applied Raft entry.
type SavedApply struct {
	Index uint64    `json:"i"`
	Kind  string    `json:"k"`
	At    time.Time `json:"t"`
	Line  int       `json:"l"`
}

// Save returns the Builder's current contents. It includes only the last few hundred applied entries of each stream.
func (b *Builder) Save() Saved {
	out := Saved{Seq: b.seq, Streams: []SavedStream{}}
	for _, s := range b.order {
		v := SavedStream{Source: s.key.source, Name: s.key.name, Matches: s.matches, First: s.first, Last: s.last}
		for _, a := range s.applied[max(0, len(s.applied)-400):] {
			v.Applied = append(v.Applied, SavedApply{a.index, b.commandNames[a.kind], a.at(), a.line})
		}
		v.Failed = slices.Sorted(maps.Keys(s.failed))
		out.Streams = append(out.Streams, v)
	}
	return out
}

// Restore loads saved contents into an empty Builder.
func (b *Builder) Restore(v Saved) {
	b.seq = v.Seq
	for _, sv := range v.Streams {
		s := b.stream(sv.Source, sv.Name)
		s.first, s.last = sv.First, sv.Last
		for _, m := range sv.Matches {
			if m != nil {
				s.matches = append(s.matches, m)
			}
		}
		for _, a := range sv.Applied {
			s.addApplied(a.Index, a.Line, a.At, b.internCommand(a.Kind))
		}
		b.addAppliedCount(sv.Source, len(sv.Applied))
		for _, i := range sv.Failed {
			s.failed[i] = true
		}
		b.kept += len(s.matches)
	}
}
