package parser

import (
	"cmp"
	"slices"
)

// streamFor returns the stream with the given name, creating it if necessary.
func (a *account) stream(name []byte) *stream {
	if r := a.recent; r != nil && r.name == string(name) {
		r.used = a.source.Lines
		return r
	}
	st := a.streams[string(name)]
	if st == nil {
		if len(a.streams) >= streamCount {
			a.drop(nil)
		}
		st = &stream{name: string(name)}
		if a.root != nil {
			st.time.wall = a.root.time.wall
		}
		a.streams[st.name] = st
	}
	st.used = a.source.Lines
	a.recent = st
	return st
}

// limitMemory evicts streams other than st until their total size is within maxBufferedBytes.
func (a *account) bound(st *stream) {
	if st.size() < 128<<10 {
		return
	}
	total := 0
	for _, s := range a.streams {
		total += s.size()
	}
	for total > pendingBytes {
		gone := a.drop(st)
		if gone == nil {
			return
		}
		total -= gone.size()
	}
}

// evictOldest flushes, removes and returns the least recently used stream other than keep. It returns nil if there is
// none.
func (a *account) drop(keep *stream) *stream {
	var old *stream
	for _, s := range a.streams {
		if s != a.root && s != keep && (old == nil || s.used < old.used || s.used == old.used && s.name < old.name) {
			old = s
		}
	}
	if old == nil {
		return nil
	}
	a.completeAll(old)
	a.flush(old)
	a.keepKind(old)
	delete(a.streams, old.name)
	if a.recent == old {
		a.recent = nil
	}
	return old
}

// flushStale emits records that have been held for a long time, which bounds the reordering between streams.
func (a *account) sweep(line int) {
	for _, st := range a.inOrder() {
		if st.held && st.used < line-overtakeLines {
			a.flush(st)
		}
	}
}

// sortedStreams returns the streams, ordered by the line number of their last held record.
func (a *account) inOrder() []*stream {
	var all []*stream
	for _, st := range a.streams {
		all = append(all, st)
	}
	slices.SortFunc(all, func(x, y *stream) int {
		return cmp.Or(cmp.Compare(x.line, y.line), cmp.Compare(x.name, y.name))
	})
	return all
}
