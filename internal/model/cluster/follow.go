package cluster

import (
	"maps"
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/record"
	"zlog/internal/input/streams"
)

// SetSources replaces all source summaries; growing reports whether more lines may arrive. Streams are reordered to
// match srcs, as if the sources had been read in sequence, because the order of arrival is arbitrary.
func (b *Builder) SetSources(srcs []diagnosis.Source, growing bool) {
	b.sources = srcs
	b.growing = growing
	rank := make(map[string]int, len(srcs))
	for i := range srcs {
		rank[srcs[i].Name] = i + 1
	}
	b.Record.SortBySource(rank)
	slices.SortStableFunc(b.order, func(x, y *stream) int { return rank[x.key.Source] - rank[y.key.Source] })
}

// Rename renames a source after log rotation. It returns false if the new name is already in use.
func (b *Builder) Rename(from, to string) bool {
	for k := range b.streams {
		if k.Source == to {
			return false
		}
	}
	if !b.Record.Rename(from, to) {
		return false
	}
	for _, s := range b.order {
		if s.key.Source != from {
			continue
		}
		delete(b.streams, s.key)
		b.addAppliedCount(to, b.applied.bySource[from])
		b.addAppliedCount(from, -b.applied.bySource[from])
		s.key.Source = to
		b.streams[s.key] = s
	}
	return true
}

// Trim bounds memory when logs are followed for weeks. It keeps the lines for which hold returns true.
func (b *Builder) Trim(hold func(source string, line int) bool) {
	const maxApplied = 4_000
	b.Record.Hold = hold
	b.Record.Shrink(record.LiveBudget)
	for _, s := range b.order {
		if n := len(s.applied); n > 2*maxApplied {
			s.applied = slices.Clone(s.applied[n-maxApplied:])
			b.addAppliedCount(s.key.Source, maxApplied-n)
		}
	}
}

// Saved is the serializable form of a Builder.
type Saved struct {
	Streams []SavedStream `json:"streams"`
}

// SavedStream is the serializable form of one stream.
type SavedStream struct {
	Source string `json:"source"`
	Name   string `json:"name"`
	record.Saved
	OnlyTraced bool         `json:"only_traced,omitempty"` // all of its lines are about dials
	Applied    []SavedApply `json:"applied"`
	Failed     []uint64     `json:"failed"` // Raft indexes that failed to apply, in ascending order
	First      time.Time    `json:"first"`
	Last       time.Time    `json:"last"`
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
	out := Saved{Streams: []SavedStream{}}
	for _, s := range b.order {
		v := SavedStream{Source: s.key.Source, Name: s.key.Stream, First: s.first, Last: s.last}
		v.Saved = b.Record.Log(s.key).Save()
		for _, a := range s.applied[max(0, len(s.applied)-400):] {
			v.Applied = append(v.Applied, SavedApply{a.index, b.commandNames[a.kind], a.at(), a.line})
		}
		v.Failed = slices.Sorted(maps.Keys(s.failed))
		out.Streams = append(out.Streams, v)
	}
	for _, l := range b.Record.Logs() {
		if b.streams[l.Key] == nil {
			v := SavedStream{Source: l.Source, Name: l.Stream, Saved: l.Save(), OnlyTraced: true}
			out.Streams = append(out.Streams, v)
		}
	}
	return out
}

// Restore loads saved contents into an empty Builder.
func (b *Builder) Restore(v Saved) error {
	for _, sv := range v.Streams {
		if err := b.Record.Restore(streams.Key{Source: sv.Source, Stream: sv.Name}, sv.Saved); err != nil {
			return err
		}
		if sv.OnlyTraced {
			continue
		}
		s := b.stream(sv.Source, sv.Name)
		s.first, s.last = sv.First, sv.Last
		for _, a := range sv.Applied {
			s.addApplied(a.Index, a.Line, a.At, b.internCommand(a.Kind))
		}
		b.addAppliedCount(sv.Source, len(sv.Applied))
		for _, i := range sv.Failed {
			s.failed[i] = true
		}
	}
	return nil
}
