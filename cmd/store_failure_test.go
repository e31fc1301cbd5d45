package cmd

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/watch/logstore"
)

// timeoutStore is a log store that times out on queries for lines after from.
type timeoutStore struct {
	*memoryStore
	from time.Time
}

// Lines implements logstore.Store.
func (s *timeoutStore) Lines(ctx context.Context, sel logstore.Selection) ([]logstore.Line, error) {
	if sel.Span.To.After(s.from) {
		return nil, fmt.Errorf("logs.example: %w", context.DeadlineExceeded)
	}
	return s.memoryStore.Lines(ctx, sel)
}

// The available lines are still read, the missing ones become a gap with a reason, and the verdict is not-assessable.
func TestStore_TimeoutIsNeverHealthy(t *testing.T) {
	t.Parallel()
	h := newMemoryStore(t, fixtureLogs(t, "healthy-join"))
	first, last := time.Unix(0, h.lines[0].Time), time.Unix(0, h.lines[len(h.lines)-1].Time)
	for from, some := range map[time.Time]bool{first: false, first.Add(last.Sub(first) * 3 / 4): true} {
		a, f := loadStore(t, &timeoutStore{h, from})
		o, err := a.Analyze(t.Context(), f.Sources, nil)
		if err != nil {
			t.Fatal(err)
		}
		if o.Result.Verdict != diagnosis.NotAssessable {
			t.Errorf("from %s on: %s", from, o.Result.Verdict)
		}
		lines := 0
		for _, s := range o.Result.Sources {
			lines += s.Lines
			if !strings.Contains(s.Error, "deadline exceeded") && !strings.Contains(s.Error, "timed out") || len(s.Gaps) == 0 {
				t.Errorf("%s: error %q, gaps %v", s.Name, s.Error, s.Gaps)
			}
		}
		if (lines > 0) != some {
			t.Errorf("from %s on: %d lines", from, lines)
		}
	}
}

// lossyStore is a log store that never returns the lines after from, and reports no error.
type lossyStore timeoutStore

// Lines implements logstore.Store.
func (s *lossyStore) Lines(ctx context.Context, sel logstore.Selection) ([]logstore.Line, error) {
	lines, err := s.memoryStore.Lines(ctx, sel)
	return slices.DeleteFunc(lines, func(l logstore.Line) bool { return l.Time > s.from.UnixNano() }), err
}

func TestStore_ShortResponseIsNeverHealthy(t *testing.T) {
	t.Parallel()
	h := newMemoryStore(t, fixtureLogs(t, "healthy-join"))
	a, f := loadStore(t, &lossyStore{h, time.Unix(0, h.lines[len(h.lines)*3/4].Time)})
	o, err := a.Analyze(t.Context(), f.Sources, nil)
	must(t, err)
	if s := o.Result.Sources[0]; o.Result.Verdict != diagnosis.NotAssessable || !o.ReadFailed || len(s.Gaps) == 0 ||
		!strings.Contains(s.Error, "that it had counted") {
		t.Errorf("%s, error %q, gaps %v", o.Result.Verdict, s.Error, s.Gaps)
	}
}

// Possibly rejected lines add a gap to each source and a limitation to the result, but do not change the findings.
func TestStore_ReportsPossiblyRejectedLines(t *testing.T) {
	t.Parallel()
	a, f := loadStore(t, newMemoryStore(t, fixtureLogs(t, "quorum-loss")))
	want, err := a.Analyze(t.Context(), f.Sources, nil)
	if err != nil {
		t.Fatal(err)
	}
	f.MayHaveRejected = true
	got, err := a.Analyze(t.Context(), f.Sources, nil)
	if err != nil {
		t.Fatal(err)
	}
	if x, y := fmt.Sprint(problemIDs(want.Result)), fmt.Sprint(problemIDs(got.Result)); x != y || x == "[]" {
		t.Errorf("findings = %s, want %s", y, x)
	}
	for _, s := range got.Result.Sources {
		if len(s.Gaps) == 0 || !strings.Contains(s.Gaps[0].Reason, "index mapping") {
			t.Errorf("%s: gaps %v", s.Name, s.Gaps)
		}
	}
	if !slices.ContainsFunc(got.Result.Limitations, func(u diagnosis.Limitation) bool { return u.ID == diagnosis.LinesRejected }) {
		t.Errorf("limits %v", got.Result.Limitations)
	}
}
