package parser

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// LiveReader parses a growing plain-text log. It accepts bytes in chunks of any size and emits each record as soon as
// it is complete. Its events and summary equal those of Source.Read for the same bytes, unless Flush is called in the
// middle of a multi-line record.
//
// A LiveReader is not safe for concurrent use. It calls emit on the caller's goroutine.
type Live struct {
	acc     *account
	lines   lineReader
	rest    []byte // the unterminated last line, up to one byte over the limit
	over    int    // further bytes of that line that were dropped
	void    int    // leading NULs of that line that were dropped
	started bool
}

// NewLiveReader returns a LiveReader positioned at the start of a source.
func NewLive(name string, opt Options, emit func(*event.Event)) *Live {
	opt = opt.orDefaults(Limits{})
	a := newAccount(name, opt, emit)
	return &Live{acc: a, lines: lineReader{limit: opt.Limits.Line, filter: opt.Filter, alarms: opt.Alarms, told: opt.Told, acc: a}}
}

// Resume restores the state in which Summary returned src, so that reading can continue from there.
func (l *Live) Resume(src diagnosis.Source) {
	l.started = src.Bytes > 0
	l.acc.source = src
	l.acc.source.Gaps = slices.Clone(src.Gaps)
	switch src.Format {
	case "":
	case formatPfxlogJSON:
		l.acc.plain = src.Events
	case formatSlogJSON:
		l.acc.slog = src.Events // so that further records count as slog too
	default:
		l.acc.formats[src.Format] = src.Events
	}
	if k := slices.IndexFunc(wrappers[:], func(w collector) bool { return w.name == src.Wrapper }); k > 0 {
		l.acc.wraps[k] = src.Events
	}
	if !src.Last.IsZero() {
		first, last := stampOf(src.First.Time), stampOf(src.Last.Time)
		l.acc.gaps.first, l.acc.gaps.last, l.acc.gaps.begun = first, last, true
		if l.acc.zone == nil {
			l.acc.root.time.last = last
		}
	}
}

// Write parses the next bytes. It returns an error, without consuming anything, if the source is not plain text.
func (l *Live) Write(p []byte) (int, error) {
	n := len(p)
	if !l.started && n > 0 {
		if magicOf(p) != magicPlain {
			return 0, fmt.Errorf("%s: cannot follow a compressed file or an archive", l.acc.source.Name)
		}
		if binaryData(p[:min(n, headBytes)]) {
			return 0, fmt.Errorf("%s: not a log: binary data", l.acc.source.Name)
		}
		l.started = true
	}
	l.acc.source.Bytes += int64(n)
	if len(l.rest) > 0 {
		i := bytes.IndexByte(p, '\n')
		if i < 0 {
			l.keep(p)
			return n, nil
		}
		l.keep(p[:i])
		p = p[i+1:]
		l.whole(false)
	}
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
			l.lines.read(block[:end], 0, false)
			block = block[end:]
		}
		p = p[i+1:]
	}
	l.keep(p)
	return n, nil
}

// appendPartial buffers part of an unterminated line. It keeps one byte over the limit, so that the line is seen to be
// too long. In such a line, leading NULs are dropped.
func (l *Live) keep(p []byte) {
	for len(p) > 0 {
		if room := l.lines.limit + 1 - len(l.rest); room >= len(p) {
			l.rest = append(l.rest, p...)
			return
		} else if l.over == 0 {
			l.rest, p = append(l.rest, p[:room]...), p[room:]
		}
		if l.rest[0] != 0 {
			l.over += len(p)
			return
		}
		had := len(l.rest)
		l.rest = l.rest[:max(1, copy(l.rest, withoutHole(l.rest)))] // keep one byte to show that a line has started
		l.void += had - len(l.rest)
		l.lines.hole = true
	}
}

// processPartial processes the buffered line as complete.
func (l *Live) whole(last bool) {
	if l.over > 0 {
		l.lines.read(l.rest[:l.lines.limit], l.over+len(l.rest)-l.lines.limit, last)
	} else {
		l.lines.read(l.rest, 0, last)
	}
	l.rest, l.over, l.void = l.rest[:0], 0, 0
	if cap(l.rest) > blockSize {
		l.rest = nil
	}
}

// Flush emits the records that are waiting for continuation lines. Call it when the source has been idle. Crash dumps,
// which a dying process writes in many small pieces, are emitted only if dumps is set. Lines that arrive later still
// count as continuations.
func (l *Live) Settle(dumps bool) {
	for _, st := range l.acc.inOrder() {
		if st.held && !st.told && (dumps || st.kind != kindDump) {
			st.told = true
			l.acc.hand(st)
		}
	}
}

// HasPendingRecord reports whether a record is waiting for Flush.
func (l *Live) Holds() bool {
	for _, st := range l.acc.streams {
		if st.held && !st.told {
			return true
		}
	}
	return false
}

// Rename changes the source name in subsequent events.
func (l *Live) Rename(name string) { l.acc.source.Name = name }

// Summary returns the statistics of the lines read so far, excluding an unterminated last line.
func (l *Live) Account() diagnosis.Source {
	src := l.acc.source
	src.Gaps = append([]diagnosis.Gap{}, src.Gaps...)
	src.Format, src.Wrapper = l.acc.dominant()
	src.Kinds = maps.Clone(l.acc.writers())
	src.Versions = maps.Clone(l.acc.versions)
	l.acc.gaps.into(&src)
	return src
}

// LastTime returns the time of the latest record, or the zero time if no record had one.
func (l *Live) Last() time.Time { return l.acc.gaps.last.time() }

// PendingBytes returns the length of the unterminated last line.
func (l *Live) Pending() int64 { return int64(len(l.rest) + l.over + l.void) }

// End processes any remaining input and returns the final summary of the source.
func (l *Live) End() diagnosis.Source {
	if len(l.rest) > 0 {
		l.whole(true)
	}
	return l.acc.end()
}
