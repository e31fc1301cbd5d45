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

// toOneRecordPerLine detects the layout of r and returns a reader with one record per line. head and more are prefixes
// of the input; more is twice as long.
func toOneRecordPerLine(name string, r io.Reader, head, more []byte) io.Reader {
	head = bytes.TrimPrefix(head, []byte("\xef\xbb\xbf"))
	if bytes.IndexByte(head, '\n') < 0 && bytes.Count(head, []byte("\r")) > 1 { // classic Mac OS line endings
		return crToNewlineReader{r}
	}
	switch {
	case isJSONList(head):
		return newJSONListReader(name, r)
	case isCSV(head):
		return newCSVReader(r, head)
	}
	if read := detectLineDecoder(head); read != nil {
		return newDecodingReader(r, read, isQuotedPrintable(head))
	}
	w := detectWrapping(more)
	if w == nil || w.atColumn && !w.quoted {
		if width, first := detectTerminalWidth(more); width > 0 {
			return newUnfoldReader(r, width, first)
		}
	}
	if w != nil {
		return newUnwrapReader(r, w)
	}
	return r
}

// hasPlainLayout reports whether an input that starts with begin has one record per line, in chronological order.
func hasPlainLayout(begin []byte) bool {
	none := bytes.NewReader(nil)
	return toOneRecordPerLine("", none, begin[:min(len(begin), headBytes)], begin) == io.Reader(none) &&
		!isNewestFirst(begin)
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
