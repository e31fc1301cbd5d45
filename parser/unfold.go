package parser

import (
	"bufio"
	"bytes"
	"io"
	"unicode/utf8"

	"zlog/parser/format"
)

// unfoldReader rejoins lines that were wrapped at the window's edge when they were copied from a terminal:
//
//	{"file":"github.com/openziti/ziti/controller/raft/raft.go:818","level":"info","msg":"raft clu
//	ster bootstrap complete","time":"2026-11-22T19:32:10.401Z"}
type unfoldReader struct {
	reshapeReader
	r           *bufio.Reader
	width       int    // terminal width in columns
	recordStart []byte // how a record's first line typically starts
	line        int    // lines read
	held        []byte // the line being rejoined
	from        int
	atEdge      bool // the last fragment reached the window's edge
}

// Thresholds for detecting terminal wrapping. A log line may be as long as a terminal is wide, but rarely do several
// have exactly the same length.
const (
	minTerminalWidth = 60
	maxTerminalWidth = 400
	minMidWordBreaks = 2 // distinct lines that must end in the middle of a word
)

// detectTerminalWidth returns the width of the terminal that the input was copied from, and a typical first line of a
// record. The width is 0 if lines are not wrapped. A journal export never is: each of its lines is a separate field.
func detectTerminalWidth(head []byte) (width int, first []byte) {
	lines := bytes.Split(head, []byte("\n"))
	if len(lines) < 2*minMidWordBreaks || len(lines[0]) > 0 && startsExportEntry(lines[0]) {
		return 0, nil
	}

	lines = lines[:len(lines)-1] // the last line may be truncated
	for _, l := range lines {
		width = max(width, countColumns(l))
	}
	if width < minTerminalWidth || width > maxTerminalWidth || !isWrappedAt(lines, width, lines[0]) {
		return 0, nil
	}

	// The first line may be a notice, such as "Attaching to ctrl1".
	first = typicalLine(lines)
	if !isWrappedAt(lines, width, first) {
		return 0, nil
	}

	return width, first
}

// isWrappedAt reports whether lines were wrapped at width: nearly all lines of that length continue on the next, many
// in the middle of a word.
func isWrappedAt(lines [][]byte, width int, first []byte) bool {
	var full, continued int
	cut := map[string]bool{} // the distinct lines that end in the middle of a word
	for i, l := range lines[:len(lines)-1] {
		if countColumns(l) != width {
			continue
		}

		full++
		if next := lines[i+1]; !haveSimilarRecordStart(next, first) && !areRowsOfOneTable(l, next) {
			continued++
			l = bytes.TrimRight(l, "\r")
			if len(next) > 0 && isNameByte(next[0]) && isNameByte(l[len(l)-1]) {
				cut[string(l)] = true
			}
		}
	}

	return len(cut) >= minMidWordBreaks && 3*len(cut) >= full && 8*continued >= 7*full
}

// areRowsOfOneTable reports whether two lines have padded cells that start in the same columns. The rows of a table are
// often equally wide.
func areRowsOfOneTable(a, b []byte) bool {
	const minCommonColumns = 2
	x, y := bytes.Runes(a), bytes.Runes(b)
	startsCell := func(line []rune, i int) bool { return line[i-2] == ' ' && line[i-1] == ' ' && line[i] != ' ' }

	common := 0
	for i := 2; i < min(len(x), len(y)); i++ {
		if startsCell(x, i) && startsCell(y, i) {
			common++
		}
	}
	return common >= minCommonColumns
}

// typicalLine returns the line whose start resembles the most other lines.
func typicalLine(lines [][]byte) (first []byte) {
	best := 0
	lines = lines[:min(len(lines), 64)]
	for _, l := range lines {
		alike := 0
		for _, other := range lines {
			if haveSimilarRecordStart(other, l) {
				alike++
			}
		}
		if alike > best {
			best = alike
			first = l
		}
	}
	return first
}

// countColumns returns the number of characters in a line.
func countColumns(line []byte) int { return utf8.RuneCount(bytes.TrimRight(line, "\r")) }

// haveSimilarRecordStart reports whether two lines start like records of the same log: with the same punctuation, and
// with digits and month or day names in the same positions.
func haveSimilarRecordStart(a, b []byte) bool {
	const prefixLen = 6
	if len(a) < prefixLen || len(b) < prefixLen {
		return false
	}
	if object := []byte(`{"`); bytes.HasPrefix(a, object) {
		return bytes.HasPrefix(b, object)
	}

	named := a[3] == ' ' && b[3] == ' '
	for i := range prefixLen {
		x, y := a[i], b[i]
		switch {
		case isDigit(x) || isDigit(y):
			if !isDigitOrSpace(x) || !isDigitOrSpace(y) { // [  7.123] and [71611.203]
				return false
			}
		case named && i < 3 && isLetter(x) && isLetter(y): // Nov and Dec
		case x != y:
			return false
		}
	}
	return true
}

func newUnfoldReader(r io.Reader, width int, first []byte) *unfoldReader {
	f := &unfoldReader{
		r:           bufio.NewReaderSize(r, 64<<10),
		width:       width,
		recordStart: bytes.Clone(first[:min(len(first), 16)]),
	}
	f.next = f.rejoinNextLine
	return f
}

// rejoinNextLine reads fragments until a new line starts, and then outputs the rejoined line.
func (r *unfoldReader) rejoinNextLine() error {
	for {
		line, err := r.r.ReadBytes('\n')
		if len(line) > 0 {
			ended := line[len(line)-1] == '\n'
			line = bytes.TrimRight(line, "\r\n")
			n := countColumns(line)

			if r.atEdge && !haveSimilarRecordStart(line, r.recordStart) && len(r.held) < maxJSONValueBytes {
				r.held = append(r.held, line...)
			} else {
				r.flush()
				r.held = append(r.held[:0], line...)
				r.from = r.line
			}

			r.atEdge = n == r.width
			if ended && n < r.width {
				r.restoreTrailingSpaces(line, r.width-n)
			}
			r.line++
		}

		if err != nil {
			r.flush()
			return err
		}
		if len(r.out) > 0 {
			return nil
		}
	}
}

// restoreTrailingSpaces pads the held text if line, which is missing that many columns, was folded after spaces that
// were not copied.
func (r *unfoldReader) restoreTrailingSpaces(line []byte, missing int) {
	inOpenObject := bytes.HasPrefix(r.held, []byte(`{"`)) && !bytes.HasSuffix(line, []byte("}"))
	if missing >= 3 && !inOpenObject {
		return // the line ended by itself
	}

	next, _ := r.r.Peek(len(r.recordStart))
	if haveSimilarRecordStart(next, r.recordStart) || bytes.HasPrefix(next, []byte("\n")) {
		return // nothing continues the line
	}

	r.atEdge = true
	r.held = append(r.held, bytes.Repeat([]byte(" "), missing)...)
}

// flush outputs the line being rejoined.
func (r *unfoldReader) flush() {
	if r.line > 0 {
		r.writeRecord(r.from, r.held)
	}
}

// boxBorder is the border that zrok's terminal UI draws to the left of its log.
var boxBorder = []byte("│")

// minWordWrapLength is the shortest line that is assumed to have been word-wrapped.
const minWordWrapLength = 70

// isWordWrapped reports whether p is the rest of the held record, wrapped between two words: p starts in the middle of
// a sentence, and the previous line was long.
func (st *stream) isWordWrapped(p, ident []byte, info *lineInfo) bool {
	isOpenRecord := st.held && !st.ended && st.kind != kindDump
	isNextLine := st.line+st.lines == info.line
	if !isOpenRecord || !isNextLine {
		return false
	}
	if len(ident) > 0 || len(p) == 0 { // wrapping neither repeats a collector's prefix nor leaves an empty line
		return false
	}
	if info.boxed {
		return true
	}

	startsMidSentence := p[0] >= 'a' && p[0] <= 'z'
	return st.lastLineLen >= minWordWrapLength && startsMidSentence && !format.IsStackFrame(unsafeString(p))
}

// appendWordWrapped appends the rest of a word-wrapped line to the held record, separated by a space.
func (st *stream) appendWordWrapped(p []byte, info *lineInfo) {
	from := len(st.text)
	st.appendLine(p, info)
	if len(st.text) > from {
		st.text[from] = ' '
	}
}
