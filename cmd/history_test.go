package cmd

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/record"
	"zlog/internal/model/history"
	"zlog/internal/model/intake"
	"zlog/internal/model/views"
	"zlog/internal/pipeline/analysis"
	"zlog/parser"
)

// fixtureLogs returns the log files of a fixture.
func fixtureLogs(t *testing.T, name string) []string {
	t.Helper()
	files, err := filepath.Glob(filepath.Join("..", "testdata", "logs", name, "*.log"))
	if err != nil || len(files) == 0 {
		t.Fatalf("no logs of case %s: %v", name, err)
	}
	return files
}

// analyzeFiles analyzes files with the built-in rules.
func analyzeFiles(t *testing.T, files []string) *analysis.Outcome {
	t.Helper()
	a := &analysis.Analyzer{Version: version(), Rules: cachedRules(), Limits: parser.DefaultLimits()}
	sources, errs := parser.Expand(files, nil, a.Limits)
	if len(errs) > 0 {
		t.Fatal(errs)
	}
	o, err := a.Analyze(context.Background(), sources, nil)
	if err != nil {
		t.Fatal(err)
	}
	return o
}

// formatHistory lists the process lifetimes, the leaders and the final voter status of each node, one per line.
func formatHistory(s *history.History) string {
	var b strings.Builder
	for _, n := range s.Nodes {
		for _, r := range n.Lifetimes {
			fmt.Fprintf(&b, "run %s %s-%s %s\n", n.Name, r.From().Format("15:04:05"), r.To().Format("15:04:05"), r.Exit())
		}
	}
	for _, f := range s.Facts {
		if f.Signature == "fact:leader" {
			fmt.Fprintf(&b, "leads %s term %s from %s\n", f.Node, f.Capture("term"), f.At.Format("15:04:05"))
		}
	}
	for _, st := range views.New(s, nil).StatesAt(s.End().Add(-time.Second)) {
		fmt.Fprintf(&b, "end %s voter=%s\n", st.Node, st.Voter)
	}
	return b.String()
}

// The expected histories come from each fixture's description and its logs, not from zlog's output.
func TestHistory_MatchesFixtureScenarios(t *testing.T) {
	t.Parallel()

	tests := map[string]string{
		"quorum-loss": `run ctrl1 19:34:25-19:35:55 clean
run ctrl2 19:34:25-19:34:41 none
run ctrl2 19:35:29-19:35:55 clean
run ctrl3 19:34:25-19:34:41 none
run ctrl3 19:35:28-19:35:55 clean
leads ctrl1 term 2 from 19:34:29
leads ctrl1 term 3 from 19:35:31
end ctrl1 voter=yes
end ctrl2 voter=yes
end ctrl3 voter=yes
`,
		"failover": `run ctrl1 19:35:58-19:36:13 none
run ctrl1 19:36:29-19:36:48 clean
run ctrl2 19:35:58-19:36:48 clean
run ctrl3 19:35:58-19:36:48 clean
leads ctrl1 term 2 from 19:36:02
leads ctrl2 term 3 from 19:36:20
end ctrl1 voter=yes
end ctrl2 voter=yes
end ctrl3 voter=yes
`,
		"leadership-transfer": `run ctrl1 19:55:43-19:56:22 clean
run ctrl2 19:55:43-19:56:22 clean
run ctrl3 19:55:43-19:56:22 clean
leads ctrl1 term 2 from 19:55:49
leads ctrl2 term 3 from 19:56:00
leads ctrl3 term 4 from 19:56:06
leads ctrl1 term 5 from 19:56:11
leads ctrl2 term 6 from 19:56:17
end ctrl1 voter=yes
end ctrl2 voter=yes
end ctrl3 voter=yes
`,
		"two-bootstrapped-join": `run ctrl1 19:32:09-19:32:35 clean
run ctrl1 19:32:36-19:32:57 clean
run ctrl2 19:32:09-19:32:35 clean
run ctrl2 19:32:36-19:32:57 clean
leads ctrl2 term 2 from 19:32:10
leads ctrl1 term 2 from 19:32:11
leads ctrl1 term 3 from 19:32:38
end ctrl1 voter=yes
end ctrl2 voter=no
`,
		"certificate-expired": `run ctrl1 19:37:45-19:38:26 clean
run ctrl2 19:37:45-19:38:26 clean
run ctrl3 19:37:45-19:37:59 clean
run ctrl3 19:38:00-19:38:26 clean
leads ctrl1 term 2 from 19:37:48
end ctrl1 voter=yes
end ctrl2 voter=yes
end ctrl3 voter=yes
`,
		"never-initialized": `run ctrl1 19:42:48-19:45:03 clean
leads ctrl1 term 2 from 19:42:51
end ctrl1 voter=yes
`,
	}

	for name, want := range tests {
		t.Run(name, func(t *testing.T) {
			if got := formatHistory(analyzeFiles(t, fixtureLogs(t, name)).History); got != want {
				t.Errorf("got\n%swant\n%s", got, want)
			}
		})
	}
}

// faultIDs returns the IDs of the findings that require action, except clock-skew, which a shifted clock rightly
// causes.
func faultIDs(r *diagnosis.Result) string {
	var ids []string
	for _, d := range r.Diagnoses {
		if d.Severity.Rank() >= diagnosis.Warning.Rank() && d.ID != "clock-skew" {
			ids = append(ids, d.ID)
		}
	}
	return strings.Join(ids, " ")
}

var timeField = regexp.MustCompile(`"time":"(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3})Z"`)

// shiftTimestamps copies a log to dir with every timestamp shifted, and returns the new path.
func shiftTimestamps(t *testing.T, file string, by time.Duration, dir string) string {
	t.Helper()
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	const layout = "2006-01-02T15:04:05.000"
	data = timeField.ReplaceAllFunc(data, func(b []byte) []byte {
		at, err := time.Parse(layout, string(b[8:31]))
		if err != nil {
			t.Fatal(err)
		}
		return []byte(`"time":"` + at.Add(by).Format(layout) + `Z"`)
	})
	out := filepath.Join(dir, filepath.Base(file))
	if err := os.WriteFile(out, data, 0o600); err != nil {
		t.Fatal(err)
	}
	return out
}

var clusterFixtures = []string{"quorum-loss", "failover", "leadership-transfer", "two-bootstrapped-join", "cluster-id-mismatch", "disk-full",
	"certificate-expired", "healthy-join"}

func TestHistory_ClockShiftIsEstimatedAndKeepsFindings(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	for _, name := range clusterFixtures {
		files := fixtureLogs(t, name)
		want := analyzeFiles(t, files)
		for i := range files {
			for _, by := range []time.Duration{-3 * time.Hour, 37 * time.Second, 3 * time.Hour} {
				t.Run(fmt.Sprintf("%s/%s/%s", name, filepath.Base(files[i]), by), func(t *testing.T) {
					dir := t.TempDir()
					moved := append([]string{}, files...)
					for j := range moved {
						if j == i {
							moved[j] = shiftTimestamps(t, files[j], by, dir)
						}
					}
					got := analyzeFiles(t, moved)
					if faultIDs(got.Result) != faultIDs(want.Result) {
						t.Errorf("got %q, want %q", faultIDs(got.Result), faultIDs(want.Result))
					}
					checkClockOffsets(t, got.History, i, by)
				})
			}
		}
	}
}

// checkClockOffsets checks that the shift of one node's clock was estimated to within a second, for nodes that have at
// least three pairs of matching events.
func checkClockOffsets(t *testing.T, s *history.History, moved int, by time.Duration) {
	t.Helper()
	for i, n := range s.Nodes {
		if i == moved || n.Pairs < 3 || s.Nodes[moved].Pairs < 3 {
			continue
		}
		if got := s.Nodes[moved].Offset - n.Offset; (got - by).Abs() > time.Second {
			t.Errorf("offset of %s against %s: %s, want %s", s.Nodes[moved].Name, n.Name, got, by)
		}
	}
}

func TestHistory_MatchCountIsBounded(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	b := intake.NewCollector(record.New(nil, record.BatchBudget))
	at := time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC)
	for i := range 300_000 {
		when := at.Add(time.Duration(i) * 50 * time.Millisecond)
		b.Add(&event.Match{Signature: fmt.Sprintf("s%d", i%40), Source: "x.log", Line: i + 1, LoggedAt: when, LastLoggedAt: when, Count: 1,
			Captures: []event.Field{{Key: "peer", Value: fmt.Sprint("p", i)}}})
	}
	s := history.Build(b)
	if len(s.Matches) > record.BatchBudget.Series || s.Matches[len(s.Matches)-1].Line != 300_000 || !b.Record.Logs()[0].Truncated {
		t.Errorf("%d matches are kept; want only the latest, and a record of that", len(s.Matches))
	}
}

// Evidence from a quiet node must be kept, however much a busy node logs.
func TestHistory_BusyLogDoesNotEvictQuietLog(t *testing.T) {
	t.Parallel()
	b := intake.NewCollector(record.New(nil, record.BatchBudget))
	at := time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC)
	add := func(source string, n int) {
		for i := range n {
			when := at.Add(time.Duration(i) * time.Second)
			b.Add(&event.Match{Signature: "s", Source: source, Line: i + 1, LoggedAt: when, LastLoggedAt: when, Count: 1, Captures: []event.Field{{Key: "peer", Value: fmt.Sprint("p", i)}}})
		}
	}
	add("busy.log", 50_000)
	add("quiet.log", 900)
	kept := 0
	for _, m := range history.Build(b).Matches {
		if m.Source == "quiet.log" && m.Count == 1 {
			kept++
		}
	}
	if kept != 900 {
		t.Errorf("%d of the 900 lines of a quiet log are kept beside a busy one", kept)
	}
}
