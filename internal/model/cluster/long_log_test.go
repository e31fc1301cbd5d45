package cluster_test

import (
	"fmt"
	"testing"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/model/history"
	"zlog/internal/pipeline/logtest"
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
		nodes := []string{"ctrl1", "ctrl2"}
		log := []string{"started@ctrl1 0s id=ctrl1", "started@ctrl2 0s id=ctrl2"}
		for i := range 20 {
			at, winner, loser := time.Minute+time.Duration(i)*every, nodes[i%2], nodes[(i+1)%2]
			log = append(log, fmt.Sprintf("lost-leader@%s %v leader=%s", winner, at, loser),
				fmt.Sprintf("became-leader@%s %v", winner, at+time.Second),
				fmt.Sprintf("stepped-down@%s %v", loser, at+2*time.Second))
		}
		facts := factsNamed(logtest.Build(log...), "flapping")
		if got := len(facts) > 0; got != want {
			t.Fatalf("an election every %v: flapping = %v, want %v", every, got, want)
		}
		if want && facts[0].Capture("times") != "19" {
			t.Errorf("an election every %v: %s changes, want 19", every, facts[0].Capture("times"))
		}
	}
}

func TestOutages_StallEndsWithoutRecoveryLine(t *testing.T) {
	facts := factsNamed(logtest.Build("started@ctrl1 0s id=ctrl1",
		"contact-missed@ctrl1 24h peer=ctrl2", "contact-missed@ctrl1 24h9s peer=ctrl2",
		"contact-missed@ctrl1 120h peer=ctrl2", "contact-missed@ctrl1 120h9s peer=ctrl2",
		"peer-connected@ctrl1 336h peer=ctrl2"), "link-down")
	if len(facts) != 2 {
		t.Fatalf("%d outages, want 2", len(facts))
	}
	for _, f := range facts {
		if d := f.LastAt.Sub(f.At); d != 9*time.Second {
			t.Errorf("the outage at %v lasted %v, want 9s", f.At, d)
		}
	}
}

func TestFlapping_CountsTheWholeRun(t *testing.T) {
	nodes := []string{"ctrl1", "ctrl2"}
	log := []string{"started@ctrl1 0s id=ctrl1", "started@ctrl2 0s id=ctrl2"}
	for i := range 6 {
		at, winner, loser := time.Duration(i+1)*time.Minute, nodes[i%2], nodes[(i+1)%2]
		log = append(log, fmt.Sprintf("lost-leader@%s %v leader=%s", winner, at, loser),
			fmt.Sprintf("became-leader@%s %v", winner, at+time.Second),
			fmt.Sprintf("stepped-down@%s %v", loser, at+2*time.Second))
	}
	if facts := factsNamed(logtest.Build(log...), "flapping"); len(facts) == 0 || facts[0].Capture("times") != "5" {
		t.Errorf("got %v, want 5 changes from the first fact on", facts)
	}
}
