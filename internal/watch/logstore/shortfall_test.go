package logstore

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
)

// alteringStore changes the responses of a memoryStore without reporting an error.
type alteringStore struct {
	*memoryStore
	alterLines   func(request int, lines []Line) []Line
	alterBuckets func([]Bucket)
}

func (s alteringStore) Lines(ctx context.Context, sel Selection) ([]Line, error) {
	lines, err := s.memoryStore.Lines(ctx, sel)
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.alterLines(s.requests, lines), err
}

func (s alteringStore) Histogram(ctx context.Context, sel Selection, width time.Duration) ([]Bucket, error) {
	buckets, err := s.memoryStore.Histogram(ctx, sel, width)
	if s.alterBuckets != nil {
		s.alterBuckets(buckets)
	}
	return buckets, err
}

// twoNodes returns a store in which two nodes each log a line per second, for 100 seconds.
func twoNodes() *memoryStore {
	m := &memoryStore{}
	for i := range 200 {
		m.lines = append(m.lines, lineAt([]string{"a", "b"}[i%2], time.Duration(i)*time.Second/2, fmt.Sprint(i)))
	}
	return m
}

func TestFetch_ShortResponses(t *testing.T) {
	without := func(text string, lines []Line) []Line {
		return slices.DeleteFunc(lines, func(l Line) bool { return l.Text == text })
	}
	for name, c := range map[string]struct {
		alter       func(request int, lines []Line) []Line
		lines       int
		gap         string // from and to, in seconds, and the number of lines
		maxRequests int
	}{
		"complete": {func(_ int, ls []Line) []Line { return ls }, 200, "", 1},
		"cut once": {func(request int, ls []Line) []Line {
			if request == 1 {
				return ls[:170]
			}
			return ls
		}, 200, "", 3},
		"limited to 30 rows": {func(_ int, ls []Line) []Line { return ls[:min(len(ls), 30)] }, 200, "", 30},
		"always empty":       {func(int, []Line) []Line { return nil }, 0, "0 99.5: 200 lines", 30},
		"one line is lost":   {func(_ int, ls []Line) []Line { return without("80", ls) }, 199, "40 41: 1 line", 30},
		"a late line does not replace it": {func(_ int, ls []Line) []Line {
			if at := slices.IndexFunc(ls, func(l Line) bool { return l.Text == "10" }); at >= 0 {
				ls = slices.Insert(ls, at, Line{"a", ls[at].Time, "late"})
			}
			return without("80", ls)
		}, 200, "40 41: 1 line", 30},
	} {
		t.Run(name, func(t *testing.T) {
			store := alteringStore{memoryStore: twoNodes(), alterLines: c.alter}
			got, _, missing := runFetch(t, &Fetch{Store: store, Sel: firstHour()})
			gap := ""
			for _, m := range missing {
				_, count, _ := strings.Cut(m.Why.Error(), "did not return ")
				count, _, _ = strings.Cut(count, " that")
				gap += fmt.Sprintf("%.3g %.3g: %s", m.Span.From.Sub(testStart).Seconds(), m.Span.To.Sub(testStart).Seconds(), count)
				if !errors.Is(m.Why, errIncomplete) {
					t.Error(m.Why)
				}
			}
			if len(got) != c.lines || gap != c.gap || store.requests > c.maxRequests {
				t.Errorf("%d lines and gap %q after %d requests", len(got), gap, store.requests)
			}
		})
	}
}

// Loki rounds the times of a bucket, and its outermost buckets count lines beyond the span.
func TestFetch_InexactBucketsAreNoGap(t *testing.T) {
	for _, lost := range []string{"", "199"} {
		store := alteringStore{
			memoryStore: twoNodes(),
			alterLines: func(_ int, ls []Line) []Line {
				return slices.DeleteFunc(ls, func(l Line) bool { return l.Text == lost })
			},
			alterBuckets: func(buckets []Bucket) {
				for i := range buckets {
					b := &buckets[i]
					b.First, b.Last, b.Margin = b.First.Add(400), b.Last.Add(-400), time.Microsecond
					if i == 0 || i == len(buckets)-1 {
						b.Count, b.BeyondSpan = b.Count+7, true
					}
				}
			},
		}
		if _, _, missing := runFetch(t, &Fetch{Store: store, Sel: firstHour(), ChunkLines: 10}); (len(missing) > 0) != (lost != "") {
			t.Errorf("lost %q: missing %v", lost, missing)
		}
	}
}

// The store returns a minute and a half of new lines, but at first only the last of them, and later none.
func TestTail_ShortResponseNeitherLosesNorRepeatsLines(t *testing.T) {
	m, now, polls := &memoryStore{}, testStart, 0
	store := alteringStore{memoryStore: m, alterLines: func(_ int, ls []Line) []Line {
		return map[int][]Line{1: ls[len(ls)-1:], 2: ls, 3: nil, 4: ls}[polls]
	}}
	emitted := 0
	tail := &Tail{
		Store: store, Sel: firstHour(), MaxDelay: 30 * time.Second, OnCaughtUp: func() {},
		Now: func() time.Time { return now },
		Sleep: func(context.Context, time.Duration) error {
			m.lines, now = twoNodes().lines, testStart.Add(100*time.Second)
			if polls++; polls > 4 {
				return context.Canceled
			}
			return nil
		},
		Emit: func(Line) error { emitted++; return nil },
	}
	if err := tail.Run(t.Context()); err != nil || emitted != 200 {
		t.Errorf("%d lines, %v", emitted, err)
	}
}

func TestChunk_NodeIsCountedInLowerCase(t *testing.T) {
	for counted, want := range map[string]string{"CTRL1": "CTRL1", "ctrl1": "ctrl1", "ctrl2": "CTRL1"} {
		lines := []Line{lineAt("CTRL1", 0, "started")}
		chunk{buckets: []Bucket{{Node: counted}}}.useCountedNames(lines)
		if lines[0].Node != want {
			t.Errorf("counted as %s: got %s, want %s", counted, lines[0].Node, want)
		}
	}
}
