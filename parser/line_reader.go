package parser

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"slices"

	"zlog/internal/data/event"
)

// blockSize is the number of bytes read at a time. It fits in the L2 cache of any host that runs a controller.
const blockSize = 256 << 10

// lineReader reads its input in blocks, runs the filter over each block, and passes the lines to a recordAssembler. It
// owns the buffer, so a line is valid only during the call.
//
//	buf   [ whole lines … | last line ]      the last line is held until it is known whether another follows
type lineReader struct {
	r                   io.Reader
	maxLineBytes        int
	filter              Filter
	includeWarnings     bool
	filterMarksWarnings bool
	classifier          classifier
	consumerClassifier  classifier       // used by the consumer to reclassify lines
	assembler           *recordAssembler // receives the lines
	onRead              func(n int)      // called after each read
	onBlock             func()           // processes the current block, or queues it and swaps in another; see readAll
	buf                 []byte
	current             block // the block being filled from buf
	droppedNULs         bool  // leading NULs were dropped from the current line, which exceeds the limit
	prefilled           int   // bytes that prefill read into buf
	prefillErr          error // the error that ended prefill, if any
}

// block is a sequence of whole lines, or the start of one truncated line, with the filter's marks.
type block struct {
	buf         []byte // the buffer that contains text
	text        []byte
	cutBytes    int  // bytes truncated from the line
	droppedNULs bool // leading NULs were dropped from the first line
	final       bool // this is the last block of the source
	scanned     bool // scan has run
	splitOffset int  // offset up to which text has been split into lines
	marks       []event.Mark
	lines       []lineSpan
	lineMarks   []int // the marks of the line being delivered; in lineReader, two cores would contend for it
}

// lineSpan is one line of a block, or a run of consecutive lines that can be skipped.
type lineSpan struct {
	end, next      int // offsets of the end of the (last) line and of the start of the next
	extraLines     int // number of lines in the run before its last
	wanted         bool
	wantedAsRecord bool      // wanted even if the line is an unwrapped record; see event.Mark.Confirms
	logrusJSON     bool      // an unwrapped logrus JSON record; see classifier.logrusJSONTime
	skippable      bool      // logrus JSON that is not wanted
	first, at      timestamp // times of the run's first and last lines
}

// maxSpansPerBatch is the number of lines of a block that are indexed at a time. It is several times what a normal
// block has. Without it, a block of only newlines would need 100 times its size.
const maxSpansPerBatch = 8 << 10

// prefill reads the first block and reports whether the input ended within it.
func (l *lineReader) prefill(ctx context.Context) bool {
	l.buf = getBuffer()
	for l.prefillErr == nil && l.prefilled < len(l.buf) {
		l.prefillErr = ctx.Err()
		if l.prefillErr != nil {
			break
		}

		var n int
		n, l.prefillErr = l.r.Read(l.buf[l.prefilled:])
		l.onRead(n)
		l.prefilled += n
	}
	return l.prefillErr != nil
}

// run reads to the end of the input. It returns the reader's or the context's error, but not io.EOF.
func (l *lineReader) run(ctx context.Context) error {
	if l.buf == nil {
		l.buf = getBuffer()
	}

	have := l.prefilled // bytes in buf
	if have > 0 && bytes.IndexByte(l.buf[:have], '\n') >= 0 {
		have = l.submitLines(have)
	}
	if l.prefillErr != nil {
		return l.finish(have, l.prefillErr)
	}

	for {
		if err := ctx.Err(); err != nil {
			return err
		}

		if have == len(l.buf) && have < l.maxLineBytes+1 {
			l.buf = append(l.buf, make([]byte, min(have, l.maxLineBytes+1-have))...) // grow, up to the line limit
		} else if have == len(l.buf) {
			rest, err := l.readLongLine(ctx)
			have = rest
			if err != nil {
				return l.finish(have, err)
			}
			continue
		}

		n, err := l.r.Read(l.buf[have:])
		l.onRead(n)
		fresh := l.buf[have : have+n]
		have += n

		if bytes.IndexByte(fresh, '\n') >= 0 {
			have = l.submitLines(have)
		}
		if err != nil {
			return l.finish(have, err)
		}
	}
}

// submitLines submits all but the last line of buf[:have], moves the rest to the front, and returns its length.
func (l *lineReader) submitLines(have int) int {
	end := bytes.LastIndexByte(l.buf[:have], '\n') + 1
	if end == have {
		end = bytes.LastIndexByte(l.buf[:have-1], '\n') + 1
	}
	if end == 0 {
		return have
	}

	rest := l.buf[end:have]
	l.submit(l.buf[:end], 0, false)
	if len(l.buf) < len(rest) {
		l.buf = make([]byte, 2*len(rest))
	}
	return copy(l.buf, rest)
}

// readLongLine handles a line that fills the buffer. It keeps the start of the line and counts the bytes beyond the
// limit.
func (l *lineReader) readLongLine(ctx context.Context) (have int, err error) {
	switch i := bytes.IndexByte(l.buf, '\n'); {
	case i == len(l.buf)-1: // the line ends exactly at the end of the buffer
		return l.submitFullBuffer(ctx)
	case i >= 0: // the limit is below blockSize
		return l.submitLines(len(l.buf)), nil
	}

	if l.buf[0] == 0 || hasHole(l.buf) { // the line follows the NULs
		l.droppedNULs = true
		return keepAfterHoles(l.buf), nil
	}

	cut := len(l.buf) - l.maxLineBytes
	spare := make([]byte, 32<<10)
	for {
		if err := ctx.Err(); err != nil {
			return 0, err
		}

		n, err := l.r.Read(spare)
		l.onRead(n)
		i := bytes.IndexByte(spare[:n], '\n')
		if i < 0 {
			cut += n
		} else {
			cut += i
		}

		if i >= 0 || err != nil {
			l.submit(l.buf[:l.maxLineBytes], cut, i < 0)
			if i < 0 {
				return 0, err
			}
			return copy(l.buf, spare[i+1:n]), err
		}
	}
}

// submitFullBuffer submits a line that exactly fills the buffer, after reading ahead to see whether it is the last.
func (l *lineReader) submitFullBuffer(ctx context.Context) (have int, err error) {
	spare := make([]byte, 32<<10)
	n := 0
	for n == 0 && err == nil {
		if err = ctx.Err(); err == nil {
			n, err = l.r.Read(spare)
			l.onRead(n)
		}
	}

	l.submit(l.buf, 0, n == 0)
	return copy(l.buf, spare[:n]), err
}

// finish submits what remains in the buffer and returns err, unless it is io.EOF.
func (l *lineReader) finish(have int, err error) error {
	if have > 0 {
		l.submit(l.buf[:have], 0, true)
	}
	if errors.Is(err, io.EOF) {
		return nil
	}
	return err
}

// submit makes text, a part of l.buf, the current block and hands it over to be filtered and parsed. cut is the number
// of bytes truncated from its line, and final marks the last block of the source. submit may replace l.buf.
func (l *lineReader) submit(text []byte, cut int, final bool) {
	l.current.buf = l.buf
	l.resetBlock(text, cut, final)
	l.onBlock()
}

// filterAndDeliver filters and delivers text synchronously. text need not be part of l.buf.
func (l *lineReader) filterAndDeliver(text []byte, cut int, final bool) {
	l.resetBlock(text, cut, final)
	l.current.filterAndIndex(l, &l.classifier)
	l.deliverBlock(&l.current)
}

// resetBlock makes text the content of the current block.
func (l *lineReader) resetBlock(text []byte, cut int, final bool) {
	b := &l.current
	b.text = text
	b.cutBytes = cut
	b.droppedNULs = l.droppedNULs
	b.final = final
	l.droppedNULs = false

	b.scanned = false
	b.splitOffset = 0
	b.marks = b.marks[:0]
	b.lines = b.lines[:0]
}

// filterAndIndex runs the filter over a block and indexes its first lines.
func (b *block) filterAndIndex(l *lineReader, stamps *classifier) {
	if l.filter != nil {
		b.marks = l.filter(b.text, b.marks)
		sortMarks(b.marks)
	}
	b.indexNextLines(l, stamps, b.marks)
	b.scanned = true
}

// indexNextLines indexes the next lines of a block and decides from the remaining marks which are wanted. Consecutive
// skippable lines within one second, which are most lines of most logs, share one span.
func (b *block) indexNextLines(l *lineReader, stamps *classifier, marks []event.Mark) {
	var run *lineSpan
	pos := b.splitOffset
	for pos < len(b.text) && len(b.lines) < maxSpansPerBatch {
		end, next := len(b.text), len(b.text)
		if i := bytes.IndexByte(b.text[pos:], '\n'); i >= 0 && b.cutBytes == 0 {
			end, next = pos+i, pos+i+1
		}
		raw := b.text[pos:end]

		wanted := l.filter == nil
		wantedAsRecord := wanted
		for len(marks) > 0 && marks[0].At < next {
			if mark := &marks[0]; !mark.Weak {
				wanted = true
				wantedAsRecord = wantedAsRecord || mark.PassesExtraChecks(raw, mark.At-pos)
			}
			marks = marks[1:]
		}

		at, isLogrusJSON := stamps.logrusJSONTime(raw[:min(len(raw), l.maxLineBytes)])
		if !wanted && l.includeWarnings && !(l.filterMarksWarnings && isLogrusJSON) {
			wanted = mayBeWarning(raw)
			wantedAsRecord = wanted
		}

		skippable := isLogrusJSON && !wanted && next < len(b.text) && len(raw) <= l.maxLineBytes
		if skippable && run != nil && run.skippable && at.sec == run.at.sec && at.nsec >= run.at.nsec {
			run.end = end
			run.next = next
			run.at = at
			run.extraLines++
		} else {
			b.lines = append(b.lines, lineSpan{})
			run = &b.lines[len(b.lines)-1]
			run.end = end
			run.next = next
			run.first = at
			run.at = at
			run.wanted = wanted
			run.wantedAsRecord = wantedAsRecord
			run.logrusJSON = isLogrusJSON
			run.skippable = skippable
		}
		pos = next
	}

	b.splitOffset = pos
}

// sortMarks sorts marks by offset. They are usually almost sorted, so it tries insertion sort first.
func sortMarks(marks []event.Mark) {
	moves := 0
	for i := 1; i < len(marks); i++ {
		if marks[i-1].At <= marks[i].At {
			continue
		}

		m := marks[i]
		j := i
		for ; j > 0 && marks[j-1].At > m.At; j-- {
			marks[j] = marks[j-1]
		}
		marks[j] = m

		moves += i - j
		if moves > 8*len(marks) {
			slices.SortStableFunc(marks, func(x, y event.Mark) int { return cmp.Compare(x.At, y.At) })
			return
		}
	}
}

// deliverBlock passes all lines of a block to the assembler.
func (l *lineReader) deliverBlock(b *block) {
	marks, pos := l.deliverSpans(b, b.marks, 0)
	for b.splitOffset < len(b.text) {
		b.lines = b.lines[:0]
		b.indexNextLines(l, &l.consumerClassifier, marks)
		marks, pos = l.deliverSpans(b, marks, pos)
	}
}

// deliverSpans passes the indexed lines, starting at offset pos, to the assembler. It returns the remaining marks and
// the offset after those lines.
func (l *lineReader) deliverSpans(b *block, marks []event.Mark, pos int) ([]event.Mark, int) {
	for i := range b.lines {
		span := &b.lines[i]
		skippable := span.skippable && !l.isAloneAfterPause(span) &&
			!l.assembler.hasNovel(span.at, b.text[pos:span.end])
		if skippable && l.assembler.skipRecords(span.first, span.at, span.extraLines+1, b.text[pos:span.end]) {
			pos = span.next
			continue
		}

		for ; span.extraLines > 0; span.extraLines-- {
			end := pos + bytes.IndexByte(b.text[pos:], '\n')
			one := lineSpan{end: end, next: end + 1, logrusJSON: true}
			one.at, _ = l.consumerClassifier.logrusJSONTime(b.text[pos:end])
			if skippable && l.assembler.skipRecords(one.at, span.at, span.extraLines+1, b.text[pos:span.end]) {
				break
			}
			if !skippable || !l.assembler.skipRecords(one.at, one.at, 1, b.text[pos:end]) {
				marks = l.deliverLine(b, &one, pos, marks)
			}
			pos = one.next
		}
		if span.extraLines > 0 {
			pos = span.next
			continue
		}

		marks = l.deliverLine(b, span, pos, marks)
		pos = span.next
	}
	return marks, pos
}

// isAloneAfterPause reports whether span is a single line that follows a pause. Such a line is never skipped, so asking
// whether it is novel would compute its kind twice.
func (l *lineReader) isAloneAfterPause(span *lineSpan) bool {
	return span.extraLines == 0 && !span.at.isSameOrNextSecondAfter(l.assembler.root.clock.last)
}

// deliverLine passes one line to the assembler and returns the marks that follow it.
func (l *lineReader) deliverLine(b *block, span *lineSpan, pos int, marks []event.Mark) []event.Mark {
	b.lineMarks = b.lineMarks[:0]
	for len(marks) > 0 && marks[0].At < span.next {
		if id := marks[0].ID; id != event.WarningLevelMarkID && marks[0].At >= pos {
			b.lineMarks = append(b.lineMarks, id)
		}
		marks = marks[1:]
	}

	raw := b.text[pos:span.end]
	cut := b.cutBytes
	if len(raw) > l.maxLineBytes || b.droppedNULs && pos == 0 {
		// Shorter lines are left to the assembler, since NULs can be data in a journal export.
		raw = intactText(raw)
	}
	if len(raw) > l.maxLineBytes {
		cut = len(raw) - l.maxLineBytes
		raw = raw[:l.maxLineBytes]
	}

	l.assembler.addLine(raw, cut, b.lineMarks, span, b.final && span.next == len(b.text))
	return marks
}
