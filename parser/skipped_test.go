package parser

import (
	"fmt"
	"strings"
	"testing"
)

func TestIncludeSkipped_EmitsPositionAndTimeOfEveryRecord(t *testing.T) {
	const records = inspectFirstLines + 500 // enough to reach the fast paths
	layouts := map[string]string{
		"JSON":   `{"func":"main.run","level":"info","msg":"step %[1]d.","time":"%[2]s"}`,
		"Docker": `{"log":"{\"level\":\"info\",\"msg\":\"step %[1]d.\",\"time\":\"%[2]s\"}\n","stream":"stderr","time":"%[2]s"}`,
		"text":   `[%[2]s]    INFO main.run: step %[1]d.`,
	}

	for name, layout := range layouts {
		t.Run(name, func(t *testing.T) {
			var text strings.Builder
			for i := range records {
				fmt.Fprintf(&text, layout+"\n", i, fmt.Sprintf("2026-11-22T19:32:%02d.%03dZ", i/1000, i%1000))
			}
			const wanted = records - 10
			filter := literalFilter([]string{fmt.Sprintf("step %d.", wanted)})

			all, _ := readText(t, text.String(), Options{})
			got, _ := readText(t, text.String(), Options{Filter: filter, IncludeSkipped: true})

			if len(all) != records || len(got) != records {
				t.Fatalf("%d events without the filter and %d with it, want %d", len(all), len(got), records)
			}
			for i, want := range all {
				if e := got[i]; e.Line != want.Line || e.Lines != want.Lines || e.Stream != want.Stream || !e.Time.Equal(want.Time) {
					t.Fatalf("got %+v, want the position and time of %+v", e, want)
				}
			}
			if got[wanted].Msg != all[wanted].Msg {
				t.Errorf("the wanted record has the message %q, want %q", got[wanted].Msg, all[wanted].Msg)
			}
			if skipped := got[wanted+1]; name != "text" && skipped.Text != "" {
				t.Errorf("a rejected record was parsed: %s", skipped.Text)
			}
		})
	}
}
