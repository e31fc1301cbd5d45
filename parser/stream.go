package parser

import (
	"bytes"
	"time"

	"zlog/internal/event"
	"zlog/parser/format"
)

// Limits on the state kept between lines. If a source has more than maxStreams streams, the least recently used are
// evicted.
const (
	streamCount   = 256
	heldBytes     = 64 << 10 // continuation lines of one record
	pendingBytes  = 16 << 20 // all streams together
	overtakeLines = 10_000   // lines of other streams for which a record may be held
	dumpBytes     = 16 << 10 // one crash dump
	mostMarks     = 256      // a record with more marks is searched again
)

// stream is the parsing state for one host, container or pod within a source.
type stream struct {
	name   string
	used   int // number of the stream's most recent line
	time   timeline
	writer writer

	held    bool // a record is waiting for continuation lines
	told    bool // the held record was already emitted; further lines are only counted
	kind    kind
	format  *format.Format // set for kindText
	ident   []byte
	text    []byte
	line    int
	lines   int
	length  int // length of the held record's last line
	cut     int
	wanted  bool
	marks   []int // IDs of the literals that the filter found in the held record
	marked  bool  // marks is complete
	ended   bool  // an unrelated line followed the held record
	stacks  bool  // the dump's stack traces have started
	room    int   // bytes that continuation lines may still add
	at      stamp
	silence time.Duration

	pieces []piece // split lines that are still missing fragments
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

// appendLine adds a continuation line to the held record, truncating it at the size limit.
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

// isContinuation reports whether a line continues the held record. A record spans lines only if its text contains
// newlines, and interleaved output from another program must not become part of it.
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
	case kindText: // the header repeats, and the rest looks like a continuation
		return s.head > 0 && s.text == st.format && bytes.HasPrefix(st.text, p[:s.head]) && belongs(p[s.head:])
	case kindDump:
		return st.kind == kindDump && !newDump(p, st.stacks)
	}
	return false
}

// looksLikeContinuation reports whether a line is indented, starts with a closing bracket, is a stack frame, or is a
// single setting such as txQueueSize=1.
func belongs(p []byte) bool {
	if len(p) > 0 && bytes.IndexByte([]byte(" \t)]}>|"), p[0]) >= 0 || format.IsFrame(lent(p)) {
		return true
	}
	key, value, ok := bytes.Cut(p, []byte("="))
	return ok && format.IsWord(lent(key)) && bytes.IndexByte(value, ' ') < 0
}

// isUnterminated reports whether the held record is visibly incomplete according to its format.
func (st *stream) open() bool {
	return st.format != nil && st.format.Open != nil && st.lines <= mostOpen && st.format.Open(lent(st.text))
}

// maxUnterminatedLines is the number of lines that an unterminated record may span.
const mostOpen = 50

// bufferedBytes returns the memory held by the stream's buffers.
func (st *stream) size() int {
	n := cap(st.text)
	for i := range st.pieces {
		n += cap(st.pieces[i].text)
	}
	return n
}

// fillEvent parses the held record into ev. If lend is set, ev's strings point into the stream's buffer.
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
