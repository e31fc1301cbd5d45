package redact

import (
	"strconv"
	"strings"
)

// escapedRunPattern matches a word with at least four escapes such as \x70 or \u0070.
var escapedRunPattern = newLazyRegexp(`(?:[\w+/=\-.~%:@!]*\\{1,4}(?:x|u00)[0-9a-fA-F]{2}){4,}[\w+/=\-.~%:@!]*`)

var hexEscapePattern = newLazyRegexp(`\\{1,4}(?:x|u00)([0-9a-fA-F]{2})`)

// redactHexEscaped redacts text that is written with hex escapes. Text with nothing to redact keeps its escapes.
func (r *Redactor) redactHexEscaped(s string, depth int) string {
	if depth >= maxDepth || !strings.Contains(s, `\x`) && !strings.Contains(s, `\u00`) {
		return s
	}

	return escapedRunPattern.get().ReplaceAllStringFunc(s, func(run string) string {
		plain := hexEscapePattern.get().ReplaceAllStringFunc(run, func(e string) string {
			c, _ := strconv.ParseUint(e[len(e)-2:], 16, 8)
			return string([]byte{byte(c)})
		})
		if !isPrintable(plain) {
			return run
		}

		out := r.redactOnce(plain, depth+1)
		if out == plain {
			return run
		}

		var b strings.Builder
		for i := 0; i < len(out); i++ {
			if c := out[i]; c < ' ' || c == '"' || c == '\\' || c == '\'' || c >= 0x7f {
				b.WriteString(`\x` + strconv.FormatUint(uint64(c)|0x100, 16)[1:])
				continue
			}
			b.WriteByte(out[i])
		}
		return b.String()
	})
}
