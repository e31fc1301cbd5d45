package parser

import (
	"bytes"

	"zlog/internal/event"
)

// hardBlank is the blank that web pages put where a line must not break, and that copying from them keeps.
var hardBlank = []byte("\u00a0")

// mend takes colours out of a line, and makes its hard blanks ordinary ones. The filter is asked again, for either may stand in the midst of
// what it looks for; from then on every line is looked at for them.
func (a *account) mend(p []byte, m *meta) []byte {
	bare := colourCode(p) > 0 // web pages drop the escape before a colour, and keep the rest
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

// withoutColours gives a text without its colour codes.
func withoutColours(p []byte) []byte {
	if bytes.IndexByte(p, 0x1b) < 0 {
		return p
	}
	return appendPlain(nil, p)
}

// appendPlain adds a text without its colour codes to out.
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
		s = s[min(1, len(s)):] // what ends it
	}
}

// colourCode gives the length of a colour code without its escape that a text begins with, as [34m; 0 if there is none.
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

// withoutBareColours takes such codes out of a line, in place.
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
