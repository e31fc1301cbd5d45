package e2e

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

// Each log gets a random line prefix, is mixed with lines from another program and is split at random points.
func TestInput_PrefixesNoiseAndRotationKeepDiagnosis(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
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

// rotate writes the lines of a log before a cut to name.1, and the rest to name.
func rotate(t *testing.T, name string, lines []string, cut int) {
	t.Helper()
	for suffix, part := range map[string][]string{".1": lines[:cut], "": lines[cut:]} {
		if err := os.WriteFile(name+suffix, []byte(strings.Join(part, "")), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

func TestInput_RotationChangesNoFinding(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	r := rand.New(rand.NewPCG(9, 4))
	for _, dir := range fixtureDirs(t) {
		rotated := t.TempDir()
		for _, log := range zlogtest.LogsIn(t, dir) {
			name, data := readLog(t, log)
			lines := strings.SplitAfter(string(data), "\n")
			name = strings.Replace(name, ".log.1", ".log.2", 1) // the fixture is rotated already
			rotate(t, filepath.Join(rotated, name), lines, len(lines)*(10+r.IntN(80))/100)
		}
		want := describeDecision(zlogtest.DiagnoseFixture(t, dir))
		if got := describeDecision(zlogtest.Diagnose(t, "", rotated)); got != want {
			t.Errorf("%s, rotated:\n%swant:\n%s", dir, got, want)
		}
	}
}

// In each case, the order of the times or the name of a file does not show that the two files are one log.
func TestInput_RotationAtAnyLine(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	start := time.Date(2026, 5, 20, 9, 0, 0, 0, time.UTC)
	router := func(after time.Duration, level, msg string) string {
		return fmt.Sprintf(`{"file":"github.com/openziti/ziti/router/router.go:1","level":%q,"msg":%q,"time":%q}`+"\n",
			level, msg, start.Add(after).Format("2006-01-02T15:04:05.000Z"))
	}
	const setBack = -80 * 24 * time.Hour
	clock := []string{router(0, "info", "tick"), router(time.Minute, "info", "tick"), router(2*time.Minute, "info", "shutting down ziti router")}
	clock = append(clock, router(setBack, "info", "starting ziti router"))
	unknown := []string{router(0, "info", "tick")}
	var desktop, noisy []string
	for after := time.Minute; after <= 12*time.Minute; after += time.Minute {
		clock = append(clock, router(setBack+after, "info", "tick"))
		unknown = append(unknown, router(time.Hour+after/3, "warning", "the widget is askew"))
		desktop = append(desktop, "["+start.Add(after).Format("2006-01-02T15:04:05.000Z")+
			"]   ERROR ziti-sdk:connect.c:524 process_connect() conn[0.1/x/Connecting](erp) ziti context is not authenticated, cannot connect to service[erp]\n")
	}
	for i := range 70 {
		noisy = append(noisy, router(time.Duration(i)*15*time.Second, "warning", "the widget is askew"))
	}
	for _, tc := range []struct {
		name, file, finding string
		lines               []string
	}{
		{"a clock that was set back", "router.log", "router-restarted", clock},
		{"an unknown message that repeats", "router.log", "unknown-", unknown},
		{"warnings that look like a search result in each half", "router.log", "excerpt false",
			append([]string{router(0, "info", "tick")}, noisy...)},
		{"a log of Ziti Desktop Edge", "ziti-tunneler.log.202605200000.log", "ongoing", desktop},
	} {
		decide := func(cut int) string {
			dir := t.TempDir()
			rotate(t, filepath.Join(dir, tc.file), tc.lines, cut)
			r := zlogtest.Diagnose(t, "", dir)
			return fmt.Sprintf("%d node, excerpt %t: %s", len(r.Nodes), r.Excerpt != nil, describeDecision(r))
		}
		want := decide(0)
		if !strings.Contains(want, tc.finding) {
			t.Errorf("%s: %swant %s", tc.name, want, tc.finding)
		}
		for cut := 1; cut < len(tc.lines); cut++ {
			if got := decide(cut); got != want {
				t.Errorf("%s, rotated after line %d:\n%swant:\n%s", tc.name, cut, got, want)
			}
		}
	}
}
