package parser

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/tidwall/gjson"
)

// maxJSONValueBytes is the size limit for a JSON value or rejoined line that spans several lines.
const mostJSON = 64 << 20

// isJSONList reports whether the input is JSON with other than one record per line: an array, a multi-line object,
// several objects on one line, or an object that contains a list of records.
func isJSONList(head []byte) bool {
	if opensBelow().Match(head) {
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
		inner = bytes.TrimLeft(inner, "\n \t\r")
		return bytes.HasPrefix(inner, []byte(`{"`)) || bytes.HasPrefix(inner, []byte("{\n")) || bytes.HasPrefix(inner, []byte("{\r")) || bytes.HasPrefix(inner, []byte(`"{\"`))
	case bytes.HasPrefix(inner, []byte("\n")), bytes.Contains(line, []byte(`"}{"`)), bytes.Contains(line, []byte(`"} {"`)):
		return true
	case ended || len(head) < headBytes:
		if !bytes.Contains(line, []byte(`":[`)) && !bytes.Contains(line, []byte(`": [`)) {
			return false // the object contains no array
		}
		var u unwrapper
		defer u.done()
		var w wrapped
		return !u.document(bytes.TrimRight(line, "\r"), &w) && u.several
	}
	return bytes.Contains(line, []byte(`:[{"`)) || bytes.Contains(line, []byte(`:[["`))
}

// trailingObjectStart matches a multi-line object that starts at the end of a message, as when a CLI prints a server's
// response:
//
//	error: … Status code: 401 Unauthorized, Server returned: {
//	    "error": {
var opensBelow = lazy(`(?m): \{\r?\n[ \t]+"[^"\n]+": \{\r?$`)

// jsonListReader converts a sequence of JSON values in any layout to one record per line. Text that is not JSON, such
// as a crash dump between records, passes through unchanged.
type jsonList struct {
	reshaped
	name string
	r    *bufio.Reader
	line int // newlines read so far
	open int // number of open top-level arrays
	text []byte
}

func newJSONList(name string, r io.Reader) *jsonList {
	l := &jsonList{name: name, r: bufio.NewReaderSize(r, 64<<10)}
	l.next = l.value
	return l
}

// nextValue outputs the records in the next JSON value, or the next line of text.
func (l *jsonList) value() error {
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
			if l.open > 0 {
				l.open--
				continue
			}
		case '[':
			if l.opens() {
				l.open++
				continue
			}
		}
		from := l.line
		if err := l.r.UnreadByte(); err != nil {
			return err
		}
		if c != '{' && (c != '"' || l.open == 0) {
			return l.plain(from)
		}
		if err := l.take(""); err != nil && !errors.Is(err, io.EOF) || len(l.text) == 0 {
			return err
		}
		l.records(from)
		return nil
	}
}

// opensArray reports whether the bracket just read starts an array of records rather than a pfxlog timestamp.
func (l *jsonList) opens() bool {
	next, _ := l.r.Peek(64)
	next = bytes.TrimLeft(next, " \t\r\n")
	return len(next) == 0 || next[0] == '{' || next[0] == '"' || next[0] == '[' || next[0] == ']'
}

// copyTextLine outputs a line that is not JSON. An object that starts at the end of the line is output separately.
func (l *jsonList) plain(from int) error {
	line, err := l.r.ReadBytes('\n')
	l.line += bytes.Count(line, []byte("\n"))
	line = bytes.TrimRight(line, "\r\n")
	says, opens := bytes.CutSuffix(line, []byte(": {"))
	if !opens || err != nil {
		l.put(from, line)
		return err
	}
	l.put(from, says)
	if err := l.take("{"); err != nil && !errors.Is(err, io.EOF) {
		return err
	}
	l.records(from)
	return nil
}

// readValue reads the rest of an object or string into l.text. begun is the part that was already consumed.
func (l *jsonList) take(begun string) error {
	l.text = append(l.text[:0], begun...)
	depth, quoted := len(begun), false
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
		if len(l.text) > mostJSON {
			return fmt.Errorf("%s: JSON value larger than %d MiB; convert it to one record per line with jq -c '.[]' (console export: '.events[]', search response: '.hits.hits[]')", l.name, mostJSON>>20)
		}
	}
}

// writeRecords outputs the records in l.text, which starts at the given line.
func (l *jsonList) records(line int) {
	var flat bytes.Buffer
	if json.Compact(&flat, l.text) != nil { // truncated or not JSON; output the lines unchanged
		for part := range bytes.SplitSeq(bytes.TrimRight(l.text, "\n"), []byte("\n")) {
			l.put(line, part)
			line++
		}
		return
	}
	l.spread(line, gjson.ParseBytes(flat.Bytes()), "", 0)
}

// writeFlattened outputs v, or each element of the list of records that v contains. Elements are output together with
// the fields around the list, which may name the node.
func (l *jsonList) spread(line int, v gjson.Result, around string, depth int) {
	list, rest := gjson.Result{}, ""
	if depth < documentDepth && v.IsObject() && !holdsRecord(v.Raw, true) {
		list, rest = listOfRecords(v, 0)
	}
	if !list.Exists() {
		record := v.Raw
		if around != "" {
			record = `{"record":` + v.Raw + `,"around":[` + around + `]}`
		} else if v.Type == gjson.String {
			record = v.Str
		}
		l.put(line, []byte(record))
		return
	}
	rest = strings.Trim(rest+","+around, ",")
	list.ForEach(func(_, element gjson.Result) bool {
		l.spread(line, element, rest, depth+1)
		return true
	})
}

// findRecordList returns the array in v whose elements hold records, and the other fields of v.
func listOfRecords(v gjson.Result, depth int) (list gjson.Result, rest string) {
	var others []byte
	v.ForEach(func(k, field gjson.Result) bool {
		if !list.Exists() && field.IsArray() && holdsRecord(field.Raw, false) {
			list = field
			return true
		}
		if !list.Exists() && field.IsObject() && depth < documentDepth {
			if inner, around := listOfRecords(field, depth+1); inner.Exists() {
				list = inner
				if around != "" {
					others = append(append(others, around...), ',')
				}
				return true
			}
		}
		if len(field.Raw) < headBytes {
			others = append(append(append(append(append(others, '{'), k.Raw...), ':'), field.Raw...), '}', ',')
		}
		return true
	})
	return list, string(bytes.TrimSuffix(others, []byte(",")))
}

// holdsRecord reports whether raw is a record, if itself is set, or else whether it is an array that contains records.
func holdsRecord(raw string, itself bool) bool {
	var u unwrapper
	defer u.done()
	if itself {
		keys, ok := u.reader(0).keys(raw)
		return ok && isRecord(keys, raw)
	}
	d := document{u: &u, textRank: 1, nameRank: 1}
	d.list("", raw, 0)
	return d.record != "" || d.several
}
