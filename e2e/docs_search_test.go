package e2e

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

// searchDemo runs a documented search on the demo's logs, which the command calls dir, and returns all its output.
func searchDemo(t *testing.T, command, dir string) (code int, output string) {
	t.Helper()
	parent := t.TempDir()
	saved := filepath.Join(parent, dir)
	if code, _, errOut := zlogtest.Run(t, "", "demo", "--save", saved); code != 0 {
		t.Fatal(errOut)
	}

	args := regexp.MustCompile(`'[^']*'|\S+`).FindAllString(command, -1)[1:]
	for i, arg := range args {
		if args[i] = strings.Trim(arg, "'"); arg == dir {
			args[i] = saved
		}
	}
	code, out, errOut := zlogtest.Run(t, "", args...)
	return code, filepath.ToSlash(strings.ReplaceAll(out+errOut, parent+string(filepath.Separator), ""))
}

func TestSearchDoc_ExamplesShowTheirOutput(t *testing.T) {
	t.Parallel()
	example := regexp.MustCompile("(?s)```console\n\\$ ([^\n]+)\n(.*?)```")
	examples := example.FindAllStringSubmatch(readText(t, "docs/search.md"), -1)
	if len(examples) != 5 {
		t.Errorf("found %d examples", len(examples))
	}
	for _, m := range examples {
		if _, got := searchDemo(t, m[1], "sample"); got != m[2] {
			t.Errorf("%s prints:\n%s", m[1], got)
		}
	}
}

func TestReadme_SearchCountsEveryErrorOfTheDemo(t *testing.T) {
	t.Parallel()
	command := regexp.MustCompile(`(?m)^zlog search [^#]+`).FindString(readText(t, "README.md"))
	if code, got := searchDemo(t, command, "logs/"); code != 0 || strings.Count(got, "\n") < 3 || strings.Contains(got, "zlog:") {
		t.Errorf("%s: exit status %d\n%s", command, code, got)
	}
}
