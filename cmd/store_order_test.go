package cmd

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/base/testscope"
	"zlog/internal/watch/logstore"
)

// Some collectors take the build date in a startup line for its timestamp. The line must still be read in its real
// position.
func TestStore_MisdatedLineKeepsItsPosition(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustiveOrRace(t)
	built, moved := time.Date(2020, 1, 1, 1, 1, 1, 0, time.UTC).UnixNano(), 0
	for _, name := range []string{"healthy-join", "disk-full", "removed-member-runs", "upgrade-1.6-to-2.0"} {
		files := fixtureLogs(t, name)
		want, _ := analyzeStore(t, newMemoryStore(t, files))
		h := newMemoryStore(t, files)
		for i := range h.lines {
			if strings.Contains(h.lines[i].Text, `"build-date"`) {
				h.lines[i].Time = built + int64(moved)
				moved++
			}
		}
		slices.SortStableFunc(h.lines, func(a, b logstore.Line) int { return cmp.Compare(a.Time, b.Time) })
		got, _ := analyzeStore(t, h)
		if x, y := fmt.Sprint(want.Verdict, problemIDs(want)), fmt.Sprint(got.Verdict, problemIDs(got)); x != y {
			t.Errorf("%s: got %s, want %s", name, y, x)
		}
	}
	if moved < 4 {
		t.Errorf("only %d lines had a wrong time", moved)
	}
}
