package parser

import (
	"bytes"
	"time"

	"zlog/internal/event"
	"zlog/parser/format"
)

// Bounds of what is kept between lines. A stream is one host, container or pod; sources with more than 256 of them
// make do with the 256 that wrote last.
const (
	streamCount   = 256
	heldBytes     = 64 << 10 // of a record of many lines, beyond its first
	pendingBytes  = 16 << 20 // of all streams together
	overtakeLines = 10_000   // a record is held back for at most so many lines of other streams
	dumpBytes     = 16 << 10 // of a dump
	mostMarks     = 256      // of a record; with more, it is searched anew
)

// stream is what is remembered of one stream between lines.
type stream struct {
	name   string
	used   int // line that used it last
	time   timeline
	writer writer

	held    bool // a record that the next lines may go on with
	told    bool // it has been handed on already; further lines only count
	kind    kind
	format  *format.Format // of kindText
	ident   []byte
	text    []byte
	line    int
	lines   int
	length  int // of the last
	cut     int
	wanted  bool
	marks   []int // what the filter found in its lines
	marked  bool  // and that is all that it would find
	ended   bool  // a line of something else followed it
	stacks  bool  // the dump's goroutines have begun
	room    int   // bytes that continuation lines may still add
	at      stamp
	silence time.Duration

	pieces []piece // lines that are not complete
}

// hold keeps a record until it is known to be complete.
func (st *stream) hold(s *shape, text, ident []byte, m *meta) {
	st.held, st.told, st.kind, st.format = true, s.foreign, s.kind, s.text
	st.text = append(st.text[:0], text...)
	st.ident = append(st.ident[:0], ident...)
	st.line, st.lines, st.cut, st.wanted = m.line, m.lines, m.cut, m.wanted
	st.marks, st.marked = append(st.marks[:0], m.marks...), m.marked
	st.length = len(text)
	st.stacks, st.ended, st.room = false, false, heldBytes
	if s.kind == kindDump {
		st.stacks, st.room = isGoroutine(text) || text[0] == '#', max(0, dumpBytes-len(text))
	}
}

// goOn adds a line to the held record.
func (st *stream) goOn(text []byte, m *meta) {
	st.lines += m.lines
	st.length = len(text)
	st.wanted = st.wanted || m.wanted
	st.marked = st.marked && m.marked && len(st.marks) < mostMarks
	if st.marked {
		st.marks = append(st.marks, m.marks...)
	}
	st.stacks = st.stacks || st.kind == kindDump && isGoroutine(text)
	if n := min(len(text), max(0, st.room-1)); n < len(text) || st.room == 0 {
		st.cut += len(text) - n
		st.room = min(st.room, 1)
		text = text[:n]
		if n == 0 {
			return
		}
	}
	st.cut += m.cut
	st.room -= len(text) + 1
	st.text = append(append(st.text, '\n'), text...)
}

// continues tells whether a line goes on with the held record. Encoders write a record on one line, but for texts that hold
// line feeds themselves; what another program wrote in between must not become a part of it.
func (st *stream) continues(s *shape, p, ident []byte) bool {
	if !st.held || !bytes.Equal(ident, st.ident) {
		return false
	}
	switch s.kind {
	case kindUnknown:
		if st.kind == kindDump {
			return !st.stacks || inStack(p)
		}
		return !st.ended && (belongs(p) || st.open())
	case kindBlank:
		return st.kind == kindDump
	case kindText: // it has the same head, and looks like the rest
		return s.head > 0 && s.text == st.format && bytes.HasPrefix(st.text, p[:s.head]) && belongs(p[s.head:])
	case kindDump:
		return st.kind == kindDump && !newDump(p, st.stacks)
	}
	return false
}

// belongs says whether a line looks like the rest of the one before it: it is indented, begins with what closes something, is a frame of a
// stack, or one setting of a list of them, txQueueSize=1.
func belongs(p []byte) bool {
	if len(p) > 0 && bytes.IndexByte([]byte(" \t)]}>|"), p[0]) >= 0 || format.IsFrame(lent(p)) {
		return true
	}
	key, value, ok := bytes.Cut(p, []byte("="))
	return ok && format.IsWord(lent(key)) && bytes.IndexByte(value, ' ') < 0
}

// open says whether the record itself tells that it goes on.
func (st *stream) open() bool {
	return st.format != nil && st.format.Open != nil && st.lines <= mostOpen && st.format.Open(lent(st.text))
}

// mostOpen bounds over how many lines the fields of a record are looked for.
const mostOpen = 50

// size is what the stream keeps in memory.
func (st *stream) size() int {
	n := cap(st.text)
	for i := range st.pieces {
		n += cap(st.pieces[i].text)
	}
	return n
}

// event fills ev from the held record, whose text it lends or copies.
func (st *stream) event(ev *event.Event, source string, lend bool) {
	*ev = event.Event{
		Source: source, Line: st.line, Lines: st.lines, Stream: st.name, Time: st.at.time(), Clock: st.at.clock,
		Fields: ev.Fields[:0], Cut: st.cut, Silence: st.silence, Marks: st.marks, Marked: st.marked,
	}
	if lend {
		ev.Text = lent(st.text)
	} else {
		ev.Text = string(st.text)
	}
	if st.format != nil {
		st.format.Parse(ev, ev.Text)
	} else {
		parseDump(ev)
	}
}
