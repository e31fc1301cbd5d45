package parser

import (
	"bytes"

	"zlog/internal/data/event"
)

// nonBreakingSpace appears in logs that were copied from web pages.
var nonBreakingSpace = []byte("\u00a0")

// normalize removes color codes from a line and replaces non-breaking spaces. Either may have hidden a literal from the
// filter, so it runs the filter again. Once a line has needed this, the fast path is off for the rest of the source.
func (a *recordAssembler) normalize(p []byte, info *lineInfo) []byte {
	if string(p) == grepSeparator { // as good as a blank line
		return nil
	}

	hasBareColor := bareColorCodeLen(p) > 0 // web pages drop the escape character but keep the rest of a color code
	hasColors := hasBareColor || bytes.IndexByte(p, 0x1b) >= 0
	if !hasColors && !hasNonBreakingSpace(p) {
		return p
	}

	a.needsNormalizing = true
	a.normalized = appendWithoutColors(a.normalized[:0], p)
	if hasBareColor {
		a.normalized = stripBareColors(a.normalized)
	}
	if bytes.Contains(a.normalized, nonBreakingSpace) {
		a.normalized = bytes.ReplaceAll(a.normalized, nonBreakingSpace, []byte(" "))
	}

	if a.filter != nil && !info.wanted {
		info.marks = nil
		for _, mark := range a.filter(a.normalized, nil) {
			info.wanted = info.wanted || !mark.Weak
			if mark.ID != event.WarningLevelMarkID {
				info.marks = append(info.marks, mark.ID)
			}
		}
		info.wanted = info.wanted || a.includeWarnings && mayBeWarning(a.normalized)
	} else {
		info.marksComplete = false
	}
	return a.normalized
}

// hasNonBreakingSpace reports whether p contains U+00A0. The search for one byte is faster, and nearly always fails.
func hasNonBreakingSpace(p []byte) bool {
	return bytes.IndexByte(p, nonBreakingSpace[0]) >= 0 && bytes.Contains(p, nonBreakingSpace)
}

// stripColors returns p without ANSI color codes.
func stripColors(p []byte) []byte {
	if bytes.IndexByte(p, 0x1b) < 0 {
		return p
	}
	return appendWithoutColors(nil, p)
}

// appendWithoutColors appends s to out, leaving out ANSI color codes.
func appendWithoutColors(out, s []byte) []byte {
	for {
		i := bytes.IndexByte(s, 0x1b)
		if i < 0 {
			return append(out, s...)
		}
		out = append(out, s[:i]...)

		s = s[i:]
		if len(s) < 2 || s[1] != '[' {
			out = append(out, s[0])
			s = s[1:]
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
func bareColorCodeLen(s []byte) int {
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
func stripBareColors(s []byte) []byte {
	out := s[:0]
	for i := 0; i < len(s); {
		if n := bareColorCodeLen(s[i:]); n > 0 {
			i += n
			continue
		}
		out = append(out, s[i])
		i++
	}
	return out
}
