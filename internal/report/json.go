// Package report renders a diagnosis.Result for terminals and as JSON, HTML, Markdown, SARIF, JUnit, SVG and Prometheus
// metrics. It escapes log text as each format requires.
package report

import (
	"encoding/json"
	"fmt"
	"io"
	"unicode/utf16"
	"unicode/utf8"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// JSON writes r as indented JSON in the zlog.report/v1 schema, followed by a newline.
func JSON(w io.Writer, r *diagnosis.Result) error { return EncodeJSON(w, r.WithDisplayText(), "  ") }

// EncodeJSON writes v as JSON followed by a newline, on one line if indent is empty. JSON requires escapes only below
// U+0020, but EncodeJSON also escapes the other control and invisible characters, because the output may contain log
// text and be shown in a terminal.
func EncodeJSON(w io.Writer, v any, indent string) error {
	enc := json.NewEncoder(jsonEscaper{w})
	enc.SetEscapeHTML(false)
	enc.SetIndent("", indent)
	return enc.Encode(v)
}

// jsonEscaper replaces control and invisible characters in encoded JSON with escapes such as \u009b. Each Write must
// contain whole runes.
type jsonEscaper struct{ w io.Writer }

func (e jsonEscaper) Write(p []byte) (int, error) {
	var out []byte
	done := 0
	for i := 0; i < len(p); {
		if p[i] < 0x7f { // any remaining ASCII control character is whitespace between values
			i++
			continue
		}

		r, n := utf8.DecodeRune(p[i:])
		if textutil.IsHidden(r) {
			out = append(out, p[done:i]...)
			if r < 0x10000 {
				out = fmt.Appendf(out, `\u%04x`, r)
			} else {
				a, b := utf16.EncodeRune(r)
				out = fmt.Appendf(out, `\u%04x\u%04x`, a, b)
			}
			done = i + n
		}
		i += n
	}

	if done == 0 {
		return e.w.Write(p)
	}
	if _, err := e.w.Write(append(out, p[done:]...)); err != nil {
		return 0, err
	}
	return len(p), nil
}
