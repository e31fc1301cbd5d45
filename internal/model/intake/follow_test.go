package intake_test

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/history"
	"zlog/internal/model/intake"
	"zlog/internal/pipeline/logtest"
)

// leaderLossMatches returns the matches of a leader that steps down and is re-elected.
func leaderLossMatches() []*event.Match {
	at := time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC)
	var ms []*event.Match
	add := func(what string, after time.Duration, captures ...event.Field) {
		when := at.Add(after)
		ms = append(ms, &event.Match{Signature: what, Effect: effect.Effect(what), Source: "a.log", Line: len(ms) + 1, LoggedAt: when, LastLoggedAt: when, Count: 1, Captures: captures})
	}
	add("started", 0, event.Field{Key: "id", Value: "ctrl1"})
	add("unreachable", 9*time.Second, event.Field{Key: "peer", Value: "ctrl2"})
	add("stepped-down", 10*time.Second)
	add("became-candidate", 12*time.Second)
	add("peer-connected", 19*time.Second, event.Field{Key: "peer", Value: "ctrl2"})
	add("became-leader", 20*time.Second)
	return ms
}

func TestTrim_KeepsIdentityAndHeldMatches(t *testing.T) {
	b := logtest.NewCollector()
	for _, m := range leaderLossMatches() {
		b.Add(m)
	}
	at := time.Date(2026, 11, 22, 20, 0, 0, 0, time.UTC)
	for i := range 9000 {
		when := at.Add(time.Duration(i) * time.Hour)
		b.Add(&event.Match{Signature: "noise", Source: "a.log", Line: 100 + i, LoggedAt: when, LastLoggedAt: when, Count: 1})
	}
	b.Trim(func(_ string, line int) bool { return line == 101 })
	kept := map[int]bool{}
	s := history.Build(b)
	for _, m := range s.Matches {
		kept[m.Line] = true
	}
	for _, line := range []int{1, 3, 5, 6, 101, 9099} {
		if !kept[line] {
			t.Errorf("line %d was evicted", line)
		}
	}
	if kept[102] || s.Nodes[0].Name != "ctrl1" || s.Nodes[0].LastPeriod().Role.Name != "leader" {
		t.Errorf("%+v", s.Nodes[0])
	}
}

func TestSave_JSONRoundTrip(t *testing.T) {
	b := logtest.NewCollector()
	for _, m := range logtest.ConcatenatedLogMatches() {
		b.Add(m)
	}
	data, err := json.Marshal(b.Save())
	if err != nil {
		t.Fatal(err)
	}
	var saved intake.Saved
	if err := json.Unmarshal(data, &saved); err != nil {
		t.Fatal(err)
	}
	c := logtest.NewCollector()
	if err := c.Restore(saved); err != nil {
		t.Fatal(err)
	}
	if got, want := logtest.Dump(history.Build(c)), logtest.Dump(history.Build(b)); got != want {
		t.Errorf("restored:\n%s\nsaved:\n%s", got, want)
	}
}

func TestRename_KeepsNode(t *testing.T) {
	b := logtest.NewCollector()
	for _, m := range leaderLossMatches() {
		b.Add(m)
	}
	if !b.Rename("a.log", "a.log.1") || !b.Rename("none", "other") || b.Rename("b.log", "a.log.1") {
		t.Error("Rename must succeed unless the new name is in use")
	}
	b.Add(&event.Match{Signature: "x", Source: "a.log", Line: 1, LoggedAt: time.Date(2026, 11, 22, 19, 1, 0, 0, time.UTC), Count: 1})
	if s := history.Build(b); len(s.Nodes) != 1 || s.Matches[0].Source != "a.log.1" {
		t.Errorf("%d nodes", len(s.Nodes))
	}
}

func TestSave_KeepsFailedEntries(t *testing.T) {
	b := logtest.NewCollector()
	at := time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC)
	add := func(source, what string, after time.Duration, captures ...event.Field) {
		when := at.Add(after)
		b.Add(&event.Match{Signature: what, Effect: effect.Effect(what), Source: source, Line: 1 + int(after/time.Second), LoggedAt: when, LastLoggedAt: when, Count: 1, Captures: captures})
	}
	index, kind := event.Field{Key: "index", Value: "19"}, event.Field{Key: "type", Value: "create"}
	for _, source := range []string{"ctrl1.log", "ctrl2.log"} {
		add(source, "started", 0, event.Field{Key: "id", Value: source[:5]})
		add(source, "applied", 9*time.Second, index, kind)
		add(source, "apply-failed", 9*time.Second, index, event.Field{Key: "error", Value: "name must be unique"})
	}
	restored := logtest.NewCollector()
	if err := restored.Restore(b.Save()); err != nil {
		t.Fatal(err)
	}
	want := logtest.Dump(history.Build(b))
	if got := logtest.Dump(history.Build(restored)); got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
	if strings.Contains(want, "apply-disagreement") {
		t.Errorf("an entry that failed on both nodes is reported as a disagreement:\n%s", want)
	}
}
