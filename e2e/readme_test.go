package e2e

import (
	"bytes"
	"os"
	"regexp"
	"strings"
	"testing"

	"zlog/cmd"
)

// The README's first example must show the start of the command's actual output.
func TestReadme_ShowsActualOutput(t *testing.T) {
	t.Setenv("XDG_CONFIG_HOME", t.TempDir()) // ignore the user's own rules
	for _, name := range []string{"NO_COLOR", "CLICOLOR_FORCE", "CLICOLOR"} {
		t.Setenv(name, "")
	}
	page := readText(t, "README.md")
	shown := regexp.MustCompile("(?s)```console\n\\$ go run \\. ([^\n]+)\n```\n(.*?```text\n)(.*?)```\n").FindStringSubmatchIndex(page)
	if shown == nil {
		t.Fatal("the README shows no command with its output")
	}
	var out, errs bytes.Buffer
	code := cmd.Main(strings.Fields(page[shown[2]:shown[3]]), strings.NewReader(""), &out, &errs, defaultRules)
	if code != 1 || errs.Len() > 0 {
		t.Errorf("exit %d: %s", code, &errs)
	}
	got, _, _ := strings.Cut(out.String(), "\n\nNext steps")
	got += "\n…\n"
	want := page[shown[6]:shown[7]]
	if got == want {
		return
	}
	if *updateScripts {
		if err := os.WriteFile("README.md", []byte(page[:shown[6]]+got+page[shown[7]:]), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	t.Errorf("go test ./e2e -run Readme -update rewrites the README; now printed:\n%s", got)
}

func TestReadme_CheckCommandMatchesCI(t *testing.T) {
	if !strings.Contains(readText(t, "README.md"), "$ ./check.sh\n") || !strings.Contains(readText(t, ".ci/run"), "\n./check.sh </dev/null") {
		t.Error("the README and .ci/run do not run the same command")
	}
}
