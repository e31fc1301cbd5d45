package parser

import (
	"bytes"
	"html"
	"slices"
	"strings"

	"zlog/internal/event"
	"zlog/parser/format"
)

// prefixes are what a source's lines have before their records, in whatever form: no list of them is complete. A record is found in the
// line by its own form, and the prefix that it shows is remembered by its shape. A line in which none can be found, such as a crash's,
// is cut where a shape that was seen before ends.
//
//	ziti-controller-0 ziti-controller {"file":…}                      stern
//	logs/ctrl1.log:17:{"file":…}                                      grep -Hn
//	Dez 22 19:32:09 ctrl1 daemon.info ziti[701]: panic: …
//	2026-11-22T19:32:09Z {container="ziti", pod="ctrl1"} {"file":…}   logcli
type prefixes struct {
	shapes [][]byte // the last first
	shape  []byte   // of the line at hand
	text   []byte   // of a record that was quoted
	names  [][]byte
	last   []byte // prefix, and what it said
	said   wrapped
	key    bool    // the last prefix ends in a key: MESSAGE=
	called wrapper // what a prefix like the last one is called
}

// behindPrefix tells lines behind a prefix without names from those that have none.
var behindPrefix = []byte(">")

// Bounds of looking for records in lines.
const (
	prefixBytes  = 1024 // how far in a line a record may begin
	prefixTries  = 24   // how often what may be one is looked at
	prefixShapes = 8    // that are remembered
	prefixNames  = 5    // words that may be names: more are a sentence
)

// prefix takes whatever stands before a record off.
func (u *unwrapper) prefix(line []byte, w *wrapped) bool {
	if bytes.HasPrefix(line, []byte(`{"`)) { // whatever is in it, it does not stand behind a prefix
		return false
	}
	x := &u.prefixes
	for i, shape := range x.shapes {
		n := prefixEnd(line, shape)
		if n > 0 && u.stamps.recognises(line[n:]) {
			x.toFront(i)
			return x.take(u, line, n, line[n:], w)
		}
	}
	if n, payload := x.find(&u.stamps, line); n > 0 {
		if endsInQuote(line[:n]) && u.quoted(line, &wrapped{}) {
			return false // an envelope, which also has text after the record
		}
		x.learn(line[:n])
		w.decoded = len(payload) > 0 && &payload[0] != &line[n]
		return x.take(u, line, n, payload, w)
	}
	longest := 0
	for _, shape := range x.shapes {
		longest = max(longest, prefixEnd(line, shape))
	}
	return longest > 0 && x.take(u, line, longest, line[longest:], w)
}

// endsInQuote reports whether a prefix ends with a quotation mark, ignoring spaces.
func endsInQuote(prefix []byte) bool {
	prefix = bytes.TrimRight(prefix, " ")
	return bytes.HasSuffix(prefix, []byte(`"`)) || bytes.HasSuffix(prefix, []byte("'"))
}

// find looks for a record in a line and gives where it begins, and its text; 0 if there is none.
func (x *prefixes) find(c *secondCache, line []byte) (int, []byte) {
	tries := 0
	for i := 1; i < min(len(line), prefixBytes) && tries < prefixTries; i++ {
		switch b := line[i]; {
		case b == '{' || b == '[' || b == '(':
		case b != ' ' && len(format.First(b)) > 0:
			if isNameByte(line[i-1]) {
				continue
			}
		default:
			continue
		}
		payload := line[i:]
		if line[i] == '{' {
			payload = withoutSuffix(line[:i], withoutTail(x.unquote(payload)))
		}
		if len(payload) == 0 {
			continue
		}
		if bytes.Count(line[:i], []byte(`"`))%2 == 1 && (line[i-1] != '"' || line[i] != '{' || &payload[0] == &line[i]) {
			continue // a part of what another program says
		}
		tries++
		switch s := c.look(payload); s.kind {
		case kindUnknown:
			if bytes.HasPrefix(payload, []byte(`{"`)) && event.IsJSONBytes(bytes.TrimRight(payload, " \t\r")) { // what another collector put around it
				return i, payload
			}
		case kindBlank, kindDump:
		case kindText:
			if s.sure {
				return i, payload
			}
		case kindJSON:
			if event.IsJSONBytes(bytes.TrimRight(payload, " \t\r")) {
				return i, payload
			}
		}
	}
	return 0, nil
}

// withoutTail gives the object that a line begins with, without what stands behind it: the comma of a list, the bar of a table, a quote.
func withoutTail(p []byte) []byte {
	if len(p) == 0 || p[0] != '{' || p[len(p)-1] == '}' {
		return p
	}
	if i := bytes.LastIndexByte(p, '}'); event.IsJSONBytes(p[:i+1]) {
		return p[:i+1]
	}
	return p
}

// withoutSuffix removes the end of a payload that closes what its prefix opened: markup, a table row or braces.
func withoutSuffix(prefix, payload []byte) []byte {
	prefix = bytes.TrimSpace(prefix)
	switch {
	case len(prefix) == 0:
	case prefix[0] == '<' && prefix[len(prefix)-1] == '>':
		if i := bytes.Index(payload, []byte("</")); i >= 0 {
			return []byte(html.UnescapeString(string(payload[:i])))
		}
	case prefix[0] == '|' && prefix[len(prefix)-1] == '|':
		return bytes.TrimSuffix(trimEnd(payload), []byte(" |"))
	case bytes.Count(prefix, []byte("{")) > bytes.Count(prefix, []byte("}")):
		if i := bytes.LastIndexByte(payload, '}'); i >= 0 && !event.IsJSONBytes(payload) {
			payload = payload[:i]
			if bytes.HasSuffix(prefix, []byte(`"`)) {
				payload = bytes.TrimSuffix(payload, []byte(`"`))
			}
		}
	}
	return payload
}

// unquote takes an object out of quotes, in which its own were guarded by a backslash, or doubled as CSV has it.
func (x *prefixes) unquote(p []byte) []byte {
	switch {
	case bytes.HasPrefix(p, []byte(`{\"`)):
		x.text, _ = decode(x.text[:0], p)
	case bytes.HasPrefix(p, []byte(`{""`)):
		x.text = append(x.text[:0], p[:bytes.LastIndexByte(p, '}')+1]...)
		x.text = bytes.ReplaceAll(x.text, []byte(`""`), []byte(`"`))
	default:
		return p
	}
	return x.text
}

// learn remembers a prefix by its shape: names and numbers stand for any, and blanks between them too.
func (x *prefixes) learn(prefix []byte) {
	x.shape = x.shape[:0]
	for i, b := range prefix {
		switch {
		case isNameByte(b) && len(prefix) > 1: // the + or - of a diff is not a name
			b = 'w'
		case b == '\t':
			b = ' '
		}
		if n := len(x.shape); n > 0 && x.shape[n-1] == b && (b == 'w' || b == ' ' && len(bytes.TrimRight(prefix[i:], " \t")) > 0) {
			continue
		}
		x.shape = append(x.shape, b)
	}
	for i, known := range x.shapes {
		if bytes.Equal(known, x.shape) {
			x.toFront(i)
			return
		}
	}
	if len(x.shapes) < prefixShapes {
		x.shapes = append(x.shapes, nil)
	}
	last := len(x.shapes) - 1
	x.shapes[last] = bytes.Clone(x.shape)
	x.toFront(last)
}

func (x *prefixes) toFront(i int) {
	shape := x.shapes[i]
	copy(x.shapes[1:], x.shapes[:i])
	x.shapes[0] = shape
}

// prefixEnd gives where a prefix of some shape ends in a line, 0 if it has none. A line that ends in the prefix lacks the blanks at its end.
func prefixEnd(line, shape []byte) int {
	i := 0
	for k, b := range shape {
		last := len(bytes.TrimLeft(shape[k:], " ")) == 0
		switch {
		case i == len(line):
			if last {
				return i
			}
			return 0
		case b == 'w':
			if !isNameByte(line[i]) {
				return 0
			}
			for i < len(line) && isNameByte(line[i]) {
				i++
			}
		case b == ' ':
			if line[i] != ' ' && line[i] != '\t' {
				return 0
			}
			for i++; !last && i < len(line) && (line[i] == ' ' || line[i] == '\t'); {
				i++
			}
		case line[i] != b:
			return 0
		default:
			i++
		}
	}
	return i
}

// isNameByte: names, numbers, dates, paths, and whatever is beyond ASCII.
func isNameByte(b byte) bool {
	return isDigit(b) || b|0x20 >= 'a' && b|0x20 <= 'z' || b >= 0x80 || b == '-' || b == '_' || b == '.' || b == '/' || b == '@' || b == '+'
}

// take gives the payload behind a prefix, with what the prefix says.
func (x *prefixes) take(u *unwrapper, line []byte, n int, payload []byte, w *wrapped) bool {
	w.payload = withoutSuffix(line[:n], payload)
	w.decoded = w.decoded || len(w.payload) != len(payload)
	if !bytes.Equal(x.last, line[:n]) { // most are the same in every line, but for their times
		x.last = append(x.last[:0], line[:n]...)
		x.said = wrapped{}
		x.read(u, x.last, &x.said)
	}
	w.at, w.stream, w.ident = x.said.at, x.said.stream, x.said.ident
	return true
}

// read reads the time and the writer's name from a prefix. A name is behind a key that shippers use, or the last but one of the words that
// can be names, for the last is what writes there.
func (x *prefixes) read(u *unwrapper, line []byte, w *wrapped) {
	x.names = x.names[:0]
	labelled, rank := []byte(nil), len(event.ShipperNode)
	prefix := line
	for len(prefix) > 0 {
		if at, size, _, _ := u.stamps.readStamp(prefix); size > 0 {
			if prefix = prefix[size:]; w.at.clock == event.ClockNone {
				w.at = at
			}
			continue
		}
		if w.at.clock == event.ClockNone {
			if at, rest, ok := monthStamp(prefix); ok {
				w.at, prefix = at, rest
				continue
			}
		}
		end := 0
		for end < len(prefix) && (isNameByte(prefix[end]) || prefix[end] == ':' && isDigit(prefix[0]) && end+1 < len(prefix) && isDigit(prefix[end+1])) {
			end++
		}
		if end == 0 {
			prefix = prefix[1:]
			continue
		}
		word := prefix[:end]
		prefix = prefix[end:]
		value, isKey := bytes.CutPrefix(prefix, []byte("="))
		switch {
		case isKey:
			value = bytes.TrimLeft(value, `"`)
			end = 0
			for end < len(value) && isNameByte(value[end]) {
				end++
			}
			if r := x.rank(string(word)); r < rank && end > 0 {
				labelled, rank = value[:end], r
			}
			prefix = value[end:]
		case isClock(word):
			x.names = x.names[:max(0, len(x.names)-1)] // the name of a month
		case isAnyName(word):
			x.names = append(x.names, word)
		}
	}
	if len(x.names) > prefixNames {
		x.names = x.names[:0]
	}
	x.called, w.ident = wrapPrefix, behindPrefix
	end := bytes.TrimRight(line, " ")
	x.key = bytes.IndexAny(end, ":=") == len(end)-1
	if len(x.names) > 0 && bytes.HasPrefix(line, x.names[0]) {
		switch rest := line[len(x.names[0]):]; {
		case bytes.HasPrefix(rest, []byte(":")):
			x.called = wrapNamed
		case bytes.HasPrefix(rest, []byte(" ")) && !bytes.ContainsAny(rest, "[({<|>="):
			x.called = wrapStern
		}
	}
	switch k := len(x.names); {
	case labelled != nil:
		w.stream = labelled
	case k == 1:
		w.stream = x.names[0]
	case k > 1:
		w.stream, w.ident = x.names[k-2], x.names[k-1]
	}
}

// rank gives how good a label is that names the writer, the number of shippers' names if it does not.
func (x *prefixes) rank(key string) int {
	if strings.HasSuffix(key, ".service") {
		return 0
	}
	return shipperRank(event.ShipperNode, key)
}

// isClock: 19:32:09, with or without a fraction.
func isClock(word []byte) bool {
	_, ok := readClock(word)
	return ok
}

// isAnyName says whether a word of a prefix can name what wrote the line: it is no number, no level, no stream, and no file of a program.
func isAnyName(word []byte) bool {
	if !bytes.ContainsFunc(word, func(r rune) bool { return r|0x20 >= 'a' && r|0x20 <= 'z' }) || bytes.Contains(word, []byte(".go:")) {
		return false
	}
	if i := bytes.IndexByte(word, ':'); i > 0 {
		word = word[:i]
	}
	_, level, found := bytes.Cut(word, []byte(".")) // daemon.info
	if !found {
		level = word
	}
	switch strings.ToLower(string(level)) {
	case "f", "notice", "crit", "alert", "emerg", "stdout", "stderr", "utc", "gmt", "am", "pm", "data", "description":
		return false
	}
	if slices.ContainsFunc(event.ShipperLine, func(key string) bool { return strings.EqualFold(key, string(word)) }) {
		return false
	}
	return event.ParseLevel(string(level)) == event.LevelUnknown
}

func isDigits(p []byte) bool {
	return len(p) > 0 && bytes.IndexFunc(p, func(r rune) bool { return r < '0' || r > '9' }) < 0
}
