package parser

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"

	"github.com/tidwall/gjson"
)

// maxJSONValueBytes is the size limit for a JSON value or rejoined line that spans several lines.
const maxJSONValueBytes = 64 << 20

// isJSONList reports whether the input is JSON with other than one record per line: an array, a multi-line object,
// several objects on one line, or an object that contains a list of records.
func isJSONList(head []byte) bool {
	endsLineWithBrace := bytes.Contains(head, []byte("{\n")) || bytes.Contains(head, []byte("{\r\n"))
	if endsLineWithBrace && trailingObjectStart().Match(head) {
		return true
	}

	if hasValueWithList(head) {
		return true
	}

	text := bytes.TrimLeft(head, " \t\r\n")
	if len(text) < 2 || text[0] != '{' && text[0] != '[' {
		return false
	}

	inner := bytes.TrimLeft(text[1:], " \t\r")
	line, _, ended := bytes.Cut(text, []byte("\n"))
	switch {
	case text[0] == '[':
		return topLevelList().Match(text)
	case bytes.HasPrefix(inner, []byte("\n")), adjacentObjects().Match(line):
		return true
	case ended || len(head) < headBytes:
		if !bytes.Contains(line, []byte("[")) {
			return false // the object contains no array
		}

		var u unwrapper
		defer u.release()
		var w unwrappedLine
		return !u.unwrapDocument(bytes.TrimRight(line, "\r"), &w) && u.sawRecordList
	}
	return nestedList().Match(line)
}

// isUnsplitList reports whether a line from which a wrapper of kind k took one record is a list of records. Such a list
// is truncated, or starts too late for isJSONList.
func isUnsplitList(line []byte, k wrapperKind) bool {
	ignoresRest := k == wrapPrefix || k == wrapQuoted
	isEntry := bytes.HasPrefix(line, []byte(entryStart)) || bytes.HasPrefix(line, []byte(lokiEntryStart))
	return ignoresRest && line[0] == '{' && !isEntry && nestedList().Match(line)
}

// addUnsplitList counts a line whose first record must not pass for all of them, and tells the user how to convert it.
func (a *recordAssembler) addUnsplitList(p []byte, shape *lineShape, info *lineInfo) {
	if a.ignoresBare(p, shape, info) {
		return
	}

	a.source.Unparsed++
	if !slices.Contains(a.source.Lost, UnsplitList) {
		a.recordLoss(time.Time{}, time.Time{}, UnsplitList)
	}
}

// UnsplitList is the loss of the records in a list that was taken for one line.
const UnsplitList = "a list of records was not read; save it to a file of its own, or split JSON with jq -rc"

// addEachLine adds the lines of a decoded string with several records, which starts too late for isJSONList. They share
// one physical line, which is counted as the first of them.
func (a *recordAssembler) addEachLine(w *unwrappedLine, k wrapperKind, info *lineInfo) {
	var counted diagnosis.Source
	for i, text := range strings.Split(strings.TrimSpace(string(w.payload)), "\n") {
		part, partInfo := *w, *info
		part.payload = []byte(strings.TrimSuffix(text, "\r"))
		var shape lineShape
		a.unwrapper.unwrapNested(&part, k, &shape)
		if i > 0 && shape.kind != kindJSON && shape.kind != kindText {
			partInfo.lines = 0 // it does not lengthen the record that it continues
		}
		a.addOwnUnwrapped(&part, k, &shape, &partInfo)

		s := &a.source
		if i == 0 {
			counted = *s
		}
		s.Events, s.Continuation = counted.Events, counted.Continuation
		s.Blank, s.Unparsed = counted.Blank, counted.Unparsed
	}
}

// These patterns allow whitespace wherever JSON does. The elements of a list are objects, quoted objects or, in Loki's
// responses, arrays.
var (
	topLevelList    = textutil.LazyRegexp(`^\[\s*(?:\{\s*["\r\n]|"\{ *\\")`)
	nestedList      = textutil.LazyRegexp(`"\s*:\s*\[\s*(?:[{\[]\s*)+"|"\s*:\s*\[\s*"\{ *\\"`)
	adjacentObjects = textutil.LazyRegexp(`"\s*\}\s*\{\s*"`)
)

// trailingObjectStart matches a multi-line object that starts at the end of a message, as when a CLI prints a server's
// response:
//
//	error: … Status code: 401 Unauthorized, Server returned: {
//	    "error": {
//
// It also matches a tunneler's reply to a failed command, which follows the command line.
var trailingObjectStart = textutil.LazyRegexp(
	`(?m): \{\r?\n[ \t]+"[^"\n]+": \{\r?$|^\{\r?\n[ \t]*"Success": ?false`)

// jsonListReader converts a sequence of JSON values in any layout to one record per line. Text that is not JSON, such
// as a crash dump between records, passes through unchanged.
type jsonListReader struct {
	reshapeReader
	name       string
	r          *bufio.Reader
	line       int // newlines read so far
	openArrays int // number of open top-level arrays
	text       []byte
	probe      unwrapper

	loki                  []lokiEntry
	lokiBytes             int
	lokiStreams, lokiLogs map[string]int // lokiEntry.log, by the labels of a stream and by those of its log
}

func newJSONListReader(name string, r io.Reader) *jsonListReader {
	l := &jsonListReader{name: name, r: bufio.NewReaderSize(r, 64<<10)}
	l.lokiStreams = map[string]int{}
	l.lokiLogs = map[string]int{}
	l.next = func() error {
		err := l.writeNextValue()
		if err != nil || l.lokiBytes > maxJSONValueBytes {
			l.writeLokiEntries()
		}
		return err
	}
	return l
}

// writeNextValue outputs the records in the next JSON value, or the next line of text.
func (l *jsonListReader) writeNextValue() error {
	for {
		c, err := l.r.ReadByte()
		if err != nil {
			return err
		}
		switch c {
		case '\n':
			l.line++
			continue
		case ' ', '\t', '\r', ',', 0xef, 0xbb, 0xbf:
			continue
		case ']':
			if l.openArrays > 0 {
				l.openArrays--
				continue
			}
		case '[':
			_ = l.r.UnreadByte() // UnreadByte would fail after opensArray has called Peek
			if !l.opensArray() {
				return l.copyTextLine(l.line)
			}
			if l.openArrays > 0 && l.opensRow() {
				return l.writeValue()
			}
			_, _ = l.r.Discard(1)
			l.openArrays++
			continue
		}

		if err := l.r.UnreadByte(); err != nil {
			return err
		}
		isString := c == '"' && (l.openArrays > 0 || l.line == 0)
		if c != '{' && !isString {
			return l.copyTextLine(l.line)
		}
		return l.writeValue()
	}
}

// writeValue outputs the records in the value that starts at the next byte.
func (l *jsonListReader) writeValue() error {
	from := l.line
	if err := l.readValue(""); err != nil && !errors.Is(err, io.EOF) || len(l.text) == 0 {
		return err
	}
	l.writeRecords(from)
	return nil
}

// opensRow reports whether the next byte, a bracket, starts an array of strings, such as a time and a line.
func (l *jsonListReader) opensRow() bool {
	next, _ := l.r.Peek(64)
	return bytes.HasPrefix(bytes.TrimLeft(next[1:], " \t\r\n"), []byte(`"`))
}

// opensArray reports whether the next byte, a bracket, starts an array of records rather than a pfxlog timestamp.
func (l *jsonListReader) opensArray() bool {
	next, _ := l.r.Peek(64)
	next = bytes.TrimLeft(next[1:], " \t\r\n")
	return len(next) == 0 || next[0] == '{' || next[0] == '"' || next[0] == '[' || next[0] == ']'
}

// copyTextLine outputs a line that is not JSON. An object that starts at the end of the line is output separately.
func (l *jsonListReader) copyTextLine(from int) error {
	line, err := l.r.ReadBytes('\n')
	l.line += bytes.Count(line, []byte("\n"))
	line = bytes.TrimRight(line, "\r\n")

	message, opens := bytes.CutSuffix(line, []byte(": {"))
	if !opens || err != nil {
		l.writeRecord(from, line)
		return err
	}

	l.writeRecord(from, message)
	if err := l.readValue("{"); err != nil && !errors.Is(err, io.EOF) {
		return err
	}
	l.writeRecords(from)
	return nil
}

// readValue reads the rest of an object or string into l.text. begun is the part that was already consumed.
func (l *jsonListReader) readValue(begun string) error {
	l.text = append(l.text[:0], begun...)
	depth := len(begun)
	quoted := false
	for {
		c, err := l.r.ReadByte()
		if err != nil {
			return err
		}
		l.text = append(l.text, c)

		switch {
		case c == '\n':
			l.line++
		case quoted && c == '\\':
			if c, err = l.r.ReadByte(); err != nil {
				return err
			}
			l.text = append(l.text, c)
		case c == '"':
			quoted = !quoted
		case quoted:
		case c == '{' || c == '[':
			depth++
		case c == '}' || c == ']':
			depth--
		}

		if depth == 0 && !quoted {
			return nil
		}
		if len(l.text) > maxJSONValueBytes {
			return fmt.Errorf("%s: JSON value larger than %d MiB; convert it to one record per line with jq -c '.[]' "+
				"(console export: '.events[]', search response: '.hits.hits[]')", l.name, maxJSONValueBytes>>20)
		}
	}
}

// writeRecords outputs the records in l.text, which starts at the given line.
func (l *jsonListReader) writeRecords(line int) {
	var flat bytes.Buffer
	if json.Compact(&flat, l.text) != nil { // truncated or not JSON; output the lines unchanged
		for part := range bytes.SplitSeq(bytes.TrimRight(l.text, "\n"), []byte("\n")) {
			l.writeRecord(line, part)
			line++
		}
		return
	}
	l.writeFlattened(line, gjson.ParseBytes(flat.Bytes()), "", 0)
}
