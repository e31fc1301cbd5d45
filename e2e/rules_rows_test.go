package e2e

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"go.yaml.in/yaml/v4"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/table"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/analysistest"
)

// A rowFixture is some logs whose diagnosis depends on one row of a decision table. See testdata/rows/README.md.
type rowFixture struct {
	Recording     string              // a directory whose logs are included
	Logs          map[string][]string // the entries of each node
	With, Without []string            // the findings
}

func readRowFile[T any](t *testing.T, name string) (all map[string]T) {
	t.Helper()
	f, err := os.Open("e2e/testdata/rows/" + name + ".yaml")
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	decoder := yaml.NewDecoder(f)
	decoder.KnownFields(true)
	if err := decoder.Decode(&all); err != nil {
		t.Fatalf("%s: %v", f.Name(), err)
	}
	return all
}

// It is not parallel, because a row is disabled for the whole process.
func TestRows_EachChangesItsFixture(t *testing.T) {
	messages := readRowFile[string](t, "messages")
	fixtures := map[string]rowFixture{}
	for _, name := range []string{"alarms", "bursts", "statuses", "origins", "causal_pairs", "stops", "refutations"} {
		maps.Copy(fixtures, readRowFile[rowFixture](t, name))
	}
	for _, row := range table.Names() {
		if _, found := fixtures[row]; !found {
			t.Errorf("e2e/testdata/rows has no fixture for the row %s; add one, or delete the row", row)
		}
	}

	names := slices.Sorted(maps.Keys(fixtures))
	if flag.Lookup("test.run").Value.String() == "" { // -run can select any row
		names = testscope.Sample(t, names, 5)
	}
	for _, name := range names {
		fixture := fixtures[name]
		row, _, _ := strings.Cut(name, "/")
		t.Run(name, func(t *testing.T) {
			if !slices.Contains(table.Names(), row) {
				t.Fatalf("no table has the row %s; rename or delete its fixture", row)
			}
			files := fixture.files(t, messages)
			with := listFindings(withLastLines(diagnoseFiles(t, files)))
			if fixture.Without == nil {
				if !slices.Equal(with, fixture.With) {
					t.Errorf("got\nwith: %q\nwant\nwith: %q", with, fixture.With)
				}
				return
			}
			var without []string
			table.Without(row, func() { without = listFindings(withLastLines(diagnoseFiles(t, files))) })
			if slices.Equal(with, without) {
				t.Errorf("the findings are the same without the row: %q; want %q and then %q", with, fixture.With, fixture.Without)
			} else if !slices.Equal(with, fixture.With) || !slices.Equal(without, fixture.Without) {
				t.Errorf("got\nwith: %q\nwithout: %q\nwant\nwith: %q\nwithout: %q", with, without, fixture.With, fixture.Without)
			}
		})
	}
}

// withLastLines lets each finding of unknown status end with its last line.
func withLastLines(r *diagnosis.Result) *diagnosis.Result {
	for i := range r.Diagnoses {
		if d := &r.Diagnoses[i]; d.Status == diagnosis.UnknownStatus {
			d.Until = d.Last
		}
	}
	return r
}

// listFindings returns "ID STATUS FROM-UNTIL" for each warning or worse, with "> " before a consequence.
func listFindings(r *diagnosis.Result) (all []string) {
	clock := func(t diagnosis.Time) string { return strings.TrimSuffix(t.Format(time.TimeOnly), ":00") }
	for _, d := range slices.DeleteFunc(r.Diagnoses, isInfo) {
		text := fmt.Sprintf("%s %s %s-", d.ID, d.Status, clock(d.From))
		if !d.Until.IsZero() {
			text += clock(d.Until)
		}
		if d.Role == diagnosis.Consequence {
			text = "> " + text
		}
		if d.Dial != nil && len(d.Dial.Missing) > 0 {
			text += " (asks for a log)"
		}
		all = append(all, text)
	}
	return all
}

// files returns the text of each log.
func (f rowFixture) files(t *testing.T, messages map[string]string) map[string]string {
	t.Helper()
	files := map[string]string{}
	if f.Recording != "" {
		for _, log := range zlogtest.LogsIn(t, f.Recording) {
			name, data := readLog(t, log)
			files[name] = string(data)
		}
	}
	maps.Copy(files, analysistest.Expand(t, f.Logs, messages))
	return files
}
