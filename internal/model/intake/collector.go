// Package intake collects the matches and the applied Raft entries of each stream while logs are read. It is the only
// part of the history that changes as lines arrive, and the only one that is saved in a state file.
//
// It owns these facts:
//
//   - When a described container exited, and whether it has recovered: the captures looping and running
//     (pod_states.go), which judge/platform_state.go applies.
//   - Whether a log was filtered to errors: Node.Quiet (levels.go).
package intake

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/input/record"
	"zlog/internal/input/streams"
	"zlog/internal/model/raftlog"
)

// Collector collects the matches of one analysis. The zero value is not usable; see NewCollector.
type Collector struct {
	Record *record.Store
	// Warnings counts the warnings, errors and crashes of each stream, matched or not.
	Warnings map[streams.Key]int
	searched map[streams.Key]bool // see CountLevel

	streams      map[streams.Key]*Stream
	order        []*Stream
	last         *Stream // cache of the most recently used stream
	sources      []diagnosis.Source
	growing      bool             // the sources are being followed, so more lines may arrive
	commandIDs   map[string]int32 // command type ID by type name, with and without package qualifiers
	commandNames []string         // unqualified command type name by ID; ID 0 is unknown

	from, to time.Time // set by SetTimeRange
	offsets  map[streams.Key]time.Duration
}

// NewCollector returns a Collector that adds to an empty store.
func NewCollector(store *record.Store) *Collector {
	return &Collector{
		Record: store, streams: map[streams.Key]*Stream{}, commandIDs: map[string]int32{"": 0},
		commandNames: []string{""}, Warnings: map[streams.Key]int{}, searched: map[streams.Key]bool{},
	}
}

// Add records the matches of one line, none of which is traced. It may reorder them. The lines of one stream must be
// added in order.
func (c *Collector) Add(line ...*event.Match) {
	s := c.stream(line[0].Source, line[0].Stream)
	kept := line[:0]
	for _, m := range line {
		if !m.LoggedAt.IsZero() {
			s.First, s.Last = cmp.Or(s.First, m.LoggedAt), m.LoggedAt
		}
		if m.Effect == effect.Applied {
			index := raftlog.ParseIndex(m.Capture(capture.Index))
			s.addApplied(Entry{Index: index, Line: m.Line, Kind: c.internCommand(m.Capture(capture.Type))}, m.LoggedAt)
			c.thin(s, batchQuota)
		} else {
			s.next = max(s.next, boundaryOf(m))
		}
		if m.Effect == effect.ApplyFailed {
			s.failed[raftlog.ParseIndex(m.Capture(capture.Index))] = true
		}

		if m.Effect != effect.Applied || s.recordsSilence(m) {
			kept = append(kept, m)
		}
	}
	if len(kept) == 0 {
		return
	}

	if s.resumed != nil && kept[0].LoggedAt.Sub(s.resumed.LoggedAt) <= time.Second {
		s.resumed.Source = s.Key.Source // the file may have been rotated since
		c.Record.Add(s.resumed)
	}
	s.resumed = nil
	c.Record.Add(kept...)
}

// AddSource records the summary of a source that has been read completely.
func (c *Collector) AddSource(src diagnosis.Source) {
	if n := len(c.sources); n == cap(c.sources) {
		c.sources = slices.Grow(c.sources, n+1) // double the capacity, since Source values are expensive to copy
	}
	c.sources = append(c.sources, src)
}

func (c *Collector) stream(source, name string) *Stream {
	k := streams.Key{Source: source, Stream: name}
	if c.last != nil && c.last.Key == k {
		return c.last
	}

	s := c.streams[k]
	if s == nil {
		s = &Stream{Key: k, failed: map[uint64]bool{}}
		c.streams[k] = s
		c.order = append(c.order, s)
	}
	c.last = s
	return s
}

// SetTimeRange makes the timeline start at from, and records that no matches after to are added. Earlier matches are,
// because they determine the state at that time. A zero time means no bound. offsets holds the clock offsets by which
// the caller has applied the range.
func (c *Collector) SetTimeRange(from, to time.Time, offsets map[streams.Key]time.Duration) {
	c.from = from
	c.to = to
	c.offsets = offsets
}

// endOf returns the end of the time range on the clock of a stream, or the zero time.
func (c *Collector) endOf(key streams.Key) time.Time {
	if c.to.IsZero() {
		return c.to
	}
	return c.to.Add(c.offsets[key])
}

// internCommand returns the ID of a Raft command type. Types that differ only in their packages share an ID.
func (c *Collector) internCommand(kind string) int32 {
	if k, ok := c.commandIDs[kind]; ok || len(c.commandIDs) > 20_000 {
		return k // 0, meaning unknown, if the table is full
	}

	bare := stripPackages(kind)
	k, ok := c.commandIDs[bare]
	if !ok {
		k = int32(len(c.commandNames))
		c.commandNames = append(c.commandNames, bare)
		c.commandIDs[bare] = k
	}
	c.commandIDs[strings.Clone(kind)] = k
	return k
}

// stripPackages removes package qualifiers from a Go type name, because packages move between OpenZiti versions. For
// example, "*command.Update[*host/module/v2/model.Controller]" becomes "Update[Controller]".
func stripPackages(kind string) string {
	var b strings.Builder
	from := 0
	for i := 0; i < len(kind); i++ {
		switch kind[i] {
		case '/', '.', '*':
			from = i + 1
		case '[', ']', ',':
			b.WriteString(kind[from : i+1])
			from = i + 1
		}
	}
	b.WriteString(kind[from:])
	return b.String()
}

// Fork returns an empty Collector for the matches of one source, which Merge later adds to c. Forks may be filled
// concurrently with each other and with calls on c.
func (c *Collector) Fork() *Collector { return NewCollector(c.Record.Fork()) }

// Merge adds the matches of a fork as if they had been passed to c.Add. The fork must not be used afterwards.
func (c *Collector) Merge(fork *Collector) {
	kinds := make([]int32, len(fork.commandNames))
	for i, name := range fork.commandNames {
		kinds[i] = c.internCommand(name)
	}

	for _, s := range fork.order {
		for i := range s.Applied {
			s.Applied[i].Kind = kinds[s.Applied[i].Kind]
		}
		c.streams[s.Key] = s
		c.order = append(c.order, s)
	}

	for key, n := range fork.Warnings {
		c.Warnings[key] += n
	}
	for key, isHit := range fork.searched {
		c.noteSearched(key, isHit)
	}
	c.Record.Merge(fork.Record)
}
