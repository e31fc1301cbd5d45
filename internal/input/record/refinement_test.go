package record

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	"zlog/internal/data/event"
)

func TestRestore_KeepsTheRefinementsOfLinesWithoutText(t *testing.T) {
	budget := BatchBudget
	budget.Samples = 10
	store := New(nil, budget)
	var want []event.Refinement
	for i := range 100 {
		want = append(want, event.Refinement(7*i-300))
		at := start.Add(time.Duration(i) * time.Minute)
		store.Add(&event.Match{Signature: "reset", Line: i + 1, LoggedAt: at, Count: 1, Refinement: want[i]})
	}

	data, err := json.Marshal(store.Logs()[0].Save())
	if err != nil {
		t.Fatal(err)
	}
	var saved Saved
	if err := json.Unmarshal(data, &saved); err != nil {
		t.Fatal(err)
	}
	restored := New(nil, budget)
	if err := restored.Restore(store.Logs()[0].Key, saved); err != nil {
		t.Fatal(err)
	}

	var got []event.Refinement
	for _, m := range restored.Logs()[0].Matches() {
		got = append(got, m.Refinement)
		for _, r := range m.Repeats {
			got = append(got, r.Refinement)
		}
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
