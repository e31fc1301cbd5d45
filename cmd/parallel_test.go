package cmd

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/base/loggen"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/analysis"
	"zlog/parser"
	"zlog/rules"
)

// noisyLogs writes n different logs of the given size and returns their paths.
func noisyLogs(tb testing.TB, set *rules.Set, n, size int) []string {
	tb.Helper()
	dir := tb.TempDir()
	var paths []string
	for i := range n {
		path := filepath.Join(dir, fmt.Sprintf("node%d.log", i))
		if err := os.WriteFile(path, generateLog(tb, set, logProfile{known: 300 + 10*i, unknown: 200}, size), 0o600); err != nil {
			tb.Fatal(err)
		}
		paths = append(paths, path)
	}
	return paths
}

// These networks have enough dials for several compactions, and an outage that ends well before the logs do.
var (
	largeHost = loggen.Network{
		Controllers: 1, Routers: 1, Clients: 400, Hosts: 1, OnlyHosts: true,
		Duration: 8 * time.Hour, DialInterval: time.Second, OutageFrom: 2 * time.Hour, OutageUntil: 4 * time.Hour,
	}
	largeNetwork = loggen.Network{
		Controllers: 3, Routers: 3, Clients: 10, Hosts: 3,
		Duration: 6 * time.Hour, DialInterval: time.Second, OutageFrom: 2 * time.Hour, OutageUntil: 3 * time.Hour,
	}
)

// generateNetwork writes the logs of n and returns their directory.
func generateNetwork(tb testing.TB, n loggen.Network) string {
	tb.Helper()
	dir := tb.TempDir()
	if _, err := n.Write(dir); err != nil {
		tb.Fatal(err)
	}
	return dir
}

// overlappingLogs writes a network in which each node has three files about the same hours: those of two processes, and
// a copy of the later half of one. The race detector needs files that are large enough to be read at the same time.
func overlappingLogs(t *testing.T) string {
	t.Helper()
	dir := generateNetwork(t, loggen.Network{
		Controllers: 2, Routers: 2, Clients: 2, Hosts: 2,
		Duration: 2 * time.Hour, DialInterval: time.Second, OutageFrom: time.Hour, OutageUntil: 90 * time.Minute,
	})
	paths, err := filepath.Glob(filepath.Join(dir, "*.log"))
	must(t, err)

	const startupLines = 5
	for _, path := range paths {
		data, err := os.ReadFile(path)
		must(t, err)

		var first, second []string
		for i, line := range slices.Collect(strings.Lines(string(data))) {
			if i < startupLines || i%2 == 0 {
				first = append(first, line)
			}
			if i < startupLines || i%2 == 1 {
				second = append(second, strings.Replace(line, "(5461)", "(7702)", 1))
			}
		}
		for suffix, lines := range map[string][]string{"": first, ".1": second, ".2": first[len(first)/2:]} {
			must(t, os.WriteFile(path+suffix, []byte(strings.Join(lines, "")), 0o600))
		}
	}
	return dir
}

// analyzeSimply parses every line and adds it to one session, on one goroutine.
func analyzeSimply(t *testing.T, set *rules.Set, dir string) *analysis.Outcome {
	sources, errs := parser.Expand([]string{dir}, nil, parser.DefaultLimits())
	if len(errs) > 0 {
		t.Fatal(errs)
	}
	session := (&analysis.Analyzer{Rules: set, NoPrefilter: true}).NewSession()
	var all []diagnosis.Source
	for _, s := range sources {
		all = append(all, s.Read(t.Context(), parser.Options{IncludeUnstructured: true}, session.AddEvent)...)
	}
	session.History.SetSources(all, false)
	return session.Diagnose(all, false)
}

func TestRead_LargeLogsKeepCountsAndTimes(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	set := loadBuiltinRules(t)
	for name, n := range map[string]loggen.Network{"host": largeHost, "network": largeNetwork} {
		dir := t.TempDir()
		truth, err := n.Write(dir)
		if err != nil {
			t.Fatal(err)
		}
		for path, o := range map[string]*analysis.Outcome{
			"fast": analyzeWith(t, &analysis.Analyzer{Rules: set}, []string{dir}, nil), "simple": analyzeSimply(t, set, dir),
		} {
			if d := o.Network.AnalyzeService(loggen.FailingService); d.Dials != truth.Dials || d.Failed != truth.Failed {
				t.Errorf("%s, %s: %d of %d dials failed, want %d of %d", name, path, d.Failed, d.Dials, truth.Failed, truth.Dials)
			}
			if len(o.Result.Diagnoses) == 0 {
				t.Fatalf("%s, %s: no finding", name, path)
			}
			d := o.Result.Diagnoses[0]
			if d.Status != diagnosis.Resolved || !d.First.Equal(truth.FirstFailure) || !d.Last.Equal(truth.LastFailure) {
				t.Errorf("%s, %s: %s is %s, from %v to %v; want %+v", name, path, d.ID, d.Status, d.First, d.Last, truth)
			}
		}
	}
}

func TestRead_OutputDoesNotDependOnParallelism(t *testing.T) {
	testscope.SkipUnlessExhaustiveOrRace(t)
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(0))
	for name, paths := range map[string][]string{
		"more logs than are read at once": noisyLogs(t, loadBuiltinRules(t), 12, 128<<10),
		"one large log":                   {generateNetwork(t, largeHost)},
		"a network":                       {generateNetwork(t, largeNetwork)},
		"an incident":                     {filepath.Join("..", "testdata", "logs", "two-bootstrapped-join")},
		"dials":                           {filepath.Join("..", "testdata", "dial", "billing")},
	} {
		report := func(procs int) string {
			runtime.GOMAXPROCS(procs)
			var out, errs bytes.Buffer
			args := append([]string{"diagnose", "-o", "json"}, paths...)
			if code := Main(args, strings.NewReader(""), &out, &errs, builtinPack); code == exitError {
				t.Fatalf("%s: exit status %d: %s", name, code, &errs)
			}
			return out.String()
		}
		if report(1) != report(8) {
			t.Errorf("%s: the reports for 1 and 8 processors differ", name)
		}
	}
}

func TestRead_OverlappingLogsOfOneNodeGiveOneAnswer(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(0))
	dir := overlappingLogs(t)

	res := analyzeWith(t, &analysis.Analyzer{Rules: loadBuiltinRules(t)}, []string{dir}, nil).Result
	files := map[string]int{}
	for _, source := range res.Sources {
		files[source.Node]++
	}
	for _, node := range []string{"ctrl1", "router1", "host1", "client1"} {
		if files[node] < 2 {
			t.Fatalf("%s does not have several files: %v", node, files)
		}
	}

	for _, command := range [][]string{
		{"diagnose", "-o", "json"}, {"dial", loggen.FailingService}, {"report", "-o", "json=-"}, {"search", "refused"},
	} {
		answer := func(procs int) string {
			runtime.GOMAXPROCS(procs)
			out, errOut, code := zlog(t, "", append(command, dir)...)
			if code == exitError {
				t.Fatalf("%v: exit status %d: %s", command, code, errOut)
			}
			return out
		}
		if answer(1) != answer(8) {
			t.Errorf("%v: the answers for 1 and 8 processors differ", command)
		}
	}
}
