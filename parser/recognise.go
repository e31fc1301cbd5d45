package parser

import (
	"bytes"
	"encoding/binary"
	"slices"

	"zlog/internal/event"
	"zlog/parser/format"

	"github.com/tidwall/gjson"
)

// kind says what a line is, by its shape.
type kind uint8

const (
	kindUnknown kind = iota
	kindBlank
	kindJSON
	kindText
	kindDump
)

// The names of the JSON formats, as diagnosis.Source.Format gives them; package format has the others.
const (
	formatPfxlogJSON = "pfxlog-json"
	formatSlogJSON   = "slog-json"
	FormatEvents     = "ziti-events" // what the controller writes of changes, usage and the cluster, beside its log
)

// shape is what a line shows without being parsed. It is all that the account, the clock and the silences rest
// on, with a filter and without.
type shape struct {
	kind     kind
	format   string
	text     *format.Format // of kindText
	sure     bool           // that nothing else looks like
	head     int            // how long a head is that each line of a message has
	at       stamp          // ClockDay for pfxlog's bare seconds, ClockStart for a client's
	wall     stamp          // the wall clock that the line tells, if its own time counts from the program's start
	foreign  bool           // another program's: it counts, and is not handed on
	yearless stamp          // a date without a year, which the log around it tells
	source   []byte         // event_src_id of an OpenZiti event

	unfiltered bool // the prefilter cannot see the level in this form of record, so it is always parsed
}

// jsonTail is how nearly every line of an OpenZiti 1.x controller ends, `,"time":"2026-11-22T19:22:42.391Z"}`:
// logrus sorts the keys.
const jsonTail = len(`"time":"2026-11-22T19:22:42.391Z"}`)

// plain is the fastest look at a line: an object that ends in logrus's time, or nearly so, and is none of docker's.
func (c *secondCache) plain(p []byte) (stamp, bool) {
	s, ok := c.tail(p)
	if !ok {
		s, ok = c.nearTail(p)
	}
	return s, ok && !bytes.HasPrefix(p, dockerHead)
}

// near is how many bytes from the end of a line its time is looked for.
const near = 160

// braced says whether a line looks like an object that may hold a time.
func braced(p []byte) bool {
	return len(p) > jsonTail && p[0] == '{' && p[1] == '"' && p[len(p)-1] == '}'
}

// nearTail looks for logrus's time near the end of an object: keys that sort behind it follow.
func (c *secondCache) nearTail(p []byte) (stamp, bool) {
	if !braced(p) || p[2] == 'n' && bytes.HasPrefix(p, eventHead) || p[2] == 't' && bytes.HasPrefix(p, slogHead) {
		return stamp{}, false
	}
	const key, length = `"time":"`, len(`"time":"2006-01-02T15:04:05.000Z`)
	p = p[max(0, len(p)-near):]
	var last []byte
	for from := length - 1; from+1 < len(p); { // a Z is rare
		i := bytes.IndexByte(p[from:len(p)-1], 'Z')
		if i < 0 {
			break
		}
		from += i + 1
		if t := p[from-length:]; t[length] == '"' && string(t[:len(key)]) == key {
			last = t
		}
	}
	if last == nil {
		return stamp{}, false
	}
	return c.milli(last)
}

// same says whether a second is the last that was read: as text == c.text, without a call.
func (c *secondCache) same(text []byte) bool {
	return binary.LittleEndian.Uint64(text) == binary.LittleEndian.Uint64(c.text[:]) &&
		binary.LittleEndian.Uint64(text[8:]) == binary.LittleEndian.Uint64(c.text[8:]) &&
		binary.LittleEndian.Uint64(text[11:]) == binary.LittleEndian.Uint64(c.text[11:])
}

// milli reads logrus's time behind its key, "time":"2006-01-02T15:04:05.000Z.
func (c *secondCache) milli(t []byte) (stamp, bool) {
	if !c.same(t[8:27]) || t[27] != '.' || !isDigit(t[28]) || !isDigit(t[29]) || !isDigit(t[30]) || t[31] != 'Z' {
		s, n, digits, z := c.readStamp(t[8:32])
		s.clock = event.ClockLocal
		return s, n == 24 && digits == 3 && z == zoneZ
	}
	milli := int32(t[28]-'0')*100 + int32(t[29]-'0')*10 + int32(t[30]-'0')
	return stamp{sec: c.sec, nsec: milli * 1e6, clock: event.ClockLocal}, true
}

// tail looks for logrus's time at the end of an object.
func (c *secondCache) tail(p []byte) (stamp, bool) {
	if !braced(p) {
		return stamp{}, false
	}
	t := p[len(p)-jsonTail:]
	if string(t[:8]) != `"time":"` || string(t[31:]) != `Z"}` {
		return stamp{}, false
	}
	return c.milli(t)
}

// trimEnd gives a line without the blanks at its end: bytes.TrimRight for a few bytes that most lines do not end in.
func trimEnd(p []byte) []byte {
	for len(p) > 0 && (p[len(p)-1] == ' ' || p[len(p)-1] == '\t' || p[len(p)-1] == '\r') {
		p = p[:len(p)-1]
	}
	return p
}

// look gives the shape of a line.
func (c *secondCache) look(p []byte) shape {
	p = trimEnd(p)
	if len(p) == 0 {
		return shape{kind: kindBlank}
	}
	if p[0] == '{' {
		if s := c.lookJSON(p); s.kind != kindUnknown {
			return s
		}
	}
	if s, ok := c.lookText(p); ok {
		return s
	}
	if isDump(p) {
		return shape{kind: kindDump}
	}
	return shape{}
}

// How objects begin that are no logrus's: slog puts the time first.
var (
	eventHead = []byte(`{"namespace":"`)
	slogHead  = []byte(`{"time":"`)
)

// lookJSON tells the JSON formats apart. A line that it cannot judge by its ends is parsed; those are rare.
func (c *secondCache) lookJSON(p []byte) shape {
	if bytes.HasPrefix(p, dockerHead) {
		return shape{}
	}
	if s, ok := c.plain(p); ok {
		return shape{kind: kindJSON, format: formatPfxlogJSON, at: s}
	}
	if len(p) < 2 || p[1] != '"' && p[1] != ' ' || p[len(p)-1] != '}' {
		return shape{}
	}
	if bytes.HasPrefix(p, eventHead) {
		if at, ok := c.keyStamp(p, bytes.Index(p, []byte(`"timestamp":"`)), len(`"timestamp":"`)); ok {
			return shape{kind: kindJSON, format: FormatEvents, at: at, source: keyString(p, `"event_src_id":"`)}
		}
	}
	if bytes.HasPrefix(p, slogHead) {
		if at, ok := c.keyStamp(p, 1, len(`"time":"`)); ok {
			return shape{kind: kindJSON, format: formatSlogJSON, at: at}
		}
	}
	if at, ok := c.keyStamp(p, bytes.LastIndex(p, []byte(`"time":"`)), len(`"time":"`)); ok {
		return shape{kind: kindJSON, format: formatPfxlogJSON, at: at}
	}
	if at, ok := c.keyStamp(p, bytes.LastIndex(p, []byte(`"time": "`)), len(`"time": "`)); ok {
		return shape{kind: kindJSON, format: formatPfxlogJSON, at: at}
	}
	return c.judgeJSON(p)
}

// keyStamp reads the stamp of a key that was found at i.
func (c *secondCache) keyStamp(p []byte, i, length int) (stamp, bool) {
	if i < 0 {
		return stamp{}, false
	}
	s, n, digits, z := c.readStamp(p[i+length:])
	if n == 0 || i+length+n >= len(p) || p[i+length+n] != '"' {
		return stamp{}, false
	}
	return localZ(s, digits, z), true
}

// localZ knows pfxlog's layout 2006-01-02T15:04:05.000Z, whose Z is a letter and not a zone. Layouts with a real
// zone have no fraction (logrus's own) or up to nine digits without trailing zeros (slog, the event stream).
func localZ(s stamp, digits int, z zone) stamp {
	if z == zoneZ && digits == 3 {
		s.clock = event.ClockLocal
	}
	return s
}

// keyString gives the text of the first `"key":"…"` as it stands.
func keyString(p []byte, key string) []byte {
	i := bytes.Index(p, []byte(key))
	if i < 0 {
		return nil
	}
	p = p[i+len(key):]
	if i = bytes.IndexByte(p, '"'); i < 0 {
		return nil
	}
	return p[:i]
}

// judgeJSON parses a line to see whether it is a record at all: valid, with a message, or an event.
func (c *secondCache) judgeJSON(p []byte) shape {
	if !event.IsJSONBytes(p) {
		return shape{}
	}
	s := shape{format: formatPfxlogJSON}
	var space, kindOf, known, caller, renamed bool
	var src string
	gjson.Parse(lent(p)).ForEach(func(k, v gjson.Result) bool {
		switch k.Str {
		case "msg":
			known = true
		case "@message":
			known, s.format = true, format.Hclog.Name
		case "func":
			caller = true
		case "channel":
			s.format = formatSlogJSON
		case "namespace":
			space = true
		case "eventType":
			kindOf = true
		case "event_src_id":
			src = v.Str
		case "time", "_time", "timestamp", "@timestamp":
			if at, n, digits, z := c.readStamp([]byte(v.Str)); n > 0 && n == len(v.Str) && s.at.clock == event.ClockNone {
				s.at = localZ(at, digits, z)
			} else if n == 0 {
				s.at = c.readDate(v.Str)
			}
		default:
			renamed = renamed || slices.Contains(renamedMessage, k.Str)
		}
		return true
	})
	switch {
	case space && !known && (kindOf || s.at.clock != event.ClockNone):
		s.kind, s.format, s.source = kindJSON, FormatEvents, []byte(src)
	case known || s.at.clock != event.ClockNone && s.format == formatSlogJSON:
		s.kind = kindJSON
	case caller && renamed:
		s.kind, s.unfiltered = kindJSON, true
	default:
		return shape{}
	}
	return s
}
