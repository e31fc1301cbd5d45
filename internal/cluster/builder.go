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
	"encoding/binary"
	"math"
	"slices"
	"strings"
	"sync"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/event/effect"
	"zlog/internal/streams"
)

// Builder collects the matches of one analysis. The zero value is not usable; see NewBuilder.
type Builder struct {
	streams      map[streamKey]*stream
	order        []*stream
	last         *stream // cache of the most recently used stream
	sources      []diagnosis.Source
	growing      bool             // the sources are being followed, so more lines may arrive
	commandIDs   map[string]int32 // command type ID by type name, with and without package qualifiers
	commandNames []string         // unqualified command type name by ID; ID 0 is unknown
	applied      *appliedCounts   // shared with forks
	signatures   SignatureTraits
	keyBuf       []byte
	keeper       *event.MatchCloner
	kept         int
	reserve      int // matches per stream after which even rare lines are folded
	seq          int

	from, to time.Time // set by SetTimeRange
	offsets  map[streams.Key]time.Duration
}

// appliedCounts holds the number of applied Raft entries kept for each source.
type appliedCounts struct {
	mu       sync.Mutex
	bySource map[string]int
}

type streamKey struct{ source, name string }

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
	key          streamKey
	pieces       []*streams.Piece // its own and those that resume it; set by Build
	matches      []*event.Match
	applied      []appliedEntry
	failed       map[uint64]bool       // Raft indexes that failed to apply
	folds        map[string]*foldState // by signature and captures
	perSignature map[string]int        // the number of kept matches
	thinnedTo    int                   // the number of matches after the last call of thin
	folded       int                   // the matches that thin has dropped since it last copied the others
	startups     int                   // number of startup lines kept; repeats are never folded across a restart
	supervisor   bool                  // the source has no OpenZiti records, only supervisor output such as systemd's
	continues    bool                  // the source has lines after the time range
	// the last startup line was folded, so the lines that follow belong to no known process
	startupFolded bool
	lostEpisodes  bool // a limit was reached, and separate episodes were folded into one match
	first         time.Time
	last          time.Time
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

// foldState tracks a series of repeated matches: how many were kept in the current foldSpan, and the last of them.
type foldState struct {
	since    time.Time
	kept     int
	startups int
	last     *event.Match
}

const (
	foldSpan           = time.Minute
	foldKeep           = 12              // repeats kept per foldSpan; further ones only increment the last one's count
	streamKeptLimit    = 10_000          // matches per stream after which folding becomes more aggressive
	totalKeptLimit     = 100_000         // matches in all streams after which each stream is held to minStreamQuota
	minStreamQuota     = 1_000           // matches that a stream may keep regardless of totalKeptLimit
	rareSignatureLimit = 500             // a signature with fewer kept matches in a stream is rare
	minStreamReserve   = 25_000          // the lowest Builder.reserve
	streamReserveLimit = 50_000          // the highest Builder.reserve
	foldPause          = 2 * time.Minute // the shortest pause that separates episodes
	maxFoldStates      = 4_000           // fold states per stream
)

// MaxApplied is the number of applied Raft entries kept per source. Later entries are dropped.
const MaxApplied = 20_000

// NewBuilder returns an empty Builder.
func NewBuilder() *Builder {
	return &Builder{
		streams: map[streamKey]*stream{}, commandIDs: map[string]int32{"": 0}, commandNames: []string{""},
		applied: &appliedCounts{bySource: map[string]int{}}, keeper: &event.MatchCloner{},
		reserve: streamReserveLimit, signatures: defaultTraits{},
	}
}

// Add records a copy of m. Matches of one stream must be added in log order. Repeated matches are folded into a count,
// so that memory use is bounded regardless of the size of the log.
func (b *Builder) Add(m *event.Match) {
	s := b.stream(m.Source, m.Stream)
	if m.Effect == effect.Applied && b.HasMaxApplied(m.Source) {
		return // as if the prefilter had skipped the line
	}
	b.seq++
	m.Seq = b.seq
	if !m.Time.IsZero() {
		if s.first.IsZero() {
			s.first = m.Time
		}
		s.last = m.Time
	}
	if m.Effect == effect.Applied {
		b.addAppliedCount(m.Source, 1)
		s.addApplied(parseUint(m.Capture("index")), m.Line, m.Time, b.internCommand(m.Capture("type")))
		if m.Silence == 0 {
			return
		}
	}
	if m.Effect == effect.ApplyFailed && len(s.failed) < MaxApplied {
		s.failed[parseUint(m.Capture("index"))] = true
	}
	kept := b.effectiveKeptCount(s, m.Signature)
	f := b.foldStateFor(s, m, kept > streamKeptLimit)
	if f.startups != s.startups && !isStartup(m.Effect) && !s.startupFolded && kept <= streamKeptLimit {
		f.since, f.kept = m.Time, 0
	}
	f.startups = s.startups
	keep, span := foldKeep, foldSpan
	for over := kept; over > streamKeptLimit && keep > 1; over /= 2 {
		keep /= 2
	}
	if kept > 2*streamKeptLimit {
		span = math.MaxInt64 // from here on, repeats are only counted
	}
	// A line that follows a pause begins a new episode, which must not be folded into an earlier one.
	resumes := f.last != nil && m.Time.Sub(f.last.Last) > foldPause
	if since := m.Time.Sub(f.since).Abs(); since > span || resumes && b.canKeepExtraMatches(s) {
		f.since, f.kept = m.Time, 0
	}
	if f.last != nil && (f.kept >= keep || s.startupFolded && !isStartup(m.Effect)) {
		f.last.Count++
		f.last.Last = m.Time
		s.lostEpisodes = s.lostEpisodes || resumes
		s.startupFolded = s.startupFolded || isStartup(m.Effect)
		return
	}
	if isStartup(m.Effect) {
		s.startups++
		s.startupFolded = false
	}
	m = b.keeper.Clone(m)
	f.kept++
	f.last = m
	b.kept++
	s.matches = append(s.matches, m)
	s.perSignature[m.Signature]++
	if len(s.matches) >= max(streamKeptLimit, s.thinnedTo*3/2) && !s.startupFolded {
		b.thin(s)
	}
}

// effectiveKeptCount returns the number of matches that s counts as holding when the next match of signature is added.
// The higher it is, the more aggressively repeats are folded into a count. It is capped for rare signatures, so that
// weeks of one noisy line do not blur the times of the lines that matter.
func (b *Builder) effectiveKeptCount(s *stream, signature string) int {
	kept := len(s.matches)
	switch {
	case b.kept > totalKeptLimit && kept > minStreamQuota:
		return 2*streamKeptLimit + 1
	case kept > streamKeptLimit && s.perSignature[signature] < rareSignatureLimit && b.canKeepExtraMatches(s):
		return streamKeptLimit
	}
	return kept
}

// canKeepExtraMatches reports whether s may keep extra matches: it holds fewer than b.reserve, and all streams
// together are within totalKeptLimit.
func (b *Builder) canKeepExtraMatches(s *stream) bool {
	return len(s.matches) < b.reserve && b.kept <= totalKeptLimit
}

// foldStateFor returns the fold state for m's signature and, unless coarse is set, its captures. When a stream has too
// many states, all of them are discarded.
func (b *Builder) foldStateFor(s *stream, m *event.Match, coarse bool) *foldState {
	key := b.foldKey(m, coarse, false)
	f := s.folds[string(key)]
	if f == nil {
		if len(s.folds) >= maxFoldStates {
			clear(s.folds)
		}
		f = &foldState{}
		s.folds[string(key)] = f
	}
	return f
}

// foldKey returns what the repeats of m have in common. It is valid until the next call. If anyRequest is set, the
// repeats may be about different requests.
func (b *Builder) foldKey(m *event.Match, coarse, anyRequest bool) []byte {
	key := append(b.keyBuf[:0], m.Signature...)
	if !coarse {
		key = binary.AppendVarint(key, int64(m.Wording))
		for _, c := range m.Captures {
			ignored := anyRequest && isRequestID(c.Key) && !b.signatures.IsSubject(m.Signature, c.Key)
			if !isVolatile(c.Key) && !ignored {
				key = append(append(append(append(key, 0), c.Key...), '='), c.Value...)
			}
		}
	}
	b.keyBuf = key
	return key
}

// isStartup reports whether an effect belongs to one of the first lines that a process logs.
func isStartup(what effect.Effect) bool {
	return what == effect.Starting || what == effect.Started || what == effect.StartFailed ||
		what == effect.RouterStarting || what == effect.Launched
}

// isVolatile reports whether a capture changes with every repeat and must therefore be ignored when folding.
func isVolatile(capture string) bool {
	switch capture {
	case "index", "elapsed", "error", "previous", "next":
		return true
	}
	return false
}

// isRequestID reports whether a capture is new for each attempt, so that a failure that is retried has many of them.
func isRequestID(capture string) bool {
	switch capture {
	case "terminatorId", "circuitId", "connId", "token", "marker", "attempt", "attemptNumber":
		return true
	}
	return false
}

// ApproximateSources returns the sources that had too many episodes to keep them apart.
func (b *Builder) ApproximateSources() map[string]bool {
	sources := map[string]bool{}
	for _, s := range b.order {
		if s.lostEpisodes {
			sources[s.key.source] = true
		}
	}
	return sources
}

// AddSource records the summary of a source that has been read completely.
func (b *Builder) AddSource(src diagnosis.Source) {
	if n := len(b.sources); n == cap(b.sources) {
		b.sources = slices.Grow(b.sources, n+1) // double the capacity, since Source values are expensive to copy
	}
	b.sources = append(b.sources, src)
}

func (b *Builder) stream(source, name string) *stream {
	k := streamKey{source, name}
	if b.last != nil && b.last.key == k {
		return b.last
	}
	s := b.streams[k]
	if s == nil {
		s = &stream{key: k, folds: map[string]*foldState{}, failed: map[uint64]bool{}, perSignature: map[string]int{}}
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
	b.from, b.to, b.offsets = from, to, offsets
}

// endOf returns the end of the time range on the clock of a stream, or the zero time.
func (b *Builder) endOf(key streamKey) time.Time {
	if b.to.IsZero() {
		return b.to
	}
	return b.to.Add(b.offsets[streams.Key{Source: key.source, Stream: key.name}])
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
