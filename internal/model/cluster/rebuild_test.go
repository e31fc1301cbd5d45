package cluster

import (
	"fmt"
	"reflect"
	"strconv"
	"testing"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

// dumpHistory formats a history for comparison.
func dumpHistory(s *History) string {
	var out string
	for _, n := range s.Nodes {
		out += fmt.Sprintf("node %s %s %v %s-%s %d lines %d applied\n", n.Name, n.ID, n.Sources, n.First, n.Last, len(n.Matches), len(n.streams[0].applied))
		for _, r := range n.Lifetimes {
			out += fmt.Sprintf("run %s-%s %s\n", r.From, r.To, r.Exit)
		}
	}
	for _, f := range s.Facts {
		out += fmt.Sprintf("%s %s %v %s:%d\n", f.Signature, f.Node, f.Captures, f.Source, f.Line)
	}
	return out
}

// concatenatedLogMatches returns the matches of a log that two controllers wrote, one after the other.
func concatenatedLogMatches() []*event.Match {
	at := time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC)
	var ms []*event.Match
	add := func(what string, after time.Duration, captures ...event.Field) {
		when := at.Add(after)
		ms = append(ms, &event.Match{Signature: what, Effect: effect.Effect(what), Source: "all.log", Line: len(ms) + 1, Time: when, Last: when, Count: 1, Captures: captures})
	}
	for i, id := range []string{"ctrl1", "ctrl2"} {
		d := time.Duration(i) * time.Minute
		add("started", d, event.Field{Key: "id", Value: id})
		for n := range 4 {
			add("applied", d+time.Second, event.Field{Key: "index", Value: strconv.Itoa(n)}, event.Field{Key: "type", Value: "1"})
		}
		add("election-won", d+2*time.Second, event.Field{Key: "term", Value: strconv.Itoa(i + 2)})
		add("became-leader", d+2*time.Second)
	}
	add("stepped-down", 2*time.Minute)
	add("became-candidate", 2*time.Minute+time.Second)
	add("stopping", 3*time.Minute)
	return ms
}

func TestBuild_IncrementalMatchesBatch(t *testing.T) {
	once := newBuilder()
	for _, m := range concatenatedLogMatches() {
		once.Add(m)
	}
	want := dumpHistory(once.Build())
	if again := dumpHistory(once.Build()); again != want {
		t.Errorf("built twice:\n%s\nonce:\n%s", again, want)
	}
	often := newBuilder()
	var last *History
	for _, m := range concatenatedLogMatches() {
		often.Add(m)
		last = often.Build()
	}
	if got := dumpHistory(last); got != want {
		t.Errorf("built after each match:\n%s\nat the end:\n%s", got, want)
	}
	if len(last.Nodes) != 2 {
		t.Errorf("%d nodes, want 2", len(last.Nodes))
	}
	if !reflect.DeepEqual(last.View().Nodes, once.Build().View().Nodes) {
		t.Error("the nodes differ")
	}
}
