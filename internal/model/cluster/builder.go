// Package cluster reconstructs the history of a cluster from matched log lines: which node wrote each line, when each
// process ran, who was leader, and which nodes could reach each other.
//
//	matches ─► Builder.Add ─► Builder.Build ─► History: nodes, ordered matches, facts
//
// The package does not interpret log messages. Each match carries an effect, such as effect.Started or
// effect.BecameLeader. Conclusions, called facts, are returned as synthetic matches so that rules can treat log lines
// and facts alike.
package cluster

import (
	"cmp"
	"slices"
	"strings"
	"sync"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/input/record"
	"zlog/internal/input/streams"
)

// Builder collects the matches of one analysis. The zero value is not usable; see NewBuilder.
type Builder struct {
	Record *record.Store

	streams      map[streams.Key]*stream
	order        []*stream
	last         *stream // cache of the most recently used stream
	sources      []diagnosis.Source
	growing      bool             // the sources are being followed, so more lines may arrive
	commandIDs   map[string]int32 // command type ID by type name, with and without package qualifiers
	commandNames []string         // unqualified command type name by ID; ID 0 is unknown
	applied      *appliedCounts   // shared with forks

	from, to time.Time // set by SetTimeRange
	offsets  map[streams.Key]time.Duration
}

// appliedCounts holds the number of applied Raft entries kept for each source.
type appliedCounts struct {
	mu       sync.Mutex
	bySource map[string]int
}

// HasMaxApplied reports whether source has reached MaxApplied, so that readers can stop looking for applied entries. It
// is safe to call concurrently with Add. A stale false result is harmless, because Add drops the excess.
func (b *Builder) HasMaxApplied(source string) bool {
	b.applied.mu.Lock()
	defer b.applied.mu.Unlock()
	return b.applied.bySource[source] >= MaxApplied
}

// addAppliedCount adds n, which may be negative, to the number of applied entries kept for source.
func (b *Builder) addAppliedCount(source string, n int) {
	b.applied.mu.Lock()
	defer b.applied.mu.Unlock()
	b.applied.bySource[source] += n
}

// stream holds the matches that one process wrote to one source, in log order.
type stream struct {
	key        streams.Key
	pieces     []*streams.Piece // its own and those that resume it; set by Build
	matches    []*event.Match   // likewise
	applied    []appliedEntry
	failed     map[uint64]bool // Raft indexes that failed to apply
	supervisor bool            // the source has no OpenZiti records, only supervisor output such as systemd's
	continues  bool            // the source has lines after the time range
	stub       bool            // the source ends exactly at the startup line with the ID of the process
	first      time.Time
	last       time.Time
}

// appliedEntry records that a node applied a Raft log entry. There is one for every write to the data model, so it is
// small and has no pointers for the garbage collector to scan.
type appliedEntry struct {
	index uint64
	line  int
	sec   int64 // Unix time
	nsec  int32
	kind  int32 // command type ID; see Builder.internCommand
}

// at returns when the entry was applied by the node's own clock, or the zero time if that is unknown.
func (a appliedEntry) at() time.Time { return time.Unix(a.sec, int64(a.nsec)).UTC() }

// addApplied appends an applied entry, doubling the slice's capacity up to MaxApplied.
func (s *stream) addApplied(index uint64, line int, at time.Time, kind int32) {
	if n := len(s.applied); n == cap(s.applied) && n < MaxApplied {
		s.applied = slices.Grow(s.applied, max(16, min(n, MaxApplied-n)))
	}
	s.applied = append(s.applied, appliedEntry{index, line, at.Unix(), int32(at.Nanosecond()), kind})
}

// MaxApplied is the number of applied Raft entries kept per source. Later entries are dropped.
const MaxApplied = 20_000

// NewBuilder returns a Builder that adds to an empty store.
func NewBuilder(store *record.Store) *Builder {
	return &Builder{
		Record: store, streams: map[streams.Key]*stream{}, commandIDs: map[string]int32{"": 0},
		commandNames: []string{""}, applied: &appliedCounts{bySource: map[string]int{}},
	}
}

// Add records the matches of one line, none of which is traced. It may reorder them. The lines of one stream must be
// added in order.
func (b *Builder) Add(line ...*event.Match) {
	s := b.stream(line[0].Source, line[0].Stream)
	kept := line[:0]
	for _, m := range line {
		if m.Effect == effect.Applied && b.HasMaxApplied(m.Source) {
			continue // as if the prefilter had skipped the line
		}
		if !m.Time.IsZero() {
			s.first, s.last = cmp.Or(s.first, m.Time), m.Time
		}
		if m.Effect == effect.Applied {
			b.addAppliedCount(m.Source, 1)
			s.addApplied(parseUint(m.Capture("index")), m.Line, m.Time, b.internCommand(m.Capture("type")))
		}
		if m.Effect == effect.ApplyFailed && len(s.failed) < MaxApplied {
			s.failed[parseUint(m.Capture("index"))] = true
		}
		if m.Effect != effect.Applied || m.Silence > 0 {
			kept = append(kept, m)
		}
	}
	if len(kept) > 0 {
		b.Record.Add(kept...)
	}
}

// AddSource records the summary of a source that has been read completely.
func (b *Builder) AddSource(src diagnosis.Source) {
	if n := len(b.sources); n == cap(b.sources) {
		b.sources = slices.Grow(b.sources, n+1) // double the capacity, since Source values are expensive to copy
	}
	b.sources = append(b.sources, src)
}

func (b *Builder) stream(source, name string) *stream {
	k := streams.Key{Source: source, Stream: name}
	if b.last != nil && b.last.key == k {
		return b.last
	}
	s := b.streams[k]
	if s == nil {
		s = &stream{key: k, failed: map[uint64]bool{}}
		b.streams[k] = s
		b.order = append(b.order, s)
	}
	b.last = s
	return s
}

func parseUint(s string) uint64 {
	var n uint64
	for i := 0; i < len(s); i++ {
		if s[i] < '0' || s[i] > '9' {
			return 0
		}
		n = n*10 + uint64(s[i]-'0')
	}
	return n
}

// SetTimeRange makes the timeline start at from, and records that no matches after to are added. Earlier matches are,
// because they determine the state at that time. A zero time means no bound. offsets holds the clock offsets by which
// the caller has applied the range.
func (b *Builder) SetTimeRange(from, to time.Time, offsets map[streams.Key]time.Duration) {
	b.from = from
	b.to = to
	b.offsets = offsets
}

// endOf returns the end of the time range on the clock of a stream, or the zero time.
func (b *Builder) endOf(key streams.Key) time.Time {
	if b.to.IsZero() {
		return b.to
	}
	return b.to.Add(b.offsets[key])
}

// internCommand returns the ID of a Raft command type. Types that differ only in their packages share an ID.
func (b *Builder) internCommand(kind string) int32 {
	if k, ok := b.commandIDs[kind]; ok || len(b.commandIDs) > 20_000 {
		return k // 0, meaning unknown, if the table is full
	}
	bare := stripPackages(kind)
	k, ok := b.commandIDs[bare]
	if !ok {
		k = int32(len(b.commandNames))
		b.commandNames = append(b.commandNames, bare)
		b.commandIDs[bare] = k
	}
	b.commandIDs[strings.Clone(kind)] = k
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
