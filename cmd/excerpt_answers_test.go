package cmd

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"zlog/internal/base/testscope"
	"zlog/internal/watch/loader"
	"zlog/tui"
)

// writeTemp writes text to a new file with the given name, and returns its path.
func writeTemp(t *testing.T, name, text string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	must(t, os.WriteFile(path, []byte(text), 0o600))
	return path
}

func TestOneLine_ShowsItsRuleInEveryView(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	const edit = "Ask-the-quokka."
	lines := []struct {
		message, cause, step string
		code                 int
	}{
		{"log not found", "catching up", "Put every controller's full log in logs/, and analyze them together.", exitOK},
		{"name must be unique", "same entity twice", "Use the entity that already exists, or choose a different name.", exitOK},
		{"leadership lost", "lost quorum", "Check whether the change was applied before you repeat it.", 1},
	}

	text, err := os.ReadFile("../rules.yaml")
	must(t, err)
	edited := string(text)
	for _, l := range lines {
		edited = strings.ReplaceAll(edited, l.step, edit)
	}
	rulesFile := writeTemp(t, "rules.yaml", edited)

	for _, l := range lines {
		log := writeTemp(t, "ctrl.log", `{"level":"error","msg":"`+l.message+`"}`+"\n")
		out, _, code := zlog(t, "", log)
		words := strings.ToLower(strings.Join(strings.Fields(out), " "))
		if code != l.code || !strings.Contains(words, l.cause) || !strings.Contains(words, strings.ToLower(l.step[:20])) {
			t.Errorf("%s: exit status %d, or its cause or step is missing:\n%s", l.message, code, out)
		}

		answer, _, _ := zlog(t, "", "--rules", rulesFile, log)
		report, _, _ := zlog(t, "", "report", "--rules", rulesFile, log)
		views := map[string]string{"answer": answer, "report": report, "TUI": firstScreen(t, rulesFile, log)}
		for view, shown := range views {
			if !strings.Contains(shown, edit[1:]) {
				t.Errorf("%s: the %s ignores the edited step:\n%s", l.message, view, shown)
			}
		}
	}
}

// firstScreen returns the TUI's answer for a log, with the rules in a file.
func firstScreen(t *testing.T, rulesFile, log string) string {
	t.Helper()
	e, in, c := testEnv(nil), &inputFlags{}, &cobra.Command{}
	in.register(e, c)
	must(t, c.Flags().Set("rules", rulesFile))
	c.SetContext(t.Context())

	l := loader.Start(t.Context(), e.loaderOptions(c, in, false, []string{log}))
	t.Cleanup(func() { _, _ = l.Close() })
	var last tui.Update
	for last = range l.Updates() {
		must(t, last.Err)
	}

	d := newTUIDriver(t, l, last, tui.Options{})
	d.resize(160, 60)
	return d.text()
}

func TestExcerpt_HealthyStartIsCalm(t *testing.T) {
	t.Parallel()
	const calm = "? No problem in these"
	text, err := os.ReadFile("../testdata/demo/ctrl1.log")
	must(t, err)
	lines := slices.Collect(strings.Lines(string(text)))
	timeout := slices.IndexFunc(lines, func(line string) bool { return strings.Contains(line, "heartbeat timeout") })

	out, _, code := zlog(t, strings.Join(lines[:50], ""))
	if code != exitOK || !strings.HasPrefix(out, calm) || strings.Contains(out, "Next steps") {
		t.Errorf("a first election and a join: exit status %d:\n%s", code, out)
	}

	out, _, _ = zlog(t, lines[timeout])
	if !strings.Contains(out, "heartbeat timeout") || !strings.Contains(out, "Next steps") {
		t.Errorf("the warning alone is not explained:\n%s", out)
	}

	out, _, _ = zlog(t, strings.Join(lines[:timeout+1], ""))
	if strings.HasPrefix(out, calm) {
		t.Errorf("the election has not ended:\n%s", out)
	}
}
