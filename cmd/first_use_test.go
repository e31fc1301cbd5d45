package cmd

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
)

func TestFirstUse_ThreeMessagesAreQuoted(t *testing.T) {
	t.Parallel()
	inputs, _ := filepath.Glob("testdata/typed/*.log")
	recordings, _ := filepath.Glob("../testdata/logs/two-bootstrapped-*")
	if len(inputs) == 0 || len(recordings) == 0 {
		t.Fatal("the inputs are missing")
	}
	for _, path := range testscope.Sample(t, append(inputs, recordings...), 5) {
		logs, _ := filepath.Glob(path + "/*.log")
		if logs == nil {
			logs = []string{path}
		}
		out, _, code := zlog(t, "", "diagnose", path)
		head, evidence, _ := strings.Cut(strings.Join(strings.Fields(out), " "), " Evidence ")
		evidence, _, _ = strings.Cut(strings.ToLower(evidence), "next steps")
		if code != 1 || !strings.Contains(head, "two-bootstrapped-clusters-joined") {
			t.Errorf("%s: exit %d\n%s", path, code, out)
		}
		for _, log := range logs {
			data, err := os.ReadFile(log)
			must(t, err)
			for _, message := range []string{"log not found", "leadership lost", "must be unique"} {
				if strings.Contains(strings.ToLower(string(data)), message) && !strings.Contains(evidence, message) {
					t.Errorf("%s: %q is not quoted in %s", log, message, evidence)
				}
			}
		}
	}
}

func TestFirstUse_CopyOfRulesFileKeepsIncludedVariants(t *testing.T) {
	t.Parallel()
	data, err := fs.ReadFile(builtinPack, "rules.yaml")
	must(t, err)
	const include = "- include: two-bootstraps-in-raft-history"
	for edit, want := range map[string]string{
		include:                               "ctrl2 joined ctrl1's cluster",
		include + "s":                         `did you mean "two-bootstraps-in-raft-history"?`,
		include + "\n        severity: error": "include cannot be combined",
	} {
		file := filepath.Join(t.TempDir(), "rules.yaml")
		must(t, os.WriteFile(file, []byte(strings.Replace(string(data), include, edit, 1)), 0o600))
		out, errOut, _ := zlog(t, "", "--rules", file, "../testdata/logs/two-bootstrapped-join")
		if !strings.Contains(out+errOut, want) {
			t.Errorf("%s: want %q in\n%s%s", edit, want, out, errOut)
		}
	}
}

func TestFirstUse_ReportPrintsMarkdown(t *testing.T) {
	t.Parallel()
	const line = `{"level":"error","msg":"leadership lost"}` + "\n"
	want, _, _ := zlog(t, line, "report", "-o", "markdown")
	if out, errOut, code := zlog(t, line, "report"); code != 0 || out != want {
		t.Errorf("exit %d\n%s%s", code, out, errOut)
	}
}

func TestFirstUse_EditedRulesFile(t *testing.T) {
	data, err := fs.ReadFile(builtinPack, "rules.yaml")
	must(t, err)
	readme, err := os.ReadFile("../README.md")
	must(t, err)
	example := regexp.MustCompile("(?s)```yaml\n(version: 1\nsignatures:(.*?))```").FindStringSubmatch(string(readme))
	edited := strings.Replace(string(data), "\nsignatures:", "\nsignatures:"+example[2], 1)
	const line = `{"level":"error","msg":"audit sink rejected batch"}` + "\n"
	dir := t.TempDir()
	t.Chdir(dir)
	for _, text := range []string{string(data), "groups: []\n", edited} {
		must(t, os.WriteFile("rules.yaml", []byte(text), 0o600))
		if _, errOut, _ := zlog(t, line, "diagnose"); strings.Contains(errOut, "--rules rules.yaml") != (text == edited) {
			t.Errorf("a file of %d bytes: standard error is %q", len(text), errOut)
		}
	}
	for _, path := range []string{"rules.yaml", "./rules.yaml", ".", filepath.Join(dir, "rules.yaml")} {
		out, errOut, code := zlog(t, line, "--rules", path)
		if code != 1 || errOut != "" || !strings.Contains(out, "Audit sink is full") {
			t.Errorf("%s: exit %d\n%s%s", path, code, out, errOut)
		}
	}

	t.Chdir(t.TempDir())
	must(t, os.WriteFile("zlog.rules.yaml", []byte(example[1]), 0o600))
	if out, errOut, _ := zlog(t, line, "diagnose"); !strings.Contains(out, "Audit sink is full") {
		t.Errorf("the README's rule needs a flag:\n%s%s", out, errOut)
	}
}

func TestFirstUse_UnparsedErrorIsQuoted(t *testing.T) {
	t.Parallel()
	for _, text := range []string{
		"INFO    Checking\nERROR   the gadget is stuck\nINFO    Done\n",
		"Unhandled exception. System.Exception: the gadget is stuck\n   at OpenZiti.API.Run()\n",
	} {
		if out, _, code := zlog(t, text, "diagnose"); code == 0 || !strings.Contains(out, "gadget") {
			t.Errorf("exit %d\n%s", code, out)
		}
	}
}

func TestFirstUse_RedactedTicketQuotesSymptoms(t *testing.T) {
	t.Parallel()
	out, _, _ := zlog(t, "", "report", "../testdata/logs/two-bootstrapped-join", "-o", "markdown")
	if !strings.Contains(out, "log not found") || !strings.Contains(out, "name must be unique") {
		t.Error(out)
	}
}
