package parser

import (
	"bytes"
	"slices"
)

// partialLine accumulates the fragments of a line that a log collector split.
type piece struct {
	text  []byte
	ident []byte // its writer; fragments from other writers may be interleaved
	meta  meta   // of the first fragment
	at    stamp
	inner bool // it was split by an inner wrapper
}

// IncompleteLine is listed in diagnosis.Source.Lost if a source ends before the last fragment of a split line.
const IncompleteLine = "the collector split a line and its last fragment is missing"

// maxPartialLines is the number of lines per stream that may be incomplete at a time.
const mostPieces = 4

// isFragment reports whether w is only part of a line, which cannot be unwrapped further.
func (a *account) isFragment(w *wrapped) bool {
	st := a.recent
	if st == nil || st.name != string(w.stream) {
		st = a.streams[string(w.stream)]
	}
	return w.partial || st != nil && slices.ContainsFunc(st.pieces, func(p piece) bool {
		return bytes.Equal(p.ident, w.ident) && !p.inner
	})
}

// addFragment adds a fragment of a split line, and processes the line once it is complete. It returns false if w is a
// whole line.
func (a *account) join(st *stream, w *wrapped, m *meta) bool {
	i := slices.IndexFunc(st.pieces, func(p piece) bool { return bytes.Equal(p.ident, w.ident) })
	if i < 0 && !w.partial {
		return false
	}
	if i < 0 {
		if len(st.pieces) == mostPieces {
			a.complete(st, 0, m.line)
		}
		i = len(st.pieces)
		st.pieces = append(st.pieces, piece{ident: bytes.Clone(w.ident), meta: *m, at: w.at, inner: w.peeled})
	} else {
		a.source.Continuation++
		first := &st.pieces[i].meta
		first.lines++
		first.cut += m.cut
		first.last = m.last
	}
	p := &st.pieces[i]
	if n := len(w.payload) - (a.limit - len(p.text)); n > 0 {
		p.meta.cut += n
		a.source.CutBytes += int64(n)
		w.payload = w.payload[:len(w.payload)-n]
	}
	p.text = append(p.text, w.payload...)
	if !w.partial {
		a.complete(st, i, m.line)
		return true
	}
	a.bound(st)
	return true
}

// completePartial processes the reassembled line st.partials[i]. It bypasses the filter, which saw only the fragments.
func (a *account) complete(st *stream, i, line int) {
	p := st.pieces[i]
	st.pieces = slices.Delete(st.pieces, i, i+1)
	p.text = withoutColours(p.text)
	p.meta.wanted, p.meta.marked, p.meta.marks = true, false, nil
	st.used = max(st.used, line)
	a.record(st, p.text, p.ident, a.stamps.look(p.text), p.at, &p.meta)
}

// completeAllPartials processes a stream's incomplete lines as they are.
func (a *account) completeAll(st *stream) {
	for len(st.pieces) > 0 {
		a.complete(st, 0, 0)
	}
}
