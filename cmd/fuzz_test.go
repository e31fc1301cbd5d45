package cmd

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/internal/base/fuzzseed"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/analysis"
	"zlog/internal/pipeline/builtin"
	"zlog/internal/report"
	"zlog/parser"
)

// FuzzDiagnose checks that any log yields the same report from a file and a pipe, and with and without the prefilter,
// and that the text output contains no terminal control characters.
func FuzzDiagnose(f *testing.F) {
	for _, name := range []string{"quorum-loss", "two-bootstrapped-join", "healthy-text", "config-malformed", "never-initialized", "disk-full"} {
		all := fixtureLines(f, name, "ctrl1.log")
		fuzzseed.Add(f, []byte(strings.Join(all[:min(len(all), 40)], "")))
		fuzzseed.Add(f, []byte(strings.Join(all[len(all)*2/3:min(len(all), len(all)*2/3+40)], "")))
	}
	fuzzseed.Add(f, []byte(diskFullLine+portInUseLine+"\x1b[2J\x00\xff\xfe"+strings.Repeat("[", 10_000)))

	set, err := builtin.Load(builtinPack, nil)
	if err != nil {
		f.Fatal(err)
	}

	f.Fuzz(func(t *testing.T, text []byte) {
		if len(text) > 1<<16 {
			return
		}

		a := &analysis.Analyzer{Rules: set, Limits: parser.DefaultLimits()}
		piped := analyzeWith(t, a, []string{"-"}, text)
		stem := diagnosis.ThisNode // the file gives its node the name that the pipe does
		if slices.ContainsFunc(piped.Result.Nodes, func(n diagnosis.Node) bool { return diagnosis.Unmarked(n.Name) == "stdin" }) {
			stem = "stdin"
		}
		name := filepath.Join(t.TempDir(), stem+".log")
		if err := os.WriteFile(name, text, 0o600); err != nil {
			t.Fatal(err)
		}

		file := analyzeWith(t, a, []string{name}, nil)
		want := normalizedJSON(t, file, name)
		if got := normalizedJSON(t, piped, name); got != want {
			t.Errorf("piped:\n%s\nread:\n%s", got, want)
		}

		a.NoPrefilter = true
		if got := normalizedJSON(t, analyzeWith(t, a, []string{name}, nil), name); got != want {
			t.Errorf("without the prefilter:\n%s\nwith it:\n%s", got, want)
		}

		var out bytes.Buffer
		if err := report.Text(&out, file.Result, report.TextOptions{Verbose: true}); err != nil {
			t.Fatal(err)
		}
		for i := range file.Result.Diagnoses {
			_ = report.WriteIncidentChange(&out, "update", "why", &file.Result.Diagnoses[i], false)
		}
		if s := out.String(); textutil.Escape(strings.ReplaceAll(s, "\n", "")) != strings.ReplaceAll(s, "\n", "") {
			t.Errorf("a report that is not safe to print:\n%q", s)
		}
	})
}

func analyzeWith(t *testing.T, a *analysis.Analyzer, paths []string, stdin []byte) *analysis.Outcome {
	sources, errs := parser.Expand(paths, bytes.NewReader(stdin), a.Limits)
	if len(errs) > 0 {
		t.Fatal(errs)
	}
	o, err := a.Analyze(context.Background(), sources, nil)
	if err != nil {
		t.Fatal(err)
	}
	return o
}

// normalizedJSON returns the JSON report with the file name replaced by "-", so that it can be compared with a report
// on standard input.
func normalizedJSON(t *testing.T, o *analysis.Outcome, name string) string {
	var out bytes.Buffer
	if err := report.JSON(&out, o.Result); err != nil {
		t.Fatal(err)
	}
	// Sentences and node names use the base name of a file, and other words for standard input.
	s := strings.NewReplacer(
		name, "-", "standard input", "-", filepath.Base(name), "-", " in the input", " in -", "stdin", diagnosis.ThisNode,
	).Replace(out.String())
	for _, src := range o.Result.Sources {
		if src.Lines != src.Events+src.Continuation+src.Blank+src.Unparsed+src.Ignored {
			t.Errorf("lines that are not accounted for: %+v", src)
		}
		if src.Node == "" && len(o.Result.Nodes) == 1 {
			t.Errorf("no node: %+v", src)
		}
	}
	return s
}
