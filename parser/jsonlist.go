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

// mostJSON is how long one JSON value may be that is not a line of its own.
const mostJSON = 64 << 20

// isJSONList says whether an input begins as JSON that is not one record a line: a list, an object over several lines, several objects in a
// line, or one that is longer than any record.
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
			return false // no list is in it
		}
		var u unwrapper
		defer u.done()
		var w wrapped
		return !u.document(bytes.TrimRight(line, "\r"), &w) && u.several
	}
	return bytes.Contains(line, []byte(`:[{"`)) || bytes.Contains(line, []byte(`:[["`))
}

// opensBelow finds an object that begins at the end of what somebody says, as commands show a server's answer:
//
//	error: … Status code: 401 Unauthorized, Server returned: {
//	    "error": {
var opensBelow = lazy(`(?m): \{\r?\n[ \t]+"[^"\n]+": \{\r?$`)

// jsonList reads JSON values one after the other, wherever they stand, and hands on the records in them, each on a line. What is no JSON
// stays as it is: a crash among records, say.
type jsonList struct {
	reshaped
	name string
	r    *bufio.Reader
	line int // line feeds read so far
	open int // lists that records are elements of, at the top
	text []byte
}

func newJSONList(name string, r io.Reader) *jsonList {
	l := &jsonList{name: name, r: bufio.NewReaderSize(r, 64<<10)}
	l.next = l.value
	return l
}

// value reads the next value or line.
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

// opens says whether a bracket begins a list of records: what pfxlog writes begins with one, too.
func (l *jsonList) opens() bool {
	next, _ := l.r.Peek(64)
	next = bytes.TrimLeft(next, " \t\r\n")
	return len(next) == 0 || next[0] == '{' || next[0] == '"' || next[0] == '[' || next[0] == ']'
}

// plain hands on a line that is no JSON, but for the object that begins at its end.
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

// take reads one object or text to its end, of which some was read.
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

// records hands on what the value at hand holds.
func (l *jsonList) records(line int) {
	var flat bytes.Buffer
	if json.Compact(&flat, l.text) != nil { // cut, or none: its lines are told as they are
		for part := range bytes.SplitSeq(bytes.TrimRight(l.text, "\n"), []byte("\n")) {
			l.put(line, part)
			line++
		}
		return
	}
	l.spread(line, gjson.ParseBytes(flat.Bytes()), "", 0)
}

// spread hands on an object, or the elements of the list of records that it holds, each with what stands around the list: it may name the
// node.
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

// listOfRecords finds the list whose elements hold records, and gives what else is in the object.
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

// holdsRecord says whether a value is a record, or, if not itself is asked for, holds one or more.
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
