package parser

import (
	"bytes"
	"io"
)

// reshapeReader is the base of the readers that convert other layouts to one record per line. It pads its output with
// blank lines so that a record keeps the number of the line on which it started. Records that shared a line get
// consecutive numbers.
type reshapeReader struct {
	next         func() error // appends the next output to out
	out          []byte
	offset       int // bytes of out already read
	linesWritten int // lines written so far
	err          error
}

// Read implements io.Reader.
func (r *reshapeReader) Read(p []byte) (int, error) {
	for r.offset == len(r.out) {
		if r.err != nil {
			return 0, r.err
		}
		r.out, r.offset = r.out[:0], 0
		r.err = r.next()
	}
	n := copy(p, r.out[r.offset:])
	r.offset += n
	return n, nil
}

// writeRecord outputs a record that started on the given line of the input, counted from 0.
func (r *reshapeReader) writeRecord(line int, record []byte) {
	for ; r.linesWritten < line; r.linesWritten++ {
		r.out = append(r.out, '\n')
	}
	r.out = append(append(r.out, record...), '\n')
	r.linesWritten++
}

// A layout is a way to save a log other than with one record per line.
type layout struct {
	restore func(io.Reader) io.Reader

	// splitsFields is set if a line does not show what its values are: a cell lacks the name of its column, a word
	// continues on the next line, or a file's name runs into the text. Redaction could not judge such a line, so
	// ReadRaw restores the records too.
	splitsFields bool
}

// toOneRecordPerLine detects the layout of r, which is UTF-8 and starts with begin, and returns a reader with one
// record per line. If raw is set, it changes only a layout that splits fields.
func toOneRecordPerLine(name string, r io.Reader, begin []byte, raw bool) io.Reader {
	found := detectLayout(name, withPlainLineEnds(begin))
	if raw && (found == nil || !found.splitsFields) {
		return r
	}

	if usesCarriageReturns(begin) {
		r = crToNewlineReader{r}
	}
	if found == nil {
		return r
	}
	return found.restore(r)
}

// withPlainLineEnds returns the start of an input without runs of NULs, and with a newline after each line.
func withPlainLineEnds(begin []byte) []byte {
	begin = withoutHoles(begin)
	if usesCarriageReturns(begin) {
		begin = bytes.ReplaceAll(begin, []byte("\r"), []byte("\n"))
	}
	return begin
}

// usesCarriageReturns reports whether an input has the line endings of classic Mac OS, as Excel for Mac writes them.
func usesCarriageReturns(begin []byte) bool {
	head := begin[:min(len(begin), headBytes)]
	line, _, hasNewline := bytes.Cut(head, []byte("\n"))
	if bytes.Count(line, []byte("\r")) <= 1 {
		return false
	}
	// A cell may have newlines of its own. In any other file, a line with carriage returns is a progress bar.
	return !hasNewline || detectCSV(bytes.ReplaceAll(begin, []byte("\r"), []byte("\n"))) != nil
}

// detectLayout returns the layout of an input that starts with begin, or nil if it has one record per line.
func detectLayout(name string, begin []byte) *layout {
	head := begin[:min(len(begin), headBytes)]
	if isJSONList(head) {
		return &layout{restore: func(r io.Reader) io.Reader { return newJSONListReader(name, r) }}
	}
	if hasJoinedRecords(begin) {
		return &layout{restore: newJoinedRecordReader}
	}
	if hasGrepContext(begin) {
		return &layout{restore: newGrepContextReader, splitsFields: true}
	}
	if table := detectCSV(begin); table != nil {
		return &layout{restore: table.newReader, splitsFields: table.fields != nil}
	}
	if read := detectLineDecoder(head); read != nil {
		joinsLines := isQuotedPrintable(head)
		return &layout{restore: func(r io.Reader) io.Reader { return newDecodingReader(r, read, joinsLines) }}
	}

	if b := detectBox(begin); b != nil {
		return &layout{restore: b.newReader, splitsFields: true}
	}

	w := detectWrapping(begin)
	if w == nil || w.atColumn && !w.quoted {
		if width, first := detectTerminalWidth(begin); width > 0 {
			unfold := func(r io.Reader) io.Reader { return newUnfoldReader(r, width, first) }
			return &layout{restore: unfold, splitsFields: true}
		}
	}
	if w != nil {
		return &layout{restore: func(r io.Reader) io.Reader { return newUnwrapReader(r, w) }, splitsFields: w.atColumn}
	}
	return nil
}

// hasPlainLayout reports whether an input that starts with begin is UTF-8 with one record per line, in chronological
// order.
func hasPlainLayout(begin []byte) bool {
	if isBinary(begin) || usesCarriageReturns(begin) {
		return false
	}
	return detectLayout("", withPlainLineEnds(ToUTF8(begin))) == nil && !isNewestFirst(begin)
}

// hasRecordInAnyLayout is hasRecord for an input that may be UTF-16, a CSV export or wrapped.
func hasRecordInAnyLayout(head []byte) bool {
	head = withPlainLineEnds(ToUTF8(head))
	return hasRecord(head) || detectCSV(head) != nil || detectWrapping(head) != nil
}

// crToNewlineReader converts carriage returns to newlines.
type crToNewlineReader struct{ io.Reader }

func (r crToNewlineReader) Read(p []byte) (int, error) {
	n, err := r.Reader.Read(p)
	for i, c := range p[:n] {
		if c == '\r' {
			p[i] = '\n'
		}
	}
	return n, err
}
