package parser

import (
	"bytes"
	"slices"
)

// partialLine accumulates the fragments of a line that a log collector split.
type partialLine struct {
	text  []byte
	ident []byte   // the line's writer; fragments from other writers may be interleaved
	info  lineInfo // describes the first fragment
	at    timestamp
	inner bool // an inner wrapper split the line
}

// IncompleteLine is listed in diagnosis.Source.Lost if a source ends before the last fragment of a split line.
const IncompleteLine = "the collector split a line and its last fragment is missing"

// maxPartialLines is the number of lines per stream that may be incomplete at a time.
const maxPartialLines = 4

// isFragment reports whether w is only part of a line, which cannot be unwrapped further.
func (a *recordAssembler) isFragment(w *unwrappedLine) bool {
	st := a.lastStream
	if st == nil || st.name != string(w.stream) {
		st = a.streams[pieceKey{file: a.pieces.file, host: string(w.stream)}]
	}
	return w.partial || st != nil && slices.ContainsFunc(st.partials, func(p partialLine) bool {
		return bytes.Equal(p.ident, w.ident) && !p.inner
	})
}

// addFragment adds a fragment of a split line, and processes the line once it is complete. It returns false if w is a
// whole line.
func (a *recordAssembler) addFragment(st *stream, w *unwrappedLine, info *lineInfo) bool {
	i := slices.IndexFunc(st.partials, func(partial partialLine) bool { return bytes.Equal(partial.ident, w.ident) })
	if i < 0 && !w.partial {
		return false
	}

	if i < 0 {
		if len(st.partials) == maxPartialLines {
			a.completePartial(st, 0, info.line)
		}
		i = len(st.partials)
		st.partials = append(st.partials,
			partialLine{ident: bytes.Clone(w.ident), info: *info, at: w.at, inner: w.nested})
	} else {
		a.source.Continuation++
		first := &st.partials[i].info
		first.lines++
		first.cutBytes += info.cutBytes
		first.last = info.last
	}

	partial := &st.partials[i]
	if excess := len(w.payload) - (a.maxLineBytes - len(partial.text)); excess > 0 {
		partial.info.cutBytes += excess
		a.source.CutBytes += int64(excess)
		w.payload = w.payload[:len(w.payload)-excess]
	}
	partial.text = append(partial.text, w.payload...)

	if !w.partial {
		a.completePartial(st, i, info.line)
		return true
	}
	a.limitMemory(st)
	return true
}

// completePartial processes the reassembled line st.partials[i]. It bypasses the filter, which saw only the fragments.
func (a *recordAssembler) completePartial(st *stream, i, line int) {
	p := st.partials[i]
	st.partials = slices.Delete(st.partials, i, i+1)

	p.text = stripColors(p.text)
	p.info.wanted = true
	p.info.marksComplete = false
	p.info.marks = nil
	st.lastUsed = max(st.lastUsed, line)

	s := a.classifier.classify(p.text)
	a.addPayload(st, p.text, p.ident, &s, p.at, &p.info)
}

// completeAllPartials processes a stream's incomplete lines as they are.
func (a *recordAssembler) completeAllPartials(st *stream) {
	for len(st.partials) > 0 {
		a.completePartial(st, 0, 0)
	}
}
