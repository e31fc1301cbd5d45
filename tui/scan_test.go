package tui

import (
	"context"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"zlog/internal/search/query"
)

// blockingLog is a Log whose scans block until gate is closed.
type blockingLog struct {
	*memoryLog
	gate  chan struct{}
	scans atomic.Int32
	ended chan struct{}
}

func (l *blockingLog) Scan(ctx context.Context, q Scan, found func([]uint32, int64, int64)) error {
	l.scans.Add(1)
	select {
	case <-l.gate:
		return l.memoryLog.Scan(ctx, q, found)
	case <-ctx.Done():
		close(l.ended)
		return ctx.Err()
	}
}

func newBlockingLog(s *testScreen) *blockingLog {
	l := &blockingLog{memoryLog: s.m.opt.Log.(*memoryLog), gate: make(chan struct{}), ended: make(chan struct{})}
	s.m.opt.Log = l
	return l
}

// New lines must not restart a running scan, but must still be found eventually.
func TestFilter_FinishesOnGrowingLog(t *testing.T) {
	s := newTestScreen(t, 80, 24)
	log := newBlockingLog(s)
	s.press("2")
	u := s.m.latest
	u.Live = true
	s.m.applyUpdate(u)
	q, err := query.Parse("level>=error", query.Names{})
	if err != nil {
		t.Fatal(err)
	}
	cmd := s.m.filterBy(q)
	for range 5 {
		e := log.events[9]
		e.Line = len(log.events) + 1
		log.events = append(log.events, e)
		s.runCmd(s.m.log.refresh(s.m))
	}
	close(log.gate)
	s.runCmd(cmd)
	if n := len(s.m.log.filterJob.ids); n != 11 || s.m.log.filterJob.running {
		t.Errorf("got %d matches, want 11", n)
	}
	if n := log.scans.Load(); n != 2 {
		t.Errorf("got %d scans, want 2", n)
	}
}

func TestFilter_KeepsResultsDuringRescan(t *testing.T) {
	s := newTestScreen(t, 80, 24)
	s.press("2", "f")
	s.typeText("level>=error")
	s.press("enter", "G")
	log := newBlockingLog(s)
	e := log.events[9]
	e.Line = len(log.events) + 1
	log.events = append(log.events, e)
	cmd := s.m.log.refresh(s.m)
	if n := len(s.m.log.filterJob.ids); n != 6 || s.m.log.cur != 5 {
		t.Errorf("during the rescan: %d matches, cursor at %d; want 6 and 5", n, s.m.log.cur)
	}
	close(log.gate)
	s.runCmd(cmd)
	if n := len(s.m.log.filterJob.ids); n != 7 {
		t.Errorf("got %d matches, want 7", n)
	}
}

func TestSave_WaitsForRunningFilter(t *testing.T) {
	for _, removed := range []bool{false, true} {
		s := newTestScreen(t, 80, 24)
		log := newBlockingLog(s)
		s.press("2")
		q, err := query.Parse("level>=error", query.Names{})
		if err != nil {
			t.Fatal(err)
		}
		cmd := s.m.filterBy(q)
		if s.press("ctrl+s"); len(s.files()) > 0 || !strings.Contains(s.text(), "when the filter finishes") {
			t.Fatalf("during the scan: files %v, screen\n%s", s.files(), s.text())
		}
		close(log.gate)

		if removed {
			s.runCmd(s.m.filterBy(nil))
			if s.runCmd(s.m.filterBy(q)); len(s.files()) > 0 {
				t.Errorf("a later filter was saved to %v", s.files())
			}
			continue
		}
		s.runCmd(cmd)
		if n := strings.Count(s.onlyFileContent(), "\n"); n != 6 {
			t.Errorf("saved %d lines, want 6", n)
		}
	}
}

func TestStop_CancelsScans(t *testing.T) {
	before := runtime.NumGoroutine()
	s := newTestScreen(t, 80, 24)
	log := newBlockingLog(s)
	q, err := query.Parse("level>=error", query.Names{})
	if err != nil {
		t.Fatal(err)
	}
	cmd := s.m.filterBy(q)
	done := make(chan struct{})
	go func() { // Bubble Tea also runs commands in goroutines
		defer close(done)
		_ = cmd()
	}()
	s.m.cancelScans()
	<-log.ended
	<-done
	for late := time.Now().Add(10 * time.Second); runtime.NumGoroutine() > before; runtime.Gosched() {
		if time.Now().After(late) {
			t.Fatalf("%d goroutines before, %d after", before, runtime.NumGoroutine())
		}
	}
}
