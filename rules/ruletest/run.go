// Package ruletest checks rules against real input: it runs samples and tests through the parser, drafts signatures
// from log lines, and compares the rules with labeled cases and with OpenZiti's source.
package ruletest

import (
	"context"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/analysis"
	"zlog/parser"
	"zlog/rules"
)

// Report is the result of Run.
type Report struct {
	Samples int                  `json:"samples"` // the number of samples that ran
	Failed  []rules.SampleResult `json:"failed"`  // the samples that failed
	Tests   []TestResult         `json:"tests"`
}

// TestResult is the result of one entry under "tests".
type TestResult struct {
	Name     string   `json:"name"`
	Position string   `json:"at"`
	Failures []string `json:"wrong"`
}

// FailedTests returns the number of tests that failed.
func (r *Report) FailedTests() int {
	n := 0
	for _, t := range r.Tests {
		if len(t.Failures) > 0 {
			n++
		}
	}
	return n
}

// Run runs all tests in set, and the samples of the signatures that files define. If files is nil, it runs all
// samples.
func Run(ctx context.Context, set *rules.Set, files []string) (*Report, error) {
	var only map[string]bool
	if files != nil {
		only = map[string]bool{}
		for _, name := range files {
			only[name] = true
		}
	}

	report := &Report{Failed: []rules.SampleResult{}, Tests: []TestResult{}}
	for _, sample := range set.RunSamples(NewParseFunc(ctx, set), NewParseFunc(ctx, nil), only) {
		report.Samples++
		if sample.Failure != "" {
			report.Failed = append(report.Failed, sample)
		}
	}

	for i := range set.Tests {
		t := &set.Tests[i]
		failures, err := runTest(ctx, set, t)
		if err != nil {
			return nil, err
		}
		report.Tests = append(report.Tests, TestResult{t.Name, t.Position(), append([]string{}, failures...)})
	}
	return report, nil
}

// NewParseFunc returns a rules.ParseFunc that uses the real parser and the prefilter of set. If set is nil, it skips no
// line, not even another program's.
func NewParseFunc(ctx context.Context, set *rules.Set) rules.ParseFunc {
	opt := parser.Options{IncludeUnstructured: true}
	if set != nil {
		opt.Filter = set.Prefilter(parser.JSONWarningLiterals())
		opt.IncludeWarnings = true
		opt.FilterMarksWarnings = true
	}
	return func(text string, emit func(*event.Event)) {
		opt := opt
		if set == nil {
			opt.WriterFilter = parser.AllWriters()
		}
		sources, _ := parser.Expand([]string{"-"}, strings.NewReader(text), parser.DefaultLimits())
		for _, s := range sources {
			s.Read(ctx, opt, emit)
		}
	}
}

// runTest diagnoses a test's logs and returns the expectations that were not met.
func runTest(ctx context.Context, set *rules.Set, t *rules.TestCase) (failures []string, err error) {
	dir, err := os.MkdirTemp("", "zlog-test-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)

	paths, err := materializeLogs(t, dir)
	if err != nil {
		return nil, err
	}

	sources, errs := parser.Expand(paths, nil, parser.DefaultLimits())
	for _, err := range errs {
		failures = append(failures, err.Error())
	}
	if len(failures) > 0 {
		return failures, nil
	}

	a := &analysis.Analyzer{Rules: set, Limits: parser.DefaultLimits()}
	out, err := a.Analyze(ctx, sources, []diagnosis.Source{})
	if err != nil {
		return nil, err
	}
	return t.Failures(out.Result), nil
}

// materializeLogs returns the paths of a test's logs. Inline logs are written below dir, so that they are read like any
// file.
func materializeLogs(t *rules.TestCase, dir string) ([]string, error) {
	var paths []string
	for i, log := range t.Logs {
		path := log.Name
		switch {
		case log.Lines != "":
			path = filepath.Join(dir, strconv.Itoa(i), filepath.Base(log.Name))
			if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
				return nil, err
			}
			if err := os.WriteFile(path, []byte(strings.TrimRight(log.Lines, "\n")+"\n"), 0o600); err != nil {
				return nil, err
			}
		case !filepath.IsAbs(path):
			path = filepath.Join(filepath.Dir(t.File), path)
		}
		paths = append(paths, path)
	}
	return paths, nil
}
