package cmd

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/record"
	"zlog/internal/pipeline/analysis"
	"zlog/internal/report/summary"
	"zlog/parser"
)

// nightlyFailures returns the log of a hosting tunneler on which a dial fails twice every night.
func nightlyFailures(service string, nights int) string {
	var b strings.Builder
	start := time.Date(2026, 1, 1, 3, 0, 0, 0, time.UTC)
	for night := range nights {
		for attempt := range 2 {
			at := start.AddDate(0, 0, night).Add(time.Duration(attempt) * 30 * time.Millisecond)
			fmt.Fprintf(&b, "[%s]   ERROR tunnel-cbs:ziti_hosting.c:275 on_hosted_tcp_connector_connect() hosted_service[%s] "+
				"client[batch] client_src_addr[tcp:100.64.0.1:%d]: connect to 10.0.0.7:443 failed: connection refused\n",
				at.Format("2006-01-02T15:04:05.000Z"), service, 40000+night)
		}
		fmt.Fprintf(&b, "[%s]    INFO ziti-sdk:legacy_auth.c:322 legacy_session_cb() legacy_auth[ctrl]: refresh in 1033 s\n",
			start.AddDate(0, 0, night).Add(time.Hour).Format("2006-01-02T15:04:05.000Z"))
	}
	return b.String()
}

func budgetOf(samples, runs int) record.Budget {
	budget := record.BatchBudget
	budget.Samples = samples
	budget.Runs = runs
	return budget
}

func analyzeWithin(t *testing.T, budget record.Budget, path string) *analysis.Outcome {
	t.Helper()
	a := &analysis.Analyzer{Rules: loadBuiltinRules(t), Limits: parser.DefaultLimits(), Budget: budget}
	sources, _ := parser.Expand([]string{path}, nil, a.Limits)
	o, err := a.Analyze(t.Context(), sources, nil)
	must(t, err)
	return o
}

func TestBudget_ContainerDoesNotChangeWhatIsKept(t *testing.T) {
	t.Parallel()
	var plain, zipped []string
	var archive bytes.Buffer
	members := tar.NewWriter(&archive)
	for i, nights := range []int{300, 7, 40, 120, 15} { // the archive has them in reverse order
		name, text := fmt.Sprintf("host%d.log", 9-i), nightlyFailures(fmt.Sprint("service", i), nights)
		var packed bytes.Buffer
		w := gzip.NewWriter(&packed)
		fmt.Fprint(w, text)
		must(t, w.Close())
		plain = append(plain, name, text)
		zipped = append(zipped, name+".gz", packed.String())

		must(t, members.WriteHeader(&tar.Header{Name: name, Size: int64(len(text))}))
		fmt.Fprint(members, text)
	}
	must(t, members.Close())

	kept := func(budget record.Budget, path string) (lines []string) {
		o := analyzeWithin(t, budget, path)
		for _, m := range o.History.Matches {
			lines = append(lines, fmt.Sprint(m.Node, m.Line, m.Count, m.Like == nil, m.Seq))
		}
		for _, n := range o.Result.Nodes {
			lines = append(lines, n.Name)
		}
		return append(lines, decisions(o.Result))
	}

	for _, runs := range []int{10_000, 400, 200, 60} {
		budget := budgetOf(400, runs)
		want := kept(budget, writeSearchLogs(t, plain...))
		for _, path := range []string{writeSearchLogs(t, zipped...), writeSearchLogs(t, "logs.tar", archive.String())} {
			if got := kept(budget, path); len(want) < 50 || !slices.Equal(got, want) {
				entries, _ := os.ReadDir(path)
				t.Errorf("with %d runs, %s has other lines than the directory: %d instead of %d",
					runs, entries[0].Name(), len(got), len(want))
			}
		}
	}
}

func TestBudget_KeepsNightlyFailureAndSaysWhenTextIsScarce(t *testing.T) {
	t.Parallel()
	path := filepath.Join(writeSearchLogs(t, "host.log", nightlyFailures("backup", 100)), "host.log")
	whole := analyzeWithin(t, record.BatchBudget, path).Result
	if whole.Verdict != diagnosis.Problem {
		t.Fatalf("the verdict is %s", whole.Verdict)
	}

	for samples, isScarce := range map[int]bool{100: false, 10: true} {
		r := analyzeWithin(t, budgetOf(samples, 10_000), path).Result
		if got, want := decisions(r), decisions(whole); got != want {
			t.Errorf("with %d samples:\n%s\nwant:\n%s", samples, got, want)
		}
		if notes := fmt.Sprint(summary.ForResult(r).Limitations); strings.Contains(notes, "analyzed in full") != isScarce {
			t.Errorf("with %d samples, the limitations are %s", samples, notes)
		}
	}
}
