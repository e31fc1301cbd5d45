package e2e

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"io"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"zlog/cmd"
	"zlog/internal/data/diagnosis"
)

// expectation is the content of a fixture's expect.json.
type expectation struct {
	Healthy   bool     `json:"healthy"`   // no finding may be above info
	Root      []string `json:"root"`      // the first finding is one of these
	All       []string `json:"all"`       // required findings; defaults to Root[0]
	Allowed   []string `json:"allowed"`   // optional findings
	Transient []string `json:"transient"` // optional; must be transient if Healthy is set
	Cite      []struct {
		Log  string `json:"log"`
		Text string `json:"text"`
	} `json:"cite"` // lines that must be in the root cause's evidence
}

// TestFixtures compares the diagnosis of each fixture with its expect.json. $ZLOG_CORPUS adds a directory that has the
// same layout as testdata/logs.
func TestFixtures(t *testing.T) {
	t.Parallel()
	checkFixtures(t, filepath.Join("testdata", "logs"), 12)
	if corpus := os.Getenv("ZLOG_CORPUS"); corpus != "" {
		checkFixtures(t, corpus, 1)
	}
}

func checkFixtures(t *testing.T, root string, minFixtures int) {
	found, err := filepath.Glob(filepath.Join(root, "*", "expect.json"))
	if err != nil || len(found) < minFixtures {
		t.Fatalf("%s: %d fixtures, want at least %d (%v)", root, len(found), minFixtures, err)
	}
	for _, f := range found {
		dir := filepath.Dir(f)
		t.Run(filepath.Base(dir), func(t *testing.T) {
			t.Parallel()
			data, err := os.ReadFile(f)
			if err != nil {
				t.Fatal(err)
			}
			var want expectation
			if err := json.Unmarshal(data, &want); err != nil {
				t.Fatal(err)
			}
			r, code := diagnoseDir(t, dir)
			want.check(t, r)
			if alarm := slices.ContainsFunc(r.Diagnoses, func(d diagnosis.Diagnosis) bool { return !isInfo(d) }); alarm != (code == 1) {
				t.Errorf("exit status %d, has a finding above info: %v", code, alarm)
			}
		})
	}
}

// diagnoseDir returns the report and exit status for the .log files in a directory.
func diagnoseDir(t *testing.T, dir string) (*diagnosis.Result, int) {
	t.Helper()
	if isFixture(dir) {
		return diagnoseFixture(t, dir), analyzeOnce(t, dir).code
	}
	logs := logsIn(t, dir)
	var out, errs bytes.Buffer
	code := cmd.Main(append([]string{"diagnose", "-o", "json"}, logs...), strings.NewReader(""), &out, &errs, defaultRules)
	r := &diagnosis.Result{}
	if err := json.Unmarshal(out.Bytes(), r); code > 1 || err != nil || errs.Len() > 0 {
		t.Fatalf("exit status %d, %v, stderr: %s", code, err, errs.String())
	}
	return r, code
}

// isFixture reports whether a path is part of the project's test data, which no test changes.
func isFixture(path string) bool {
	return strings.HasPrefix(strings.TrimPrefix(filepath.ToSlash(path), "e2e/"), "testdata/")
}

// A fixtureRun is the output of one analysis, which the tests share.
type fixtureRun struct {
	once           sync.Once
	code           int
	answer, errOut string
	report         []byte // in JSON
}

// fixtureRuns maps a command line to its *fixtureRun.
var fixtureRuns sync.Map

// notRedactedNotice matches what zlog says about a report that it writes to a file.
var notRedactedNotice = regexp.MustCompile(`.*report\.json is not redacted.*\n`)

// analyzeOnce returns zlog's default answer and report for a fixture. Only the first call runs zlog.
func analyzeOnce(t *testing.T, args ...string) *fixtureRun {
	t.Helper()
	stored, _ := fixtureRuns.LoadOrStore(strings.Join(args, "\x00"), &fixtureRun{})
	run := stored.(*fixtureRun)
	run.once.Do(func() {
		file := filepath.Join(t.TempDir(), "report.json")
		run.code, run.answer, run.errOut = runZlog(t, "", append([]string{"-o", "text", "-o", file}, args...)...)
		run.errOut = notRedactedNotice.ReplaceAllString(run.errOut, "")
		run.report, _ = os.ReadFile(file) // if it is missing, every caller reports errOut
	})
	return run
}

// diagnoseFixture returns a copy of the report for a fixture.
func diagnoseFixture(t *testing.T, path string) *diagnosis.Result {
	t.Helper()
	return diagnoseArguments(t, []string{path})
}

// diagnoseArguments is diagnoseFixture for a fixture that needs several arguments.
func diagnoseArguments(t *testing.T, args []string) *diagnosis.Result {
	t.Helper()
	run, r := analyzeOnce(t, args...), &diagnosis.Result{}
	if err := json.Unmarshal(run.report, r); err != nil {
		t.Fatalf("%s: %v, stderr: %s", args, err, run.errOut)
	}
	return r
}

// isInfo reports whether a finding is less severe than a warning.
func isInfo(d diagnosis.Diagnosis) bool { return d.Severity.Rank() < diagnosis.Warning.Rank() }

// check compares a report with the expectation.
func (want *expectation) check(t *testing.T, r *diagnosis.Result) {
	var ids []string
	for _, d := range r.Diagnoses {
		ids = append(ids, d.ID)
	}
	need := want.All
	if len(need) == 0 && len(want.Root) > 0 {
		need = want.Root[:1]
	}
	set := builtInPack(t)
	for _, d := range r.Diagnoses {
		known := slices.Contains(want.Root, d.ID) || slices.Contains(need, d.ID) || slices.Contains(want.Allowed, d.ID)
		transient := slices.Contains(want.Transient, d.ID) && (d.Role == diagnosis.Transient || !want.Healthy)
		if !want.Healthy && d.Role == diagnosis.Contributing && set.Diagnosis(d.ID) == nil {
			continue // a single-line finding that accompanies the root cause
		}
		if !isInfo(d) && (want.Healthy || d.Role != diagnosis.Transient) && !known && !transient {
			t.Errorf("false alarm: %s (%s, %s)", d.ID, d.Role, d.Severity)
		}
	}
	if want.Healthy {
		if alarm := slices.ContainsFunc(r.Diagnoses, func(d diagnosis.Diagnosis) bool { return !isInfo(d) }); r.Verdict != diagnosis.Healthy && !alarm {
			t.Errorf("the verdict is %s, want healthy; findings: %v", r.Verdict, ids)
		}
		return
	}
	if len(ids) == 0 || !slices.Contains(want.Root, ids[0]) {
		t.Errorf("the first finding is not one of %v; findings: %v", want.Root, ids)
	}
	for _, id := range need {
		if !slices.Contains(ids, id) {
			t.Errorf("%s is missing; findings: %v", id, ids)
		}
	}
	for _, c := range want.Cite {
		if !want.cites(r, c.Log, c.Text) {
			t.Errorf("the root cause's evidence lacks %q from %s", c.Text, c.Log)
		}
	}
}

// cites reports whether the root cause's evidence includes a line from log that contains text.
func (want *expectation) cites(r *diagnosis.Result, log, text string) bool {
	for _, d := range r.Diagnoses {
		for _, e := range d.Evidence {
			if slices.Contains(want.Root, d.ID) && path.Base(filepath.ToSlash(e.Source)) == log && strings.Contains(e.Text, text) {
				return true
			}
		}
	}
	return false
}

// fixtureDirs returns the directory of every fixture.
func fixtureDirs(t *testing.T) []string {
	t.Helper()
	var dirs []string
	for _, root := range []string{"logs", "dial", "networks", "tunnelers"} {
		found, _ := filepath.Glob(filepath.Join("testdata", root, "*", "*.log*"))
		for _, f := range found {
			dirs = append(dirs, filepath.Dir(f))
		}
	}
	if dirs = slices.Compact(dirs); len(dirs) < 30 {
		t.Fatalf("only %d fixtures", len(dirs))
	}
	return dirs
}

func logsIn(t *testing.T, dir string) []string {
	t.Helper()
	logs, err := filepath.Glob(filepath.Join(dir, "*.log*"))
	if err != nil || len(logs) == 0 {
		t.Fatalf("no logs in %s (%v)", dir, err)
	}
	return logs
}

// readLog returns the name and the content of a fixture's log, which may be compressed.
func readLog(t *testing.T, path string) (name string, data []byte) {
	t.Helper()
	data, err := os.ReadFile(path)
	name, compressed := strings.CutSuffix(filepath.Base(path), ".gz")
	if err == nil && compressed {
		var r io.Reader
		if r, err = gzip.NewReader(bytes.NewReader(data)); err == nil {
			data, err = io.ReadAll(r)
		}
	}
	if err != nil {
		t.Fatal(err)
	}
	return name, data
}
