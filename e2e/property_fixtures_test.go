package e2e

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"io"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/cmd"
	"zlog/e2e/zlogtest"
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
	if zlogtest.IsFixture(dir) {
		return zlogtest.DiagnoseFixture(t, dir), zlogtest.AnalyzeOnce(t, dir).Code
	}
	logs := zlogtest.LogsIn(t, dir)
	var out, errs bytes.Buffer
	code := cmd.Main(append([]string{"diagnose", "-o", "json"}, logs...), strings.NewReader(""), &out, &errs, zlogtest.Pack)
	r := &diagnosis.Result{}
	if err := json.Unmarshal(out.Bytes(), r); code > 1 || err != nil || errs.Len() > 0 {
		t.Fatalf("exit status %d, %v, stderr: %s", code, err, errs.String())
	}
	return r, code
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
	set := zlogtest.Rules(t)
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
