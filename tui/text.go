package tui

import (
	"strings"

	"github.com/charmbracelet/x/ansi"

	"zlog/internal/base/textutil"
)

func stripANSI(s string) string { return ansi.Strip(s) }

// width returns the number of terminal cells that s occupies, ignoring escape sequences.
func width(s string) int {
	for i := 0; i < len(s); i++ {
		if s[i] < 0x20 || s[i] >= 0x7f {
			return ansi.StringWidth(s)
		}
	}
	return len(s)
}

// fitWidth truncates or pads s to exactly w cells.
func fitWidth(s string, w int) string {
	if w <= 0 {
		return ""
	}
	n := width(s)
	if n > w {
		s = truncate(s, w)
		n = width(s)
	}
	return s + strings.Repeat(" ", w-n)
}

// truncate shortens s to at most w cells, ending with an ellipsis if anything was removed.
func truncate(s string, w int) string {
	if w <= 0 {
		return ""
	}
	return ansi.Truncate(s, w, "…")
}

// skipCells returns s without its first n cells.
func skipCells(s string, n int) string {
	if n <= 0 {
		return s
	}
	return ansi.TruncateLeft(s, n, "")
}

// wrapAtMost is like textutil.WrapVerbatim, but returns between one and n lines. The last ends with an ellipsis if
// s needs more.
func wrapAtMost(s string, w, n int) []string {
	n = max(n, 1)
	lines := textutil.WrapVerbatim(truncate(s, (w+1)*(n+1)), w)
	if len(lines) == 0 {
		return []string{""}
	}
	if len(lines) > n {
		lines = append(lines[:n-1], ansi.Truncate(lines[n-1], w-2, "")+" …")
	}
	return lines
}

// plural formats a count of a noun that has a regular plural, as in "3 nodes".
func plural(n int, one string) string { return textutil.Count(n, one, one+"s") }
