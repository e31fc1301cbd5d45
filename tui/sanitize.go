package tui

import (
	"strings"

	"zlog/internal/base/textutil"
)

// whitespaceReplacer replaces the whitespace that would break a one-line cell.
var whitespaceReplacer = strings.NewReplacer("\n", " ⏎ ", "\t", "    ")

// sanitize returns untrusted text as one line that is safe to draw.
func sanitize(s string) string { return textutil.Escape(whitespaceReplacer.Replace(s)) }

// sanitizeLines splits s into lines and sanitizes each of them.
func sanitizeLines(s string) []string {
	lines := strings.Split(strings.ReplaceAll(s, "\r\n", "\n"), "\n")
	for i := range lines {
		lines[i] = sanitize(lines[i])
	}
	return lines
}
