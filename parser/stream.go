package parser

import (
	"bytes"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/input/evidence"
	"zlog/parser/format"
)

// Limits on the state kept between lines. If a source has more than maxStreams streams, the least recently used are
// evicted.
const (
	maxStreams           = 256
	maxContinuationBytes = 64 << 10 // continuation lines of one record
	maxBufferedBytes     = 16 << 20 // all streams together
	maxHoldLines         = 10_000   // lines of other streams for which a record may be held
	maxDumpBytes         = 16 << 10 // one crash dump
	maxMarks             = 256      // a record with more marks is searched again
)

// stream is the parsing state for one host, container or pod within a source.
type stream struct {
	*piece                            // the one that is being read
	name      string                  // the host, container or pod
	lastUsed  int                     // number of the stream's most recent line
	processes map[string]*hostProcess // by name and process ID

	held          bool // a record is waiting for continuation lines
	emitted       bool // the held record was already emitted; further lines are only counted
	kind          lineKind
	format        *format.Format // set for kindText
	ident         []byte
	text          []byte
	line          int
	lines         int
	lastLineLen   int // length of the held record's last line
	cutBytes      int
	wanted        bool
	novel         uint64 // see event.Event.Novel
	marks         []int  // IDs of the literals that the filter found in the held record
	marksComplete bool   // marks is complete
	ended         bool   // an unrelated line followed the held record
	inStacks      bool   // the dump's stack traces have started
	remaining     int    // bytes that continuation lines may still add
	at            timestamp
	untimed       bool // at is the time of an earlier record
	silence       time.Duration

	goroutines goroutineCounter // of the held dump

	partials []partialLine // split lines that are still missing fragments

	inIdentityDump bool // see evidence.StartsDump
}

// hold keeps a record until it is known to be complete.
func (st *stream) hold(s *lineShape, text, ident []byte, m *lineInfo) {
	st.held, st.emitted, st.kind, st.format = true, false, s.kind, s.textFormat
	st.text = append(st.text[:0], text...)
	st.ident = append(st.ident[:0], ident...)
	st.line, st.lines, st.cutBytes, st.wanted = m.line, m.lines, m.cutBytes, m.wanted
	st.marks, st.marksComplete = append(st.marks[:0], m.marks...), m.marksComplete
	st.lastLineLen = len(text)
	st.inStacks, st.ended, st.remaining = false, false, maxContinuationBytes
	if s.kind == kindDump {
		st.inStacks, st.remaining = isGoroutineHeader(text) || text[0] == '#', max(0, maxDumpBytes-len(text))
		st.goroutines.addLine(text, m.line)
	}
}

// appendLine adds a continuation line to the held record, truncating it at the size limit.
func (st *stream) appendLine(text []byte, m *lineInfo) {
	st.lines += m.lines
	st.lastLineLen = len(text)
	st.wanted = st.wanted || m.wanted
	st.marksComplete = st.marksComplete && m.marksComplete && len(st.marks) < maxMarks
	if st.marksComplete {
		st.marks = append(st.marks, m.marks...)
	}
	if st.kind == kindDump {
		st.inStacks = st.inStacks || isGoroutineHeader(text)
		st.goroutines.addLine(text, m.line)
	}
	if n := min(len(text), max(0, st.remaining-1)); n < len(text) || st.remaining == 0 {
		st.cutBytes += len(text) - n
		st.remaining = min(st.remaining, 1)
		text = text[:n]
		if n == 0 {
			return
		}
	}
	st.cutBytes += m.cutBytes
	st.remaining -= len(text) + 1
	st.text = append(append(st.text, '\n'), text...)
}

// isContinuation reports whether a line continues the held record. A record spans lines only if its text contains
// newlines, and interleaved output from another program must not become part of it.
func (st *stream) isContinuation(s *lineShape, p, ident []byte) bool {
	if !st.held || !bytes.Equal(ident, st.ident) {
		return false
	}
	switch s.kind {
	case kindUnknown:
		if st.kind == kindDump {
			return !st.inStacks || isDumpStackLine(p)
		}
		return !st.ended && (looksLikeContinuation(p) || st.hasIncompleteRecord())
	case kindBlank:
		return st.kind == kindDump
	case kindText: // the header repeats, and the rest looks like a continuation
		return s.headerLen > 0 && s.textFormat == st.format && bytes.HasPrefix(st.text, p[:s.headerLen]) &&
			looksLikeContinuation(p[s.headerLen:])
	case kindDump:
		return st.kind == kindDump && !startsNewDump(p, st.inStacks)
	}
	return false
}

// looksLikeContinuation reports whether a line is indented, starts with a closing bracket, is a stack frame, or is a
// single setting such as txQueueSize=1.
func looksLikeContinuation(p []byte) bool {
	if len(p) > 0 && bytes.IndexByte([]byte(" \t)]}>|"), p[0]) >= 0 || isStackLine(p) {
		return true
	}
	key, value, ok := bytes.Cut(p, []byte("="))
	return ok && format.IsIdentifierLike(unsafeString(key)) && bytes.IndexByte(value, ' ') < 0
}

// isStackLine reports whether p is part of the stack trace of a Go error or a Node.js exception.
func isStackLine(p []byte) bool {
	return format.IsStackFrame(unsafeString(p)) || format.IsNodeStackLine(unsafeString(p))
}

// hasIncompleteRecord reports whether the held record is visibly incomplete according to its format.
func (st *stream) hasIncompleteRecord() bool {
	return st.format != nil && st.format.IsIncomplete != nil && st.lines <= maxUnterminatedLines &&
		st.format.IsIncomplete(unsafeString(st.text))
}

// maxUnterminatedLines is the number of lines that an unterminated record may span.
const maxUnterminatedLines = 50

// bufferedBytes returns the memory held by the stream's buffers.
func (st *stream) bufferedBytes() int {
	n := cap(st.text)
	for i := range st.partials {
		n += cap(st.partials[i].text)
	}
	return n
}

// fillEvent parses the held record into ev. If reuseBuffers is set, ev's strings point into the stream's buffer.
func (st *stream) fillEvent(ev *event.Event, source string, reuseBuffers bool) {
	fields := ev.Fields[:0]
	*ev = event.Event{} // a full literal would be built elsewhere and copied
	ev.Source, ev.Stream, ev.Line, ev.Lines, ev.Cut = source, st.id, st.line, st.lines, st.cutBytes
	ev.Time, ev.Clock, ev.Untimed, ev.Silence = st.at.time(), st.at.clock, st.untimed, st.silence
	ev.Fields, ev.Marks, ev.Marked, ev.Checksum = fields, st.marks, st.marksComplete, st.fingerprint.end.Checksum
	if reuseBuffers {
		ev.Text = unsafeString(st.text)
	} else {
		ev.Text = string(st.text)
	}
	st.parse(ev)
}

// parse fills in ev from its text, which is that of the held record.
func (st *stream) parse(ev *event.Event) {
	if st.format != nil {
		st.format.Parse(ev, ev.Text)
	} else {
		parseDump(ev)
	}
}

// followIdentityDump reports whether the next line is part of an identity dump, which lasts until the next record.
func (st *stream) followIdentityDump(s *lineShape, line []byte) bool {
	switch {
	case s.kind > kindBlank: // the next record
		st.inIdentityDump = false
	case st.held && !st.inIdentityDump:
		st.inIdentityDump = evidence.StartsDump(line)
	}
	return st.inIdentityDump
}
