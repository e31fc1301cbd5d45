package redact

import "strings"

// SavedLine is a line that is saved for redaction after learning, with the state it inherits from the preceding lines.
type SavedLine struct {
	batchLine
	lineNumber int
	text       string
	raw        string // the original line, if it is a partial container log record
}

// NewStream returns an unnamed stream for use with Hold and Skip. It does not appear in the Summary.
func (r *Redactor) NewStream() *Stream {
	return &Stream{r: r, partials: map[string]partialRecord{}}
}

// SaveForRedaction saves the next line of the stream for a later call to RedactSaved.
func (s *Stream) SaveForRedaction(line []byte) *SavedLine {
	h := &SavedLine{}
	if s.r.mode == Off {
		h.verbatim, h.text = true, string(line)
		return h
	}
	h.text = strings.Clone(s.advance(borrowString(line), &h.batchLine))
	if h.lineNumber = s.lineNumber; parseFragment(borrowString(line)).partial {
		h.raw = string(line)
	}
	return h
}

// SaveLongLineNotice is like Hold for a line of n bytes that is too long to redact. It saves a notice instead.
func (s *Stream) SaveLongLineNotice(head []byte, n int) *SavedLine {
	return &SavedLine{batchLine: batchLine{verbatim: true}, text: string(s.OmitLongLine(head, n))}
}

// RedactSaved returns the redacted text of a line that was saved by Hold.
func (s *Stream) RedactSaved(h *SavedLine) string {
	r := s.r
	r.finishLearning()
	r.Flush()
	t, text := h.batchLine, h.text
	if h.raw != "" && s.hasIncompleteRecord(parseFragment(h.raw).stream, h.lineNumber) {
		t, text = batchLine{}, h.raw
	}
	r.current = s
	r.out = r.appendBatchLine(r.out[:0], &t, text)
	r.current = nil
	s.collectCounts(r)
	return string(r.out)
}
