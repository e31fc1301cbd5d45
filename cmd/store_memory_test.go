package cmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/analysis"
	"zlog/internal/watch/logstore"
)

// memoryStore is an in-memory logstore.Store.
type memoryStore struct {
	lines []logstore.Line
	label string // the label that identifies the node; "" accepts any
}

// newMemoryStore loads logs as a log shipper would: a line without a timestamp is placed just after the previous line.
func newMemoryStore(t *testing.T, files []string) *memoryStore {
	t.Helper()
	h := &memoryStore{}
	for _, f := range files {
		data, err := os.ReadFile(f)
		if err != nil {
			t.Fatal(err)
		}
		node, at := strings.TrimSuffix(filepath.Base(f), ".log"), int64(0)
		for l := range strings.Lines(string(data)) {
			l = strings.TrimRight(l, "\n")
			if m := recordTime.FindStringSubmatch(l); m != nil {
				when, err := time.Parse(time.RFC3339Nano, m[1])
				if err != nil {
					t.Fatal(err)
				}
				at = max(when.UnixNano(), at)
			} else {
				at++
			}
			if l != "" {
				h.lines = append(h.lines, logstore.Line{Node: node, Time: at, Text: l})
			}
		}
	}
	slices.SortStableFunc(h.lines, func(a, b logstore.Line) int { return cmp.Compare(a.Time, b.Time) })
	return h
}

var recordTime = regexp.MustCompile(`^\{".*"time":"([^"]+)"`)

func (s *memoryStore) selectLines(sel logstore.Selection) (out []logstore.Line) {
	if s.label != "" && sel.Label != s.label {
		return nil
	}
	for _, l := range s.lines {
		if at := time.Unix(0, l.Time); !at.Before(sel.Span.From) && at.Before(sel.Span.To) && (sel.Node == "" || sel.Node == l.Node) {
			out = append(out, l)
		}
	}
	return out
}

// Histogram implements logstore.Store.
func (s *memoryStore) Histogram(_ context.Context, sel logstore.Selection, width time.Duration) ([]logstore.Bucket, error) {
	var out []logstore.Bucket
	open := map[string]int{}
	for _, l := range s.selectLines(sel) {
		at := time.Unix(0, l.Time)
		if i := open[l.Node]; i == 0 || !at.Truncate(width).Equal(out[i-1].First.Truncate(width)) {
			out = append(out, logstore.Bucket{Node: l.Node, First: at})
			open[l.Node] = len(out)
		}
		b := &out[open[l.Node]-1]
		b.Count, b.Bytes, b.Last = b.Count+1, b.Bytes+int64(len(l.Text)), at
	}
	return out, nil
}

// Lines implements logstore.Store.
func (s *memoryStore) Lines(_ context.Context, sel logstore.Selection) ([]logstore.Line, error) {
	return s.selectLines(sel), nil
}

// Values implements logstore.Store.
func (s *memoryStore) Values(_ context.Context, sel logstore.Selection, label string) ([]string, error) {
	nodes := map[string]bool{}
	for _, l := range s.selectLines(sel) {
		nodes[l.Node] = true
	}
	if label != s.label {
		return nil, nil
	}
	return slices.Sorted(maps.Keys(nodes)), nil
}

// AddFilter implements logstore.Store.
func (s *memoryStore) AddFilter(query, _, _ string) string { return query }

// Explain implements logstore.Store.
func (s *memoryStore) Explain(logstore.Selection) string { return "" }

// storeQueryOf returns a query for everything in a store.
func storeQueryOf(s logstore.Store, label string) *logstore.Query {
	always := logstore.Span{From: time.Unix(1e9, 0), To: time.Unix(2.2e9, 0)}
	return &logstore.Query{Store: s, URL: "memory", Label: label, Span: always}
}

// loadStore downloads all logs from a store and returns an analysis that is ready to read them.
func loadStore(t *testing.T, s logstore.Store) (*analysis.Analyzer, *logstore.Logs) {
	t.Helper()
	e := &env{pack: builtinPack, out: io.Discard, err: io.Discard}
	t.Cleanup(e.temp.RemoveAll)
	a, err := e.newAnalyzer(&inputFlags{})
	must(t, err)
	loaded, err := logstore.Load(t.Context(), storeQueryOf(s, "node"), logstore.LoadOptions{Temp: &e.temp})
	must(t, err)
	loaded.Attach(a)
	return a, loaded
}

func TestStore_FallsBackToCollectorLabel(t *testing.T) {
	t.Parallel()
	h := newMemoryStore(t, fixtureLogs(t, "two-bootstrapped-join"))
	for _, h.label = range []string{"_HOSTNAME", "kubernetes.pod.name"} {
		result, loaded := analyzeStore(t, h)
		if d := result.Diagnoses; len(loaded.Sources) != 2 || len(d) == 0 || d[0].ID != "two-bootstrapped-clusters-joined" {
			t.Errorf("label %s: %d sources, diagnoses %v", h.label, len(loaded.Sources), problemIDs(result))
		}
		_, err := logstore.Load(t.Context(), storeQueryOf(h, "site"), logstore.LoadOptions{})
		if err == nil || !strings.Contains(err.Error(), `no logs with the label "site"`) {
			t.Errorf("an explicit label must not fall back: %v", err)
		}
	}
}

func TestStore_RetriesOnlyEmptyDefaultLabel(t *testing.T) {
	t.Parallel()
	h := newMemoryStore(t, []string{"../testdata/logs/two-bootstrapped-join/ctrl1.log"})
	h.label = "host"
	for _, c := range []struct {
		label string
		found int
		err   error
		want  string
	}{
		{logstore.DefaultLabel, 0, nil, "node warning host"},
		{logstore.DefaultLabel, 1, nil, "node"},
		{logstore.DefaultLabel, 0, errors.New("broken"), "node"},
		{"site", 0, nil, "site"},
	} {
		var calls []string
		q := storeQueryOf(h, c.label)
		q.Warn = func(string) { calls = append(calls, "warning") }
		err := q.TryWithLabelFallback(t.Context(), func(sel logstore.Selection) (int, error) {
			calls = append(calls, sel.Label)
			return c.found, c.err
		})
		if got := strings.Join(calls, " "); got != c.want || !errors.Is(err, c.err) {
			t.Errorf("%+v: calls %q, error %v", c, got, err)
		}
	}
}

// A log that starts late, ends early, has a gap or is missing must produce the same limitations from a store as from a
// file.
func TestStore_LimitationsMatchFiles(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustiveOrRace(t)
	skipIfShort(t)

	limited := 0
	fixtures := []string{"quorum-loss", "failover"}
	for _, name := range testscope.Sample(t, fixtures, 1) {
		files := fixtureLogs(t, name)
		for i, f := range files {
			parts := cutVariants(t, f)
			parts["all of it"] = nil
			for what, text := range parts {
				use := slices.Clone(files)
				if text == nil {
					if use = slices.Delete(use, i, i+1); len(use) == 0 {
						continue
					}
				} else {
					use[i] = filepath.Join(t.TempDir(), filepath.Base(f))
					if err := os.WriteFile(use[i], text, 0o600); err != nil {
						t.Fatal(err)
					}
				}

				want := analyzeFiles(t, use).Result
				a, got := loadStore(t, newMemoryStore(t, use))
				o, err := a.Analyze(t.Context(), got.Sources, nil)
				if err != nil {
					t.Fatal(err)
				}

				x, y := fmt.Sprintf("%s %v %+v", want.Verdict, problemIDs(want), want.Limitations), fmt.Sprintf("%s %v %+v", o.Result.Verdict, problemIDs(o.Result), o.Result.Limitations)
				for _, f := range use {
					x = strings.ReplaceAll(x, f, filepath.Base(f))
				}
				if x = strings.ReplaceAll(x, ".log", ""); x != y {
					t.Errorf("%s: %s without %s:\nfiles: %s\nstore: %s", name, filepath.Base(f), what, x, y)
				}
				limited += len(want.Limitations)
			}
		}
	}

	if limited < testscope.Choose(5, 20) {
		t.Errorf("only %d limits were compared", limited)
	}
}

// Lines with relative timestamps, from another process, appear among dated records. They must not be taken for pauses
// in the log: only the one real pause is reported, as it is for a file.
func TestStore_RelativeTimestampsCreateNoPause(t *testing.T) {
	t.Parallel()

	var b strings.Builder
	at := time.Date(2026, 11, 22, 10, 46, 0, 0, time.UTC)
	for i := range 2000 {
		at = at.Add(70 * time.Millisecond)
		switch {
		case i == 1500:
			at = at.Add(8 * time.Second)
			fallthrough
		case i%70 == 9:
			fmt.Fprintf(&b, `{"index":%d,"level":"info","msg":"apply log with type *command.DeleteEntityCommand","time":%q}`+"\n", i, at.Format("2006-01-02T15:04:05.000Z"))
		case i%25 == 7:
			fmt.Fprintf(&b, "[1307.%03d]    INFO ziti/controller/network.(*Network).Run: {routerId=[abc]} started\n", i%1000)
		default:
			fmt.Fprintf(&b, `{"level":"debug","msg":"nothing","time":%q}`+"\n", at.Format("2006-01-02T15:04:05.000Z"))
		}
	}
	file := filepath.Join(t.TempDir(), "ctrl1.log")
	if err := os.WriteFile(file, []byte(b.String()), 0o600); err != nil {
		t.Fatal(err)
	}

	want := analyzeFiles(t, []string{file}).History.Matches
	a, got := loadStore(t, newMemoryStore(t, []string{file}))
	o, err := a.Analyze(t.Context(), got.Sources, nil)
	if err != nil {
		t.Fatal(err)
	}

	// An applied entry is kept as a match only after a pause.
	if got := o.History.Matches; len(want) != 1 || len(got) != 1 || got[0].Silence != want[0].Silence {
		t.Errorf("files: %+v\nstore: %+v", want, got)
	}
}

// Two shippers, or a resent batch, must not look like a restart or change the findings. The duplicates are reported as
// a limitation, unless the process itself logged a line twice.
func TestStore_DuplicateLinesKeepFindings(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustiveOrRace(t)
	skipIfShort(t)

	fixtures := []string{"healthy-join", "quorum-loss", "failover", "two-bootstrapped-join", "disk-full", "removed-member-runs"}
	for _, name := range testscope.Sample(t, fixtures, 2) {
		files := fixtureLogs(t, name)
		want, _ := analyzeStore(t, newMemoryStore(t, files))

		duplications := map[string]func(i, all int) bool{
			"every line": func(int, int) bool { return true },
			"a batch":    func(i, all int) bool { return i > all/4 && i < all/2 },
			"the start":  func(i, all int) bool { return i < 30 },
		}

		for what, twice := range duplications {
			h := newMemoryStore(t, files)
			of, seen := map[string]int{}, map[string]int{}
			for _, l := range h.lines {
				of[l.Node]++
			}
			var lines []logstore.Line
			for _, l := range h.lines {
				lines = append(lines, l)
				if twice(seen[l.Node], of[l.Node]) {
					lines = append(lines, l)
				}
				seen[l.Node]++
			}
			h.lines = lines

			got, f := analyzeStore(t, h)
			if x, y := fmt.Sprint(want.Verdict, problemIDs(want)), fmt.Sprint(got.Verdict, problemIDs(got)); x != y {
				t.Errorf("%s, %s twice: said %s, and of each line once %s", name, what, y, x)
			}

			copies := int64(0)
			for _, node := range f.Nodes {
				copies += node.Duplicates
			}
			limit := slices.ContainsFunc(got.Limitations, func(u diagnosis.Limitation) bool { return u.ID == diagnosis.LinesDuplicated })
			if limit != (copies > 0) || what == "every line" && !limit {
				t.Errorf("%s, %s twice: %d copies were seen, the limits are %+v", name, what, copies, got.Limitations)
			}
		}

		for _, u := range want.Limitations {
			if u.ID == diagnosis.LinesDuplicated {
				t.Errorf("%s: %+v", name, u)
			}
		}
	}
}

// analyzeStore diagnoses the logs in an in-memory store.
func analyzeStore(t *testing.T, h *memoryStore) (*diagnosis.Result, *logstore.Logs) {
	t.Helper()
	a, f := loadStore(t, h)
	o, err := a.Analyze(t.Context(), f.Sources, nil)
	if err != nil {
		t.Fatal(err)
	}
	return o.Result, f
}
