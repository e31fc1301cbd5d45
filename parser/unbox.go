package parser

import (
	"bufio"
	"bytes"
	"io"
	"unicode/utf8"
)

// A box is the frame in which a terminal UI, such as k9s, shows a log. It wraps a line wherever a row is full:
//
//	│ {"error":"tls: failed to verify certificate: x509: cer │
//	│ tificate signed by unknown authority","level":"error"} │
type box struct {
	leftPad, rightPad int
	recordStart       []byte // a typical first row of a record
	cutsWords         bool   // rows are filled to the edge, and not wrapped between words

	classifier classifier
}

const (
	boxSides      = "│┃║"
	boxCorners    = "┌└╭╰┏┗╔╚"
	maxBoxPadding = 2
)

// cutBorders returns what is between the two borders of a row. A row of a table has more.
func cutBorders(line []byte) (inner []byte, ok bool) {
	line = bytes.TrimSpace(line)
	left, n := utf8.DecodeRune(line)
	right, m := utf8.DecodeLastRune(line[n:])
	if left != right || !bytes.ContainsRune([]byte(boxSides), left) {
		return nil, false
	}

	inner = line[n : len(line)-m]
	if bytes.ContainsRune(inner, left) {
		return nil, false
	}
	return inner, true
}

// detectBox returns the box around the records of an input that starts with head, or nil.
func detectBox(head []byte) *box {
	if !bytes.Contains(head, []byte(boxSides)[:1]) { // all borders start with that byte
		return nil
	}

	b := &box{leftPad: maxBoxPadding, rightPad: maxBoxPadding}
	var rows [][]byte
	for line := range bytes.Lines(head) {
		if row, ok := cutBorders(line); ok && len(bytes.TrimSpace(row)) > 0 {
			rows = append(rows, row)
			b.leftPad = min(b.leftPad, indentOf(row))
			b.rightPad = min(b.rightPad, b.leftPad, len(row)-len(bytes.TrimRight(row, " ")))
		}
	}

	if len(rows) == 0 {
		return nil
	}

	var starts [][]byte
	for i, row := range rows {
		if _, room := b.measure(rows[max(0, i-1)]); i == 0 || room > maxLostSpaces {
			text, _ := b.measure(row)
			starts = append(starts, text)
		}
	}
	b.recordStart = bytes.Clone(typicalLine(starts))

	var breaks, ragged int
	for i := 1; i < len(rows); i++ {
		if text, _ := b.measure(rows[i]); !b.startsRecord(text) && b.continues(rows[i-1], text) {
			breaks++
			if _, room := b.measure(rows[i-1]); room > 1 { // one space may have ended a full row
				ragged++
			}
		}
	}
	b.cutsWords = 3*ragged <= breaks

	if records, _ := io.ReadAll(b.newReader(bytes.NewReader(head))); !hasTimedRecord(records) {
		return nil
	}
	return b
}

// measure returns the text of a row without its padding, and the number of columns that are left after it.
func (b *box) measure(row []byte) (text []byte, room int) {
	row = row[min(b.leftPad, indentOf(row)):]
	text = bytes.TrimRight(row, " ")
	return text, max(0, len(row)-len(text)-b.rightPad)
}

// startsRecord reports whether the text of a row starts a record or a crash dump.
func (b *box) startsRecord(text []byte) bool {
	if haveSimilarRecordStart(text, b.recordStart) || bytes.HasPrefix(text, []byte(`{"`)) {
		return true
	}
	s := b.classifier.classify(text)
	return s.kind == kindDump || s.kind == kindText && s.unambiguous
}

// continues reports whether text may be the rest of a row, because its first word did not fit there.
func (b *box) continues(row, text []byte) bool {
	_, room := b.measure(row)
	if len(text) == 0 {
		return false
	}
	return room <= maxLostSpaces || !b.cutsWords && countColumns(firstWord(text)) >= room
}

// separator returns what the break after a row has replaced.
func (b *box) separator(row []byte) string {
	text, room := b.measure(row)
	switch {
	case b.cutsWords:
		return "   "[:room]
	case room == 0 && !hasInnerSpace(text): // a word that is longer than a row
		return ""
	}
	return " "
}

// newReader returns a reader that removes the box from the lines of r, and rejoins its rows.
func (b *box) newReader(r io.Reader) io.Reader {
	reshaper := &reshapeReader{}
	lines := bufio.NewReaderSize(r, 64<<10)
	var record, previous []byte // previous is nil unless the last line was a row
	var number, from int        // the numbers of the current line and of the record's first line

	reshaper.next = func() error {
		line, err := lines.ReadBytes('\n')
		if len(line) > 0 {
			text := bytes.TrimRight(line, "\r\n")
			row, isRow := cutBorders(text)
			if isRow {
				text, _ = b.measure(row)
			} else if isBoxEdge(text) {
				text = nil
			}

			if isRow && previous != nil && b.continues(previous, text) && !b.startsRecord(text) &&
				len(record) < maxJSONValueBytes {
				record = append(append(record, b.separator(previous)...), text...)
			} else {
				if number > 0 {
					reshaper.writeRecord(from, record)
				}
				record = append(record[:0], text...)
				from = number
			}
			previous = row
			number++
		}

		if err != nil && number > 0 {
			reshaper.writeRecord(from, record)
		}
		return err
	}
	return reshaper
}

// isBoxEdge reports whether line is the top or the bottom of a box, and not that of a table.
func isBoxEdge(line []byte) bool {
	corner, _ := utf8.DecodeRune(bytes.TrimSpace(line))
	return bytes.ContainsRune([]byte(boxCorners), corner) && !bytes.ContainsAny(line, "┬┴")
}
