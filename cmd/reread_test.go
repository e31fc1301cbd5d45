package cmd

import (
	"os"
	"strings"
	"sync/atomic"
	"testing"

	"zlog/internal/input/record"
	"zlog/internal/pipeline/analysis"
	"zlog/parser"
)

// A countedLog counts the bytes that are read from it.
type countedLog struct {
	*strings.Reader
	read atomic.Int64
}

func (l *countedLog) ReadAt(p []byte, offset int64) (int, error) {
	n, err := l.Reader.ReadAt(p, offset)
	l.read.Add(int64(n))
	return n, err
}

func TestOverlap_RereadsOnlyTheRepeatedFile(t *testing.T) {
	t.Parallel()

	data, err := os.ReadFile("../testdata/logs/two-bootstrapped-join/ctrl1.log")
	must(t, err)
	tail := strings.Join(strings.SplitAfter(string(data), "\n")[20:], "")

	tests := map[string]struct {
		budget    record.Budget
		wantReads int64
	}{
		"within the budget": {record.BatchBudget, 1},
		"over the budget":   {record.Budget{Samples: 4, Series: 1000, Runs: 1000, Ticks: 1000}, 2},
	}

	for name, c := range tests {
		t.Run(name, func(t *testing.T) {
			whole := &countedLog{Reader: strings.NewReader(string(data))}
			a := &analysis.Analyzer{Rules: loadBuiltinRules(t), Limits: parser.DefaultLimits(), Budget: c.budget}
			sources := []*parser.Source{
				parser.NewSpooledSource("ctrl1.log", whole, whole.Size(), a.Limits),
				parser.NewSpooledSource("tail.log", strings.NewReader(tail), int64(len(tail)), a.Limits),
			}

			outcome, err := a.Analyze(t.Context(), sources, nil)
			must(t, err)

			if reads := whole.read.Load() / whole.Size(); reads != c.wantReads {
				t.Errorf("ctrl1.log was read %d times, want %d", reads, c.wantReads)
			}
			for _, m := range outcome.History.Matches {
				if m.Source != "ctrl1.log" {
					t.Errorf("%s:%d was counted again", m.Source, m.Line)
				}
			}
		})
	}
}
