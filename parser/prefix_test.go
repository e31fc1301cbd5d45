package parser

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"zlog/internal/data/event"
)

// Every format, and a final crash dump, must parse the same behind random prefixes and among unrelated lines.
func TestPrefix_RandomPrefixesAreRemoved(t *testing.T) {
	r := rand.New(rand.NewPCG(7, 11))
	pick := func(from ...string) string { return from[r.IntN(len(from))] }
	word := func() string { return pick("gw", "node-7", "ctl", "prod.eu", "x86", "日志", "ziti_a") }
	part := func() string {
		return pick(word(), "["+word()+"]", "<14>", word()+"["+fmt.Sprint(r.IntN(9999))+"]:", "|", "=>", "app="+word(), `{job="`+word()+`"}`, "#"+fmt.Sprint(r.IntN(99)), "2026-11-22T19:32:09.476Z", "22.11.2026 19:32:09", "Dez 22 19:32:09")
	}
	const crash = "panic: no file\n\ngoroutine 1 [running]:\nmain.main()\n\tmain.go:7 +0x1\n"

	for range 300 {
		var prefix string
		for range 1 + r.IntN(4) {
			prefix += part() + " "
		}
		c := formatCases[r.IntN(len(formatCases))]
		if strings.Contains(c.text, "\n") || strings.Contains(c.format, "events") || c.format == "" {
			continue
		}

		text := strings.Repeat(c.text+"\n", 3) + crash
		var wrapped strings.Builder
		for line := range strings.Lines(text) {
			wrapped.WriteString(prefix + line)
			if r.IntN(3) == 0 && !strings.Contains(line, "panic") {
				wrapped.WriteString(pick("Listening on port 80\n", "GET /x 200 (7 ms)\n", "\n"))
			}
		}

		want, _ := readText(t, text, Options{})
		got, _ := readText(t, wrapped.String(), Options{})

		if what := diffEvents(want, got); what != "" {
			t.Fatalf("behind %q, %s:\n%s\n%s", prefix, c.name, what, wrapped.String())
		}
	}
}

// diffEvents describes the first difference between two lists of events, or returns "".
func diffEvents(want, got []event.Event) string {
	if len(want) != len(got) {
		return fmt.Sprintf("%d records, want %d", len(got), len(want))
	}
	for i := range want {
		w, g := &want[i], &got[i]
		if w.Msg != g.Msg || w.Level != g.Level || w.File != g.File || w.Func != g.Func || fmt.Sprint(fieldsOf(*w)["frames"]) != fmt.Sprint(fieldsOf(*g)["frames"]) {
			return fmt.Sprintf("record %d is %+v, want %+v", i, *g, *w)
		}
	}
	return ""
}
