package zlogtest

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"

	"zlog/internal/data/diagnosis"
)

// Diagnose returns the report for the given paths, or for stdin if there are none.
func Diagnose(t *testing.T, stdin string, paths ...string) *diagnosis.Result {
	t.Helper()
	if len(paths) == 1 && IsFixture(paths[0]) {
		return DiagnoseFixture(t, paths[0])
	}
	code, out, errs := Run(t, stdin, append([]string{"diagnose", "--no-ignore", "-o", "json"}, paths...)...)
	r := &diagnosis.Result{}
	if err := json.Unmarshal([]byte(out), r); err != nil {
		t.Fatalf("exit status %d, %v, stderr: %s", code, err, errs)
	}
	return r
}

// DiagnosePasted returns the result for text on standard input, and the IDs of its findings, with those of unknown
// errors shortened and the resolved ones marked.
func DiagnosePasted(t *testing.T, text string) (r diagnosis.Result, findings string) {
	t.Helper()
	_, out, errOut := Run(t, text, "diagnose", "-o", "json")
	if err := json.Unmarshal([]byte(out), &r); err != nil {
		t.Fatal(err, errOut)
	}
	var ids []string
	for _, d := range r.Diagnoses {
		if d.Unmatched || strings.HasPrefix(d.ID, "unknown-error-") {
			d.ID = "unknown"
		}
		if d.Status == diagnosis.Resolved {
			d.ID += "(resolved)"
		}
		ids = append(ids, d.ID)
	}
	return r, strings.Join(ids, " ")
}

// DiagnoseFixture returns a copy of the report for a fixture.
func DiagnoseFixture(t *testing.T, path string) *diagnosis.Result {
	t.Helper()
	return DiagnoseArguments(t, []string{path})
}

// Mentions reports whether the JSON report contains text. That is much cheaper than decoding the report.
func (run *FixtureRun) Mentions(text string) bool { return strings.Contains(string(run.report), text) }

// DiagnoseArguments is DiagnoseFixture for a fixture that needs several arguments.
func DiagnoseArguments(t *testing.T, args []string) *diagnosis.Result {
	t.Helper()
	run, r := AnalyzeOnce(t, args...), &diagnosis.Result{}
	if err := json.Unmarshal(run.report, r); err != nil {
		t.Fatalf("%s: %v, stderr: %s", args, err, run.ErrOut)
	}
	return r
}

// IsFixture reports whether a path is part of the project's test data, which no test changes.
func IsFixture(path string) bool {
	return strings.HasPrefix(strings.TrimPrefix(filepath.ToSlash(path), "e2e/"), "testdata/")
}

// A FixtureRun is the output of one analysis, which the tests share.
type FixtureRun struct {
	once           sync.Once
	Code           int
	Answer, ErrOut string
	report         []byte // in JSON
}

// fixtureRuns maps a command line to its *fixtureRun.
var fixtureRuns sync.Map

// notRedactedNotice matches what zlog says about a report that it writes to a file.
var notRedactedNotice = regexp.MustCompile(`.*report\.json is not redacted.*\n`)

// AnalyzeOnce returns zlog's default answer and report for a fixture. Only the first call runs zlog.
func AnalyzeOnce(t *testing.T, args ...string) *FixtureRun {
	t.Helper()
	stored, _ := fixtureRuns.LoadOrStore(strings.Join(args, "\x00"), &FixtureRun{})
	run := stored.(*FixtureRun)
	run.once.Do(func() {
		file := filepath.Join(t.TempDir(), "report.json")
		run.Code, run.Answer, run.ErrOut = Run(t, "", append([]string{"-o", "text", "-o", file}, args...)...)
		run.ErrOut = notRedactedNotice.ReplaceAllString(run.ErrOut, "")
		run.report, _ = os.ReadFile(file) // if it is missing, every caller reports ErrOut
	})
	return run
}
