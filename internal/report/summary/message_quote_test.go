package summary

import (
	"strings"
	"testing"
)

func TestQuote_ShowsErrorOfMultilineAndNestedRecords(t *testing.T) {
	for record, want := range map[string]string{
		"2026/01/02 03:04:05 FATA failed\n  err=\n  │ not found\n  │ main.main": "failed: not found",

		`{"level":"error","msg":"start","error":"no such host\nTo fix\nthis,\nedit\nit"}`: `start: no such host\nTo fix\nthis,\nedit\nit`,

		`{"level":"error","msg":"start","error":"no such host` + strings.Repeat(`\nTo fix this, edit it.`, 20) + `"}`: "start: no such host (+20 lines)",

		`{"error":{"cause":{"field":"name","reason":"is required"},"code":"INVALID"}}`: "INVALID: name: is required",

		"goroutine 7 [select]:\ngithub.com/openziti/a/b.(*C).run(0x1)\n\tb.go:3": "goroutine 7 [select]: b.(*C).run",
	} {
		if got := ParseMessage(record).WithFieldsMentionedIn(""); got != want {
			t.Errorf("%q is quoted as %q, want %q", record, got, want)
		}
	}
}
