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
	*piece                            // the piece that is being read
	name      string                  // the host, container or pod
	lastUsed  int                     // number of the stream's most recent line
	processes map[string]*hostProcess // by process ID
	starts    map[int]timestamp       // by process ID; see refine
	machine   *journalHost            // nil until a wrapper's time lacks a zone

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
	refinement    event.Refinement

	goroutines goroutineCounter // of the held dump

	partials []partialLine // split lines that are still missing fragments

	inIdentityDump bool // see evidence.StartsDump
}

// hold keeps a record until it is known to be complete.
func (st *stream) hold(shape *lineShape, text, ident []byte, info *lineInfo) {
	st.held = true
	st.emitted = false
	st.refinement = 0
	st.kind = shape.kind
	st.format = shape.textFormat
	st.text = append(st.text[:0], text...)
	st.ident = append(st.ident[:0], ident...)

	st.line = info.line
	st.lines = info.lines
	st.cutBytes = info.cutBytes
	st.wanted = info.wanted
	st.marks = append(st.marks[:0], info.marks...)
	st.marksComplete = info.marksComplete
	st.lastLineLen = len(text)

	st.inStacks = false
	st.ended = false
	st.remaining = maxContinuationBytes
	if shape.kind == kindDump {
		st.inStacks = isGoroutineHeader(text) || text[0] == '#'
		st.remaining = max(0, maxDumpBytes-len(text))
		st.goroutines.addLine(text, info.line)
	}
}

// appendLine adds a continuation line to the held record, truncating it at the size limit.
func (st *stream) appendLine(text []byte, info *lineInfo) {
	st.lines += info.lines
	st.lastLineLen = len(text)
	st.wanted = st.wanted || info.wanted
	st.marksComplete = st.marksComplete && info.marksComplete && len(st.marks) < maxMarks
	if st.marksComplete {
		st.marks = append(st.marks, info.marks...)
	}

	if st.kind == kindDump {
		st.inStacks = st.inStacks || isGoroutineHeader(text)
		st.goroutines.addLine(text, info.line)
	}

	// Truncate the line if it exceeds the remaining size.
	if n := min(len(text), max(0, st.remaining-1)); n < len(text) || st.remaining == 0 {
		st.cutBytes += len(text) - n
		st.remaining = min(st.remaining, 1)
		text = text[:n]
		if n == 0 {
			return
		}
	}

	st.cutBytes += info.cutBytes
	st.remaining -= len(text) + 1
	st.text = append(append(st.text, '\n'), text...)
}

// isContinuation reports whether a line continues the held record. A record spans lines only if its text contains
// newlines, and interleaved output from another program must not become part of it.
func (st *stream) isContinuation(shape *lineShape, p, ident []byte) bool {
	if !st.held || !bytes.Equal(ident, st.ident) {
		return false
	}
	switch shape.kind {
	case kindUnknown:
		if st.kind == kindDump {
			return !st.inStacks || isDumpStackLine(p)
		}
		return !st.ended && (looksLikeContinuation(p) || st.hasIncompleteRecord())
	case kindBlank:
		return st.kind == kindDump
	case kindText: // the header repeats, and the rest looks like a continuation
		return shape.headerLen > 0 && shape.textFormat == st.format && bytes.HasPrefix(st.text, p[:shape.headerLen]) &&
			looksLikeContinuation(p[shape.headerLen:])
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

	ev.Source = source
	ev.Stream = st.id
	ev.Line = st.line
	ev.Lines = st.lines
	ev.Cut = st.cutBytes
	ev.Time = st.at.time()
	ev.Clock = st.at.clock
	ev.Refinement = st.refinement
	ev.Untimed = st.untimed
	ev.Silence = st.silence
	ev.Fields = fields
	ev.Marks = st.marks
	ev.Marked = st.marksComplete
	ev.Checksum = st.fingerprint.end.Checksum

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
func (st *stream) followIdentityDump(shape *lineShape, line []byte) bool {
	switch {
	case shape.kind > kindBlank: // the next record
		st.inIdentityDump = false
	case st.held && !st.inIdentityDump:
		st.inIdentityDump = evidence.StartsDump(line)
	}
	return st.inIdentityDump
}
