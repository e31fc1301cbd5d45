package cluster_test

import (
	"testing"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/history"
	"zlog/internal/model/history/historytest"
)

func factsNamed(s *history.History, name string) (facts []*event.Match) {
	for _, f := range s.Facts {
		if f.Signature == "fact:"+name {
			facts = append(facts, f)
		}
	}
	return facts
}

func TestSlowFlapping(t *testing.T) {
	for every, want := range map[time.Duration]bool{time.Hour: true, 3 * time.Hour: true, 12 * time.Hour: false} {
		b := historytest.NewCollector()
		nodes := []string{"ctrl1", "ctrl2"}
		for _, node := range nodes {
			historytest.AddLine(b, node, 0, effect.Started, "id", node)
		}
		for i := range 20 {
			at, winner, loser := time.Minute+time.Duration(i)*every, nodes[i%2], nodes[(i+1)%2]
			historytest.AddLine(b, winner, at, effect.LostLeader, "leader", loser)
			historytest.AddLine(b, winner, at+time.Second, effect.BecameLeader)
			historytest.AddLine(b, loser, at+2*time.Second, effect.SteppedDown)
		}
		facts := factsNamed(history.Build(b), "flapping")
		if got := len(facts) > 0; got != want {
			t.Fatalf("an election every %v: flapping = %v, want %v", every, got, want)
		}
		if want && facts[0].Capture("times") != "19" {
			t.Errorf("an election every %v: %s changes, want 19", every, facts[0].Capture("times"))
		}
	}
}

func TestOutages_StallEndsWithoutRecoveryLine(t *testing.T) {
	const day = 24 * time.Hour
	b := historytest.NewCollector()
	historytest.AddLine(b, "ctrl1", 0, effect.Started, "id", "ctrl1")
	for _, stall := range []time.Duration{day, 5 * day} {
		historytest.AddLine(b, "ctrl1", stall, effect.ContactMissed, "peer", "ctrl2")
		historytest.AddLine(b, "ctrl1", stall+9*time.Second, effect.ContactMissed, "peer", "ctrl2")
	}
	historytest.AddLine(b, "ctrl1", 14*day, effect.PeerConnected, "peer", "ctrl2")
	facts := factsNamed(history.Build(b), "link-down")
	if len(facts) != 2 {
		t.Fatalf("%d outages, want 2", len(facts))
	}
	for _, f := range facts {
		if d := f.LastAt.Sub(f.At); d != 9*time.Second {
			t.Errorf("the outage at %v lasted %v, want 9s", f.At, d)
		}
	}
}
