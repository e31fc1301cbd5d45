package textutil

import (
	"strings"
	"unicode/utf8"

	"github.com/mattn/go-runewidth"
)

// widthMeasurer measures terminal width. It is configured rather than detected, so that a report wraps the same way
// everywhere: characters of ambiguous width (… · ✘) count as one cell.
var widthMeasurer = func() *runewidth.Condition {
	c := runewidth.NewCondition()
	c.EastAsianWidth = false
	c.StrictEmojiNeutral = true
	return c
}()

// singleCellRunes lists the non-ASCII characters in zlog's own output, each one cell wide. Measuring them without
// runewidth avoids building its 2 MB table, which takes more than a millisecond.
const singleCellRunes = "·×…–→←✓✔✗✘─│┄▂▇◆"

// mayBeWideOrZeroWidth reports whether r may occupy zero or two cells.
func mayBeWideOrZeroWidth(r rune) bool {
	return (r < 0x20 || r > 0x7e) && !strings.ContainsRune(singleCellRunes, r)
}

// Width returns the number of terminal cells that s occupies. s must not contain control characters.
func Width(s string) int {
	if strings.ContainsFunc(s, mayBeWideOrZeroWidth) {
		return widthMeasurer.StringWidth(s)
	}
	return utf8.RuneCountInString(s)
}

// Truncate shortens s to at most width cells, including tail, which is appended only if s is shortened.
func Truncate(s string, width int, tail string) string {
	if strings.ContainsFunc(s, mayBeWideOrZeroWidth) {
		return widthMeasurer.Truncate(s, width, tail)
	}
	if utf8.RuneCountInString(s) <= width {
		return s
	}
	keep := max(width-Width(tail), 0)
	for i := range s {
		if keep == 0 {
			return s[:i] + tail
		}
		keep--
	}
	return s + tail
}

// Clip shortens s to at most width cells, replacing its end with an ellipsis.
func Clip(s string, width int) string {
	if Width(s) <= width {
		return s
	}
	return Truncate(s, max(width, 1), "…")
}

// ClipMark ends a text that ClipBytes has shortened. Redaction and the check of a bundle recognize it.
const ClipMark = " …"

// ClipBytes returns s, or at most its first n bytes followed by ClipMark. It never splits a character.
func ClipBytes(s string, n int) string {
	if len(s) <= n {
		return s
	}
	return strings.ToValidUTF8(s[:n], "") + ClipMark
}

// ClipLeft shortens s to at most width cells, replacing its beginning with an ellipsis. It suits paths.
func ClipLeft(s string, width int) string {
	if Width(s) <= width {
		return s
	}
	rs := []rune(s)
	n, i := 1, len(rs)
	for i > 0 && n+Width(string(rs[i-1])) <= width {
		i--
		n += Width(string(rs[i]))
	}
	return "…" + string(rs[i:])
}

// Pad appends spaces to s until it is width cells wide.
func Pad(s string, width int) string {
	if n := width - Width(s); n > 0 {
		return s + strings.Repeat(" ", n)
	}
	return s
}

// Wrap breaks s at white space into lines of at most width cells, splitting words that are longer than a line. It
// returns at least one line.
func Wrap(s string, width int) []string {
	if lines := WrapVerbatim(strings.Join(strings.Fields(s), " "), max(width, 8)); lines != nil {
		return lines
	}
	return []string{""}
}

// WrapVerbatim is Wrap for one line whose runs of spaces matter, such as a log record. It returns nil if s is blank.
func WrapVerbatim(s string, width int) []string {
	width = max(width, 4)
	var out []string
	line, used := "", 0
	for word := range strings.SplitSeq(s, " ") {
		w := Width(word)
		if used > 0 && used+1+w <= width {
			line, used = line+" "+word, used+1+w
			continue
		}
		if used > 0 {
			out = append(out, line)
		}
		for w > width {
			head := throughLastSeparator(Truncate(word, width, ""))
			if head == "" { // unreachable: a character is at most two cells wide
				break
			}
			out = append(out, head)
			word = word[len(head):]
			w = Width(word)
		}
		line, used = word, w
	}
	if used > 0 {
		out = append(out, line)
	}
	return out
}

// throughLastSeparator shortens the start of a long word so that it ends with a separator, if its second half has one.
// It prefers the separators that keep a file name or an address whole.
func throughLastSeparator(head string) string {
	for _, separators := range []string{`/\[({,;=&?`, ".:", "-_"} {
		if i := strings.LastIndexAny(head, separators); i >= len(head)/2 {
			return head[:i+1]
		}
	}
	return head
}
