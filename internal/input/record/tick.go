package record

import (
	"cmp"
	"hash/fnv"
	"math"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
)

// A tick is one line of a series, or several in quick succession. It has no pointers for the garbage collector to scan.
type tick struct {
	at      int64  // Unix microseconds, on the clock of the log
	circuit uint64 // see CircuitKey
	seq     uint32
	line    uint32
	series  uint32
	span    int32  // milliseconds until its last line
	silence uint32 // milliseconds; see event.Event.Silence
	count   uint16
	packed  int16 // twice its refinement, plus 1 if it starts a run; a field for each would take eight more bytes
}

func (t *tick) refinement() event.Refinement { return event.Refinement(t.packed >> 1) }
func (t *tick) startsRun() bool              { return t.packed&1 != 0 }

// maxSpan is the longest time that one tick covers.
const maxSpan = time.Hour

func newTick(m *event.Match) tick {
	return tick{
		at: m.LoggedAt.UnixMicro(), line: uint32(m.Line), count: 1, circuit: CircuitKey(m),
		packed:  2 * int16(m.Refinement),
		silence: uint32(min(m.Silence.Milliseconds(), math.MaxUint32)),
	}
}

// CircuitKey returns a number that stands for the circuit ID in a line about a dial, or 0 if it has none. A host
// logs no circuit IDs, so the client's socket takes their place.
func CircuitKey(m *event.Match) uint64 {
	if m.Effect != effect.Dial {
		return 0
	}
	id := cmp.Or(m.Capture(capture.Circuit), m.Capture(capture.Socket))
	if id == "" {
		return 0
	}
	hash := fnv.New64a()
	hash.Write([]byte(id))
	return hash.Sum64()
}

func (t *tick) time() time.Time         { return time.UnixMicro(t.at).UTC() }
func (t *tick) duration() time.Duration { return time.Duration(t.span) * time.Millisecond }

// until returns the time from the first line of t to a time in Unix microseconds.
func (t *tick) until(at int64) time.Duration { return micros(at - t.at) }

func micros(n int64) time.Duration {
	const limit = math.MaxInt64 / 2000
	return time.Duration(max(-limit, min(n, limit))) * time.Microsecond
}

// absorb counts later lines in t, and reports whether they fit.
func (t *tick) absorb(later *tick) bool {
	span := t.until(later.at) + later.duration()
	if span.Abs() > maxSpan || int(t.count)+int(later.count) > math.MaxUint16 {
		return false
	}
	t.count += later.count
	t.span = max(t.span, int32(span.Milliseconds()))
	return true
}

// A tickList grows in chunks, so that its ticks never move.
type tickList struct {
	chunks [][]tick
	length int
}

func (list *tickList) add(t tick) *tick {
	const minChunk, maxChunk = 8, 1024
	n := len(list.chunks) - 1
	if n < 0 || len(list.chunks[n]) == cap(list.chunks[n]) {
		list.chunks = append(list.chunks, make([]tick, 0, min(max(list.length, minChunk), maxChunk)))
		n++
	}
	list.chunks[n] = append(list.chunks[n], t)
	list.length++
	return &list.chunks[n][len(list.chunks[n])-1]
}

// all yields the ticks with their indexes.
func (list *tickList) all(yield func(int, *tick) bool) {
	index := 0
	for _, chunk := range list.chunks {
		for i := range chunk {
			if !yield(index, &chunk[i]) {
				return
			}
			index++
		}
	}
}
