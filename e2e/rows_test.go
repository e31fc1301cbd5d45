package e2e

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"go.yaml.in/yaml/v3"

	"zlog/internal/base/table"
	"zlog/internal/data/diagnosis"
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
	for _, name := range []string{"alarms", "bursts", "endings", "origins", "bonds", "stops"} {
		maps.Copy(fixtures, readRowFile[rowFixture](t, name))
	}
	for _, row := range table.Names() {
		if _, found := fixtures[row]; !found {
			t.Errorf("e2e/testdata/rows has no fixture for the row %s; add one, or delete the row", row)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(fixtures)) {
		fixture := fixtures[name]
		row, _, _ := strings.Cut(name, "/")
		t.Run(name, func(t *testing.T) {
			if !slices.Contains(table.Names(), row) {
				t.Fatalf("no table has the row %s; rename or delete its fixture", row)
			}
			files := fixture.files(t, messages)
			with := listFindings(diagnoseFiles(t, files))
			var without []string
			table.Without(row, func() { without = listFindings(diagnoseFiles(t, files)) })
			if slices.Equal(with, without) {
				t.Errorf("the findings are the same without the row: %q; want %q and then %q", with, fixture.With, fixture.Without)
			} else if !slices.Equal(with, fixture.With) || !slices.Equal(without, fixture.Without) {
				t.Errorf("got\nwith: %q\nwithout: %q\nwant\nwith: %q\nwithout: %q", with, without, fixture.With, fixture.Without)
			}
		})
	}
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
		for _, log := range logsIn(t, f.Recording) {
			name, data := readLog(t, log)
			files[name] = string(data)
		}
	}
	for i, node := range slices.Sorted(maps.Keys(f.Logs)) {
		delay := time.Duration(i) * time.Millisecond // so that no log is a copy of another
		for part := range strings.SplitSeq(strings.Join(f.Logs[node], "\n"), "\nclock set back\n") {
			files[node+".log"] += expandEntries(t, strings.Split(part, "\n"), messages, delay)
		}
	}
	return files
}

// expandEntries returns the lines, in order, of entries such as "09:00..09:30/20s link-fails r2".
func expandEntries(t *testing.T, entries []string, messages map[string]string, delay time.Duration) string {
	t.Helper()
	type record struct {
		at   time.Duration
		text string
	}
	var records []record
	for _, entry := range entries {
		words := strings.Fields(entry)
		if len(words) < 2 || messages[words[1]] == "" {
			t.Fatalf("%q does not name a message of messages.yaml after its time", entry)
		}
		text := messages[words[1]]
		for i, argument := range words[2:] {
			text = strings.ReplaceAll(text, "$"+strconv.Itoa(i+1), strings.ReplaceAll(argument, "_", " "))
		}
		from, rest, _ := strings.Cut(words[0], "..")
		to, every, _ := strings.Cut(rest, "/")
		step := parseRowTime(t, cmp.Or(every, "1m"))
		for at := parseRowTime(t, from); at <= parseRowTime(t, cmp.Or(to, from)); at += step {
			records = append(records, record{at, strings.ReplaceAll(text, "$N", strconv.Itoa(int(at.Seconds())))})
		}
	}
	slices.SortStableFunc(records, func(a, b record) int { return cmp.Compare(a.at, b.at) })
	var log strings.Builder
	for _, r := range records {
		stamp := time.Date(2026, 11, 22, 0, 0, 0, 0, time.UTC).Add(r.at + delay).Format("2006-01-02T15:04:05.000Z")
		for line := range strings.SplitSeq(strings.TrimSpace(r.text), "\n") {
			if strings.Contains(line, "$TIME") {
				fmt.Fprintln(&log, strings.ReplaceAll(line, "$TIME", stamp))
			} else if fields, isJSON := strings.CutSuffix(line, `"}`); isJSON {
				fmt.Fprintf(&log, "%s\",\"time\":%q}\n", fields, stamp)
			} else {
				fmt.Fprintf(&log, "[%s] %s\n", stamp, line)
			}
		}
	}
	return log.String()
}

// parseRowTime parses a duration, or a time of day such as 09:00 or 09:00:30. Hours from 24 on are on later days.
func parseRowTime(t *testing.T, text string) time.Duration {
	t.Helper()
	if parts := append(strings.Split(text, ":"), "0"); len(parts) > 2 {
		text = parts[0] + "h" + parts[1] + "m" + parts[2] + "s"
	}
	d, err := time.ParseDuration(text)
	if err != nil {
		t.Fatal(err)
	}
	return d
}
