// Package analysistest runs the parser and the built-in rules on short logs, for tests of the packages that read an
// analysis. The logs are written as "NODE: ENTRY, ENTRY; NODE: ENTRY", with the entries of e2e/testdata/rows:
//
//	er1: 07:00 router-starts er1, 09:00..09:15/20s control-fails ctrl1 i/o_timeout
package analysistest

import (
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"go.yaml.in/yaml/v4"

	"zlog/internal/pipeline/analysis"
	"zlog/internal/pipeline/builtin"
	"zlog/parser"
	"zlog/rules"
)

// checkout is the module that contains the working directory, which go test sets to that of the package.
var checkout = sync.OnceValue(func() fs.FS {
	dir, _ := os.Getwd() // a failure shows when a file is opened
	for ; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
			break
		}
	}
	return builtin.Shared(os.DirFS(dir))
})

// Rules returns the built-in rules.
func Rules(t *testing.T) *rules.Set {
	t.Helper()
	set, err := builtin.Load(checkout(), nil)
	if err != nil {
		t.Fatal(err)
	}
	return set
}

// Files returns the text of the file NODE.log for each of some logs.
func Files(t *testing.T, logs string) map[string]string {
	t.Helper()
	data, err := fs.ReadFile(checkout(), "e2e/testdata/rows/messages.yaml")
	if err != nil {
		t.Fatal(err)
	}
	var messages map[string]string
	if err := yaml.Unmarshal(data, &messages); err != nil {
		t.Fatal(err)
	}

	byNode := map[string][]string{}
	for log := range strings.SplitSeq(logs, "; ") {
		node, entries, _ := strings.Cut(log, ": ")
		byNode[node] = append(byNode[node], strings.Split(entries, ", ")...)
	}
	return Expand(t, byNode, messages)
}

// Analyze returns the analysis of some logs.
func Analyze(t *testing.T, logs string) *analysis.Outcome {
	t.Helper()
	return AnalyzeFiles(t, &analysis.Analyzer{}, Files(t, logs))
}

// AnalyzeFiles returns the analysis of some texts, by file name. It gives a the built-in rules and the default limits.
func AnalyzeFiles(t *testing.T, a *analysis.Analyzer, files map[string]string) *analysis.Outcome {
	t.Helper()
	a.Rules, a.Limits = Rules(t), parser.DefaultLimits()
	a.Limits.Calendar = parser.NewCalendar(time.Date(2026, 12, 31, 0, 0, 0, 0, time.UTC))
	var sources []*parser.Source
	for _, name := range slices.Sorted(maps.Keys(files)) {
		text := strings.NewReader(files[name])
		sources = append(sources, parser.NewSpooledSource(name, text, text.Size(), a.Limits))
	}

	outcome, err := a.Analyze(t.Context(), sources, nil)
	if err != nil {
		t.Fatal(err)
	}
	return outcome
}
