package cluster

import (
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

var longLogStart = time.Date(2026, 11, 1, 0, 0, 0, 0, time.UTC)

var lastLine atomic.Int64

// addLine adds a match to the log of a node. captures are pairs of a name and a value.
func addLine(b *Builder, node string, at time.Duration, what effect.Effect, captures ...string) {
	when := longLogStart.Add(at)
	m := &event.Match{Signature: "s-" + string(what), Effect: what, Source: node + ".log", Line: int(lastLine.Add(1)),
		Time: when, Last: when, Clock: event.ClockZoned, Count: 1}
	for i := 0; i < len(captures); i += 2 {
		m.Captures = append(m.Captures, event.Field{Key: captures[i], Value: captures[i+1]})
	}
	b.Add(m)
}

func factsNamed(s *History, name string) (facts []*event.Match) {
	for _, f := range s.Facts {
		if f.Signature == "fact:"+name {
			facts = append(facts, f)
		}
	}
	return facts
}

func TestSlowFlapping(t *testing.T) {
	for every, want := range map[time.Duration]bool{time.Hour: true, 3 * time.Hour: true, 12 * time.Hour: false} {
		b := newBuilder()
		nodes := []string{"ctrl1", "ctrl2"}
		for _, node := range nodes {
			addLine(b, node, 0, effect.Started, "id", node)
		}
		for i := range 20 {
			at, winner, loser := time.Minute+time.Duration(i)*every, nodes[i%2], nodes[(i+1)%2]
			addLine(b, winner, at, effect.LostLeader, "leader", loser)
			addLine(b, winner, at+time.Second, effect.BecameLeader)
			addLine(b, loser, at+2*time.Second, effect.SteppedDown)
		}
		facts := factsNamed(b.Build(), "flapping")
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
	b := newBuilder()
	addLine(b, "ctrl1", 0, effect.Started, "id", "ctrl1")
	for _, stall := range []time.Duration{day, 5 * day} {
		addLine(b, "ctrl1", stall, effect.ContactMissed, "peer", "ctrl2")
		addLine(b, "ctrl1", stall+9*time.Second, effect.ContactMissed, "peer", "ctrl2")
	}
	addLine(b, "ctrl1", 14*day, effect.PeerConnected, "peer", "ctrl2")
	facts := factsNamed(b.Build(), "link-down")
	if len(facts) != 2 {
		t.Fatalf("%d outages, want 2", len(facts))
	}
	for _, f := range facts {
		if d := f.LastAt.Sub(f.At); d != 9*time.Second {
			t.Errorf("the outage at %v lasted %v, want 9s", f.At, d)
		}
	}
}

func TestBuilder_NoiseDoesNotFoldRareLines(t *testing.T) {
	b := newBuilder()
	const minutes = 40_000
	for i := range minutes {
		at := time.Duration(i) * 61 * time.Second
		addLine(b, "ctrl1", at, "")
		if i%1000 == 0 {
			addLine(b, "ctrl1", at, effect.PeerDisconnected, "peer", "a")
			addLine(b, "ctrl1", at, effect.PeerDisconnected, "peer", "b")
		}
	}
	rare := 0
	for _, m := range b.Build().Matches {
		if m.Effect == effect.PeerDisconnected {
			rare++
		}
	}
	if want := 2 * minutes / 1000; rare != want {
		t.Errorf("%d rare lines were kept, want %d", rare, want)
	}
}

func BenchmarkBuild_ManyBootstrapFiles(b *testing.B) {
	for _, files := range []int{1000, 4000} {
		b.Run(fmt.Sprint(files), func(b *testing.B) {
			for b.Loop() {
				builder := newBuilder()
				for i := range files {
					at := longLogStart.Add(time.Duration(i) * time.Second)
					builder.Add(&event.Match{Signature: "bootstrap", Effect: effect.Founded,
						Source: fmt.Sprint("ctrl1.log.", i), Line: 1, Time: at, Last: at, Count: 1})
				}
				builder.Build()
			}
		})
	}
}
