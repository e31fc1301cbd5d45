package parser

import (
	"io"
	"strings"
	"testing"
)

func TestGrepContext_ColorsAndOffsets(t *testing.T) {
	colored := func(separator, text string) string {
		return "\x1b[35m\x1b[Ka.log\x1b[m\x1b[K\x1b[36m\x1b[K" + separator + "\x1b[m\x1b[K" + text + "\n"
	}
	for name, c := range map[string]struct{ text, want string }{
		"colors":              {colored("-", "x") + colored(":", "y"), "a.log:x\na.log:y\n"},
		"offsets":             {"a-1-0-xx\na-1-3-x\na-1:5:yyy\na-1-9-z\n", "a-1:0:xx\na-1:3:x\na-1:5:yyy\na-1:9:z\n"},
		"numbers and offsets": {"a-7-40-xx\na:8:43:y\na-9-45-z\n", "a:7:40:xx\na:8:43:y\na:9:45:z\n"},
		"one file":            {"40-xx\n43:y\n2026-11-22 z\n", "40:xx\n43:y\n2026-11-22 z\n"},
		"no neighbors":        {"a-40-xx\na:50:y\n", "a-40-xx\na:50:y\n"},
	} {
		got, err := io.ReadAll(toOneRecordPerLine("", strings.NewReader(c.text), []byte(c.text), true))
		if err != nil || string(got) != c.want {
			t.Errorf("%s: got %q, %v", name, got, err)
		}
	}
}
