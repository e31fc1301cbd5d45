package logstore

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"
)

// A range in which every line is repeated was shipped twice. Isolated pairs were logged twice and must be kept.
func TestFetch_RemovesDuplicates(t *testing.T) {
	second := func(i int) time.Duration { return time.Duration(i) * time.Second }
	text := func(i int) string { return jsonRecord(fmt.Sprint("leader ", i)) }
	between := func(i, from, to int) int { // 2 inside the range, 1 outside
		if from <= i && i < to {
			return 2
		}
		return 1
	}
	for name, c := range map[string]struct {
		times        func(i int) int // copies of line i, out of 100 lines
		want, copies int
	}{
		"each twice":                    {func(int) int { return 2 }, 100, 100},
		"each three times":              {func(int) int { return 3 }, 100, 200},
		"each twice, some logged twice": {func(i int) int { return 2 + 2*(i%10/9) }, 110, 110},
		"a batch":                       {func(i int) int { return between(i, 60, 90) }, 100, 30},
		"pairs":                         {func(i int) int { return 1 + i%2 }, 150, 0},
		"a short run":                   {func(i int) int { return between(i, 60, 60+minDuplicateRun-1) }, 100 + minDuplicateRun - 1, 0},
		"once":                          {func(int) int { return 1 }, 100, 0},
	} {
		t.Run(name, func(t *testing.T) {
			m := &memoryStore{}
			for i := range 100 {
				for range c.times(i) {
					m.lines = append(m.lines, lineAt("a", second(i), text(i)))
				}
				m.lines = append(m.lines, lineAt("b", second(i), text(i))) // same text from another node
			}
			f := &Fetch{Store: m, Sel: firstHour()}
			got, nodes, _ := runFetch(t, f)
			own := slices.DeleteFunc(slices.Clone(got), func(s string) bool { return s[0] != 'a' })
			if len(own) != c.want || nodes[0].Duplicates != int64(c.copies) || len(got)-len(own) != 100 || nodes[1].Duplicates != 0 {
				t.Errorf("%d lines and %d copies, want %d and %d; the other node has %d", len(own), nodes[0].Duplicates, c.want, c.copies, len(got)-len(own))
			}
		})
	}
}

// Once duplicates have been detected, a pair counts as one line even if its second copy arrives in a later poll.
func TestTail_RemovesDuplicates(t *testing.T) {
	m := &memoryStore{}
	now := testStart.Add(10 * time.Second)
	var got, reported []string
	ctx, cancel := context.WithCancel(t.Context())
	put := func(after time.Duration, text string, times int) {
		for range times {
			m.lines = append(m.lines, lineAt("a", after, text))
		}
	}
	for i := range 40 {
		put(time.Duration(i)*100*time.Millisecond, fmt.Sprint("line ", i), 2)
	}
	step := 0
	tail := &Tail{Store: m, Sel: firstHour(), Interval: time.Second, MaxDelay: 5 * time.Second, MaxClockLead: time.Second, Now: func() time.Time { return now }, OnCaughtUp: func() {},
		Emit:         func(l Line) error { got = append(got, l.Text); return nil },
		OnDuplicates: func(node string) { reported = append(reported, node) },
		Sleep: func(context.Context, time.Duration) error {
			now = now.Add(time.Second)
			switch step++; step {
			case 1:
				put(10500*time.Millisecond, "new", 1)
			case 2:
				put(10500*time.Millisecond, "new", 1)
				put(11500*time.Millisecond, "newer", 2)
			case 3:
				cancel()
			}
			return ctx.Err()
		}}
	_ = tail.Run(ctx)
	if len(got) != 42 || got[40] != "new" || got[41] != "newer" || !slices.Equal(reported, []string{"a"}) {
		t.Errorf("got %d lines, at the end %v, and duplicates reported for %v", len(got), got[max(0, len(got)-4):], reported)
	}
}
