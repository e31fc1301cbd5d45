package parser

import (
	"bytes"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"strconv"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
)

// unwrapTAI64N removes the timestamp that s6-log, multilog and svlogd add:
//
//	@400000006b0343df1c5f2f00 {"file":…}
func (u *unwrapper) unwrapTAI64N(line []byte, w *unwrappedLine) bool {
	const length, leapSeconds = 25, 37 // TAI has been that far ahead of UTC since 2017
	var label [12]byte
	if len(line) < length || string(line[:2]) != "@4" || !isWordEnd(line, length) {
		return false
	}
	if _, err := hex.Decode(label[:], line[1:length]); err != nil {
		return false
	}

	w.at = timestamp{
		sec:   int64(binary.BigEndian.Uint32(label[4:])) - leapSeconds,
		nsec:  int32(binary.BigEndian.Uint32(label[8:]) % 1e9),
		clock: event.ClockZoned,
	}
	w.ident = anonymousIdent
	w.payload = line[min(length+1, len(line)):]
	return true
}

var (
	fluentBitHeader = textutil.LazyRegexp(`^\[\d+\] (\S+): \[\[?(\d+\.\d+), (?:\{.*?\}\], )?\{`)
	fluentBitKey    = textutil.LazyRegexp(`(?:^|, |\{)"([\w.@/-]+)"=>`)
)

// unwrapFluentBit removes the framing of Fluent Bit's stdout output, which does not escape the quotes in a value. If
// Fluent Bit has parsed the record, the payload is its fields as JSON.
//
//	[0] ziti.ctrl: [[1795375930.476000000, {}], {"log"=>"{"file":…}", "host"=>"ctrl1"}]
func (u *unwrapper) unwrapFluentBit(line []byte, w *unwrappedLine) bool {
	if len(line) == 0 || line[0] != '[' || !bytes.HasSuffix(line, []byte("}]")) {
		return false
	}

	header := fluentBitHeader().FindSubmatch(line)
	if header == nil || len(header[0]) > len(line)-len("}]") {
		return false
	}

	body := line[len(header[0]) : len(line)-len("}]")]
	keys := fluentBitKey().FindAllSubmatchIndex(body, -1)
	fields := map[string]string{}
	for i, key := range keys {
		value := body[key[1]:]
		if i+1 < len(keys) {
			value = body[key[1]:keys[i+1][0]]
		}
		if end := bytes.LastIndexByte(value, '"'); end > 0 && value[0] == '"' {
			if text, err := strconv.Unquote(string(value[:end+1])); err == nil {
				value = []byte(text)
			} else {
				value = value[1:end]
			}
		}
		fields[string(body[key[2]:key[3]])] = string(value)
	}

	first := func(names []string) (string, bool) {
		for _, name := range names {
			if value, ok := fields[name]; ok {
				return value, true
			}
		}
		return "", false
	}
	if record, ok := first(event.ShipperLineFields); ok && fields["level"] == "" {
		host, _ := first(event.ShipperNodeFields)
		w.payload = []byte(record)
		w.stream = []byte(host)
	} else {
		w.payload, _ = json.Marshal(fields)
	}

	w.at, _ = parseRelativeSeconds(header[2])
	w.at.clock = event.ClockZoned
	w.ident = header[1]
	w.decoded = true
	w.bypassFilter = true
	return true
}

// serialNumber matches what a counter, a hash or an encoded time has in it.
var serialNumber = textutil.LazyRegexp(`[0-9a-fA-F]{8}|\d{5}`)

// hasSerialPrefixes reports whether the first lines of an input have a prefix whose name is new on every line. Such a
// name identifies the line, and not its host.
func hasSerialPrefixes(head []byte) bool {
	const minLines = 6
	var c classifier
	var u unwrapper
	defer u.release()

	seen := map[string]bool{}
	for line := range bytes.Lines(head) {
		var w unwrappedLine
		line = trimTrailingSpace(bytes.TrimSuffix(line, []byte("\n")))
		if c.classify(line).kind != kindUnknown {
			break
		}
		if u.unwrap(line, &c, &w) != wrapPrefix {
			break
		}

		if seen[string(w.stream)] || !serialNumber().Match(w.stream) {
			return false
		}
		seen[string(w.stream)] = true
	}
	return len(seen) >= minLines
}
