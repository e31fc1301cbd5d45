package record

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"testing"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

type successIsTimed struct{ defaultTraits }

func (successIsTimed) IsOnlyTimed(signature string) bool { return signature == "back" }

// addRandomFile adds failures, successes and dials. They depend only on the seed.
func addRandomFile(s *Store, seed uint64) {
	r := rand.New(rand.NewPCG(seed, 1))
	at := start
	for line := range 20 << r.IntN(7) {
		at = at.Add(time.Duration(r.IntN(200)) * time.Second)
		m := &event.Match{Signature: "lost", Source: fmt.Sprint(seed), Line: line + 1, LoggedAt: at, Count: 1}
		switch n := r.IntN(10); {
		case n == 0:
			m.Signature = "back"
		case n < int(seed%9):
			m.Signature = "dial"
			m.Effect = effect.Dial
			m.Captures = []event.Field{{Key: "went", Value: "ok"}}
		}
		s.Add(m)
	}
}

// mergeFiles merges each group of files as an archive, and returns what is kept of each file.
func mergeFiles(t *testing.T, budget Budget, groups ...[]uint64) map[string]string {
	whole := New(successIsTimed{}, budget)
	for _, seeds := range groups {
		archive := whole.Fork()
		addRandomFile(archive, seeds[0])
		for _, seed := range seeds[1:] {
			member := archive.Fork()
			addRandomFile(member, seed)
			archive.Merge(member)
		}
		whole.Merge(archive)
	}
	whole.Finish(time.Time{})
	if !whole.Allows(whole.Usage()) {
		t.Errorf("%v exceeds the budget %v", whole.Usage(), budget)
	}

	kept := map[string]string{}
	for _, l := range whole.Logs() {
		saved := l.Save()
		if len(saved.Matches) != len(l.samples) {
			t.Errorf("%d of %d samples have a tick", len(saved.Matches), len(l.samples))
		}
		ticks, _ := json.Marshal(saved.Ticks)
		kept[l.Source] = fmt.Sprint(l.UnobservedUntil, string(ticks))
	}
	return kept
}

func TestMerge_OrderAndGroupingDoNotChangeWhatIsKept(t *testing.T) {
	for round := range uint64(60) {
		r := rand.New(rand.NewPCG(round, 2))
		budget := Budget{Samples: 150 << r.IntN(5), Series: 1000, Runs: 100 << r.IntN(5), Ticks: 300 << r.IntN(5)}
		var seeds []uint64
		var files [][]uint64
		for range 8 {
			seeds = append(seeds, r.Uint64())
			files = append(files, []uint64{seeds[len(seeds)-1]})
		}

		want := mergeFiles(t, budget, files...)
		r.Shuffle(len(seeds), func(i, j int) { seeds[i], seeds[j] = seeds[j], seeds[i] })
		for _, groups := range [][][]uint64{{seeds}, {seeds[:3], seeds[3:]}} {
			if !maps.Equal(mergeFiles(t, budget, groups...), want) {
				t.Errorf("round %d: within %v, %d archives keep other lines than the files", round, budget, len(groups))
			}
		}
	}
}

func TestShrink_StatesBeyondTheBudgetSpareTheLatestFailure(t *testing.T) {
	l := &testLog{Store: New(nil, BatchBudget)}
	for i := range 200 {
		l.add(0, "named", effect.DialName, "name", fmt.Sprint(i))
	}
	l.add(time.Hour, "lost", "")

	l.Shrink(Budget{Samples: 1000, Series: 100, Runs: 1000, Ticks: 1000})
	if kept := l.Logs()[0].Matches(); len(kept) != 1 {
		t.Errorf("kept %d failures, want 1", len(kept))
	}
}
