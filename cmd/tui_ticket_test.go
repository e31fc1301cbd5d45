package cmd

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
	"zlog/internal/watch/loader"
	"zlog/parser"
	"zlog/tui"
)

func ticketText(t *testing.T, l *loader.Loader, format string) string {
	t.Helper()
	var b strings.Builder
	in := &inputFlags{limits: parser.DefaultLimits()}
	_, err := testEnv(nil).writeTicket(t.Context(), in, l, tui.Ticket{Format: format, Level: "standard"}, &b)
	must(t, err)
	return b.String()
}

// savedByTUI returns the report that the key r saves.
func savedByTUI(t *testing.T, input string) string {
	t.Helper()
	_, l, _ := loadTUI(t, false, nil, input)
	return ticketText(t, l, "html")
}

func TestTUI_SavedReportIsRedacted(t *testing.T) {
	t.Parallel()
	dir, secrets := secretLog(t)
	_, l, _ := loadTUI(t, false, nil, dir)
	for _, format := range formatNames() {
		text := ticketText(t, l, format)
		for _, secret := range secrets {
			if strings.Contains(text, secret) {
				t.Errorf("the %s report contains %q", format, secret)
			}
		}
	}
}

func TestTUI_TicketEqualsThatOfTheCommand(t *testing.T) {
	t.Parallel()
	logs, _ := secretLog(t)
	_, l, last := loadTUI(t, false, nil, logs)
	cases := []struct{ keys, file, command, level string }{
		{"T", "zlog-report.md", "report", "standard"},
		{"Tjjl", "zlog-bundle.tar.gz", "bundle", "strict"},
	}
	for _, test := range testscope.Sample(t, cases, 1) {
		dir, reference := t.TempDir(), filepath.Join(t.TempDir(), test.file)
		s := newTUIDriver(t, l, last, tui.Options{Dir: dir})
		s.resize(80, 24)
		if s.press(test.keys, "enter"); !strings.Contains(s.text(), "Replaced ") {
			t.Errorf("the summary of the redaction is not shown:\n%s", s.text())
		}
		args := []string{test.command, logs, "--level", test.level, "-o", reference}
		newEnv(nil, io.Discard, io.Discard, builtinPack).run(t.Context(), args)
		want, err := os.ReadFile(reference)
		must(t, err)
		got, err := os.ReadFile(filepath.Join(dir, test.file))
		must(t, err)
		if !bytes.Equal(got, want) {
			t.Errorf("%s differs from the output of zlog %s", test.file, test.command)
		}
	}
}

func TestTUI_NoTicketFromRotatedLog(t *testing.T) {
	t.Parallel()
	const line = `{"level":"error","msg":"leadership lost"}` + "\n"
	dir, log := t.TempDir(), filepath.Join(t.TempDir(), "ctrl1.log")
	must(t, os.WriteFile(log, []byte(line+line), 0o600))
	_, l, last := loadTUI(t, false, nil, log)
	s := newTUIDriver(t, l, last, tui.Options{Dir: dir})
	s.resize(80, 24)
	must(t, os.Truncate(log, int64(len(line))))
	s.press("T", "enter")
	if files, _ := os.ReadDir(dir); len(files) > 0 || !strings.Contains(s.text(), "the logs have changed") {
		t.Errorf("saved %v:\n%s", files, s.text())
	}
}
