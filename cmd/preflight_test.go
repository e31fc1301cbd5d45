package cmd

import (
	"cmp"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zlog/internal/pipeline/preflight"
)

// In every case, each node leads, bootstrapped the cluster, or holds data that no other log shows to exist elsewhere.
func TestPreflight_NeverAdvisesResettingTheOnlyCopy(t *testing.T) {
	t.Parallel()

	waiting := map[string]string{
		"member-rebuilt": "controller-03", "never-joined-v2.0.3": "kyiv", "never-joined-v2.1.0-pre2": "quito",
	}
	dir := cmp.Or(os.Getenv("ZLOG_CORPUS"), filepath.Join("..", "testdata", "logs"))
	cases, err := os.ReadDir(dir)
	if err != nil || len(cases) == 0 {
		t.Fatal("no cases", err)
	}

	for _, c := range cases {
		files, _ := filepath.Glob(filepath.Join(dir, c.Name(), "*.log"))
		if len(files) == 0 {
			continue
		}

		outcome := analyzeFiles(t, files)
		names := []string{""}
		for _, n := range outcome.Result.Nodes {
			names = append(names, n.Name)
		}

		for _, name := range names {
			result, err := preflight.Run(outcome, name)
			if err != nil {
				t.Fatalf("%s: %v", c.Name(), err)
			}

			if name == "" && result.Joiner != waiting[c.Name()] && os.Getenv("ZLOG_CORPUS") == "" {
				t.Errorf("%s: joiner = %q, want %q", c.Name(), result.Joiner, waiting[c.Name()])
			}
			for _, check := range result.Checks {
				if check.Recipe == "preflight-reset-member" || strings.Contains(check.Label, "1970") {
					t.Errorf("%s: %s %s", c.Name(), check.Label, check.Remedy)
				}
				if check.Recipe != "" && len(check.Steps) == 0 {
					t.Errorf("%s: the pack has no recipe %s", c.Name(), check.Recipe)
				}
			}
		}
	}
}
