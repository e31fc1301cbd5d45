package e2e

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"testing"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

// Each log loses its file name and its first third, which has the lines that identify the node. This happens with log
// rotation and one directory per host. A log may then remain unattributed, but it must never be attributed to the wrong
// node.
func TestInput_TruncatedLogIsNeverMisattributed(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	dirs, err := filepath.Glob(filepath.Join("testdata", "logs", "*"))
	if err != nil {
		t.Fatal(err)
	}
	logs, attributed := 0, 0
	for _, dir := range dirs {
		paths, err := filepath.Glob(filepath.Join(dir, "*.log"))
		if err != nil {
			t.Fatal(err)
		}
		if len(paths) < 2 {
			continue
		}
		whole := idsBySource(t, paths) // complete logs identify their nodes
		var cut []string
		for _, p := range paths {
			text, err := os.ReadFile(p)
			if err != nil {
				t.Fatal(err)
			}
			lines := bytes.SplitAfter(text, []byte("\n"))
			name := filepath.Join(t.TempDir(), "ziti.log")
			if err := os.WriteFile(name, bytes.Join(lines[len(lines)*35/100:], nil), 0o600); err != nil {
				t.Fatal(err)
			}
			cut = append(cut, name)
		}
		ids := idsBySource(t, cut)
		for i, p := range paths {
			logs++
			if got, want := ids[cut[i]], whole[p]; got != "" {
				attributed++
				if got != want {
					t.Errorf("the log of %s in %s is attributed to %s", want, dir, got)
				}
			}
		}
	}
	t.Logf("%d logs, of which %d are attributed", logs, attributed)
	if attributed < logs/3 {
		t.Error("fewer than a third of the logs are attributed")
	}
}

// idsBySource diagnoses logs and returns the ID of the controller that wrote each one.
func idsBySource(t *testing.T, paths []string) map[string]string {
	t.Helper()
	var r diagnosis.Result
	if err := json.Unmarshal(mustRun(t, nil, append([]string{"diagnose", "-o", "json"}, paths...)), &r); err != nil {
		t.Fatal(err)
	}
	ids := map[string]string{}
	for _, n := range r.Nodes {
		for _, s := range n.Sources {
			ids[s] = n.ID
		}
	}
	return ids
}
