package e2e

import (
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/diff"

	"zlog/e2e/zlogtest"
)

const answerFile = "answer.golden"

// Every fixture keeps its default answer beside its logs, so that a change in what users read appears in a diff.
// zlog does not read the file as a log, because it skips its own output in a directory.
func TestAnswers_Golden(t *testing.T) {
	t.Parallel()
	fixtures := fixtureArguments(t)
	for _, dir := range slices.Sorted(maps.Keys(fixtures)) {
		t.Run(filepath.ToSlash(dir), func(t *testing.T) {
			t.Parallel()
			run := zlogtest.AnalyzeOnce(t, fixtures[dir]...)
			checkGolden(t, filepath.Join(dir, answerFile), run.Answer+run.ErrOut)
		})
	}
}

// Rewriting the golden files must not leave one of these findings without an answer to read.
func TestFixtures_FrequentFindingsLead(t *testing.T) {
	t.Parallel()
	dirs, _ := filepath.Glob("testdata/frequent/*")
	if len(dirs) == 0 {
		t.Fatal("no fixtures")
	}

	for _, dir := range dirs {
		want := filepath.Base(dir)
		if r := zlogtest.DiagnoseFixture(t, dir); len(r.Diagnoses) == 0 || r.Diagnoses[0].ID != want {
			t.Errorf("%s is not named after its first finding: %s", dir, describeDecision(r))
		}
	}
}

// fixtureArguments returns the command line for each directory of test data that has a log or a saved answer.
func fixtureArguments(t *testing.T) map[string][]string {
	t.Helper()
	// These hold the files of released versions, and variants of one paste.
	notFixtures := []string{"testdata/released", "cmd/testdata/typed"}
	fixtures := map[string][]string{}
	visit := func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if slices.Contains(notFixtures, filepath.ToSlash(path)) {
			return fs.SkipDir
		}
		if dir := filepath.Dir(path); strings.Contains(entry.Name(), ".log") || entry.Name() == answerFile {
			fixtures[dir] = []string{dir}
		}
		return nil
	}
	for _, root := range []string{"testdata", "e2e/testdata", "cmd/testdata"} {
		if err := filepath.WalkDir(root, visit); err != nil {
			t.Fatal(err)
		}
	}
	for _, c := range suggestedChecks {
		dir := filepath.Join("testdata", "checks", c.name)
		fixtures[dir] = append(slices.Clone(c.logs), dir)
	}
	return fixtures
}

// checkGolden compares got with a file, or rewrites that file if -update is set.
func checkGolden(t *testing.T, file, got string) {
	t.Helper()
	if *updateScripts {
		if err := os.WriteFile(file, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	const hint = "go test ./e2e -run Golden -update writes the file"
	want, err := os.ReadFile(file)
	if err != nil {
		t.Fatalf("%v; %s", err, hint)
	}
	if text := diff.Diff(file, want, "got", []byte(got)); text != nil {
		t.Errorf("%s:\n%s", hint, text)
	}
}
