package e2e

import (
	"regexp"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

// The README's example must show the command's actual output. The golden file also has the lines that it omits.
func TestReadme_ShowsGoldenAnswer(t *testing.T) {
	t.Parallel()
	example := regexp.MustCompile("(?s)echo '([^']+)' \\| ./zlog diagnose\n.*?```text\n(.*?)```\n")
	m := example.FindStringSubmatch(readText(t, "README.md"))
	if m == nil {
		t.Fatal("the README shows no command with its output")
	}
	shown := regexp.MustCompile("(?s)^" + strings.ReplaceAll(regexp.QuoteMeta(m[2]), "  …\n", ".*") + "$")
	code, out, errOut := zlogtest.Run(t, m[1]+"\n", "diagnose")
	checkGolden(t, "e2e/testdata/readme.golden", out)
	if code != 1 || errOut != "" || !shown.MatchString(out) {
		t.Errorf("the README does not show this answer; exit %d\n%s%s", code, out, errOut)
	}
}

func TestReadme_ShowsDemoHeadline(t *testing.T) {
	t.Parallel()

	headline, _, _ := strings.Cut(readText(t, "testdata/demo/answer.golden"), "\n\n")

	if !strings.Contains(readText(t, "README.md"), headline) {
		t.Errorf("the README does not show:\n%s", headline)
	}
}

func TestReadme_CheckCommandMatchesCI(t *testing.T) {
	t.Parallel()
	if !strings.Contains(readText(t, "README.md"), "\ngo test ./...\n") || !strings.Contains(readText(t, ".ci/run"), " go test ./... </dev/null") {
		t.Error("the README and .ci/run do not run the same command")
	}
}
