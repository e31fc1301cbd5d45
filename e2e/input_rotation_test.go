package e2e

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

// Each log gets a random line prefix, is mixed with lines from another program and is split at random points.
func TestInput_PrefixesNoiseAndRotationKeepDiagnosis(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	r := rand.New(rand.NewPCG(5, 24))
	for _, name := range []string{"two-bootstrapped-join", "certificate-expired", "failover", "never-initialized"} {
		dir := filepath.Join("testdata", "logs", name)
		want, _ := diagnoseDir(t, dir)
		logs, _ := filepath.Glob(filepath.Join(dir, "*.log"))
		for range 2 {
			out := t.TempDir()
			prefix := randomPrefix(r)
			for _, log := range logs {
				text, err := os.ReadFile(log)
				if err != nil {
					t.Fatal(err)
				}
				writeRotatedWithNoise(t, r, filepath.Join(out, strings.TrimSuffix(filepath.Base(log), ".log")), prefix, string(text))
			}
			if got, _ := diagnoseDir(t, out); !slices.Equal(problemsWithNodes(got), problemsWithNodes(want)) {
				t.Errorf("%s with prefix %q: %q, want %q", name, prefix, problemsWithNodes(got), problemsWithNodes(want))
			}
		}
	}
}

func randomPrefix(r *rand.Rand) (prefix string) {
	parts := []string{"gw", "[eu-west]", "<14>", "ziti[71]:", "|", "=>", "app=zt", "#7", "日志", "2026-11-22T19:32:09.476Z", "22.11.2026 19:32:09"}
	for range r.IntN(4) {
		prefix += parts[r.IntN(len(parts))] + " "
	}
	return prefix
}

// writeRotatedWithNoise splits a log into three files, of which the newest is name.log. It prefixes every line and
// inserts unrelated lines.
func writeRotatedWithNoise(t *testing.T, r *rand.Rand, name, prefix, text string) {
	t.Helper()
	lines := strings.SplitAfter(text, "\n")
	cuts := []int{r.IntN(len(lines)), r.IntN(len(lines)), len(lines)}
	slices.Sort(cuts)
	from := 0
	for i, to := range cuts {
		var b strings.Builder
		for _, line := range lines[from:to] {
			if line != "" {
				b.WriteString(prefix + line)
			}
			if r.IntN(20) == 0 {
				fmt.Fprintf(&b, "GET /health 200 (%d ms)\n", r.IntN(9))
			}
		}
		from = to
		file := fmt.Sprintf("%s-2026-11-%02d.log", name, 20+i)
		if i == len(cuts)-1 {
			file = name + ".log"
		}
		if err := os.WriteFile(file, []byte(b.String()), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

// problemsWithNodes returns the ID and nodes of each finding that is at least a warning.
func problemsWithNodes(r *diagnosis.Result) (out []string) {
	for _, d := range r.Diagnoses {
		if !isInfo(d) {
			out = append(out, d.ID+" "+strings.Join(d.Nodes, " "))
		}
	}
	return out
}
