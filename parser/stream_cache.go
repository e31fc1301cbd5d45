package parser

import (
	"cmp"
	"slices"
)

// streamFor returns the stream with the given name, creating it if necessary.
func (a *recordAssembler) streamFor(name []byte) *stream {
	if r := a.lastStream; r != nil && r.name == string(name) {
		r.lastUsed = a.source.Lines
		return r
	}
	st := a.streams[string(name)]
	if st == nil {
		if len(a.streams) >= maxStreams {
			a.evictOldest(nil)
		}
		st = &stream{name: string(name)}
		if a.root != nil {
			st.clock.wall = a.root.clock.wall
		}
		a.streams[st.name] = st
	}
	st.lastUsed = a.source.Lines
	a.lastStream = st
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
		if s != a.root && s != keep &&
			(old == nil || s.lastUsed < old.lastUsed || s.lastUsed == old.lastUsed && s.name < old.name) {
			old = s
		}
	}
	if old == nil {
		return nil
	}
	a.completeAllPartials(old)
	a.flush(old)
	a.saveProgram(old)
	delete(a.streams, old.name)
	if a.lastStream == old {
		a.lastStream = nil
	}
	return old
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
		return cmp.Or(cmp.Compare(x.line, y.line), cmp.Compare(x.name, y.name))
	})
	return all
}
