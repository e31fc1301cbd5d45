package e2e

import (
	"errors"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/analysis"
	"zlog/internal/report"
	"zlog/parser"
)

// checkCloneRendersAlike analyzes some files in this process, and returns the reason for their verdict. Pages and
// shared reports are rendered from a clone, so whatever it loses is missing from them.
func checkCloneRendersAlike(t *testing.T, files map[string]string) diagnosis.Reason {
	t.Helper()
	limits := parser.DefaultLimits()
	var sources []*parser.Source
	for _, name := range slices.Sorted(maps.Keys(files)) {
		text := strings.NewReader(files[name])
		sources = append(sources, parser.NewSpooledSource(name, text, text.Size(), limits))
	}
	out, err := (&analysis.Analyzer{Rules: zlogtest.Rules(t), Limits: limits}).Analyze(t.Context(), sources, nil)
	if err != nil {
		t.Fatal(err)
	}

	clone := out.Result.Clone()
	for _, o := range []report.TextOptions{{Width: 80}, {Width: 80, Verbose: true}} {
		var want, got strings.Builder
		if err := errors.Join(report.Text(&want, out.Result, o), report.Text(&got, clone, o)); err != nil {
			t.Fatal(err)
		}
		if got.String() != want.String() {
			t.Errorf("the clone gives\n%s\ninstead of\n%s", &got, &want)
		}
	}
	return out.Result.Reason
}

func TestClone_FixturesRenderAlike(t *testing.T) {
	t.Parallel()
	for _, dir := range testscope.Sample(t, slices.Sorted(maps.Keys(fixtureArguments(t))), 12) {
		t.Run(filepath.ToSlash(dir), func(t *testing.T) {
			files := map[string]string{}
			entries, _ := os.ReadDir(dir)
			for _, e := range entries {
				if isInput := strings.Contains(e.Name(), ".log") || filepath.Ext(e.Name()) == ".txt"; isInput {
					name, data := readLog(t, filepath.Join(dir, e.Name()))
					files[name] = string(data)
				}
			}
			checkCloneRendersAlike(t, files)
		})
	}
}

func TestClone_InconclusiveAnswersRenderAlike(t *testing.T) {
	t.Parallel()
	var in stockInstallation
	healthy := in.run(7, firstRun)
	plain := strings.Repeat(`{"level":"info","message":"GET /","ts":"2026-11-22T07:00:00.000Z"}`+"\n", 6)
	warning := `{"level":"warn","message":"slow","ts":"2026-11-22T07:00:01.000Z"}` + "\n"

	for name, tc := range map[string]struct {
		log, other string
		want       diagnosis.Reason
	}{
		"nothing":       {"", "", diagnosis.EmptyInput},
		"dump":          {"goroutine 1 [select]:\nmain.main()\n\t/src/main.go:10 +0x1a\n", "", diagnosis.NoRecords},
		"plain JSON":    {plain, "", diagnosis.NoRecords},
		"some records":  {plain + warning, "", diagnosis.PoorlyParsed},
		"running unit":  {"$ systemctl status ziti-router\n● ziti-router.service - Router\n   Active: active (running) since Sun\n", "", diagnosis.NoRecords},
		"excerpt":       {in.line("07:00:00", "warning", "odd"), "", diagnosis.TooShort},
		"other file":    {healthy, "some notes\n", diagnosis.FilesSkipped},
		"pending pod":   {healthy, "$ kubectl get pods\nziti-router-0   0/1   Pending   0   5m\n", diagnosis.FilesSkipped},
		"unknown error": {in.run(7, firstRun, strings.Repeat(in.line("07:02:00", "info", "tick"), 30), in.line("07:03:00", "error", "odd")), "", diagnosis.UnknownErrors},
	} {
		files := map[string]string{"ctrl.log": tc.log}
		if tc.other != "" {
			files["other.txt"] = tc.other
		}
		if got := checkCloneRendersAlike(t, files); got != tc.want {
			t.Errorf("%s: got the reason %s, want %s", name, got, tc.want)
		}
	}
}
