package intake

import (
	"maps"
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/record"
	"zlog/internal/input/streams"
)

// SetSources replaces all source summaries; growing reports whether more lines may arrive. Streams are reordered to
// match srcs, as if the sources had been read in sequence, because the order of arrival is arbitrary.
func (c *Collector) SetSources(srcs []diagnosis.Source, growing bool) {
	c.sources = srcs
	c.growing = growing

	rank := make(map[string]int, len(srcs))
	for i := range srcs {
		rank[srcs[i].Name] = i + 1
	}
	c.Record.SortBySource(rank)
	slices.SortStableFunc(c.order, func(x, y *Stream) int { return rank[x.Key.Source] - rank[y.Key.Source] })
}

// Rename renames a source after log rotation. It returns false if the new name is already in use.
func (c *Collector) Rename(from, to string) bool {
	for k := range c.streams {
		if k.Source == to {
			return false
		}
	}
	if !c.Record.Rename(from, to) {
		return false
	}

	renameSource(c.Warnings, from, to)
	renameSource(c.searched, from, to)

	for _, s := range c.order {
		if s.Key.Source != from {
			continue
		}

		delete(c.streams, s.Key)
		s.Key.Source = to
		c.streams[s.Key] = s
	}
	return true
}

func renameSource[V any](byStream map[streams.Key]V, from, to string) {
	for key, value := range maps.Clone(byStream) {
		if key.Source == from {
			delete(byStream, key)
			byStream[streams.Key{Source: to, Stream: key.Stream}] = value
		}
	}
}

// Trim bounds memory when logs are followed for weeks. It keeps the lines for which hold returns true.
func (c *Collector) Trim(hold func(source string, line int) bool) {
	c.Record.Hold = hold
	c.Record.Shrink(record.LiveBudget)

	for _, s := range c.order {
		c.thin(s, liveQuota)
	}
}

// Saved is the serializable form of a Collector.
type Saved struct {
	Streams  []SavedStream              `json:"streams"`
	Warnings map[string]map[string]int  `json:"warnings,omitempty"` // by source and stream
	Searched map[string]map[string]bool `json:"searched"`           // likewise; see Collector.CountLevel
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

	Omitted uint32   `json:"o,omitempty"`
	Follows boundary `json:"b,omitempty"`
}

// Save returns the Collector's current contents. It thins the applied entries of each stream to a few hundred.
func (c *Collector) Save() Saved {
	out := Saved{Streams: []SavedStream{}, Warnings: saveByStream(c.Warnings), Searched: saveByStream(c.searched)}
	for _, s := range c.order {
		v := SavedStream{
			Source: s.Key.Source, Name: s.Key.Stream, First: s.First, Last: s.Last,
			Saved: c.Record.Log(s.Key).Save(),
		}
		v.Series = generic.Map(v.Series, withoutMarks)
		v.Matches = withoutMarks(v.Matches)
		for _, a := range c.thinned(s, savedQuota) {
			kind := c.commandNames[a.Kind]
			v.Applied = append(v.Applied, SavedApply{a.Index, kind, a.At(), a.Line, a.Omitted, a.follows})
		}
		v.Failed = s.FailedIndexes()
		out.Streams = append(out.Streams, v)
	}

	for _, l := range c.Record.Logs() {
		if c.streams[l.Key] == nil {
			v := SavedStream{Source: l.Source, Name: l.Stream, Saved: l.Save(), OnlyTraced: true}
			out.Streams = append(out.Streams, v)
		}
	}
	return out
}

// withoutMarks returns matches with the names that a stored file has for their nodes.
func withoutMarks(matches []*event.Match) []*event.Match {
	matches = slices.Clone(matches)
	for i, m := range matches {
		if m != nil && m.Node != diagnosis.Unmarked(m.Node) {
			stored := *m
			stored.Node = diagnosis.Unmarked(m.Node)
			matches[i] = &stored
		}
	}
	return matches
}

// Restore loads saved contents into an empty Collector.
func (c *Collector) Restore(v Saved) error {
	restoreByStream(c.Warnings, v.Warnings)
	restoreByStream(c.searched, v.Searched)
	if v.Searched == nil { // an earlier build saved it, so a few new lines must not make a log look searched
		for _, sv := range v.Streams {
			c.searched[streams.Key{Source: sv.Source, Stream: sv.Name}] = false
		}
	}

	for _, sv := range v.Streams {
		if err := c.Record.Restore(streams.Key{Source: sv.Source, Stream: sv.Name}, sv.Saved); err != nil {
			return err
		}
		if sv.OnlyTraced {
			continue
		}

		s := c.stream(sv.Source, sv.Name)
		s.First, s.Last = sv.First, sv.Last
		for _, a := range sv.Applied {
			kind := c.internCommand(a.Kind)
			s.addApplied(Entry{Index: a.Index, Line: a.Line, Kind: kind, Omitted: a.Omitted, follows: a.Follows}, a.At)
		}
		s.next = stateChange // the state does not say what followed its last entry
		for _, i := range sv.Failed {
			s.failed[i] = true
		}
	}
	return nil
}

func saveByStream[V any](byStream map[streams.Key]V) map[string]map[string]V {
	bySource := map[string]map[string]V{}
	for key, value := range byStream {
		if bySource[key.Source] == nil {
			bySource[key.Source] = map[string]V{}
		}
		bySource[key.Source][key.Stream] = value
	}
	return bySource
}

func restoreByStream[V any](byStream map[streams.Key]V, bySource map[string]map[string]V) {
	for source, values := range bySource {
		for stream, value := range values {
			byStream[streams.Key{Source: source, Stream: stream}] = value
		}
	}
}
