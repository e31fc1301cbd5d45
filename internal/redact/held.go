package redact

import "strings"

// HeldLine is a line that is saved for redaction after learning, with the state it inherits from the preceding lines.
type Held struct {
	turn
	number int
	text   string
	raw    string // the original line, if it is a partial container log record
}

// NewStream returns an unnamed stream for use with Hold and Skip. It does not appear in the Summary.
func (r *Redactor) Reader() *Stream {
	return &Stream{r: r, parts: map[string]part{}}
}

// Hold saves the next line of the stream for a later call to RedactHeld.
func (s *Stream) Hold(line []byte) *Held {
	h := &Held{}
	if s.r.mode == Off {
		h.as, h.text = true, string(line)
		return h
	}
	h.text = strings.Clone(s.next(lent(line), &h.turn))
	if h.number = s.number; cut(lent(line)).more {
		h.raw = string(line)
	}
	return h
}

// HoldTooLong is like Hold for a line of n bytes that is too long to redact. It saves a notice instead.
func (s *Stream) HoldNote(head []byte, n int) *Held {
	return &Held{turn: turn{as: true}, text: string(s.TooLong(head, n))}
}

// RedactHeld returns the redacted text of a line that was saved by Hold.
func (s *Stream) Redact(h *Held) string {
	r := s.r
	r.settle()
	r.Flush()
	t, text := h.turn, h.text
	if h.raw != "" && s.endless(cut(h.raw).to, h.number) {
		t, text = turn{}, h.raw
	}
	r.now = s
	r.out = r.turn(r.out[:0], &t, text)
	r.now = nil
	s.tally(r)
	return string(r.out)
}
