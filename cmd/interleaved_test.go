package cmd

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

// Interleaved lines from several nodes look like processes that restart without logging a shutdown.
func TestDiagnose_ReportsInterleavedNodes(t *testing.T) {
	t.Parallel()

	files, err := filepath.Glob("../testdata/logs/healthy-join/*.log")
	if err != nil || len(files) < 2 {
		t.Fatal(files, err)
	}

	type stamped struct{ at, line string }
	var all []stamped
	for _, f := range files {
		text, err := os.ReadFile(f)
		if err != nil {
			t.Fatal(err)
		}
		at := ""
		for line := range strings.Lines(string(text)) {
			if _, after, ok := strings.Cut(line, `"time":"`); ok {
				at = after
			}
			all = append(all, stamped{at, line})
		}
	}
	slices.SortStableFunc(all, func(a, b stamped) int { return strings.Compare(a.at, b.at) })

	var merged strings.Builder
	for _, l := range all {
		merged.WriteString(l.line)
	}
	file := filepath.Join(t.TempDir(), "merged.log")
	if err := os.WriteFile(file, []byte(merged.String()), 0o600); err != nil {
		t.Fatal(err)
	}

	r := analyzeFiles(t, []string{file}).Result

	said := slices.ContainsFunc(r.Limitations, func(u diagnosis.Limitation) bool { return u.ID == diagnosis.LinesMixed })
	if r.Verdict != diagnosis.NotAssessable || !said || len(r.Diagnoses) > 0 {
		t.Errorf("%s, %v %+v", r.Verdict, r.Diagnoses, r.Limitations)
	}
}
