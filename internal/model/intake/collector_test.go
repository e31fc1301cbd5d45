package intake_test

import (
	"fmt"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/history"
	"zlog/internal/pipeline/logtest"
)

// Only the first few identical startups in a minute are kept. Lines from the later processes must be folded too, or
// they would be attributed to the previous process in the log.
func TestCollector_FoldedStartupKeepsAttribution(t *testing.T) {
	b := logtest.NewCollector()
	at, line := time.Date(2026, 11, 22, 19, 45, 0, 0, time.UTC), 0
	add := func(signature, what, id string) {
		at, line = at.Add(100*time.Millisecond), line+1
		m := event.Match{Signature: signature, Effect: effect.Effect(what), Source: "all.log", Line: line, LoggedAt: at, LastLoggedAt: at, Clock: event.ClockZoned, Count: 1}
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
	lines := []string{"started@ctrl1 0s id=ctrl1", "started@ctrl2 0s id=ctrl2", "became-leader@ctrl2 2s", "peer-connected@ctrl2 3s peer=ctrl1"}
	for i := range 20 {
		lines = append(lines, fmt.Sprintf("noise@ctrl1 %d.5s", 1+i))
	}
	lines = append(lines, "peer-disconnected@ctrl2 20.6s peer=ctrl1", "started@ctrl1 30s id=ctrl1")
	for i := range 20 {
		lines = append(lines, fmt.Sprintf("noise@ctrl1 %d.5s", 31+i))
	}
	s := logtest.Build(lines...)
	if r := s.Node("ctrl1").Lifetimes; len(r) != 2 || r[0].To().After(r[1].From()) {
		t.Errorf("the first of %d runs ends at %s, after the next began", len(r), r[0].To())
	}
	if got := logtest.FactNodes(s, "killed"); got != "ctrl1" {
		t.Errorf("killed: %q, want ctrl1", got)
	}
}

func TestCollector_NoiseDoesNotFoldRareLines(t *testing.T) {
	var log []string
	const minutes = 40_000
	for i := range minutes {
		at := time.Duration(i) * 61 * time.Second
		log = append(log, fmt.Sprintf("noise@ctrl1 %v effect=", at))
		if i%1000 == 0 {
			log = append(log, fmt.Sprintf("peer-disconnected@ctrl1 %v peer=a", at), fmt.Sprintf("peer-disconnected@ctrl1 %v peer=b", at))
		}
	}
	rare := 0
	for _, m := range logtest.Build(log...).Matches {
		if m.Effect == effect.PeerDisconnected {
			rare++
		}
	}
	if want := 2 * minutes / 1000; rare != want {
		t.Errorf("%d rare lines were kept, want %d", rare, want)
	}
}
