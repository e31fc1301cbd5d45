package logstore

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

// memoryStore is an in-memory Store with optional failure injection.
type memoryStore struct {
	lines    []Line
	fail     func(sel Selection) error
	mu       sync.Mutex
	requests int
}

var testStart = time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC)

func (m *memoryStore) selectLines(sel Selection) []Line {
	var out []Line
	for _, l := range m.lines {
		if at := time.Unix(0, l.Time); !at.Before(sel.Span.From) && at.Before(sel.Span.To) && (sel.Node == "" || sel.Node == l.Node) {
			out = append(out, l)
		}
	}
	return out
}

func (m *memoryStore) Histogram(_ context.Context, sel Selection, width time.Duration) ([]Bucket, error) {
	var out []Bucket
	open := map[string]int{}
	for _, l := range m.selectLines(sel) {
		at := time.Unix(0, l.Time)
		if i := open[l.Node]; i > 0 && at.Truncate(width).Equal(out[i-1].First.Truncate(width)) {
			out[i-1].Count++
			out[i-1].Last = at
			continue
		}
		out = append(out, Bucket{Node: l.Node, Count: 1, Bytes: int64(len(l.Text)), First: at, Last: at})
		open[l.Node] = len(out)
	}
	return out, nil
}

func (m *memoryStore) Lines(_ context.Context, sel Selection) ([]Line, error) {
	m.mu.Lock()
	m.requests++
	m.mu.Unlock()
	if m.fail != nil {
		if err := m.fail(sel); err != nil {
			return nil, err
		}
	}
	return m.selectLines(sel), nil
}

func (m *memoryStore) Values(context.Context, Selection, string) ([]string, error) { return nil, nil }
func (m *memoryStore) AddFilter(query, _, _ string) string                         { return query }
func (m *memoryStore) Explain(Selection) string                                    { return "" }
func lineAt(node string, after time.Duration, text string) Line {
	return Line{node, testStart.Add(after).UnixNano(), text}
}
func firstHour() Selection {
	return Selection{Label: "node", Span: Span{testStart, testStart.Add(time.Hour)}}
}
func jsonRecord(text string) string { return `{"msg":"` + text + `"}` }

// runFetch runs f and formats each line as "node +seconds text".
func runFetch(t *testing.T, f *Fetch) ([]string, []NodeStats, []MissingRange) {
	t.Helper()
	var out []string
	f.Emit = func(l Line) error {
		out = append(out, fmt.Sprintf("%s +%g %s", l.Node, time.Unix(0, l.Time).Sub(testStart).Seconds(), l.Text))
		return nil
	}
	nodes, missing, err := f.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return out, nodes, missing
}

func TestFetch_EmitsInOrderAndReportsMissingRanges(t *testing.T) {
	m := &memoryStore{}
	for i := range 100 {
		m.lines = append(m.lines, lineAt("a", time.Duration(i)*time.Second, jsonRecord(fmt.Sprint(i))), lineAt("b", time.Duration(i)*time.Second, jsonRecord(fmt.Sprint(i))))
	}
	got, _, missing := runFetch(t, &Fetch{Store: m, Sel: firstHour(), ChunkLines: 20})
	if len(got) != 200 || len(missing) > 0 || m.requests < 10 {
		t.Fatalf("%d lines, %v, %d requests", len(got), missing, m.requests)
	}
	for i, l := range got {
		if !strings.Contains(l, fmt.Sprintf(" +%d ", i/2)) {
			t.Fatalf("line %d is %s", i, l)
		}
	}
	m.fail = func(sel Selection) error {
		if sel.Span.From.Before(testStart.Add(55*time.Second)) && sel.Span.To.After(testStart.Add(55*time.Second)) {
			return errors.New("no")
		}
		return nil
	}
	got, _, missing = runFetch(t, &Fetch{Store: m, Sel: firstHour(), ChunkLines: 20})
	if len(missing) != 1 || len(got) >= 200 || len(got) < 170 || missing[0].Span.From.After(testStart.Add(55*time.Second)) || missing[0].Span.To.Before(testStart.Add(55*time.Second)) {
		t.Errorf("%d lines, missing %v", len(got), missing)
	}
}

func TestFetch_SplitsOversizedChunk(t *testing.T) {
	m := &memoryStore{}
	for i := range 64 {
		m.lines = append(m.lines, lineAt("a", time.Duration(i)*time.Second, jsonRecord(fmt.Sprint(i))))
	}
	m.fail = func(sel Selection) error {
		if sel.Span.To.Sub(sel.Span.From) > 10*time.Second {
			return errResponseTooLarge
		}
		return nil
	}
	got, _, missing := runFetch(t, &Fetch{Store: m, Sel: firstHour()})
	if len(got) != 64 || len(missing) > 0 || !strings.HasPrefix(got[63], "a +63 ") {
		t.Errorf("%d lines, missing %v", len(got), missing)
	}
}

// timeoutStore times out on every request for lines and, unless counts is set, on histograms too.
type timeoutStore struct {
	*memoryStore
	counts   bool
	requests atomic.Int32
}

func (s *timeoutStore) Histogram(ctx context.Context, sel Selection, width time.Duration) ([]Bucket, error) {
	if s.requests.Add(1); s.counts {
		return s.memoryStore.Histogram(ctx, sel, width)
	}
	return nil, timeoutError(time.Minute)
}

func (s *timeoutStore) Lines(context.Context, Selection) ([]Line, error) {
	s.requests.Add(1)
	return nil, timeoutError(time.Minute)
}

// Each timeout can take minutes, so Fetch must stop after a few.
func TestFetch_GivesUpAfterConsecutiveTimeouts(t *testing.T) {
	m := &memoryStore{}
	for i := range 3000 {
		m.lines = append(m.lines, lineAt("a", time.Duration(i)*time.Second, jsonRecord("leader")))
	}
	f := &Fetch{Store: &timeoutStore{memoryStore: m}, Sel: firstHour()}
	if _, _, err := f.Run(t.Context()); !errors.Is(err, context.DeadlineExceeded) || f.Store.(*timeoutStore).requests.Load() > 2 {
		t.Errorf("%v after %d requests", err, f.Store.(*timeoutStore).requests.Load())
	}
	s := &timeoutStore{memoryStore: m, counts: true}
	lines, _, missing := runFetch(t, &Fetch{Store: s, Sel: firstHour(), ChunkLines: 10})
	if len(lines) > 0 || len(missing) == 0 || len(missing) > 12 || s.requests.Load() > 20 {
		t.Errorf("%d lines, %d gaps after %d requests", len(lines), len(missing), s.requests.Load())
	}
}
