package redact

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"zlog/parser/format"
)

// maxPrefixBytes limits how far into a line findRecord looks for the start of a record.
const maxPrefixBytes = 256

// findRecord returns the offset of the OpenZiti record in line s, after any collector prefix, or -1. For a text format,
// it also returns the record's header.
func findRecord(s string) (int, format.Header) {
	near := s[:min(len(s), maxPrefixBytes)]
	object := strings.Index(near, `{"`)
	if object >= 0 {
		near = near[:object]
	}

	if at, h := format.FindRecord(near); at >= 0 { // a later object is part of the message: cmd <{"Command":…
		return at, h
	}
	if object >= 0 {
		return object, format.Header{}
	}
	return strings.Index(near, "level="), format.Header{}
}

// appendRecord appends the redacted record s to dst and reports whether s was recognized. For text formats, at is the
// offset after the level.
func (r *Redactor) appendRecord(dst []byte, s string, at int) ([]byte, bool) {
	if s[0] == '{' {
		begin := len(r.members)
		end := r.scanObject(s)
		defer func() { r.members = r.members[:begin] }()
		if end < 0 || strings.TrimSpace(s[end:]) != "" {
			return dst, false
		}
		if !isRecord(r.members[begin:]) {
			if f, _ := format.Detect(s); f == nil {
				return dst, false
			}
		}
		return append(r.appendJSONRecord(dst, s[:end], begin, len(r.members), 0), s[end:]...), true
	}
	if strings.HasPrefix(s, "time=") || strings.HasPrefix(s, "level=") {
		return r.appendLogfmt(dst, s)
	}

	at += len(s[at:]) - len(strings.TrimLeft(s[at:], " "))
	dst = append(dst, s[:at]...)
	locationEnd := cmp.Or(format.AndroidPlaceEnd(s[:at], s[at:]), sourceLocationEnd(s[at:]))
	s = s[at:]
	dst = append(dst, s[:locationEnd]...)
	s = s[locationEnd:]

	if strings.HasPrefix(s, "[") { // the name of a channel or listener
		if end := strings.Index(s, "]: "); end > 0 {
			dst = append(dst, '[')
			dst = r.appendFreeText(dst, s[1:end], 1)
			dst = append(dst, "]: "...)
			s = s[end+3:]
		}
	}

	dst, s = r.appendPfxlogFields(dst, s)
	numBlanks := len(s) - len(strings.TrimLeft(s, " "))
	dst = append(dst, s[:numBlanks]...)
	s = s[numBlanks:]

	if out, ok := r.appendMessage(dst, s, 0); ok {
		return out, true
	}
	if i := hclogFieldsStart(s); i > 0 { // entering follower state: follower="Node at …" leader-id=ctrl1
		if out, ok := r.appendLogfmt(append(r.appendFreeText(slices.Clip(dst), s[:i-2], 1), ": "...), s[i:]); ok {
			return out, true
		}
	}
	return r.appendFreeText(dst, s, 0), true
}

// sourceLocationEnd returns the length of the source location or logger name at the start of s, or 0 if there is none:
//
//	ziti/controller/raft.(*BoltDbFsm).Apply: …    ziti-sdk:utils.c:170 ziti_log_init() …    raft: …
func sourceLocationEnd(s string) int {
	end := strings.IndexByte(s, ' ')
	if end < 1 {
		return 0
	}
	word, rest := s[:end], s[end+1:]
	switch {
	case strings.HasPrefix(rest, "|"): // func |link, linkListener|: …
		if bar := strings.Index(s, "|: "); bar > 0 && bar < end+80 {
			return bar + 3
		}
	case strings.HasSuffix(word, ":"):
		return end + 1
	case strings.HasPrefix(rest, "[") && strings.ContainsAny(word, "/."): // func [context]: …
		return end + 1
	case strings.Contains(word, ".c:") || strings.Contains(word, ".swift:") || strings.Contains(word, ".h:"):
		if call := strings.Index(s, "() "); call > end && !strings.Contains(s[end+1:call], " ") {
			return call + 3
		}
		return end + 1
	}
	return 0
}

// appendPfxlogFields appends the redacted fields that pfxlog writes before a message, and returns the rest of s:
//
//	{peerId=[ctrl1] peerAddr=[tls:10.0.0.1:6262]} peer connected
func (r *Redactor) appendPfxlogFields(dst []byte, s string) ([]byte, string) {
	if !strings.HasPrefix(s, "{") {
		return dst, s
	}

	from := len(dst)
	at := 1
	dst = append(dst, '{')
	for {
		eq := strings.Index(s[at:], "=[")
		if eq < 1 {
			return dst[:from], s
		}

		valueStart := at + eq + 2
		end := valueStart
		for end < len(s) && !endsPfxlogValue(s, end) {
			end++
		}
		if end == len(s) {
			return dst[:from], s
		}

		dst = append(dst, s[at:valueStart]...)
		dst = r.appendField(dst, r.lookupField(s[at:at+eq]), s[valueStart:end], 1)
		dst = append(dst, ']')
		if s[end+1] == '}' {
			return append(dst, '}'), s[end+2:]
		}
		dst = append(dst, ' ')
		at = end + 2
	}
}

// endsPfxlogValue reports whether s[i] is a ] that is followed by another pfxlog field or by the closing brace.
func endsPfxlogValue(s string, i int) bool {
	if s[i] != ']' {
		return false
	}
	rest := s[i+1:]
	if strings.HasPrefix(rest, " ") {
		return hasKeyAt(rest, 1, "=[")
	}
	return rest == "}" || strings.HasPrefix(rest, "} ")
}

// hasKeyAt reports whether s[i:] starts with a field name followed by separator.
func hasKeyAt(s string, i int, separator string) bool {
	end := i
	for end < len(s) && isHostByte(s[end]) {
		end++
	}
	return end > i && strings.HasPrefix(s[end:], separator)
}

// hclogFieldsStart returns the offset of the key=value fields that hclog writes after a message and a colon, or 0.
func hclogFieldsStart(s string) int {
	for i := strings.Index(s, ": "); i >= 0; {
		if hasKeyAt(s, i+2, "=") {
			return i + 2
		}
		next := strings.Index(s[i+2:], ": ")
		if next < 0 {
			break
		}
		i += 2 + next
	}
	return 0
}

// appendLogfmt appends the redacted form of s, and reports whether s consists only of key=value and key="value" fields.
func (r *Redactor) appendLogfmt(dst []byte, s string) ([]byte, bool) {
	from := len(dst)
	for i := 0; i < len(s); {
		if s[i] == ' ' {
			dst = append(dst, ' ')
			i++
			continue
		}

		if !hasKeyAt(s, i, "=") {
			return dst[:from], false
		}
		valueStart := i + strings.IndexByte(s[i:], '=') + 1
		field := r.lookupField(s[i : valueStart-1])
		dst = append(dst, s[i:valueStart]...)

		if valueStart < len(s) && s[valueStart] == '"' {
			end := stringEnd(s, valueStart)
			var text string
			var err error
			if end > 0 {
				text, err = strconv.Unquote(s[valueStart:end])
			}
			if end < 0 || err != nil {
				return dst[:from], false
			}
			if out := string(r.appendField(nil, field, text, 1)); out != text {
				dst = strconv.AppendQuote(dst, out)
			} else {
				dst = append(dst, s[valueStart:end]...)
			}
			i = end
			continue
		}

		end := valueStart
		for end < len(s) && s[end] != ' ' {
			end++
		}
		dst = r.appendField(dst, field, s[valueStart:end], 1)
		i = end
	}
	return dst, true
}

// appendCollectorPrefix appends the redacted prefix that a log collector added to a record, such as a time, host and
// program.
func (r *Redactor) appendCollectorPrefix(dst []byte, s string) []byte {
	if s == "" {
		return dst
	}
	return r.appendByShape(dst, r.prefixCache, s, func() []byte {
		return append(dst, r.redactPrefixLabels(r.redactUntilStable(s, 1))...)
	})
}
