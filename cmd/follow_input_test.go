package cmd

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"zlog/internal/data/diagnosis"
)

// resumeReport follows a directory to its current end with --resume, and returns the final report.
func resumeReport(t *testing.T, dir string) *diagnosis.Result {
	t.Helper()
	run := startFollow(t, nil, "-o", "json", "--resume", filepath.Join(dir, "zlog.state"), dir)
	run.stop(t)
	_, report := run.events(t)
	return report
}

func TestFollow_ReadsUTF16AsItGrows(t *testing.T) {
	t.Parallel()
	lines := slices.Concat(hostedDials("wiki", 0, 10, false), hostedDials("wiki", 10, 30, true))
	for _, order := range []unicode.Endianness{unicode.LittleEndian, unicode.BigEndian} {
		text, err := unicode.UTF16(order, unicode.UseBOM).NewEncoder().String(strings.Join(lines, ""))
		must(t, err)

		dir := t.TempDir()
		var report *diagnosis.Result
		for part := range slices.Chunk([]byte(text), len(text)/3|1) { // they end within a character
			appendTo(t, filepath.Join(dir, "gw.log"), string(part))
			report = resumeReport(t, dir)
		}
		if s := report.Sources[0]; s.Events != len(lines) || s.Unparsed != 0 || report.Verdict != diagnosis.Problem {
			t.Errorf("got %s from %d of %d records, and %d unparsed lines", report.Verdict, s.Events, len(lines), s.Unparsed)
		}
	}
}

func TestFollow_OneLogInTwoFilesCountsOnce(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	add := func(name string, lines []string) {
		appendTo(t, filepath.Join(dir, name), strings.ReplaceAll(strings.Join(lines, ""), ".000Z", ".417Z"))
	}
	check := func(failures int) {
		t.Helper()
		if r := resumeReport(t, dir); len(r.Nodes) != 1 || len(r.Diagnoses) != 1 || r.Diagnoses[0].Count != failures {
			t.Fatalf("want one node with %d failures, got %d nodes and %+v", failures, len(r.Nodes), r.Diagnoses)
		}
	}

	add("a.log", hostedDials("wiki", 0, 20, true))
	add("b.log", hostedDials("wiki", 0, 20, true))
	check(20)
	check(20)
	add("b.log", hostedDials("wiki", 20, 30, true)) // either file may be the one that goes on
	check(30)
	add("a.log", hostedDials("wiki", 20, 40, true))
	check(40)
}

func TestFollow_GrowthThatCannotBeReadIsReported(t *testing.T) {
	t.Parallel()
	name := filepath.Join(t.TempDir(), "newest-first.log")
	write := func(lines []string) {
		slices.Reverse(lines)
		must(t, os.WriteFile(name, []byte(strings.Join(lines, "")), 0o600))
	}

	write(hostedDials("wiki", 0, 30, true))
	run := startFollow(t, nil, name)
	run.out.wait(t, "OPEN")
	write(hostedDials("wiki", 0, 60, true))
	if run.stop(t); !strings.Contains(run.err.String(), "new lines are not read") {
		t.Errorf("no warning: %s%s", run.out, run.err)
	}
}
