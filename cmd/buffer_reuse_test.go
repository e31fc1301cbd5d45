package cmd

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"unsafe"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/analysis"
	"zlog/parser"
)

// Each record's text is overwritten as soon as it has been processed. The report changes only if something kept a
// reference to the parser's buffer instead of a copy.
func TestAnalysis_RetainsNoParserBuffers(t *testing.T) {
	t.Parallel()

	cases, err := filepath.Glob(filepath.Join("..", "testdata", "logs", "*"))
	if err != nil || len(cases) < 5 {
		t.Fatalf("%d cases, %v", len(cases), err)
	}
	set := loadBuiltinRules(t)

	for _, dir := range testscope.Sample(t, cases, 3) {
		for _, slow := range []bool{false, true} {
			a := &analysis.Analyzer{Rules: set, Limits: parser.DefaultLimits(), NoPrefilter: slow}
			want := normalizedJSON(t, analyzeWith(t, a, []string{dir}, nil), dir)

			r, poisoned := a.NewSession(), 0
			sources, errs := parser.Expand([]string{dir}, os.Stdin, a.Limits)
			if !r.Options.ReuseBuffers || len(errs) > 0 {
				t.Fatal("buffers are not reused, or no source was opened: ", errs)
			}

			var all []diagnosis.Source
			for _, src := range sources {
				got := src.Read(context.Background(), r.Options, func(e *event.Event) {
					r.AddEvent(e)
					text := unsafe.Slice(unsafe.StringData(e.Text), len(e.Text))
					for j := range text {
						text[j] = '#'
					}
					poisoned++
				})
				for _, s := range got {
					r.History.AddSource(s)
				}
				all = append(all, got...)
			}

			if poisoned == 0 {
				t.Errorf("%s: nothing was poisoned", dir)
			}
			if got := normalizedJSON(t, r.Diagnose(all, false), dir); got != want {
				t.Errorf("%s, slow %t, poisoned:\n%s\nwant:\n%s", dir, slow, got, want)
			}
		}
	}
}
