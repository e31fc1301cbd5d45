package parser

import (
	"bytes"
	"strings"

	"zlog/internal/data/event"
)

// maxReplayedLines is the number of lines within which an ignored record must show that it counts.
const maxReplayedLines = 200

// An ignoredRecord is the last crash dump or warning of a writer whose lines are ignored. Only a later line, such as a
// stack frame, may show that the record counts. Its lines are therefore kept, to be replayed.
type ignoredRecord struct {
	assembled stream // never emits; it only joins the lines as any stream would
	lines     []ignoredLine
	counts    bool // the lines have been replayed

	failuresBefore failureCounts // of the writer, without this record
}

// An ignoredLine is a copy of a line that was counted as ignored.
type ignoredLine struct {
	unwrappedLine
	wrapper wrapperKind
	info    lineInfo
}

// keepIgnored copies an ignored line of w if it starts or continues a record that may yet count.
func (a *recordAssembler) keepIgnored(w *writer, line *unwrappedLine, shape *lineShape, info *lineInfo) {
	if w.record == nil || !w.record.assembled.held {
		mayCount := shape.kind == kindDump || shape.kind == kindText && info.wanted
		if !mayCount || a.writers.writerFilter == nil || w.kind == logcatWriter {
			return
		}
		w.startRecord(line, shape, info)
	}
	if len(w.record.lines) == maxReplayedLines {
		return
	}

	kept := ignoredLine{*line, a.wrapper, *info}
	kept.payload = bytes.Clone(line.payload)
	kept.stream = bytes.Clone(line.stream)
	kept.ident = bytes.Clone(line.ident)
	kept.unit = strings.Clone(line.unit)
	kept.info.marks = nil
	kept.info.marksComplete = false
	w.record.lines = append(w.record.lines, kept)
}

// keepWanted starts a record whose first line counts, so that its remaining lines count too.
func (w *writer) keepWanted(line *unwrappedLine, shape *lineShape, info *lineInfo) {
	if shape.kind == kindDump || shape.kind == kindText {
		w.startRecord(line, shape, info)
		w.record.counts = true
	}
}

// startRecord replaces the record of w with the one that starts with line.
func (w *writer) startRecord(line *unwrappedLine, shape *lineShape, info *lineInfo) {
	if w.record == nil {
		w.record = &ignoredRecord{}
	}

	r := w.record
	r.lines = r.lines[:0]
	r.counts = false
	r.failuresBefore = w.failures
	r.assembled.goroutines = goroutineCounter{}
	r.assembled.hold(shape, trimTrailingSpace(line.payload), line.ident, info)
}

// continuesWantedRecord adds a line to the ignored record of w that it continues, if any, and reports whether that
// record counts. If this line is the first to show that, the earlier lines are replayed.
func (a *recordAssembler) continuesWantedRecord(w *writer, line *unwrappedLine, shape *lineShape, info *lineInfo) bool {
	r := w.record
	if r == nil || !r.assembled.held {
		return false
	}

	text := trimTrailingSpace(line.payload)
	isEmptyFragment := len(text) == 0 && shape.kind == kindUnknown
	if isEmptyFragment || !r.assembled.isContinuation(shape, text, line.ident) {
		r.assembled.held = false
		return false
	}
	if r.counts || len(r.lines) == maxReplayedLines {
		r.assembled.inStacks = r.assembled.inStacks || isGoroutineHeader(text)
		return r.counts
	}

	r.assembled.appendLine(text, info)
	isRelayedCrash := w.isSupervisor && r.assembled.kind == kindDump && hasZitiLocation(unsafeString(text))
	r.counts = w.owner == ownedByZiti || isRelayedCrash || a.wantsRecord(r)
	if r.counts {
		a.replay(w)
	}
	return r.counts
}

// wantsRecord asks WriterFilter.Wants about the lines of r so far.
func (a *recordAssembler) wantsRecord(r *ignoredRecord) bool {
	wants := a.writers.writerFilter.Wants
	if wants == nil {
		return false
	}
	ev := &event.Event{Text: unsafeString(r.assembled.text)}
	r.assembled.parse(ev)
	return wants(ev)
}

// replay counts and processes the lines of the ignored record of w as OpenZiti's.
func (a *recordAssembler) replay(w *writer) {
	current := a.wrapper
	for i := range w.record.lines {
		line := &w.record.lines[i]
		w.ignored--
		a.source.Ignored--
		a.source.IgnoredLines.Remove(line.info.line, line.info.lines)

		s := a.classifier.classify(line.payload)
		a.wrapper = line.wrapper
		if line.wrapper == wrapNone {
			a.addPayload(a.root, line.payload, nil, &s, timestamp{}, &line.info)
		} else {
			a.addOwnUnwrapped(&line.unwrappedLine, line.wrapper, &s, &line.info)
		}
	}

	a.wrapper = current
	w.hasRecords = true
	w.failures = w.record.failuresBefore
}
