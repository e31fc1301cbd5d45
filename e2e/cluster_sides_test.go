package e2e

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

// twoClusters lists the logs of separately bootstrapped clusters. keep has the network's data, and other does not.
var twoClusters = []struct{ dir, keep, other string }{
	{"logs/two-bootstrapped-join", "ctrl1", "ctrl2"},
	{"logs/two-bootstrapped-join-quiet", "ctrl2", "ctrl1"},
	{"logs/migrated-joins-cluster", "prod2-ctrl", "prod1-ctrl"},
	{"logs/cluster-id-mismatch", "ctrl1", "ctrl2"},
	{"logs/cluster-id-mismatch-v2.0.3", "oslo", "lima"},
	{"founding/joined-never-reset", "ctrl1", "ctrl2"},
	{"founding/joined-without-leader", "ctrl1", "ctrl2"},
	{"founding/mismatch-rejected", "ctrl2", "ctrl1"},
	{"membership/add-joiner-initialized", "ctrl1", "ctrl3"},
	{"membership/add-initialized-other-root", "oslo", "lima"},
}

// swappedLogs writes the logs of a fixture with two names exchanged, and returns their paths in order of name.
func swappedLogs(t *testing.T, dir, a, b string) (paths []string) {
	t.Helper()
	swap := strings.NewReplacer(a, b, b, a)

	files := map[string]string{}
	for _, path := range zlogtest.LogsIn(t, filepath.Join("testdata", dir)) {
		name, data := readLog(t, path)
		files[swap.Replace(name)] = swap.Replace(string(data))
	}
	return zlogtest.LogsIn(t, writeLogs(t, files))
}

func TestSides_DataDecidesWhateverTheNamesAndOrder(t *testing.T) {
	t.Parallel()
	for _, x := range testscope.Sample(t, twoClusters, 1) {
		t.Run(x.dir, func(t *testing.T) {
			t.Parallel()
			original := zlogtest.LogsIn(t, filepath.Join("testdata", x.dir))
			swapped := swappedLogs(t, x.dir, x.keep, x.other)

			for range 2 {
				checkKeeps(t, zlogtest.Diagnose(t, "", original...), x.keep, x.other)
				checkKeeps(t, zlogtest.Diagnose(t, "", swapped...), x.other, x.keep)
				slices.Reverse(original)
				slices.Reverse(swapped)
			}
		})
	}
}

// checkKeeps requires that the first finding says whose data it keeps, offers that first, and compares before any reset.
func checkKeeps(t *testing.T, r *diagnosis.Result, keep, other string) {
	t.Helper()
	d := r.Diagnoses[0]
	if !strings.Contains(d.Summary, "The steps keep "+keep+"'s data, because") {
		t.Fatalf("%s does not keep %s: %s", d.ID, keep, d.Summary)
	}

	steps := d.Remediation
	comparison := slices.IndexFunc(steps, func(st diagnosis.Step) bool { return strings.Contains(st.Command, "zlog compare") })
	choice := slices.IndexFunc(steps, func(st diagnosis.Step) bool { return strings.HasPrefix(st.Case, "to keep ") })
	if comparison < 0 || choice < comparison || steps[choice].Case != "to keep "+keep+"'s data" {
		t.Fatalf("%s: the comparison is step %d, and the choice of %s is step %d", d.ID, comparison, keep, choice)
	}

	// The data to keep is moved only to make room for its own backup.
	restores := slices.ContainsFunc(steps, func(st diagnosis.Step) bool {
		return st.Machine == keep && strings.Contains(st.Command, "-from-db")
	})
	resets := map[string]bool{}
	for _, st := range steps {
		if st.Impact == diagnosis.ImpactReset && st.Case != "to keep "+other+"'s data" {
			resets[st.Member] = true
		}
		if strings.Contains(st.Danger, "The logs show that") && strings.Contains(st.Danger, "all of its changes") {
			t.Errorf("%s compares the indexes of two clusters: %s", d.ID, st.Danger)
		}
	}
	if !resets[other] || resets[keep] && !restores {
		t.Errorf("%s resets %v to keep the data of %s", d.ID, resets, keep)
	}
}

func TestSides_NoDefaultWithoutEvidence(t *testing.T) {
	t.Parallel()
	for _, input := range []string{"testdata/founding/joined-three", "testdata/logs/two-bootstrapped-join/ctrl1.log"} {
		d := zlogtest.Diagnose(t, "", input).Diagnoses[0]
		if !strings.Contains(d.Summary, "The logs do not show whose data to keep.") {
			t.Errorf("%s: %s", input, d.Summary)
		}
		for _, st := range d.Remediation {
			if st.Impact == diagnosis.ImpactReset && st.Case == "" {
				t.Errorf("%s resets %s without a choice", input, st.Member)
			}
		}
	}
}

var composeVariable = regexp.MustCompile(`MY_COMPOSE\w*`)

// The reader runs a plan and the recipe to which it refers in one shell.
func TestSides_VariableMeansOneControllerInPlanAndRecipe(t *testing.T) {
	t.Parallel()
	const logs = "testdata/logs/cluster-id-mismatch-v2.0.3"

	for _, st := range zlogtest.Diagnose(t, "", logs, "--installation", "docker").Diagnoses[0].Remediation {
		want := fmt.Sprint("MY_COMPOSE_ON_", strings.ToUpper(st.Machine))
		for _, variable := range composeVariable.FindAllString(st.Command, -1) {
			if (st.Machine == "oslo" || st.Machine == "lima") && variable != want {
				t.Errorf("a step on %s uses %s", st.Machine, variable)
			}
		}
	}

	_, recipe, _ := zlogtest.Run(t, "", "rules", "show", "recipe-fresh-data",
		"--node", "oslo", "--ziti-version", "2.0.3", "--installation", "docker")
	if !strings.Contains(recipe, "MY_COMPOSE_ON_OSLO") || strings.Contains(recipe, "LIMA") {
		t.Errorf("the reset of oslo does not use its variable:\n%s", recipe)
	}

	_, shared, _ := zlogtest.Run(t, "", "report", logs, "--installation", "docker", "-o", "json", "--level", "strict")
	if lower := strings.ToLower(shared); !strings.Contains(shared, "MY_COMPOSE_ON_") ||
		strings.Contains(lower, "oslo") || strings.Contains(lower, "lima") {
		t.Errorf("a redacted report has the variables %q", composeVariable.FindAllString(shared, -1))
	}
}
