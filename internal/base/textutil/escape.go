// Package textutil formats text for people: escaping, measuring and wrapping for terminals, and numbers, lists and
// durations in sentences.
package textutil

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"
)

// maxCombiningMarks is the number of combining marks allowed on one character. More would spill into neighboring lines.
const maxCombiningMarks = 2

// Escape makes untrusted text safe to print as one line. Anything that would move the cursor, change colors, or
// reorder or hide text becomes a visible escape such as \x1b, \n or \u202e. Backslashes are left alone, so Escape is
// idempotent but not reversible.
func Escape(s string) string { return escape(s, false) }

// EscapeLines is like Escape but keeps newlines and tabs.
func EscapeLines(s string) string { return escape(s, true) }

func escape(s string, multiline bool) string {
	var b strings.Builder
	copied, marks := 0, 0
	for i := 0; i < len(s); {
		if c := s[i]; c >= 0x20 && c < 0x7f || multiline && (c == '\n' || c == '\t') {
			i++
			marks = 0
			continue
		}

		r, size := utf8.DecodeRuneInString(s[i:])
		marks++
		if !unicode.In(r, unicode.Mn, unicode.Me) {
			marks = 0
		}

		if invalid := r == utf8.RuneError && size == 1; invalid {
			fmt.Fprintf(&b, `%s\x%02x`, s[copied:i], s[i])
			copied = i + size
		} else if IsHidden(r) || marks > maxCombiningMarks {
			b.WriteString(s[copied:i])
			b.WriteString(escapeRune(r))
			copied = i + size
		}
		i += size
	}

	if copied == 0 {
		return s
	}
	b.WriteString(s[copied:])
	return b.String()
}

func escapeRune(r rune) string {
	switch {
	case r == '\n':
		return `\n`
	case r == '\r':
		return `\r`
	case r == '\t':
		return `\t`
	case r < 0x80:
		return fmt.Sprintf(`\x%02x`, r)
	case r < 0x10000:
		return fmt.Sprintf(`\u%04x`, r)
	}
	return fmt.Sprintf(`\U%08x`, r)
}

// IsHidden reports whether r is invisible or changes how other text is displayed: control and format characters
// (including bidi overrides and zero-width joiners), line separators, variation selectors, blank fillers, and private
// or unassigned code points.
func IsHidden(r rune) bool {
	switch r {
	case 0x034f, 0x115f, 0x1160, 0x17b4, 0x17b5, 0x2800, 0x3164, 0xffa0: // graphic, but rendered blank
		return true
	}
	return !unicode.IsGraphic(r) || unicode.Is(unicode.Variation_Selector, r)
}
