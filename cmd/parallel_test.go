package cmd

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"zlog/rules"
)

// noisyLogs writes n different logs of the given size and returns their paths.
func noisyLogs(tb testing.TB, set *rules.Set, n, size int) []string {
	tb.Helper()
	dir := tb.TempDir()
	var paths []string
	for i := range n {
		path := filepath.Join(dir, fmt.Sprintf("node%d.log", i))
		if err := os.WriteFile(path, generateLog(tb, set, 300+10*i, 200, size), 0o600); err != nil {
			tb.Fatal(err)
		}
		paths = append(paths, path)
	}
	return paths
}

func TestRead_OutputDoesNotDependOnParallelism(t *testing.T) {
	t.Setenv("XDG_CONFIG_HOME", t.TempDir())
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(0))
	for name, paths := range map[string][]string{
		"more logs than are read at once": noisyLogs(t, loadBuiltinRules(t), 12, 128<<10),
		"an incident":                     {filepath.Join("..", "testdata", "logs", "two-bootstrapped-join")},
		"dials":                           {filepath.Join("..", "testdata", "dial", "billing")},
	} {
		report := func(procs int) string {
			runtime.GOMAXPROCS(procs)
			var out, errs bytes.Buffer
			args := append([]string{"diagnose", "-o", "json"}, paths...)
			if code := Main(args, strings.NewReader(""), &out, &errs, os.DirFS("..")); code == exitError {
				t.Fatalf("%s: exit status %d: %s", name, code, &errs)
			}
			return out.String()
		}
		if report(1) != report(8) {
			t.Errorf("%s: the reports for 1 and 8 processors differ", name)
		}
	}
}
