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
type memory struct {
	lines []Line
	fail  func(sel Selection) error
	mu    sync.Mutex
	asked int
}

var began = time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC)

func (m *memory) of(sel Selection) []Line {
	var out []Line
	for _, l := range m.lines {
		if at := time.Unix(0, l.Time); !at.Before(sel.Span.From) && at.Before(sel.Span.To) && (sel.Node == "" || sel.Node == l.Node) {
			out = append(out, l)
		}
	}
	return out
}

func (m *memory) Presence(_ context.Context, sel Selection, width time.Duration) ([]Bucket, error) {
	var out []Bucket
	open := map[string]int{}
	for _, l := range m.of(sel) {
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

func (m *memory) Lines(_ context.Context, sel Selection) ([]Line, error) {
	m.mu.Lock()
	m.asked++
	m.mu.Unlock()
	if m.fail != nil {
		if err := m.fail(sel); err != nil {
			return nil, err
		}
	}
	return m.of(sel), nil
}

func (m *memory) Values(context.Context, Selection, string) ([]string, error) { return nil, nil }
func (m *memory) Within(query, _, _ string) string                            { return query }
func (m *memory) Explain(Selection) string                                    { return "" }
func at(node string, after time.Duration, text string) Line {
	return Line{node, began.Add(after).UnixNano(), text}
}
func hour() Selection           { return Selection{Label: "node", Span: Span{began, began.Add(time.Hour)}} }
func record(text string) string { return `{"msg":"` + text + `"}` }

// runFetch runs f and formats each line as "node +seconds text".
func fetched(t *testing.T, f *Fetch) ([]string, []Node, []Missing) {
	t.Helper()
	var out []string
	f.Emit = func(l Line) error {
		out = append(out, fmt.Sprintf("%s +%g %s", l.Node, time.Unix(0, l.Time).Sub(began).Seconds(), l.Text))
		return nil
	}
	nodes, missing, err := f.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return out, nodes, missing
}

func TestChunksComeInOrderAndWhatFailsIsNamed(t *testing.T) {
	m := &memory{}
	for i := range 100 {
		m.lines = append(m.lines, at("a", time.Duration(i)*time.Second, record(fmt.Sprint(i))), at("b", time.Duration(i)*time.Second, record(fmt.Sprint(i))))
	}
	got, _, missing := fetched(t, &Fetch{Store: m, Sel: hour(), Chunk: 20})
	if len(got) != 200 || len(missing) > 0 || m.asked < 10 {
		t.Fatalf("%d lines, %v, asked %d times", len(got), missing, m.asked)
	}
	for i, l := range got {
		if !strings.Contains(l, fmt.Sprintf(" +%d ", i/2)) {
			t.Fatalf("line %d is %s", i, l)
		}
	}
	m.fail = func(sel Selection) error {
		if sel.Span.From.Before(began.Add(55*time.Second)) && sel.Span.To.After(began.Add(55*time.Second)) {
			return errors.New("no")
		}
		return nil
	}
	got, _, missing = fetched(t, &Fetch{Store: m, Sel: hour(), Chunk: 20})
	if len(missing) != 1 || len(got) >= 200 || len(got) < 170 || missing[0].Span.From.After(began.Add(55*time.Second)) || missing[0].Span.To.Before(began.Add(55*time.Second)) {
		t.Errorf("%d lines, missing %v", len(got), missing)
	}
}

func TestAQuestionThatIsTooMuchIsHalved(t *testing.T) {
	m := &memory{}
	for i := range 64 {
		m.lines = append(m.lines, at("a", time.Duration(i)*time.Second, record(fmt.Sprint(i))))
	}
	m.fail = func(sel Selection) error {
		if sel.Span.To.Sub(sel.Span.From) > 10*time.Second {
			return errTooMuch
		}
		return nil
	}
	got, _, missing := fetched(t, &Fetch{Store: m, Sel: hour()})
	if len(got) != 64 || len(missing) > 0 || !strings.HasPrefix(got[63], "a +63 ") {
		t.Errorf("%d lines, missing %v", len(got), missing)
	}
}

// timeoutStore times out on every request for lines and, unless counts is set, on histograms too.
type slow struct {
	*memory
	counts bool
	asked  atomic.Int32
}

func (s *slow) Presence(ctx context.Context, sel Selection, width time.Duration) ([]Bucket, error) {
	if s.asked.Add(1); s.counts {
		return s.memory.Presence(ctx, sel, width)
	}
	return nil, late(time.Minute)
}

func (s *slow) Lines(context.Context, Selection) ([]Line, error) {
	s.asked.Add(1)
	return nil, late(time.Minute)
}

// Each timeout can take minutes, so Fetch must stop after a few.
func TestAStoreThatIsTooSlowIsNotAskedForHours(t *testing.T) {
	m := &memory{}
	for i := range 3000 {
		m.lines = append(m.lines, at("a", time.Duration(i)*time.Second, record("leader")))
	}
	f := &Fetch{Store: &slow{memory: m}, Sel: hour()}
	if _, _, err := f.Run(t.Context()); !errors.Is(err, context.DeadlineExceeded) || f.Store.(*slow).asked.Load() > 2 {
		t.Errorf("%v after %d questions", err, f.Store.(*slow).asked.Load())
	}
	s := &slow{memory: m, counts: true}
	lines, _, missing := fetched(t, &Fetch{Store: s, Sel: hour(), Chunk: 10})
	if len(lines) > 0 || len(missing) == 0 || len(missing) > 12 || s.asked.Load() > 20 {
		t.Errorf("%d lines, %d gaps after %d questions", len(lines), len(missing), s.asked.Load())
	}
}
