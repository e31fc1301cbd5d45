package parser

import (
	"bytes"

	"zlog/internal/event"
)

// nonBreakingSpace appears in logs that were copied from web pages.
var hardBlank = []byte("\u00a0")

// normalize removes color codes from a line and replaces non-breaking spaces. Either may have hidden a literal from the
// filter, so it runs the filter again. Once a line has needed this, the fast path is off for the rest of the source.
func (a *account) mend(p []byte, m *meta) []byte {
	bare := colourCode(p) > 0 // web pages drop the escape character but keep the rest of a color code
	if !bare && bytes.IndexByte(p, 0x1b) < 0 && (bytes.IndexByte(p, hardBlank[0]) < 0 || !bytes.Contains(p, hardBlank)) {
		return p
	}
	a.mends = true
	a.mended = appendPlain(a.mended[:0], p)
	if bare {
		a.mended = withoutBareColours(a.mended)
	}
	if bytes.Contains(a.mended, hardBlank) {
		a.mended = bytes.ReplaceAll(a.mended, hardBlank, []byte(" "))
	}
	if a.filter != nil && !m.wanted {
		m.marks = nil
		for _, mark := range a.filter(a.source.Name, a.mended, nil) {
			m.wanted = m.wanted || !mark.Weak
			if mark.Of != event.AlarmMark {
				m.marks = append(m.marks, mark.Of)
			}
		}
		m.wanted = m.wanted || a.alarms && alarming(a.mended)
	} else {
		m.marked = false
	}
	return a.mended
}

// stripColors returns p without ANSI color codes.
func withoutColours(p []byte) []byte {
	if bytes.IndexByte(p, 0x1b) < 0 {
		return p
	}
	return appendPlain(nil, p)
}

// appendWithoutColors appends s to out, leaving out ANSI color codes.
func appendPlain(out, s []byte) []byte {
	for {
		i := bytes.IndexByte(s, 0x1b)
		if i < 0 {
			return append(out, s...)
		}
		out = append(out, s[:i]...)
		if s = s[i:]; len(s) < 2 || s[1] != '[' {
			out, s = append(out, s[0]), s[1:]
			continue
		}
		for s = s[2:]; len(s) > 0 && (isDigit(s[0]) || s[0] == ';'); {
			s = s[1:]
		}
		s = s[min(1, len(s)):] // the code's final byte
	}
}

// bareColorCodeLen returns the length of a leading color code that has lost its escape character, such as [34m, or 0 if
// there is none.
func colourCode(s []byte) int {
	if len(s) < 3 || s[0] != '[' || !isDigit(s[1]) {
		return 0
	}
	if s[2] == 'm' {
		return 3
	}
	if len(s) > 3 && isDigit(s[2]) && s[3] == 'm' {
		return 4
	}
	return 0
}

// stripBareColors removes color codes that have lost their escape character. It modifies s.
func withoutBareColours(s []byte) []byte {
	out := s[:0]
	for i := 0; i < len(s); {
		if n := colourCode(s[i:]); n > 0 {
			i += n
			continue
		}
		out = append(out, s[i])
		i++
	}
	return out
}
