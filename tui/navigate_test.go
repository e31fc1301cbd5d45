package tui

import (
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

func TestCursor_HighlightsWholeRow(t *testing.T) {
	for _, page := range []string{"1", "2", "3", "4"} {
		s := newTestScreen(t, 80, 24)
		s.press(page)
		_, row, found := strings.Cut(s.text(), "\n"+s.m.symbols.cursor)
		row, _, _ = strings.Cut(s.m.symbols.cursor+row, "\n")
		if !found || width(row) != 80 || !strings.Contains(s.m.View(), s.m.styles.cursor.Render(row)) {
			t.Errorf("page %s: the row is not highlighted across 80 cells: %q", page, row)
		}
	}
}

func TestSearch_PrefersExactPhrase(t *testing.T) {
	for search, want := range map[string]int{
		"log not found":      30, // not row 20, which has the same words in another order
		"error dialing link": 35, // "error" alone would mean the level
		"found ctrl1":        20, // no such phrase, so the terms are matched separately
		"log not|xyz found":  20, // operators keep their meaning
	} {
		s := newTestScreen(t, 80, 24)
		log := s.m.opt.Log.(*memoryLog)
		for row, text := range map[int]string{20: "log: id ctrl1 not found", 30: "log not found", 35: "error dialing link"} {
			log.events[row].Msg, log.events[row].Text = text, text
		}
		s.press("2", "g", "/")
		s.typeText(search)
		if s.press("enter"); s.m.log.cur != want {
			t.Errorf("%q stops at row %d, want %d", search, s.m.log.cur, want)
		}
	}
}

func TestSwitchingPages_KeepsSelectedLine(t *testing.T) {
	for _, keys := range [][]string{{"2"}, {"tab"}, {"3", "2"}, {"4", "2"}, {"2", "g", "3", "G", "2"}} {
		s := newTestScreen(t, 80, 24)
		log := s.m.opt.Log.(*memoryLog)
		log.events[7].Time, log.events[8].Time = log.events[9].Time, log.events[9].Time // same time as the evidence
		if s.press(keys...); s.m.log.cur != 9 {
			t.Errorf("%v selects row %d, want 9", keys, s.m.log.cur)
		}
	}
}

func TestLogRow_KeepsEndOfError(t *testing.T) {
	long := strings.Repeat("failed to do something: ", 8)
	for _, e := range []event.Event{
		{Msg: long, Fields: []event.Field{{Key: "peer", Value: "b"}, {Key: "error", Value: "i/o timeout"}}},
		{Msg: "dial failed", Fields: []event.Field{{Key: "error", Value: long + "i/o timeout"}}},
		{Msg: long + "i/o timeout"},
	} {
		s := newTestScreen(t, 80, 24)
		row := &s.m.opt.Log.(*memoryLog).events[19]
		row.Msg, row.Fields = e.Msg, e.Fields
		if s.press("2", "e"); !strings.Contains(s.text(), "i/o timeout") {
			t.Errorf("the error is not visible:\n%s", s.text())
		}
	}
}

func TestAnswer_ShowsDialPathEvidenceAndWarning(t *testing.T) {
	s := newTestScreen(t, 100, 40)
	r := *s.m.result
	r.Diagnoses[0].Dial = &diagnosis.DialIncident{Path: []diagnosis.Hop{
		{Role: "client", Node: "anna", State: diagnosis.StepOK}, {Role: "host", Node: "srv", State: diagnosis.StepFailed},
	}}
	s.m.setResult(&r)
	for _, want := range []string{"✔ client anna → ✘ host srv", "19:36:09  no quorum", "Next steps", "Warning: data may"} {
		if !strings.Contains(s.text(), want) {
			t.Errorf("missing %q:\n%s", want, s.text())
		}
	}
}

func TestGoTo_SignedDurationMovesFromCursor(t *testing.T) {
	s := newTestScreen(t, 80, 24)
	s.press("2", "t", "19:36:20", "enter")
	for _, move := range []struct {
		typed  string
		second int
	}{{"+10s", 30}, {"-25s", 5}} {
		if s.press("t", move.typed, "enter"); !s.m.cursorTime.Equal(sampleTime(move.second).Time) {
			t.Errorf("%s moves to %v", move.typed, s.m.cursorTime)
		}
	}
}
