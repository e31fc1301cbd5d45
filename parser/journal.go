package parser

import (
	"bytes"
	"strconv"
	"strings"

	"github.com/tidwall/gjson"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// unwrapJournalJSON unwraps a line from journalctl -o json. A message with unprintable bytes, such as color codes, is
// encoded as an array of numbers.
//
//	{"MESSAGE":"…","_HOSTNAME":"ctrl1","__REALTIME_TIMESTAMP":"1795375362208486","SYSLOG_IDENTIFIER":"ziti",…}
func (u *unwrapper) unwrapJournalJSON(line []byte, w *unwrappedLine) bool {
	if line[0] != '{' || !bytes.Contains(line, []byte(`"__REALTIME_TIMESTAMP"`)) {
		return false
	}

	scanner := u.scannerAt(0)
	fields, ok := scanner.fields(unsafeString(line))
	if !ok {
		return false
	}

	var host, container, tag, pid string
	message := &jsonField{}
	for i := range fields {
		switch field := &fields[i]; field.key {
		case "MESSAGE":
			message = field
		case "_HOSTNAME":
			host = scanner.stringValue(&field.jsonValue)
		case "CONTAINER_NAME":
			container = scanner.stringValue(&field.jsonValue)
		case "SYSLOG_IDENTIFIER":
			tag = scanner.stringValue(&field.jsonValue)
		case "_SYSTEMD_UNIT":
			w.unit = scanner.stringValue(&field.jsonValue)
		case "_PID":
			pid = scanner.stringValue(&field.jsonValue)
		case "CONTAINER_PARTIAL_MESSAGE": // Docker's driver splits lines at 16 KB, and journald at 48 KB
			w.partial = w.partial || scanner.stringValue(&field.jsonValue) == "true"
		case "_LINE_BREAK":
			w.partial = w.partial || scanner.stringValue(&field.jsonValue) == "line-max"
		case "__REALTIME_TIMESTAMP":
			w.at = parseUnixMicros(scanner.stringValue(&field.jsonValue))
		}
	}

	if strings.HasPrefix(message.raw, `["`) { // the field has several values; use the first
		gjson.Parse(message.raw).ForEach(func(_, v gjson.Result) bool {
			message = &jsonField{jsonValue: fromGJSON(v)}
			return false
		})
		w.bypassFilter = true
	}

	u.scratch = u.scratch[:0]
	w.omitted = message.raw == "null"
	switch {
	case w.omitted:
	case message.isArray():
		u.scratch = appendByteArray(u.scratch, message.raw)
		w.bypassFilter = true
	case message.escaped:
		u.scratch, _ = appendUnescaped(u.scratch, message.text)
	default:
		u.scratch = append(u.scratch, message.text...)
	}
	w.payload = u.scratch
	w.decoded = true

	host = u.streamName(host, container)
	w.inContainer = container != ""
	if w.inContainer {
		w.origin = diagnosis.ContainerField
	}

	u.names = append(append(append(append(u.names[:0], host...), tag...), '['), pid...)
	w.stream, w.ident = u.names[:len(host)], u.names[len(host):]
	return true
}

// appendByteArray decodes a JSON array of numbers and appends the bytes to out.
func appendByteArray(out []byte, list string) []byte {
	from := len(out)
	n := 0
	for i := 1; i < len(list); i++ {
		switch c := list[i]; {
		case isDigit(c) && n <= 0xff:
			n = n*10 + int(c-'0')
		case isDigit(list[i-1]) && (c == ',' || c == ']'):
			out = append(out, byte(n))
			n = 0
		default: // whitespace or a value out of range; fall back to gjson
			out = out[:from]
			gjson.Parse(list).ForEach(func(_, v gjson.Result) bool {
				out = append(out, byte(v.Int()))
				return true
			})
			return out
		}
	}
	return out
}

// parseUnixMicros parses a journald timestamp, in microseconds since the Unix epoch.
func parseUnixMicros(s string) timestamp {
	us, err := strconv.ParseInt(s, 10, 64)
	if err != nil || us < 0 || us > 253402300799e6 {
		return timestamp{}
	}
	return timestamp{sec: us / 1e6, nsec: int32(us % 1e6 * 1000), clock: event.ClockZoned}
}

// unwrapJournalShort removes the prefix "Nov 22 19:22:42 host ziti[123]: ", used by journalctl and syslog files. The
// time has no year, so it is placed in 1970 until the year is known.
func (u *unwrapper) unwrapJournalShort(line []byte, w *unwrappedLine) bool {
	at, rest, ok := parseSyslogTime(line)
	if !ok {
		return false
	}
	w.at = at
	return u.cutHostAndTag(rest, w)
}

// unwrapJournalISO removes the prefixes of journalctl's short-iso, short-iso-precise and short-full formats:
//
//	2026-11-22T19:22:42+0000 host ziti[123]: …
//	2026-11-22T19:22:42.208486+00:00 host ziti[123]: …
//	Sun 2026-11-22 19:22:42 UTC host ziti[123]: …
func (u *unwrapper) unwrapJournalISO(line []byte, w *unwrappedLine) bool {
	isShortFull := len(line) > 4 && line[3] == ' ' && !isDigit(line[0])
	if isShortFull {
		line = line[4:]
	}

	at, n, _, z := u.classifier.parseTimestamp(line)
	if n == 0 || n >= len(line) || line[n] != ' ' || isShortFull != (line[10] == ' ') {
		return false
	}

	rest := line[n+1:]
	if isShortFull {
		var name []byte
		name, rest, _ = cutWord(rest)
		if string(name) == "UTC" || string(name) == "GMT" {
			at.clock = event.ClockZoned
		}
	} else if _, own, _, _ := u.classifier.parseTimestamp(rest); z == zoneNone || own > 0 {
		return false // the record's timestamp is not a hostname
	}

	w.at = at
	return u.cutHostAndTag(rest, w)
}

// journalPayload returns what follows the prefix of journalctl or syslog in line, or nil if line has no such prefix.
func (u *unwrapper) journalPayload(line []byte) []byte {
	var w unwrappedLine
	if u.unwrapJournalShort(line, &w) || u.unwrapJournalISO(line, &w) || len(line) > 0 && u.unwrapSyslog3164(line, &w) {
		return w.payload
	}
	return nil
}

// cutHostAndTag removes the prefix "host ziti[123]: ". Docker's journald driver puts the container's name in the tag,
// as in docker/ctrl1[123].
func (u *unwrapper) cutHostAndTag(p []byte, w *unwrappedLine) bool {
	host, rest, ok := cutWord(p)
	if !ok || !isValidHostOrServiceName(host) {
		return false
	}

	colon := bytes.IndexByte(rest[:min(len(rest), 256)], ':')
	if colon <= 0 || bytes.IndexByte(rest[:colon], ' ') >= 0 || !isWordEnd(rest, colon+1) {
		return false
	}

	w.stream = host
	w.ident = rest[:colon]
	w.payload = rest[min(colon+2, len(rest)):]
	if string(host) == "localhost" { // does not identify a host
		w.stream = nil
	}
	w.machine = host[:len(w.stream)]
	if slash := bytes.LastIndexByte(w.ident, '/'); slash > 0 {
		container, _, _ := bytes.Cut(w.ident[slash+1:], []byte("["))
		w.stream = []byte(u.streamName(string(host), string(container)))
		w.inContainer = true
	}
	if bytes.HasPrefix(w.ident, []byte("docker/")) { // other tags with a slash may be the paths of programs
		w.origin = diagnosis.ContainerField
	}
	return true
}

// parseSyslogTime parses a leading "Nov 22 19:22:42 " or "Nov 2 19:22:42.208486 ".
func parseSyslogTime(p []byte) (at timestamp, rest []byte, ok bool) {
	if len(p) < 16 || p[3] != ' ' || p[6] != ' ' {
		return at, nil, false
	}

	const months = "JanFebMarAprMayJunJulAugSepOctNovDec"
	monthAt := bytes.Index([]byte(months), p[:3])
	isMonth := monthAt >= 0 && monthAt%3 == 0
	isDay := isDigitOrSpace(p[4]) && isDigit(p[5])
	if !isMonth || !isDay {
		return at, nil, false
	}

	day := int(p[5] - '0')
	if p[4] != ' ' {
		day += 10 * int(p[4]-'0')
	}

	sec, ok := parseTimeOfDay(p[7:15])
	if !ok || day < 1 || day > 31 {
		return at, nil, false
	}
	nsec, n, _ := parseFraction(p, 15)
	if n >= len(p) || p[n] != ' ' {
		return at, nil, false
	}

	at = timestamp{sec: daysSinceEpoch(1970, monthAt/3+1, day)*86400 + sec, nsec: nsec, clock: event.ClockDay}
	return at, p[n+1:], true
}
