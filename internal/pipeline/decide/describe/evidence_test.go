package describe

import (
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// Otherwise a line of the first occurrence is counted for the repeats in the second.
func TestChooseLines_SamplesDoNotCrowdOutTheFirstLineOfAnOccurrence(t *testing.T) {
	start := time.Date(2026, 4, 2, 8, 0, 0, 0, time.UTC)
	var (
		occurrences []diagnosis.Occurrence
		lines       []*event.Match
		kinds       []lineKind
	)
	for _, from := range []time.Time{start, start.Add(5 * time.Hour)} {
		occurrences = append(occurrences, diagnosis.Occurrence{From: diagnosis.Time{Time: from}})
		for minute := range 10 {
			for _, node := range []string{"er1", "er2"} {
				lines = append(lines, &event.Match{Node: node, At: from.Add(time.Duration(minute) * time.Minute)})
				kinds = append(kinds, lineKind{node: node, primary: true})
			}
		}
	}
	if chosen := chooseLines(lines, kinds, occurrences, 2); !chosen[lines[20]] || !chosen[lines[21]] {
		t.Errorf("the second occurrence is not quoted for both nodes: %v, %v", chosen[lines[20]], chosen[lines[21]])
	}
}
