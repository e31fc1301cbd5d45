package parser

import (
	"slices"
	"strings"
	"testing"

	"zlog/internal/data/event"
)

func TestNodeCrash_IsOneRecordInEachWrapper(t *testing.T) {
	const crash = "/app/index.js:7\n  a.b();\n    ^\n\nTypeError: a.b is not a function\n    at /app/index.js:7:5\n\n" +
		"Node.js v20.11.1\n"
	for _, prefix := range []string{"", "browzer-1  | ", "Mar 03 10:00:00 web1 node[71]: ", "2026-03-03T10:00:00.1Z "} {
		var text strings.Builder
		for line := range strings.Lines(crash) {
			text.WriteString(prefix + line)
		}
		var got []string
		sources, _ := Expand([]string{"-"}, strings.NewReader(text.String()), Limits{})
		sources[0].Read(t.Context(), Options{IncludeUnstructured: true}, func(e *event.Event) {
			got = append(got, e.Level.String()+" "+e.Msg)
		})
		if want := []string{"fatal uncaughtException: TypeError: a.b is not a function"}; !slices.Equal(got, want) {
			t.Errorf("after %q: %q, want %q", prefix, got, want)
		}
	}
}
