package intake_test

import (
	"fmt"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/history"
	"zlog/internal/model/history/historytest"
)

// Only the first few identical startups in a minute are kept. Lines from the later processes must be folded too, or
// they would be attributed to the previous process in the log.
func TestCollector_FoldedStartupKeepsAttribution(t *testing.T) {
	b := historytest.NewCollector()
	at, line := time.Date(2026, 11, 22, 19, 45, 0, 0, time.UTC), 0
	add := func(signature, what, id string) {
		at, line = at.Add(100*time.Millisecond), line+1
		m := event.Match{Signature: signature, Effect: effect.Effect(what), Source: "all.log", Line: line, Time: at, Last: at, Clock: event.ClockZoned, Count: 1}
		if id != "" {
			m.Captures = []event.Field{{Key: "id", Value: id}}
		}
		b.Add(&m)
	}
	const lives = 40
	for range lives {
		add("start", "started", "ctrl1")
		add("founded", "founded", "")
		add("end", "stopped", "")
		add("start", "started", "ctrl2")
		add("joined", "", "")
		add("end", "stopped", "")
	}
	b.AddSource(diagnosis.Source{Name: "all.log", Lines: line, Events: line, First: diagnosis.Time{Time: at.Add(-time.Hour)}, Last: diagnosis.Time{Time: at}})
	s := history.Build(b)
	founded := 0
	for _, m := range s.Matches {
		switch {
		case m.Signature == "founded" && m.Node != "ctrl1", m.Signature == "joined" && m.Node != "ctrl2":
			t.Errorf("line %d (%s) is attributed to %q", m.Line, m.Signature, m.Node)
		case m.Signature == "founded":
			founded += m.Count
		}
	}
	if founded != lives {
		t.Errorf("%d of %d are counted", founded, lives)
	}
}

// Client errors can repeat hundreds of times a minute and are mostly folded. They must not be folded into a line from
// the previous process.
func TestCollector_DoesNotFoldAcrossRestart(t *testing.T) {
	lines := []string{"ctrl1 0 started id=ctrl1", "ctrl2 0 started id=ctrl2", "ctrl2 2 became-leader", "ctrl2 3 peer-connected peer=ctrl1"}
	for i := range 20 {
		lines = append(lines, fmt.Sprintf("ctrl1 %d.5 noise", 1+i))
	}
	lines = append(lines, "ctrl2 20.6 peer-disconnected peer=ctrl1", "ctrl1 30 started id=ctrl1")
	for i := range 20 {
		lines = append(lines, fmt.Sprintf("ctrl1 %d.5 noise", 31+i))
	}
	s := historytest.Build(lines...)
	if r := s.Node("ctrl1").Lifetimes; len(r) != 2 || r[0].To.After(r[1].From) {
		t.Errorf("the first of %d runs ends at %s, after the next began", len(r), r[0].To)
	}
	if got := historytest.FactNodes(s, "killed"); got != "ctrl1" {
		t.Errorf("killed: %q, want ctrl1", got)
	}
}

func TestCollector_NoiseDoesNotFoldRareLines(t *testing.T) {
	b := historytest.NewCollector()
	const minutes = 40_000
	for i := range minutes {
		at := time.Duration(i) * 61 * time.Second
		historytest.AddLine(b, "ctrl1", at, "")
		if i%1000 == 0 {
			historytest.AddLine(b, "ctrl1", at, effect.PeerDisconnected, "peer", "a")
			historytest.AddLine(b, "ctrl1", at, effect.PeerDisconnected, "peer", "b")
		}
	}
	rare := 0
	for _, m := range history.Build(b).Matches {
		if m.Effect == effect.PeerDisconnected {
			rare++
		}
	}
	if want := 2 * minutes / 1000; rare != want {
		t.Errorf("%d rare lines were kept, want %d", rare, want)
	}
}
