package parser

import (
	"bufio"
	"bytes"
	"io"
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/data/event"
)

// A wrapping describes how a mail program or an editor has broken the lines of a log, which it may also have quoted:
//
//	> [2026-08-24T02:00:01.000Z]   ERROR tunnel-cbs:ziti_hosting.c:275
//	> on_hosted_tcp_connector_connect() hosted_service[billing]
//	> client[kiosk]: connect to 10.77.31.204:8080 failed: connection refused
type wrapping struct {
	recordStart []byte // the first line of some record, without its quote
	quoted      bool
	width       int  // of the longest line that could have been broken earlier
	longest     int  // of all lines; a word that does not fit may have been cut there
	atColumn    bool // lines were cut at longest, whether or not a word ended
	keepsSpaces bool // a line that was broken at a space ends with it

	classifier classifier
}

// Limits for recognizing a wrapping.
const (
	minWrapWidth    = 40
	maxWrapWidth    = 140 // mail is 72 to 80 columns wide, and few records are shorter than this
	maxPrefaceLines = 40  // before the first record
	maxWrappedLines = 60  // of the first record
	minCutWord      = 12  // a shorter word at the edge is more likely to be whole
	maxPadding      = 10  // between two words, as before a level
	maxLostSpaces   = 3   // at the end of a line that was cut at a column
)

// detectWrapping returns the wrapping of an input that starts with head, or nil if its records are whole.
func detectWrapping(head []byte) *wrapping {
	var lines [][]byte
	for line := range bytes.Lines(head) {
		line = bytes.TrimRight(line, "\r\n")
		if len(line) > maxWrapWidth && hasInnerSpace(bytes.TrimLeft(line, "> ")) && hasTimedRecord(line) {
			return nil // wrapping would have broken this record
		}
		if len(line) > 0 && startsExportEntry(line) {
			return nil // the short lines are the fields of a journal export
		}
		lines = append(lines, line)
	}

	for i := range lines[:min(len(lines), maxPrefaceLines)] {
		w := &wrapping{quoted: bytes.HasPrefix(lines[i], []byte(">"))}
		w.recordStart = bytes.Clone(w.text(lines[i]))
		if w.startsTimedRecord(lines[i:]) {
			if w.measure(lines[i:]) {
				return w
			}
			return nil
		}
	}
	return nil
}

// startsTimedRecord reports whether the first of some lines is the start of a record, however they were broken.
func (w *wrapping) startsTimedRecord(lines [][]byte) bool {
	spaced, direct := slices.Clone(w.recordStart), slices.Clone(w.recordStart)
	for _, line := range lines[1:min(len(lines), maxWrappedLines)] {
		text := w.text(line)
		if len(text) == 0 || w.startsRecord(text) {
			break
		}
		spaced = append(append(bytes.TrimRight(spaced, " "), ' '), text...)
		direct = append(direct, text...)
	}
	return len(w.recordStart) > 0 && (hasTimedRecord(spaced) || hasTimedRecord(direct))
}

// measure completes w from the lines of some records, and reports whether they are wrapped: most records continue on
// another line, and nearly always because its first word did not fit.
func (w *wrapping) measure(lines [][]byte) bool {
	var breaks [][2][]byte
	records := 0
	inRecord := false
	for i, line := range lines {
		text := w.text(line)
		switch {
		case haveSimilarRecordStart(text, w.recordStart):
			records++
			inRecord = true
		case len(text) == 0 || w.startsRecord(text):
			inRecord = false
		case inRecord:
			breaks = append(breaks, [2][]byte{lines[i-1], line})
		}

		if inRecord {
			w.longest = max(w.longest, countColumns(line))
			if hasInnerSpace(text) {
				w.width = max(w.width, countColumns(line))
			}
		}
	}

	var forced, atEdge, spaces, betweenWords, sentences int // numbers of breaks
	shapes := map[string]bool{}                             // the last words of the lines that were broken
	for _, pair := range breaks {
		line, next := pair[0], pair[1]
		shapes[string(line[bytes.LastIndexByte(line, ' ')+1:])] = true
		forced += generic.Btoi(w.isFull(line, next, 1))
		atEdge += generic.Btoi(countColumns(line) > w.longest-maxLostSpaces)
		betweenWords += generic.Btoi(bytes.ContainsAny(line[len(line)-1:], ")]:,") && isNameByte(w.text(next)[0]))
		sentences += generic.Btoi(startsSentence(w.text(next)))
		spaces += generic.Btoi(bytes.HasSuffix(line, []byte(" ")))
	}

	// Repeats of a message that was broken once all end at one column. A window's width is usually a round number.
	isRound := (w.longest-len(lines[0])+len(w.recordStart))%4 == 0
	isCoincidence := betweenWords == len(breaks) || len(shapes) == 1 && !isRound
	w.atColumn = 8*atEdge >= 7*len(breaks) && !isCoincidence && w.longest <= maxWrapWidth
	w.keepsSpaces = spaces > 0

	// The longest line is full by definition, so its repeats prove little. The output of a command may follow them.
	if 2*sentences > len(breaks) || len(shapes) == 1 && len(breaks) < 3 {
		return false
	}
	return len(breaks) >= max(2, records/2) && 8*forced >= 7*len(breaks) &&
		w.width <= maxWrapWidth && w.longest >= minWrapWidth
}

func startsSentence(text []byte) bool {
	return len(text) > 1 && text[0] >= 'A' && text[0] <= 'Z' && text[1] >= 'a' && text[1] <= 'z'
}

func hasInnerSpace(text []byte) bool { return bytes.IndexByte(bytes.TrimSpace(text), ' ') >= 0 }

// text returns a line without its quote.
func (w *wrapping) text(line []byte) []byte {
	for w.quoted && len(line) > 0 && line[0] == '>' {
		line = bytes.TrimPrefix(line[1:], []byte(" "))
	}
	return line
}

// startsRecord reports whether a line is no continuation: it starts a record in any format, or belongs to a crash dump.
func (w *wrapping) startsRecord(text []byte) bool {
	if haveSimilarRecordStart(text, w.recordStart) || text[0] == '\t' {
		return true
	}
	s := w.classifier.classify(text)
	isText := s.kind == kindText && s.unambiguous && s.at.clock != event.ClockNone
	return s.kind == kindDump || s.kind == kindJSON || isText
}

// isFull reports whether the first word of next would not have fit on a line, after some spaces.
func (w *wrapping) isFull(line, next []byte, spaces int) bool {
	return countColumns(line)+spaces+countColumns(firstWord(w.text(next))) >= w.width
}

func firstWord(text []byte) []byte {
	word, _, _ := bytes.Cut(bytes.TrimLeft(text, " "), []byte(" "))
	return word
}

// separator returns what the break between two lines has replaced.
func (w *wrapping) separator(line, next []byte) string {
	text := w.text(line)
	columns := countColumns(line)
	if w.atColumn {
		return "   "[:max(0, min(maxLostSpaces, w.longest-columns))]
	}

	lastWord := text[bytes.LastIndexByte(text, ' ')+1:]
	room := w.longest - (len(line) - len(text))
	isCut := columns == w.longest && w.longest <= maxWrapWidth && len(lastWord) >= minCutWord &&
		countColumns(lastWord)+countColumns(firstWord(w.text(next))) > room
	isHyphenated := len(text) > 1 && text[len(text)-1] == '-' && isNameByte(text[len(text)-2])
	if w.keepsSpaces || isCut || isHyphenated {
		return ""
	}
	return " "
}

// newUnwrapReader returns a reader that rejoins the records of r, and removes their quotes.
func newUnwrapReader(r io.Reader, w *wrapping) io.Reader {
	reshaper := &reshapeReader{}
	lines := bufio.NewReaderSize(r, 64<<10)
	var record, previous []byte
	var number, from int // the numbers of the current line and of the record's first line
	inRecord := false

	reshaper.next = func() error {
		line, err := lines.ReadBytes('\n')
		if len(line) > 0 {
			line = bytes.TrimRight(line, "\r\n")
			text := w.text(line)
			if inRecord && len(text) > 0 && !w.startsRecord(text) && w.isFull(previous, line, maxPadding) &&
				len(record) < maxJSONValueBytes {
				record = append(append(record, w.separator(previous, line)...), text...)
			} else {
				if number > 0 {
					reshaper.writeRecord(from, record)
				}
				record = append(record[:0], text...)
				from = number
				inRecord = len(text) > 0 && text[0] != '\t' && w.startsRecord(text)
			}
			previous = line
			number++
		}

		if err != nil && number > 0 {
			reshaper.writeRecord(from, record)
		}
		return err
	}
	return reshaper
}
