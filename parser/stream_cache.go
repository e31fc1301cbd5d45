package parser

import (
	"cmp"
	"slices"
	"strings"
)

// streamFor returns the stream of a host, container or pod, creating it if necessary.
func (a *recordAssembler) streamFor(name []byte) *stream {
	if r := a.lastStream; r == nil || r.name != string(name) {
		a.lastStream = a.openStream(unsafeString(name), "")
	}
	a.lastStream.lastUsed = a.source.Lines
	return a.lastStream
}

// openStream returns the stream of a writer in the current file, creating it if necessary.
func (a *recordAssembler) openStream(host, process string) *stream {
	key := pieceKey{a.pieces.file, host, process}
	st := a.streams[key]
	if st == nil {
		if len(a.streams) >= maxStreams {
			a.evictOldest(nil)
		}
		key.host = strings.Clone(host)
		st = &stream{name: key.host, piece: a.pieces.current[key]}
		if st.piece == nil {
			st.piece = a.pieces.start(key)
			st.process = process
		}
		a.streams[key] = st
	}
	st.lastUsed = a.source.Lines
	return st
}

// limitMemory evicts streams other than st until their total size is within maxBufferedBytes.
func (a *recordAssembler) limitMemory(st *stream) {
	if st.bufferedBytes() < 128<<10 {
		return
	}
	total := 0
	for _, s := range a.streams {
		total += s.bufferedBytes()
	}
	for total > maxBufferedBytes {
		evicted := a.evictOldest(st)
		if evicted == nil {
			return
		}
		total -= evicted.bufferedBytes()
	}
}

// evictOldest flushes, removes and returns the least recently used stream other than keep. It returns nil if there is
// none.
func (a *recordAssembler) evictOldest(keep *stream) *stream {
	var old *stream
	for _, s := range a.streams {
		if s == a.root || s == keep {
			continue
		}
		if old == nil || s.wasUsedBefore(old) {
			old = s
		}
	}
	if old == nil {
		return nil
	}
	a.completeAllPartials(old)
	a.flush(old)
	delete(a.streams, old.key)
	if a.lastStream == old {
		a.lastStream = nil
	}
	return old
}

// wasUsedBefore reports whether st was last used before other. The ID breaks a tie, so that map order does not.
func (st *stream) wasUsedBefore(other *stream) bool {
	if st.lastUsed != other.lastUsed {
		return st.lastUsed < other.lastUsed
	}
	return st.id < other.id
}

// flushStale emits records that have been held for a long time, which bounds the reordering between streams.
func (a *recordAssembler) flushStale(line int) {
	for _, st := range a.sortedStreams() {
		if st.held && st.lastUsed < line-maxHoldLines {
			a.flush(st)
		}
	}
}

// sortedStreams returns the streams, ordered by the line number of their last held record.
func (a *recordAssembler) sortedStreams() []*stream {
	var all []*stream
	for _, st := range a.streams {
		all = append(all, st)
	}
	slices.SortFunc(all, func(x, y *stream) int {
		return cmp.Or(cmp.Compare(x.line, y.line), cmp.Compare(x.id, y.id))
	})
	return all
}
