package redact

import (
	"strings"

	"zlog/parser/format"
)

// A shipper or an export may enclose a record in a string of its own. The record is redacted by its structure, as it
// would be in a plain log, before the envelope is redacted as free text:
//
//	{"result":{"_raw":"(812)[ 5030.000]  INFO … client[build-server] …","host":"gw1"}}

const (
	maxEnvelopes   = 4  // around one record
	minRecordBytes = 24 // a time, a level and a word
)

// redactEnclosedRecords redacts the records in the quoted strings and XML elements of s. depth counts the envelopes
// around s.
func (r *Redactor) redactEnclosedRecords(s string, depth int) string {
	sp := splicer{src: s}
	for from := 0; from < len(s); from++ {
		to := enclosureEnd(s, from)
		if to < 0 {
			continue
		}

		raw := s[from:to]
		switch {
		case len(raw) < minRecordBytes || !strings.Contains(raw, " "):
		case raw[0] != '"':
			sp.replace(from+1, to-1, r.redactEnclosedText(raw[1:len(raw)-1], depth))
		default:
			text := unquoteJSON(raw)
			if out := r.redactEnclosedText(text, depth); out != text {
				sp.replace(from, to, quoteJSONLike(out, raw))
			}
		}
		from = to - 1
	}
	return sp.finish()
}

// enclosureEnd returns the offset after the string or the text of an XML element that s[i] opens, or -1.
func enclosureEnd(s string, i int) int {
	const beforeValue = "=:[,( \t\x00"
	switch {
	case s[i] == '"' && byteAt(s, i-1) != '\\':
		return stringEnd(s, i)
	case s[i] == '\'' && strings.IndexByte(beforeValue, byteAt(s, i-1)) >= 0:
		if _, to, _ := quotedValueAt(s, i); to < len(s) {
			return to + 1
		}
	case s[i] == '>' && s[0] == '<':
		if n := strings.IndexAny(s[i+1:], "<>"); n >= 0 && s[i+1+n] == '<' {
			return i + n + 2
		}
	}
	return -1
}

// redactEnclosedText redacts the lines of text that are records in a text format, or envelopes of such records. The
// search of free text finds JSON records by itself.
func (r *Redactor) redactEnclosedText(text string, depth int) string {
	var dst []byte
	for whole := range strings.Lines(text) {
		line := strings.TrimRight(whole, "\r\n")
		isRecord := false
		if at, header := findRecord(line); header.End > 0 {
			start := len(dst)
			if dst, isRecord = r.appendRecord(append(dst, line[:at]...), line[at:], header.End); !isRecord {
				dst = dst[:start]
			}
		}

		switch {
		case isRecord:
		case depth < maxEnvelopes:
			dst = append(dst, r.redactEnclosedRecords(line, depth+1)...)
		default:
			dst = append(dst, line...)
		}
		dst = append(dst, whole[len(line):]...)
	}
	return string(dst)
}

// startsTextRecord reports whether s starts with the header of a record in a text format.
func startsTextRecord(s string) bool {
	f, header := format.Detect(s)
	return f.IsUnambiguous(header)
}
