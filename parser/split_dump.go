package parser

import (
	"bytes"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// A log that is rotated by size can be cut within a crash dump. Each piece remembers the parts at its ends, and package
// streams finds those that belong together.

// dumpEnds collects the diagnosis.DumpEnds of a piece.
type dumpEnds struct {
	diagnosis.DumpEnds
	rest     []byte
	hasStack bool // rest has a line that occurs only in stack traces
	closed   bool // a line has been read that continues no dump
}

// addLeadingLine adds a line of a piece, as long as all of them could be the rest of a dump.
func (d *dumpEnds) addLeadingLine(p []byte, kind lineKind, line int) {
	switch {
	case d.closed:
		return
	case kind == kindDump && !startsNewDump(p, true), kind == kindUnknown && isFramePosition(bytes.TrimSpace(p)):
		d.hasStack = true
	case kind == kindBlank, kind == kindUnknown && len(p) > 0 && isDumpStackLine(p):
	default:
		d.closed = true
		return
	}

	d.RestEnd = line
	if len(d.rest)+len(p) < maxDumpBytes {
		d.rest = append(append(d.rest, '\n'), p...)
	}
}

// noteOpenDump records the dump that st is holding at the end of its file, if any.
func (st *stream) noteOpenDump() {
	if st.held && st.kind == kindDump && st.line > st.dump.RestEnd {
		st.dump.OpenLine = st.line
		st.dump.Open = string(st.text)
	}
}

func (d *dumpEnds) summary() diagnosis.DumpEnds {
	ends := d.DumpEnds
	ends.OnlyRest = !d.closed && len(d.rest) > 0
	if d.hasStack || ends.OnlyRest {
		ends.Rest = string(d.rest)
	}
	return ends
}

// WithDump returns a copy of the event of a crash dump with another text.
func WithDump(e *event.Event, text string) *event.Event {
	whole := *e
	whole.Text = text[:min(len(text), maxDumpBytes)]
	whole.Fields = nil
	whole.Marks = nil
	whole.Marked = false
	parseDump(&whole)
	return &whole
}
