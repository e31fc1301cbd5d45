package report

import (
	"fmt"
	"net/url"
	"strings"
)

// links formats references. Only https URLs become links.
func links(all []string) string {
	var out []string
	for _, r := range all {
		if u, err := url.Parse(r); err == nil && u.Scheme == "https" && !strings.ContainsAny(r, "<> \n") {
			out = append(out, "<"+r+">")
		} else {
			out = append(out, inline(r))
		}
	}
	return strings.Join(out, " · ")
}

// fence writes a code block whose fences are longer than any run of backticks in text.
func (m *markdown) fence(text, indent, lang string) {
	longest, run := 2, 0
	for _, c := range text {
		if c == '`' {
			run++
			longest = max(longest, run)
		} else {
			run = 0
		}
	}
	mark := strings.Repeat("`", longest+1)
	m.f("%s%s%s\n", indent, mark, lang)
	for line := range strings.SplitSeq(strings.TrimRight(text, "\n"), "\n") {
		m.f("%s%s\n", indent, line)
	}
	m.f("%s%s\n\n", indent, mark)
}

// inline escapes s so that it renders as plain text. GitHub finds mentions (@user, #7) after unescaping and notifies
// their targets, so those are broken with a zero-width space.
func inline(s string) string {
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

// prose is like inline, but keeps the `code spans` of text written by a rule.
func prose(s string) string {
	if strings.Contains(s, "``") {
		return inline(s)
	}
	parts := codeParts(s)
	for i, part := range parts {
		if i%2 == 0 {
			parts[i] = inline(part)
		} else {
			parts[i] = "`" + strings.NewReplacer("\n", " ", "\r", " ").Replace(part) + "`"
		}
	}
	return strings.Join(parts, "")
}

// cell is inline for a table cell.
func cell(s string) string {
	if strings.TrimSpace(s) == "" {
		return "–"
	}
	return inline(s)
}

func clipText(s string) string {
	if len(s) <= mdLine {
		return s
	}
	return strings.ToValidUTF8(s[:mdLine], "") + fmt.Sprintf(" … (%d more bytes)", len(s)-mdLine)
}
