package tui

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/event"
)

func TestFoldRepeats(t *testing.T) {
	log := &memoryLog{}
	for _, e := range []struct {
		second      int
		source, msg string
	}{
		{0, "a", "dial failed"}, {1, "a", "retrying in 5s"}, {2, "b", "dial failed"}, {500, "a", "dial failed"},
		{501, "a", "retrying in 9s"}, {1100, "a", "dial failed"}, {1701, "a", "dial failed"},
	} {
		log.events = append(log.events, event.Event{Source: e.source, Msg: e.msg, Time: sampleTime(e.second).Time})
	}
	f := foldRepeats(log, log.Len(), log.At)
	if !slices.Equal(f.ids, []uint32{0, 1, 2, 6}) || !slices.Equal(f.runs, []repeatRun{{3, 5}, {2, 4}, {1, 2}, {1, 6}}) {
		t.Errorf("rows %v with runs %v", f.ids, f.runs)
	}
}

func TestFold_KeepsEveryLineWithinReach(t *testing.T) {
	s := newTestScreen(t, 100, 30)
	s.press("2", "G", "u")
	if id := s.m.log.currentID(s.m); id != 59 || s.m.log.rowCount(s.m) != 4 {
		t.Fatalf("folding moves the cursor to record %d:\n%s", id, s.text())
	}
	if s.press("/", `"line 42 "`, "enter"); s.m.log.currentID(s.m) != 42 || s.m.log.folded() == nil {
		t.Errorf("a search does not reach a folded line:\n%s", s.text())
	}
	if s.press("f", "error", "enter"); !strings.Contains(s.text(), "+5 no quorum") || s.m.log.rowCount(s.m) != 1 {
		t.Errorf("the filtered lines are not folded:\n%s", s.text())
	}
	if s.press("ctrl+s"); strings.Count(s.onlyFileContent(), "\n") != 6 {
		t.Errorf("the saved view lacks the repeats:\n%s", s.onlyFileContent())
	}
	if s.press("x", "u"); s.m.log.rowCount(s.m) != 60 || s.m.log.cur != 42 {
		t.Errorf("unfolding leads to row %d:\n%s", s.m.log.cur, s.text())
	}
}

func TestWrap_ScrollingShowsEveryWord(t *testing.T) {
	for _, w := range []int{30, 80} {
		for _, keys := range [][2]string{{"g", "down"}, {"g", "pgdown"}, {"G", "up"}, {"G", "pgup"}} {
			s := newTestScreen(t, w, 24)
			log := s.m.opt.Log.(*memoryLog)
			for i := range log.events {
				log.events[i].Msg = fmt.Sprintf("start%02d %send%02d", i, strings.Repeat("word ", i*i%41), i)
			}
			s.press("2", "b", keys[0])
			seen := s.text()
			for range 60 {
				s.press(keys[1])
				seen += s.text()
			}
			for i := range log.events {
				if !strings.Contains(seen, fmt.Sprintf("start%02d", i)) || !strings.Contains(seen, fmt.Sprintf("end%02d", i)) {
					t.Fatalf("at %d cells, %v never shows all of line %d", w, keys, i)
				}
			}
		}
	}
}

// lateLog is a log whose clock is five hours behind.
type lateLog struct{ *memoryLog }

func (l lateLog) CorrectedTime(id uint32) time.Time { return l.events[id].Time.Add(5 * time.Hour) }

func (l lateLog) Scan(ctx context.Context, q Scan, found func([]uint32, int64, int64)) error {
	corrected := &memoryLog{events: slices.Clone(l.events)}
	for i := range corrected.events {
		corrected.events[i].Time = l.CorrectedTime(uint32(i))
	}
	return corrected.Scan(ctx, q, found)
}

func TestTimes_AreCorrectedExceptInTheDetails(t *testing.T) {
	s := newTestScreen(t, 100, 30)
	log := s.m.opt.Log.(*memoryLog)
	for i := range log.events {
		log.events[i].Time = log.events[i].Time.Add(-5 * time.Hour)
	}
	r := *s.m.result
	r.Nodes[0].ClockOffsetMS = (-5 * time.Hour).Milliseconds()
	for _, d := range r.Diagnoses {
		for i := range d.Evidence {
			d.Evidence[i].Time.Time = d.Evidence[i].Time.Add(-5 * time.Hour)
		}
	}
	s.m.opt.Log = lateLog{log}
	s.m.setResult(&r)
	for _, keys := range [][]string{{"1"}, {"2"}, {"f", "19:36:05-19:36:15", "enter"}} {
		if s.press(keys...); !strings.Contains(s.text(), "19:36:09") || strings.Contains(s.text(), "14:36") {
			t.Errorf("%v does not show corrected times:\n%s", keys, s.text())
		}
	}
	if s.press("enter"); !strings.Contains(s.text(), "Logged as 2026-11-22 14:36:09.000, by a clock that is 5h") {
		t.Errorf("the details lack the original time:\n%s", s.text())
	}
}

func TestHeadline_NamesTheSelectedIncident(t *testing.T) {
	s := newTestScreen(t, 80, 24)
	for _, want := range []string{"The disk is slow", "Quorum is lost"} {
		s.press("J")
		if top, _, _ := strings.Cut(s.text(), "\n"); !strings.Contains(top, want) {
			t.Errorf("the top line is %q, want %q", top, want)
		}
	}
}

func TestAnswer_QuotesWholeMessages(t *testing.T) {
	const message = `failed to make requestVote RPC: error dialing peer tls:127.0.2.1:6262: tls: failed to verify ` +
		`certificate: x509: certificate signed by unknown authority (possibly because of "HA Lab Trust Root")`
	for _, size := range [][2]int{{40, 12}, {80, 24}, {140, 40}} {
		s := newTestScreen(t, size[0], size[1])
		for i := range s.m.result.Diagnoses[0].Evidence {
			s.m.result.Diagnoses[0].Evidence[i].Text = message
		}
		s.m.setResult(s.m.result)
		_ = s.text()
		if text := strings.ReplaceAll(strings.Join(s.m.answer.rowTexts(s.m), " "), "│", ""); !strings.Contains(
			strings.Join(strings.Fields(text), " "), message) {
			t.Errorf("%v: the message is not whole:\n%s", size, s.text())
		}
	}
}
