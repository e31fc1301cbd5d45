package e2e

import (
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
)

// The zlog commands in a guide's shell blocks must work in order, starting from the sample logs.
func TestDocs_GuideCommandsRun(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)
	for _, name := range []string{"docs/tickets.md", "docs/two-bootstraps.md", "docs/json.md"} {
		page := strings.ReplaceAll(readText(t, name), "\n   ", "\n") // blocks in lists are indented
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			if !strings.Contains(page, "\nzlog demo --save sample\n") {
				zlogtest.Run(t, "", "demo", "--save", "sample")
			}
			ran := 0
			for _, block := range fence.FindAllStringSubmatch(page, -1) {
				if block[1] != "sh" {
					continue
				}
				for line := range strings.Lines(block[2]) {
					command, _, _ := strings.Cut(line, " | ")
					ran++
					if code, _, errOut := zlogtest.Run(t, "", strings.Fields(command)[1:]...); code > 1 {
						t.Errorf("%s: exit status %d: %s", command, code, errOut)
					}
				}
			}
			if ran == 0 {
				t.Error("the page has no commands")
			}
		})
	}
}
