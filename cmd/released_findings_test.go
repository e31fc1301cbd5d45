package cmd

import (
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

// readFixtureLines reads a file whose lines have a fixture, a colon and a value. It returns the values by fixture.
func readFixtureLines(t *testing.T, name string) map[string][]string {
	data, err := os.ReadFile(name)
	must(t, err)
	values := map[string][]string{}
	for line := range strings.Lines(string(data)) {
		if fixture, value, found := strings.Cut(line, ":"); found && line[0] != '#' {
			values[fixture] = append(values[fixture], strings.TrimSpace(value))
		}
	}
	return values
}

// alarmsIn returns the findings above info in a fixture.
func alarmsIn(t *testing.T, fixture string, flags ...string) []diagnosis.Diagnosis {
	t.Helper()
	logs, _ := filepath.Glob(filepath.Join("..", fixture, "*.log*"))
	if info, err := os.Stat(filepath.Join("..", fixture)); err == nil && !info.IsDir() {
		logs = []string{filepath.Join("..", fixture)}
	}
	if len(logs) == 0 {
		t.Fatalf("%s has no logs; if it was renamed, rename it in %s too", fixture, releasedDir)
	}
	out, errOut, _ := zlog(t, "", slices.Concat([]string{"-o", "json"}, flags, logs)...)
	var r diagnosis.Result
	if err := json.Unmarshal([]byte(out), &r); err != nil {
		t.Fatal(err, errOut)
	}
	return slices.DeleteFunc(r.Diagnoses, func(d diagnosis.Diagnosis) bool { return d.Severity == diagnosis.Info })
}

// writeBaseline writes a report that accepts some IDs on all the nodes of some findings.
func writeBaseline(t *testing.T, ids []string, found []diagnosis.Diagnosis) string {
	data, err := os.ReadFile(releasedDir + "98978c18/report.json")
	must(t, err)
	var r diagnosis.Result
	must(t, json.Unmarshal(data, &r))
	r.Diagnoses = nil
	for _, id := range ids {
		for _, d := range found {
			r.Diagnoses = append(r.Diagnoses, diagnosis.Diagnosis{ID: id, Nodes: d.Nodes})
		}
	}
	data, err = json.Marshal(r)
	must(t, err)
	name := filepath.Join(t.TempDir(), "baseline.json")
	must(t, os.WriteFile(name, data, 0o600))
	return name
}

// A test's name is a headline, so CI systems can track a finding only by its classname.
func TestReleased_JUnitClassnames(t *testing.T) {
	t.Parallel()
	out := expectExit(t, exitFound, "-o", "junit", releasedLog)
	forEachRelease(t, func(t *testing.T, dir string) {
		data, err := os.ReadFile(dir + "report.json")
		must(t, err)
		var released diagnosis.Result
		must(t, json.Unmarshal(data, &released))

		id := released.Diagnoses[0].ID
		if !strings.Contains(out, `classname="zlog.`+id+`"`) {
			t.Errorf("no test case for %s:\n%s", id, out)
		}
	})
}

// A filter that was written for the answer of a release must select and hide the answer of this build, unless
// corrected.txt says why the release was wrong. Baselines hide by the same IDs as .zlogignore does.
func TestReleased_FiltersFollowFindings(t *testing.T) {
	t.Parallel()
	skipIfShort(t)

	answers := map[string][]string{} // by fixture
	for _, release := range releases {
		for fixture, ids := range readFixtureLines(t, releasedDir+release+"/findings.txt") {
			answers[fixture] = append(answers[fixture], ids...)
		}
	}
	if len(answers) < 130 {
		t.Fatalf("only %d fixtures", len(answers))
	}
	corrected := readFixtureLines(t, releasedDir+"corrected.txt")

	for _, fixture := range testscope.Sample(t, slices.Sorted(maps.Keys(answers)), 4) {
		t.Run(fixture, func(t *testing.T) {
			t.Parallel()

			var excused []string
			for _, entry := range corrected[fixture] {
				id, reason, _ := strings.Cut(entry, " ")
				if excused = append(excused, id); reason == "" {
					t.Errorf("corrected.txt gives no reason for %s", id)
				}
			}

			slices.Sort(answers[fixture])
			broken := brokenFilters(t, fixture, slices.Compact(answers[fixture]))

			for _, id := range slices.Sorted(maps.Keys(broken)) {
				if !slices.Contains(excused, id) {
					t.Errorf("%s; add an entry to pack/shared/moved.yaml or, if the release was wrong, list %s in %s",
						broken[id], id, releasedDir+"corrected.txt")
				}
			}
			for _, id := range excused {
				if broken[id] == "" {
					t.Errorf("the filters for %s apply; remove it from corrected.txt", id)
				}
			}
		})
	}
}

// brokenFilters returns, by ID, how filters for the earlier answers about a fixture fail. An answer is a list of IDs.
func brokenFilters(t *testing.T, fixture string, answers []string) map[string]string {
	broken, now := map[string]string{}, alarmsIn(t, fixture)
	selects := map[string]bool{}
	for _, d := range now {
		selects[d.ID] = true
	}

	for _, answer := range answers {
		ids := strings.Fields(answer)
		for _, id := range ids {
			if !selects[id] && broken[id] == "" {
				if selects[id] = len(alarmsIn(t, fixture, "--only", id)) > 0; !selects[id] {
					broken[id] = "--only " + id + " selects nothing"
				}
			}
		}

		isNew := func(d diagnosis.Diagnosis) bool { return !slices.Contains(ids, d.ID) }
		if len(ids) == 0 || !slices.ContainsFunc(now, isNew) {
			continue
		}
		for _, d := range alarmsIn(t, fixture, "--baseline", writeBaseline(t, ids, now)) {
			if d.Role != diagnosis.Consequence { // it would be hidden with its cause
				broken[d.ID] = "a baseline with " + answer + " does not hide " + d.ID
			}
		}
		for _, d := range alarmsIn(t, fixture, "--skip", strings.Join(ids, ",")) {
			if d.Role != diagnosis.Consequence { // --skip never included consequences
				broken[d.ID] = "--skip " + answer + " leaves " + d.ID
			}
		}
	}

	return broken
}

// Whoever ignored the warning of a controller that waits to join must still hear of failed elections.
func TestReleased_FormerIDHidesOnlyWhatItReported(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ fixture, skip, want string }{
		{"testdata/raft/dead-voter-then-stop", "leaderless-threshold,cluster-peer-not-connected,peer-timeout", "quorum-loss"},
		{"testdata/raft/dead-voter-then-stop", "member-down,network-partition", "quorum-loss"},
		{"testdata/raft/voter-off", "peer-timeout", "member-down"},
	} {
		if left := alarmsIn(t, c.fixture, "--skip", c.skip); len(left) == 0 || left[0].ID != c.want {
			t.Errorf("%s: --skip %s hides %s", c.fixture, c.skip, c.want)
		}
	}
}

func TestReleased_OverridesFollowSplitDiagnosis(t *testing.T) {
	t.Parallel()
	const fixture = "testdata/released/logs/host-config-missing"
	for text, want := range map[string]diagnosis.Severity{
		"version: 1":                   diagnosis.Error,
		"disable: [dial-nobody-hosts]": "",
		"diagnoses: [{id: dial-nobody-hosts, severity: warning}]": diagnosis.Warning,
	} {
		name := filepath.Join(t.TempDir(), "site.yaml")
		must(t, os.WriteFile(name, []byte(text), 0o600))
		var got diagnosis.Severity
		for _, d := range alarmsIn(t, fixture, "--rules", name) {
			if d.ID == "dial-host-config-missing" {
				got = d.Severity
			}
		}
		if got != want {
			t.Errorf("%s: severity %q, want %q", text, got, want)
		}
	}
}
