package parser

import (
	"bytes"
	"fmt"
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// LiveReader parses a growing plain-text log. It accepts bytes in chunks of any size and emits each record as soon as
// it is complete. Its events and summary equal those of Source.Read for the same bytes, unless Flush is called in the
// middle of a multi-line record.
//
// A LiveReader is not safe for concurrent use. It calls emit on the caller's goroutine.
type LiveReader struct {
	assembler   *recordAssembler
	lines       lineReader
	partial     []byte // the unterminated last line, up to one byte over the limit
	overflow    int    // further bytes of the last line that were dropped
	droppedNULs int    // leading NULs of the last line that were dropped
	started     bool
	previewed   int // bytes; see previewShifts
}

// NewLiveReader returns a LiveReader positioned at the start of a source.
func NewLiveReader(name string, opt Options, emit func(*event.Event)) *LiveReader {
	opt = opt.withDefaults(Limits{})
	a := newRecordAssembler(name, opt, emit)
	a.writers.isLive = true
	return &LiveReader{
		assembler: a,
		lines: lineReader{
			maxLineBytes:        opt.Limits.Line,
			filter:              opt.Filter,
			includeWarnings:     opt.IncludeWarnings,
			filterMarksWarnings: opt.FilterMarksWarnings,
			assembler:           a,
		},
	}
}

// Resume restores the state in which Summary returned src, so that reading can continue from there.
func (l *LiveReader) Resume(src diagnosis.Source) {
	l.started = src.Bytes > 0
	l.assembler.source = src
	l.assembler.source.Gaps = slices.Clone(src.Gaps)

	switch src.Format {
	case "":
	case formatPfxlogJSON:
		l.assembler.pfxlogCount = src.Events
	case formatSlogJSON:
		l.assembler.slogCount = src.Events // so that further records count as slog too
	default:
		*l.assembler.formatCounts.of(src.Format) = src.Events
	}

	l.assembler.pieces.restore(src.Streams)
	l.assembler.journals.restore(src.Journals)
	l.assembler.prefixClocks.learn(src.Streams)
	for _, p := range l.assembler.pieces.all {
		p.prefix = l.assembler.prefixClocks.byWriter[p.key]
	}
	l.assembler.switchFile(l.assembler.pieces.file)
	if k := wrapperNamed(src.Wrapper); k != wrapNone {
		l.assembler.wrapperCounts[k] = src.Events
	}

	if !src.Last.IsZero() {
		first, last := fromTime(src.First.Time), fromTime(src.Last.Time)
		l.assembler.times = timeRange{first, last}
		if !l.assembler.convertsTimes() {
			l.assembler.root.clock.last = last
			l.assembler.resumedAt = last
		}
	}
}

// Write parses the next bytes. It returns an error, without consuming anything, if the source is not plain text.
func (l *LiveReader) Write(p []byte) (int, error) {
	n := len(p)
	if !l.started && n > 0 {
		if detectContainer(p) != containerNone {
			return 0, fmt.Errorf("%s: cannot follow a compressed file or an archive", l.assembler.source.Name)
		}
		if isBinary(p[:min(n, headBytes)]) {
			return 0, binaryDataError(l.assembler.source.Name)
		}
		l.started = true
		l.assembler.detectColumns(p)
	}

	l.assembler.source.Bytes += int64(n)
	l.previewShifts(p)

	// Complete the line that the previous call left unterminated.
	if len(l.partial) > 0 {
		i := bytes.IndexByte(p, '\n')
		if i < 0 {
			l.appendPartial(p)
			return n, nil
		}
		l.appendPartial(p[:i])
		p = p[i+1:]
		l.processPartial(false)
	}

	// Deliver the whole lines.
	if i := bytes.LastIndexByte(p, '\n'); i >= 0 {
		for block := p[:i+1]; len(block) > 0; {
			end := len(block)
			if end > blockSize { // keep the filter's blocks within the CPU cache
				if j := bytes.LastIndexByte(block[:blockSize], '\n'); j >= 0 {
					end = j + 1
				} else {
					end = bytes.IndexByte(block, '\n') + 1
				}
			}
			l.lines.filterAndDeliver(block[:end], 0, false)
			block = block[end:]
		}
		p = p[i+1:]
	}

	l.appendPartial(p)
	return n, nil
}

// appendPartial buffers part of an unterminated line. It keeps one byte over the limit, so that the line is seen to be
// too long. In such a line, NULs and what precedes them are dropped.
func (l *LiveReader) appendPartial(p []byte) {
	for len(p) > 0 {
		if room := l.lines.maxLineBytes + 1 - len(l.partial); room >= len(p) {
			l.partial = append(l.partial, p...)
			return
		} else if l.overflow == 0 {
			l.partial = append(l.partial, p[:room]...)
			p = p[room:]
		}

		if l.partial[0] != 0 && (l.overflow > 0 || !hasHole(l.partial)) {
			l.overflow += len(p)
			return
		}

		had := len(l.partial)
		l.partial = l.partial[:keepAfterHoles(l.partial)]
		l.droppedNULs += had - len(l.partial)
		l.lines.droppedNULs = true
	}
}

// processPartial processes the buffered line as complete.
func (l *LiveReader) processPartial(last bool) {
	if l.overflow > 0 {
		l.lines.filterAndDeliver(l.partial[:l.lines.maxLineBytes], l.overflow+len(l.partial)-l.lines.maxLineBytes, last)
	} else {
		l.lines.filterAndDeliver(l.partial, 0, last)
	}

	l.partial = l.partial[:0]
	l.overflow = 0
	l.droppedNULs = 0
	if cap(l.partial) > blockSize {
		l.partial = nil
	}
}

// Flush emits the records that are waiting for continuation lines. Call it when the source has been idle. Crash dumps,
// which a dying process writes in many small pieces, are emitted only if dumps is set. Lines that arrive later still
// count as continuations.
func (l *LiveReader) Flush(dumps bool) {
	for _, st := range l.assembler.sortedStreams() {
		if st.kind == kindDump && !dumps {
			continue
		}
		if st.held && !st.emitted {
			st.emitted = true
			l.assembler.emitHeld(st)
		}
	}
}

// HasPendingRecord reports whether a record is waiting for Flush.
func (l *LiveReader) HasPendingRecord() bool {
	for _, st := range l.assembler.streams {
		if st.held && !st.emitted {
			return true
		}
	}
	return false
}

// Rename changes the source name in subsequent events.
func (l *LiveReader) Rename(name string) { l.assembler.source.Name = name }

// Summary returns the statistics of the lines read so far, excluding an unterminated last line.
func (l *LiveReader) Summary() diagnosis.Source {
	src := l.assembler.source
	src.Gaps = append([]diagnosis.Gap{}, src.Gaps...)
	src.Format, src.Wrapper = l.assembler.dominantFormat()
	src.Streams = l.assembler.pieces.summarize(l.assembler.isZoneGiven)
	src.Journals = l.assembler.summarizeJournals()
	src.Host = l.assembler.onlyStreamName()
	src.Unfamiliar = l.assembler.writers.unfamiliar()
	l.assembler.times.writeTo(&src)
	return src
}

// LastTime returns the time of the latest record, or the zero time if no record had one.
func (l *LiveReader) LastTime() time.Time { return l.assembler.times.last.time() }

// PendingBytes returns the length of the unterminated last line.
func (l *LiveReader) PendingBytes() int64 { return int64(len(l.partial) + l.overflow + l.droppedNULs) }

// End processes any remaining input and returns the final summary of the source.
func (l *LiveReader) End() diagnosis.Source {
	if len(l.partial) > 0 {
		l.processPartial(true)
	}
	return l.assembler.finish()
}
