package cmd

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

// timedLog returns one line for each second in [from, to), with milliseconds that depend on node.
func timedLog(node, from, to int, layout string) string {
	var b strings.Builder
	for i := from; i < to; i++ {
		fmt.Fprintf(&b, layout+"\n", i/60, i%60, (i*317+node*131)%1000)
	}
	return b.String()
}

// A log that was saved twice or exported again counts once, but two nodes that log the same messages count separately.
func TestOverlap_DuplicateLogCountsOnce(t *testing.T) {
	t.Parallel()

	const fine, coarse = `{"level":"warning","msg":"unknown warning","time":"2026-11-22T19:%02d:%02d.%03dZ"}`, `time="2026-11-22T19:%02d:%02dZ" level=warning msg="unknown warning" n=%[3]d`
	tests := []struct {
		name    string
		files   map[string]string
		count   int
		repeats string
		unsure  bool
	}{
		{"saved again", map[string]string{"a.log": timedLog(1, 0, 100, fine), "a (1).log": timedLog(1, 0, 100, fine)}, 100, "a (1).log a.log", false},
		{"exported again", map[string]string{"10.log": timedLog(1, 0, 100, fine), "11.log": timedLog(1, 50, 150, fine)}, 150, "11.log 10.log", false},
		{"whole seconds, but texts of its own", map[string]string{"a.log": timedLog(1, 0, 400, coarse), "b.log": timedLog(1, 0, 400, coarse)}, 400, "b.log a.log", false},
		{"two nodes", map[string]string{"a.log": timedLog(1, 0, 100, fine), "b.log": timedLog(2, 0, 100, fine)}, 200, "", false},
		{"two nodes, or one log", map[string]string{"a.log": timedLog(1, 0, 37, coarse), "b.log": timedLog(1, 0, 37, coarse)}, 74, "", true},
	}

	for _, c := range tests {
		t.Run(c.name, func(t *testing.T) {
			dir := t.TempDir()
			for name, text := range c.files {
				if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
					t.Fatal(err)
				}
			}

			r := analyzeFiles(t, []string{dir}).Result

			count, repeats, unsure := 0, "", false
			for _, u := range r.Unrecognized {
				count += u.Count
			}
			for _, s := range r.Sources {
				if s.Repeats != "" {
					repeats += filepath.Base(s.Name) + " " + filepath.Base(s.Repeats)
				}
			}
			for _, u := range r.Limitations {
				unsure = unsure || u.ID == diagnosis.LinesDuplicated
			}

			if count != c.count || repeats != c.repeats || unsure != c.unsure {
				t.Errorf("%d warnings, want %d; repeats %q, unsure %v; %+v", count, c.count, repeats, unsure, r.Sources)
			}
		})
	}
}

// The timestamps agree to the millisecond, but the lines differ.
func TestOverlap_SameTimestampsAreNotCopies(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for n := range 12 {
		id := fmt.Sprintf("ctrl%d", n+1)
		var b strings.Builder
		fmt.Fprintf(&b, `{"level":"info","msg":"starting ziti-controller","nodeId":"%s","version":"v1.6.8","time":"2026-11-22T03:00:00.100Z"}`+"\n", id)
		for s := 1; s < 30; s++ {
			fmt.Fprintf(&b, `{"level":"info","msg":"peer connected","peerId":"from-%s","time":"2026-11-22T03:00:%02d.100Z"}`+"\n", id, s)
		}
		if err := os.WriteFile(filepath.Join(dir, id+".log"), []byte(b.String()), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	files, err := filepath.Glob(filepath.Join(dir, "*.log"))
	if err != nil {
		t.Fatal(err)
	}
	r := analyzeFiles(t, files).Result
	for _, s := range r.Sources {
		if s.Repeats != "" {
			t.Errorf("%s is mistaken for a copy of %s", s.Name, s.Repeats)
		}
	}
	if len(r.Nodes) != len(files) {
		t.Errorf("%d nodes of %d logs", len(r.Nodes), len(files))
	}
}

// One parsed record says nothing about the lines that were not parsed.
func TestVerdict_MostlyUnparsedIsNotHealthy(t *testing.T) {
	t.Parallel()
	record := `{"level":"info","msg":"m","time":"2026-11-22T19:22:42.208Z"}` + "\n"
	for text, want := range map[string]diagnosis.Verdict{
		record + "GET /a 200\nGET /b 200\n":         diagnosis.NotAssessable,
		record + record + "GET /a 200\n\n" + record: diagnosis.Healthy,
	} {
		file := filepath.Join(t.TempDir(), "a.log")
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		if r := analyzeFiles(t, []string{file}).Result; r.Verdict != want {
			t.Errorf("%s, want %s: %q", r.Verdict, want, text)
		}
	}
}
