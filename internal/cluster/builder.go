// Package cluster turns matches into the cluster's story: which node wrote what, when each process ran, who led,
// who could reach whom, and what that adds up to.
//
//	matches ─► Builder.Add ─► Builder.Tell ─► Story: nodes, matches in one order, facts
//
// It knows no text of OpenZiti's: a match says what it means by its effect (effect.Started, effect.BecameLeader), and facts
// are handed back as matches of their own, so that rules combine both alike.
package cluster

import (
	"math"
	"slices"
	"strings"
	"sync"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/event/effect"
)

// Builder collects the matches of one run. The zero value is not usable; see NewBuilder.
type Builder struct {
	streams map[streamKey]*stream
	order   []*stream
	last    *stream // the one that was added to last
	sources []diagnosis.Source
	growing bool             // the sources grow: an end is only the end so far
	kinds   map[string]int32 // the number of each command's type, as written and without its packages
	names   []string         // the type of each number, without its packages; 0 is none that is known
	applied *appliedCounts   // shared with forks
	key     []byte
	keeper  *event.Keeper
	kept    int
	seq     int

	from, to time.Time // see Within
}

// appliedCounts is the number of applied entries that are kept, by source.
type appliedCounts struct {
	mu       sync.Mutex
	bySource map[string]int
}

type streamKey struct{ source, name string }

// Enough says whether no more applied entries of a source are kept, so that they need not be looked for. It may be asked
// while Add runs, for reading runs ahead; asked too early, it says no, and Add leaves out what comes.
func (b *Builder) Enough(source string) bool {
	b.applied.mu.Lock()
	defer b.applied.mu.Unlock()
	return b.applied.bySource[source] >= MostApplied
}

// count counts applied entries that are kept of a source, or forgotten.
func (b *Builder) count(source string, n int) {
	b.applied.mu.Lock()
	defer b.applied.mu.Unlock()
	b.applied.bySource[source] += n
}

// stream is what one writer wrote into one source, in the order written.
type stream struct {
	key          streamKey
	called       string // the source that root is of; see stem
	root         string
	matches      []*event.Match
	applied      []apply
	failed       map[uint64]bool  // indexes whose application failed
	runs         map[string]*fold // by signature and captures
	perSignature map[string]int   // the number of kept matches
	life         int              // how many lines of a start were kept: a run of matches alike ends with the process that wrote it
	around       bool             // its source holds no record: what runs the program speaks
	counted      bool             // the last start was not kept but only counted, so what follows belongs to no process that is known
	first        time.Time
	last         time.Time
}

// apply is one applied raft entry, kept small and without pointers, of which the collector would have to look at every one:
// there is one for every write to the model.
type apply struct {
	index uint64
	line  int
	sec   int64 // its time, as of time.Unix
	nsec  int32
	kind  int32 // the command's type, see Builder.intern
}

// at gives when it was applied by the node's clock, the zero Time if that is not known.
func (a apply) at() time.Time { return time.Unix(a.sec, int64(a.nsec)).UTC() }

// keep adds an applied entry. The list doubles until it is as long as it may become.
func (s *stream) keep(index uint64, line int, at time.Time, kind int32) {
	if n := len(s.applied); n == cap(s.applied) && n < MostApplied {
		s.applied = slices.Grow(s.applied, max(16, min(n, MostApplied-n)))
	}
	s.applied = append(s.applied, apply{index, line, at.Unix(), int32(at.Nanosecond()), kind})
}

// fold counts how many matches alike were kept within the last foldSpan.
type fold struct {
	since time.Time
	kept  int
	life  int
	last  *event.Match
}

const (
	foldSpan    = time.Minute
	foldKeep    = 12              // matches alike that are kept within foldSpan; more only raise the count of the last
	mostKept    = 10_000          // matches of a log, after which fewer of each kind are kept
	allKept     = 100_000         // matches of all logs, after which a log keeps few of its own
	ownKept     = 1_000           // which are these
	rareKept    = 500             // a signature with fewer kept matches in a stream is rare
	reserveKept = 50_000          // matches of a log, after which even rare signatures and new episodes only count
	foldPause   = 2 * time.Minute // the shortest pause that separates episodes
	mostRuns    = 4_000           // runs of matches alike that are remembered of a stream
)

// MostApplied is how many applied entries of a source are kept: the first ones.
const MostApplied = 20_000

// NewBuilder gives an empty Builder.
func NewBuilder() *Builder {
	return &Builder{
		streams: map[streamKey]*stream{}, kinds: map[string]int32{"": 0}, names: []string{""},
		applied: &appliedCounts{bySource: map[string]int{}}, keeper: &event.Keeper{},
	}
}

// Add takes a match; what it keeps of it, it copies. Matches of one source and stream come in the
// order written. Runs of matches alike are folded, so that memory is bounded whatever the log's size.
func (b *Builder) Add(m *event.Match) {
	s := b.stream(m.Source, m.Stream)
	if m.Effect == effect.Applied && b.Enough(m.Source) {
		return // as if the prefilter had left it out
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
		b.count(m.Source, 1)
		s.keep(number(m.Capture("index")), m.Line, m.Time, b.intern(m.Capture("type")))
		if m.Silence == 0 {
			return
		}
	}
	if m.Effect == effect.ApplyFailed && len(s.failed) < MostApplied {
		s.failed[number(m.Capture("index"))] = true
	}
	kept := b.pressure(s, m.Signature)
	f := b.fold(s, m, kept > mostKept)
	if f.life != s.life && !starts(m.Effect) && !s.counted && kept <= mostKept {
		f.since, f.kept = m.Time, 0
	}
	f.life = s.life
	keep, span := foldKeep, foldSpan
	for over := kept; over > mostKept && keep > 1; over /= 2 {
		keep /= 2
	}
	if kept > 2*mostKept {
		span = math.MaxInt64 // whatever comes now only counts
	}
	// A line that follows a pause begins a new episode, which must not be folded into an earlier one.
	resumes := f.last != nil && m.Time.Sub(f.last.Last) > foldPause && b.hasReserve(s)
	if since := m.Time.Sub(f.since).Abs(); since > span || resumes {
		f.since, f.kept = m.Time, 0
	}
	if f.last != nil && (f.kept >= keep || s.counted && !starts(m.Effect)) {
		f.last.Count++
		f.last.Last = m.Time
		s.counted = s.counted || starts(m.Effect)
		return
	}
	if starts(m.Effect) {
		s.life++
		s.counted = false
	}
	m = b.keeper.Keep(m)
	f.kept++
	f.last = m
	b.kept++
	s.matches = append(s.matches, m)
	s.perSignature[m.Signature]++
}

// pressure returns the number of kept matches that decides how tightly the next match of a signature is folded. Rare
// signatures are exempt, so that weeks of one noisy line do not blur the times of the lines that matter.
func (b *Builder) pressure(s *stream, signature string) int {
	kept := len(s.matches)
	switch {
	case b.kept > allKept && kept > ownKept:
		return 2*mostKept + 1
	case kept > mostKept && s.perSignature[signature] < rareKept && b.hasReserve(s):
		return mostKept
	}
	return kept
}

// hasReserve reports whether s may keep matches beyond its usual share.
func (b *Builder) hasReserve(s *stream) bool {
	return len(s.matches) < reserveKept && b.kept <= allKept
}

// fold gives the run of matches alike that a match belongs to: of one signature and, unless too much is kept already,
// with the same captures. The runs that are remembered are bounded; a forgotten one begins anew.
func (b *Builder) fold(s *stream, m *event.Match, coarse bool) *fold {
	key := append(b.key[:0], m.Signature...)
	if !coarse {
		for _, c := range m.Captures {
			if !volatile(c.Key) {
				key = append(append(append(append(key, 0), c.Key...), '='), c.Value...)
			}
		}
	}
	b.key = key
	f := s.runs[string(key)]
	if f == nil {
		if len(s.runs) >= mostRuns {
			clear(s.runs)
		}
		f = &fold{}
		s.runs[string(key)] = f
	}
	return f
}

// starts says whether an effect is that of one of the first lines of a process.
func starts(what effect.Effect) bool {
	return what == effect.Starting || what == effect.Started || what == effect.StartFailed || what == effect.RouterStarting
}

// volatile says whether a capture differs on every repeat, so that it does not keep matches from being folded.
func volatile(capture string) bool {
	switch capture {
	case "index", "elapsed", "error", "previous", "next":
		return true
	}
	return false
}

// AddSource takes the account of a source that was read to its end.
func (b *Builder) AddSource(src diagnosis.Source) {
	if n := len(b.sources); n == cap(b.sources) {
		b.sources = slices.Grow(b.sources, n+1) // accounts are big: the list doubles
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
		s = &stream{key: k, runs: map[string]*fold{}, failed: map[uint64]bool{}, perSignature: map[string]int{}}
		b.streams[k] = s
		b.order = append(b.order, s)
	}
	b.last = s
	return s
}

func number(s string) uint64 {
	var n uint64
	for i := 0; i < len(s); i++ {
		if s[i] < '0' || s[i] > '9' {
			return 0
		}
		n = n*10 + uint64(s[i]-'0')
	}
	return n
}

// Span gives the times of the first and the last line that were read, as far as sources were added, or of the first and
// last match.
func (b *Builder) Span() (begin, end time.Time) {
	widen := func(first, last time.Time) {
		if begin.IsZero() || !first.IsZero() && first.Before(begin) {
			begin = first
		}
		end = later(end, last)
	}
	for _, s := range b.order {
		widen(s.first, s.last)
	}
	for _, s := range b.sources {
		widen(s.First.Time, s.Last.Time)
	}
	return begin, end
}

// reach lets each stream begin and end with its source, if it is the only one there: the last line that a rule knows is not the last
// of the log.
func (b *Builder) reach() {
	around := map[string]bool{}
	for _, src := range b.sources {
		around[src.Name] = src.Events == 0
	}
	only := map[string]*stream{}
	for _, s := range b.order {
		s.around = around[s.key.source]
		if _, more := only[s.key.source]; more {
			only[s.key.source] = nil
			continue
		}
		only[s.key.source] = s
	}
	for _, src := range b.sources {
		s := only[src.Name]
		if s == nil || s.first.IsZero() {
			continue
		}
		if first := later(src.First.Time, b.from); !src.First.IsZero() && first.Before(s.first) {
			s.first = first
		}
		if last := src.Last.Time; b.to.IsZero() || last.Before(b.to) {
			s.last = later(s.last, last)
		}
	}
}

// Within drops what is older than from or younger than to, node by node on its own clock; the zero times stand for none.
func (b *Builder) Within(from, to time.Time) {
	b.from, b.to = from, to
	out := func(first, last time.Time) bool { return last.Before(from) || !to.IsZero() && first.After(to) }
	for _, s := range b.order {
		kept := s.matches[:0]
		for _, m := range s.matches {
			if m.Time.IsZero() || !out(m.Time, m.Last) {
				kept = append(kept, m)
			}
		}
		s.matches = kept
		applied := s.applied[:0]
		for _, a := range s.applied {
			if at := a.at(); !out(at, at) {
				applied = append(applied, a)
			}
		}
		s.applied = applied
	}
}

// intern gives the number of a command's type, the same for types that differ in their packages only.
func (b *Builder) intern(kind string) int32 {
	if k, ok := b.kinds[kind]; ok || len(b.kinds) > 20_000 {
		return k // beyond that bound, unknown
	}
	bare := unpackaged(kind)
	k, ok := b.kinds[bare]
	if !ok {
		k = int32(len(b.names))
		b.names = append(b.names, bare)
		b.kinds[bare] = k
	}
	b.kinds[strings.Clone(kind)] = k
	return k
}

// unpackaged gives a Go type without the paths and names of the packages that it comes from, "Update[Controller]" for
// "*command.Update[*host/module/v2/model.Controller]": the same command comes from other packages in another release.
func unpackaged(kind string) string {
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
