package summary

import (
	"slices"
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestReasoning_QuotesEachLineOnce(t *testing.T) {
	lines := func(numbers ...int) (all []diagnosis.Evidence) {
		for _, n := range numbers {
			all = append(all, diagnosis.Evidence{Source: "a.log", Line: n, Text: "synchronized"})
		}
		return all
	}
	d := &diagnosis.Diagnosis{
		Clues: lines(1, 2), Changes: lines(3), NewMessages: lines(1, 2, 3, 5),
	}

	var got []int
	shown := Quote{Evidence: d.Clues[0]}
	for _, s := range NewCiter(&diagnosis.Result{}).Reasoning(d, shown) {
		for _, item := range s.Items {
			got = append(got, item.Line)
		}
	}
	if want := []int{2, 3, 5}; !slices.Equal(got, want) {
		t.Errorf("quoted lines %v, want %v", got, want)
	}
}
