package cluster

import (
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

func TestStripPackages(t *testing.T) {
	for kind, want := range map[string]string{
		"*command.UpdateEntityCommand[*example.com/ziti/controller/model.Controller]":    "UpdateEntityCommand[Controller]",
		"*command.UpdateEntityCommand[*example.com/ziti/v2/controller/model.Controller]": "UpdateEntityCommand[Controller]",
		"*command.SyncSnapshotCommand": "SyncSnapshotCommand",
		"*cmds.Pair[*a/b.X,*c/d.Y]":    "Pair[X,Y]",
		"plain":                        "plain",
		"":                             "",
	} {
		if got := stripPackages(kind); got != want {
			t.Errorf("unpackaged(%q) = %q, want %q", kind, got, want)
		}
	}
}

// Only the first few identical startups in a minute are kept. Lines from the later processes must be folded too, or
// they would be attributed to the previous process in the log.
func TestBuilder_FoldedStartupKeepsAttribution(t *testing.T) {
	b := newBuilder()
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
	s := b.Build()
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
