package parser

import (
	"bytes"
	"encoding/binary"
	"slices"

	"zlog/internal/event"
	"zlog/parser/format"

	"github.com/tidwall/gjson"
)

// lineKind is the broad category of a line.
type kind uint8

const (
	kindUnknown kind = iota
	kindBlank
	kindJSON
	kindText
	kindDump
)

// Names of the JSON formats, as reported in diagnosis.Source.Format. Package format defines the text formats.
const (
	formatPfxlogJSON = "pfxlog-json"
	formatSlogJSON   = "slog-json"
	FormatEvents     = "ziti-events" // the controller's event stream: entity changes, usage and cluster events
)

// lineShape is what can be learned about a line without parsing it fully. Line counts, times and silences depend only
// on this, so they are the same with and without a filter.
type shape struct {
	kind     kind
	format   string
	text     *format.Format // set for kindText
	sure     bool           // no other text could be mistaken for this format
	head     int            // length of a header that repeats on each line of a multi-line message
	at       stamp          // ClockDay for pfxlog's relative seconds, ClockStart for the C SDK's
	wall     stamp          // wall-clock time, if the line prints one alongside its relative time
	foreign  bool           // from an unrelated program; counted but not emitted
	yearless stamp          // a date without a year, which must come from neighboring lines
	source   []byte         // event_src_id of an OpenZiti event

	unfiltered bool // the filter cannot see the level in this form of record, so it is always parsed
}

// logrusSuffixLen is the length of the timestamp that ends nearly every line of an OpenZiti 1.x controller. It comes
// last because logrus sorts its keys.
const jsonTail = len(`"time":"2026-11-22T19:22:42.391Z"}`)

// logrusJSONTime returns the time of a JSON line that has a logrus timestamp at or near its end and is not a Docker
// wrapper. It is the cheapest way to classify a line.
func (c *secondCache) plain(p []byte) (stamp, bool) {
	s, ok := c.tail(p)
	if !ok {
		s, ok = c.nearTail(p)
	}
	return s, ok && !bytes.HasPrefix(p, dockerHead)
}

// timeSearchBytes is how far from the end of a line a logrus timestamp is searched for.
const near = 160

// mayBeTimedObject reports whether p looks like a JSON object that is long enough to hold a timestamp.
func braced(p []byte) bool {
	return len(p) > jsonTail && p[0] == '{' && p[1] == '"' && p[len(p)-1] == '}'
}

// timeNearEnd finds a logrus timestamp that is followed by keys that sort after "time".
func (c *secondCache) nearTail(p []byte) (stamp, bool) {
	if !braced(p) || p[2] == 'n' && bytes.HasPrefix(p, eventHead) || p[2] == 't' && bytes.HasPrefix(p, slogHead) {
		return stamp{}, false
	}
	const key, length = `"time":"`, len(`"time":"2006-01-02T15:04:05.000Z`)
	p = p[max(0, len(p)-near):]
	var last []byte
	for from := length - 1; from+1 < len(p); { // find the timestamp by its Z, which is rare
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

// isCachedSecond reports whether text equals c.cachedText. It avoids a function call for the comparison.
func (c *secondCache) same(text []byte) bool {
	return binary.LittleEndian.Uint64(text) == binary.LittleEndian.Uint64(c.text[:]) &&
		binary.LittleEndian.Uint64(text[8:]) == binary.LittleEndian.Uint64(c.text[8:]) &&
		binary.LittleEndian.Uint64(text[11:]) == binary.LittleEndian.Uint64(c.text[11:])
}

// parseLogrusTime parses the start of t as "time":"2006-01-02T15:04:05.000Z.
func (c *secondCache) milli(t []byte) (stamp, bool) {
	if !c.same(t[8:27]) || t[27] != '.' || !isDigit(t[28]) || !isDigit(t[29]) || !isDigit(t[30]) || t[31] != 'Z' {
		s, n, digits, z := c.readStamp(t[8:32])
		s.clock = event.ClockLocal
		return s, n == 24 && digits == 3 && z == zoneZ
	}
	milli := int32(t[28]-'0')*100 + int32(t[29]-'0')*10 + int32(t[30]-'0')
	return stamp{sec: c.sec, nsec: milli * 1e6, clock: event.ClockLocal}, true
}

// timeAtEnd parses the logrus timestamp that is the last field of a JSON object.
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

// trimTrailingSpace removes trailing spaces, tabs and carriage returns. It is faster than bytes.TrimRight when there
// are none.
func trimEnd(p []byte) []byte {
	for len(p) > 0 && (p[len(p)-1] == ' ' || p[len(p)-1] == '\t' || p[len(p)-1] == '\r') {
		p = p[:len(p)-1]
	}
	return p
}

// classify returns the shape of a line.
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

// Prefixes of JSON records that are not from logrus. slog puts the time first.
var (
	eventHead = []byte(`{"namespace":"`)
	slogHead  = []byte(`{"time":"`)
)

// classifyJSON determines the format of a JSON line from its start and end. It parses the line only if that is
// inconclusive, which is rare.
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

// parseTimeAfterKey parses the timestamp that follows a key of the given length at p[i]. It fails if i is negative.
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

// fixPfxlogZone marks a time in pfxlog's layout, 2006-01-02T15:04:05.000Z, as local: its Z is a literal, not a zone.
// Layouts with a real zone have either no fraction (logrus's default) or up to nine digits without trailing zeros (slog
// and the event stream).
func localZ(s stamp, digits int, z zone) stamp {
	if z == zoneZ && digits == 3 {
		s.clock = event.ClockLocal
	}
	return s
}

// stringAfterKey returns the text between the first occurrence of key and the next quote, without unescaping it.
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

// classifyJSONSlow parses a line to decide whether it is a record: valid JSON that has a message or is an OpenZiti
// event.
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
