package report

import (
	"fmt"
	"net/url"
	"strings"
)

// formatLink formats a reference. Only an https URL becomes a link.
func formatLink(ref string) string {
	if u, err := url.Parse(ref); err == nil && u.Scheme == "https" && !strings.ContainsAny(ref, "<> \n") {
		return "<" + ref + ">"
	}
	return escapeMarkdown(ref)
}

// fence returns at least n backticks, and more than any run of them in text.
func fence(text string, n int) string {
	longest, run := n-1, 0
	for _, c := range text {
		if c == '`' {
			run++
			longest = max(longest, run)
		} else {
			run = 0
		}
	}
	return strings.Repeat("`", longest+1)
}

// codeSpan returns text as inline code, which wraps, unlike a block.
func codeSpan(text string) string {
	text = strings.Join(strings.Fields(text), " ")
	if text == "" {
		return ""
	}
	mark := fence(text, 1)
	if len(mark) > 1 {
		text = " " + text + " "
	}
	return mark + text + mark
}

// writeCodeBlock writes a code block that text cannot end.
func (m *markdownBuilder) writeCodeBlock(text, indent, lang string) {
	mark := fence(text, 3)
	m.printf("%s%s%s\n", indent, mark, lang)
	for line := range strings.SplitSeq(strings.TrimRight(text, "\n"), "\n") {
		m.printf("%s%s\n", indent, line)
	}
	m.printf("%s%s\n\n", indent, mark)
}

// escapeMarkdown escapes s so that it renders as plain text. GitHub finds mentions (@user, #7) after unescaping and
// notifies their targets, so those are broken with a zero-width space.
func escapeMarkdown(s string) string {
	var b strings.Builder
	for i, c := range s {
		switch c {
		case '\n', '\r':
			b.WriteByte(' ')
		case '\\', '`', '*', '_', '[', ']', '|', '~', '>', '$':
			b.WriteByte('\\')
			b.WriteRune(c)
		case '<':
			b.WriteString("&lt;")
		case '&':
			b.WriteString("&amp;")
		case '@':
			b.WriteString("&#64;&#8203;")
		case '#':
			b.WriteString(`\#&#8203;`)
		case '-', '+', '=', '.', ')': // markup only at the start of a line: a list, a rule or a heading's underline
			if strings.TrimLeft(s[:i], "0123456789 \n\r") == "" {
				b.WriteByte('\\')
			}
			b.WriteRune(c)
		case ':': // https:// would become a link
			if strings.HasPrefix(s[i:], "://") {
				b.WriteString("&#58;")
			} else {
				b.WriteRune(c)
			}
		default:
			b.WriteRune(c)
		}
	}
	return b.String()
}

// escapeProse is like escapeMarkdown, but keeps the `code spans` of text written by a rule.
func escapeProse(s string) string {
	if strings.Contains(s, "``") {
		return escapeMarkdown(s)
	}

	parts := splitAtBackticks(s)
	for i, part := range parts {
		if i%2 == 0 {
			parts[i] = escapeMarkdown(part)
		} else {
			parts[i] = "`" + strings.NewReplacer("\n", " ", "\r", " ").Replace(part) + "`"
		}
	}
	return strings.Join(parts, "")
}

// escapeCell escapes s so that it renders as plain text in a Markdown table cell.
func escapeCell(s string) string {
	if strings.TrimSpace(s) == "" {
		return "–"
	}
	return escapeMarkdown(s)
}

func clipText(s string) string {
	if len(s) <= mdMaxLineBytes {
		return s
	}
	return strings.ToValidUTF8(s[:mdMaxLineBytes], "") + fmt.Sprintf(" … (%d more bytes)", len(s)-mdMaxLineBytes)
}
