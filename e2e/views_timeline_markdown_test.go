package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

func TestTimeline_Markdown(t *testing.T) {
	t.Parallel()
	const header = "| Time | Node | Event |\n| --- | --- | --- |\n"
	dir := repairedBackend(t, "09:39:30 detour | <b>through</b> [a](b) @ops")
	file := filepath.Join(t.TempDir(), "events.md")
	zlogtest.Run(t, "", "timeline", "-o", file, dir)
	inferred, _ := os.ReadFile(file)

	for flags, c := range map[string]struct{ want, not string }{
		"":               {"| 2026-11-22 09:39:05.001 UTC | host | restarted", "host.log"},
		"-q":             {"| ✘ ", "09:39:05"},
		"-v":             {"<summary>Sources</summary>", "│"},
		"--around 09:40": {`detour \| &lt;b\>through&lt;/b\> \[a\](b) &#64;`, "<b>"},
	} {
		args := append(strings.Fields("timeline -o markdown "+flags), dir)
		_, out, errOut := zlogtest.Run(t, "", args...)
		if !strings.HasPrefix(out, header) || !strings.Contains(out, c.want) || strings.Contains(out, c.not) {
			t.Errorf("%v: want a table with %q and without %q:\n%s%s", args, c.want, c.not, out, errOut)
		}
		if flags == "" && out != string(inferred) {
			t.Errorf("events.md differs from -o markdown:\n%s", inferred)
		}
	}
}
