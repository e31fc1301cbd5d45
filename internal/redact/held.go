package redact

import "strings"

// Held is a line that is redacted later, when all is learned. What that depends on those before it is known by then.
type Held struct {
	turn
	number int
	text   string
	raw    string // of the beginning of a line that a container's runtime cut
}

// Reader gives a stream to read lines from of which some are held.
func (r *Redactor) Reader() *Stream {
	return &Stream{r: r, parts: map[string]part{}}
}

// Hold keeps a line.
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

// HoldNote keeps what stands for a line that is too long.
func (s *Stream) HoldNote(head []byte, n int) *Held {
	return &Held{turn: turn{as: true}, text: string(s.TooLong(head, n))}
}

// Redact redacts a line of this stream that was held.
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
