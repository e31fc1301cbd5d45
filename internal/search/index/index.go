// Package index locates log records by position, so that logs much larger than memory can be browsed, filtered and
// searched. It keeps 16 bytes per record and rereads the text from disk on demand.
//
//	parser ─► File.Add ─► records (16 B each, in chunks) ─► Merge: one order across all files
//	bytes  ─► checkpoints: the offset of every 32nd line ─► Events: reread and parsed again
//
// An Index is safe for one writer per file and any number of readers. A record's ID never changes. Its row, which is
// its position in the merged order, may change as records are added.
package index

import (
	"io"
	"strings"
	"sync"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/survey"
)

// Parse parses a chunk of complete lines and emits events whose Line counts from 1 within the chunk. The caller
// supplies it, so that this package does not depend on log formats.
type Parse func(chunk io.Reader, emit func(*event.Event))

// record is the in-memory summary of one event.
type record struct {
	at     int64  // Unix time in milliseconds; that of the previous record if the event has none
	line   uint32 // zero-based first line in the indexed file
	writer uint16
	level  event.Level
	lines  uint8 // number of lines, capped at 255
}

// Records are stored in chunks of 4096 (64 KB), so that growth never copies more than one chunk. A record ID consists
// of the chunk's index and the position within the chunk.
const (
	chunkBits = 12
	chunkSize = 1 << chunkBits
)

type chunk struct {
	file    *File
	first   int // ordinal of the chunk's first record within its file
	records []record
	types   []uint32 // of the records, if Index.Types is set
	latest  int64    // latest corrected time in the file's earlier chunks; see sortKey
}

// streamClock identifies one stream of a source, which has its own clock.
type streamClock struct {
	source, stream string
	offset         int64 // milliseconds by which its clock is ahead of the common clock
}

// Index holds the records of many files.
type Index struct {
	// Types, if it is set before any record is added, numbers their types of message; see Type.
	Types *survey.Types

	mu        sync.RWMutex
	mergeMu   sync.Mutex // serializes Merge, so that an older result cannot replace a newer one
	parse     Parse
	files     []*File
	bySource  map[string][]*File
	chunks    []*chunk
	writers   []streamClock
	writerIDs map[streamKey]uint16
	count     int
	order     []uint32 // record IDs by row; nil if there is only one file
	single    *File
	length    int
	version   uint64
	clock     func(source, stream string) time.Duration
	cache     *eventCache
}

type streamKey struct{ source, stream string }

// New returns an empty index that uses parse to reread records.
func New(parse Parse) *Index {
	return &Index{
		parse: parse, bySource: map[string][]*File{}, writerIDs: map[streamKey]uint16{}, cache: newEventCache(2048),
	}
}

// Close closes the files that the index opened.
func (idx *Index) Close() error {
	idx.mu.Lock()
	defer idx.mu.Unlock()
	var first error
	for _, f := range idx.files {
		if err := f.close(); err != nil && first == nil {
			first = err
		}
	}
	return first
}

// SetClock sets the function that returns the clock offset of each stream. The order changes at the next Merge.
func (idx *Index) SetClock(offset func(source, stream string) time.Duration) {
	idx.mu.Lock()
	defer idx.mu.Unlock()
	idx.clock = offset
	for i := range idx.writers {
		idx.writers[i].offset = offset(idx.writers[i].source, idx.writers[i].stream).Milliseconds()
	}
}

func (idx *Index) streamID(source, stream string) uint16 {
	k := streamKey{source, stream}
	if n, ok := idx.writerIDs[k]; ok {
		return n
	}
	if len(idx.writers) == 1<<16-1 {
		return 0
	}

	stream = strings.Clone(stream) // the parser may reuse its buffers
	k.stream = stream
	w := streamClock{source: source, stream: stream}
	if idx.clock != nil {
		w.offset = idx.clock(source, stream).Milliseconds()
	}
	idx.writers = append(idx.writers, w)
	idx.writerIDs[k] = uint16(len(idx.writers) - 1)
	return idx.writerIDs[k]
}

// record returns the record with the given ID and its file. The caller must hold idx.mu.
func (idx *Index) record(id uint32) (*File, *record) {
	c := idx.chunks[id>>chunkBits]
	return c.file, &c.records[id&(chunkSize-1)]
}

// Head returns the parts of a record that are kept in memory: source, line, line count, stream, time and level.
func (idx *Index) Head(id uint32) event.Event {
	idx.mu.RLock()
	defer idx.mu.RUnlock()
	return idx.head(id)
}

func (idx *Index) head(id uint32) event.Event {
	f, r := idx.record(id)
	w := idx.writers[r.writer]
	e := event.Event{Source: w.source, Stream: w.stream, Line: int(r.line) + 1, Lines: int(r.lines), Level: r.level}
	if f.sourceLines != nil {
		e.Line = int(f.sourceLines[idx.ordinal(id)])
	}
	if r.at != noTime {
		e.Time, e.Clock = time.UnixMilli(r.at).UTC(), event.ClockLocal
	}
	e.Untimed = f.untimed[r.line]
	return e
}

// Type returns the number of a record's type of message. Types must be set.
func (idx *Index) Type(id uint32) uint32 {
	idx.mu.RLock()
	defer idx.mu.RUnlock()
	return idx.chunks[id>>chunkBits].types[id&(chunkSize-1)]
}

// CorrectedTime returns a record's time on the common clock, or the zero time if it has none.
func (idx *Index) CorrectedTime(id uint32) time.Time {
	idx.mu.RLock()
	defer idx.mu.RUnlock()
	_, r := idx.record(id)
	if r.at == noTime {
		return time.Time{}
	}
	return time.UnixMilli(r.at - idx.writers[r.writer].offset).UTC()
}

// Neighbor returns the record that the same host wrote to the same file before (step -1) or after (step 1) another, and
// reports whether there is one.
func (idx *Index) Neighbor(id uint32, step int) (uint32, bool) {
	idx.mu.RLock()
	defer idx.mu.RUnlock()
	hostOf := func(id uint32) string {
		_, r := idx.record(id)
		return diagnosis.StreamHost(idx.writers[r.writer].stream)
	}

	f, _ := idx.record(id)
	host := hostOf(id)
	for i := idx.ordinal(id) + step; i >= 0 && i < f.count; i += step {
		if hostOf(f.id(i)) == host {
			return f.id(i), true
		}
	}
	return 0, false
}

func (idx *Index) ordinal(id uint32) int {
	return idx.chunks[id>>chunkBits].first + int(id&(chunkSize-1))
}

// id returns the ID of the record with the given ordinal in f. The caller must hold the index's lock.
func (f *File) id(ordinal int) uint32 {
	return f.chunks[ordinal>>chunkBits]<<chunkBits | uint32(ordinal&(chunkSize-1))
}

const noTime = -1 << 63
