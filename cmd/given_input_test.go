package cmd

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
)

// savedDemo returns a new directory with the given name and the sample logs.
func savedDemo(t *testing.T, name string) string {
	t.Helper()
	dir := filepath.Join(t.TempDir(), name)
	if _, errOut, code := zlog(t, "", "demo", "--save", dir); code != exitOK {
		t.Fatal(errOut)
	}
	return dir
}

func TestGivenInput_StepsNameIt(t *testing.T) {
	t.Parallel()
	dir := savedDemo(t, "quokka; logs")
	first := filepath.Join(dir, "ctrl1.log")
	second := filepath.Join(dir, "ctrl2.log")
	third := filepath.Join(dir, "ctrl3.log")
	cases := map[string][]string{
		"'" + dir + "'":            {dir},
		"'" + dir + "' --zone UTC": {"explain", "two-bootstrapped-clusters-joined", dir, "--zone", "UTC"},
		"'" + dir + "/'":           {first, second, third},
		"<logs>":                   {savedDemo(t, "it's $HOME")},
	}
	for want, args := range testscope.SampleMap(t, cases, 1) {
		if out, _, _ := zlog(t, "", args...); !strings.Contains(out, "zlog new-logs/ --after "+want+"\n") {
			t.Errorf("%q: no step reads %s:\n%s", args, want, out)
		}
	}
	out, _, _ := zlog(t, "", "report", dir, "-o", "markdown")
	if strings.Contains(out, "quokka") || !strings.Contains(out, "--after <logs>") {
		t.Errorf("a redacted report must have a placeholder in place of the path:\n%s", out)
	}
}

func TestReadNothing_KeepsSavedFiles(t *testing.T) {
	t.Parallel()
	const saved = "saved earlier"
	logs, dir := savedDemo(t, "logs"), t.TempDir()
	inputs := [][]string{{filepath.Join(dir, "*.log")}, {"-"}, {logs, "--since", "2099-01-01"}}
	for _, input := range testscope.Sample(t, inputs, 1) {
		for _, c := range [][2]string{
			{"diagnose", "a.json"}, {"report", "a.html"}, {"bundle", "a.zip"}, {"timeline", "a.svg"},
			{"diagnose", "a.prom"},
		} {
			file := filepath.Join(dir, c[1])
			must(t, os.WriteFile(file, []byte(saved), 0o600))
			_, errOut, code := zlog(t, "", append([]string{c[0], "-o", file}, input...)...)
			got, err := os.ReadFile(file)
			must(t, err)
			if kept := string(got) == saved; code != exitError || kept == (c[1] == "a.prom") {
				t.Errorf("%s %s: exit status %d, kept %t: %s", c, input, code, kept, errOut)
			}
		}
	}
}

func TestReadNothing_AfterRejectsItsReport(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "before.json")
	zlog(t, "not a log\n", "-o", file)
	_, errOut, code := zlog(t, "", "--after", file, savedDemo(t, "logs"))
	if code != exitError || !strings.Contains(errOut, "read no log records") {
		t.Errorf("exit status %d: %s", code, errOut)
	}
}

func TestGivenInput_ManyPathsAreOneWord(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	create := func(name string) string {
		must(t, os.WriteFile(filepath.Join(dir, name), nil, 0o600))
		return filepath.Join(dir, name)
	}
	paths := []string{create("d.log"), create("a.log"), create("b.log"), create("c.log")}
	for _, c := range []struct{ added, want string }{{"a.log", dir + "/"}, {"notes.txt", dir + "/*.log"}, {"e.log", ""}} {
		create(c.added)
		if got := oneWordFor(paths); got != c.want {
			t.Errorf("with %s: got %q, want %q", c.added, got, c.want)
		}
	}
}

func TestGivenInput_RotatedLogsAreOnePattern(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	paths := []string{filepath.Join(dir, "a.log"), filepath.Join(dir, "a.log.1"), filepath.Join(dir, "notes.md")}
	for _, path := range paths {
		must(t, os.WriteFile(path, nil, 0o600))
	}
	if got, want := afterFlags(paths[:2], paths[:2]), "--after '"+dir+"/*.log*'"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestGivenInput_AfterSelectsExactlyThePaths(t *testing.T) {
	t.Parallel()
	dir := savedDemo(t, "logs")
	paths := []string{filepath.Join(dir, "ctrl1.log"), filepath.Join(dir, "ctrl2.log"), filepath.Join(dir, "ctrl3.log")}
	for _, c := range []struct{ added, want string }{
		{"notes.txt", "--after '" + dir + "/*.log'"},
		{"other.log", "--after " + strings.Join(paths, " --after ")},
	} {
		must(t, os.WriteFile(filepath.Join(dir, c.added), nil, 0o600))
		if got := afterFlags(paths, paths); got != c.want {
			t.Errorf("with %s: got %q, want %q", c.added, got, c.want)
		}
	}
}
