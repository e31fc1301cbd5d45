package cmd

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/base/progress"
)

func TestProgressMeter_NeverStandsStill(t *testing.T) {
	t.Parallel()
	var b bytes.Buffer
	start := time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC)
	m := &progressMeter{w: &b, size: 3_000_000, width: 80, start: start, timer: time.NewTimer(time.Hour)}
	check := func(second int, want string) {
		t.Helper()
		b.Reset()
		if m.tick(start.Add(time.Duration(second) * time.Second)); strings.Trim(b.String(), "\r\x1b[K") != want {
			t.Errorf("got %q, want %q", b.String(), want)
		}
	}
	m.updateAt(start, "ctrl1.log", 3_000_000)
	check(0, "")
	check(2, "analyzing 3.0 MB  2s")
	m.phases.Start("compressing", 200).Add(80)
	check(3, "compressing 40%  3s")
	check(4, "compressing 40%  4s")
	m.stop()
	check(5, "")
}

// interruptingContext is canceled as soon as the command checks it in a given phase.
type interruptingContext struct {
	context.Context
	cancel  func()
	tracker *progress.Tracker
	phase   string
}

func (c interruptingContext) Err() error {
	if strings.HasPrefix(c.tracker.String(), c.phase) {
		c.cancel()
	}
	return c.Context.Err()
}

func TestSharing_InterruptInAnyPhaseLeavesNothing(t *testing.T) {
	t.Parallel()
	common := []string{"finding private values", "redacting the report"}
	for command, phases := range map[string][]string{
		"redact": {"analyzing logs", "finding private values", "redacting logs"},
		"report": common,
		"bundle": slices.Concat(common, []string{"selecting excerpts", "redacting logs", "checking", "compressing"}),
	} {
		for _, phase := range phases {
			dir, tracker := t.TempDir(), &progress.Tracker{}
			ctx, cancel := context.WithCancel(progress.With(t.Context(), tracker))
			var errOut strings.Builder
			newEnv(nil, &errOut, &errOut, builtinPack).run(interruptingContext{ctx, cancel, tracker, phase}, []string{
				command, "../testdata/logs/quorum-loss/ctrl2.log", "-o", filepath.Join(dir, "out.html"),
				"--map", filepath.Join(dir, "map.json"),
			})
			cancel()
			if left, _ := os.ReadDir(dir); len(left) > 0 || errOut.String() != "zlog: interrupted\n" {
				t.Errorf("%s, %s: left %v, and printed %q", command, phase, left, &errOut)
			}
		}
	}
}
