package follow

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"zlog/internal/base/testscope"
	"zlog/internal/pipeline/analysis"
	"zlog/internal/pipeline/builtin"
)

func TestResume_KnowsRotatedAndEmptyFiles(t *testing.T) {
	testscope.SkipUnlessExhaustiveOrRace(t)
	pack, err := builtin.Load(os.DirFS("../../.."), nil)
	if err != nil {
		t.Fatal(err)
	}
	dir, state := t.TempDir(), filepath.Join(t.TempDir(), "state")
	// run reads dir to its end, calls during, and returns the number of lines in each source.
	run := func(during func(*Follower)) string {
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		s, err := NewSession(ctx, Config{Analysis: &analysis.Analyzer{Rules: pack}, Paths: []string{dir}, StateFile: state,
			Print: func(Event) error { return nil }, Warn: func(warning string) { t.Error(warning) }})
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close(ctx)
		for s.follower.Rescan(); s.follower.Read(); {
		}
		during(s.follower)
		cancel()
		outcome, _ := s.Run(ctx)
		var counts []string
		for _, src := range outcome.Result.Sources {
			counts = append(counts, fmt.Sprint(filepath.Base(src.Name), "=", src.Lines))
		}
		return strings.Join(counts, " ")
	}
	line := func(n int) string {
		return fmt.Sprintf(`{"level":"info","msg":"tick","time":"2026-11-22T19:30:%02d.000Z"}`+"\n", n)
	}
	log := filepath.Join(dir, "a.log")
	appendToFile(t, log, line(1)+line(2))
	appendToFile(t, filepath.Join(dir, "b.log"), "")
	rotate := func(f *Follower) {
		if err := os.Rename(log, log+".1"); err != nil {
			t.Fatal(err)
		}
		appendToFile(t, log, line(3))
		for f.Rescan(); f.Read(); {
		}
		f.now = func() time.Time { return time.Now().Add(drainPeriod) }
	}
	for i, during := range []func(*Follower){rotate, func(*Follower) {}, func(*Follower) {}} {
		if got, want := run(during), "a.log=1 a.log.1=2 b.log=0"; got != want {
			t.Errorf("run %d read %s, want %s", i+1, got, want)
		}
	}
}
