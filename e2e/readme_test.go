package e2e

import (
	"bytes"
	"os"
	"regexp"
	"strings"
	"testing"

	"zlog/cmd"
)

// The README's example must show the command's actual output.
func TestReadme_ShowsActualOutput(t *testing.T) {
	for _, name := range []string{"NO_COLOR", "CLICOLOR_FORCE", "CLICOLOR"} {
		t.Setenv(name, "")
	}
	example := regexp.MustCompile("(?s)(```sh\ngo run \\. ([^\n]+)\n.*?```text\n).*?```\n")
	page := readText(t, "README.md")
	if !example.MatchString(page) {
		t.Fatal("the README shows no command with its output")
	}
	current := example.ReplaceAllStringFunc(page, func(shown string) string {
		m := example.FindStringSubmatch(shown)
		var out, errs bytes.Buffer
		if code := cmd.Main(strings.Fields(m[2]), strings.NewReader(""), &out, &errs, defaultRules); code != 1 || errs.Len() > 0 {
			t.Errorf("%s: exit %d: %s", m[2], code, &errs)
		}
		return m[1] + out.String() + "```\n"
	})
	switch {
	case current == page:
	case *updateScripts:
		if err := os.WriteFile("README.md", []byte(current), 0o644); err != nil {
			t.Fatal(err)
		}
	default:
		t.Errorf("go test ./e2e -run Readme -update rewrites the README to:\n%s", current)
	}
}

func TestReadme_CheckCommandMatchesCI(t *testing.T) {
	t.Parallel()
	if !strings.Contains(readText(t, "README.md"), "\ngo test ./...\n") || !strings.Contains(readText(t, ".ci/run"), " go test ./... </dev/null") {
		t.Error("the README and .ci/run do not run the same command")
	}
}
