package report

import (
	"fmt"
	"net/url"
	"strings"
)

// links writes references; those to the web are links.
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

// fence writes a block of code between fences that are longer than any run of backticks in it.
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

// inline writes a text so that it is nothing but text: what Markdown or HTML would take for markup is escaped, and
// names and numbers of GitHub's (@user, #7) do not become links, by which people are told: it looks for them when all else is text again,
// so a space without width parts them.
func inline(s string) string {
	var b strings.Builder
	for i, c := range s {
		switch c {
		case '\n', '\r':
			b.WriteByte(' ')
		case '\\', '`', '*', '_', '{', '}', '[', ']', '(', ')', '+', '!', '|', '~', '>', '$', '=':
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
		case '-', '.': // a list, a rule, a heading's underline, at the start of a line alone
			if strings.TrimSpace(s[:i]) == "" || c == '.' && strings.Trim(s[:i], "0123456789 ") == "" {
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

// cell is inline for a table's cell.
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
	return strings.ToValidUTF8(s[:mdLine], "") + fmt.Sprintf(" … (%d bytes more)", len(s)-mdLine)
}
