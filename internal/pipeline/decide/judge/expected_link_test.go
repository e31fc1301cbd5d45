package judge

import (
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/model/health"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
	"zlog/rules/solve"
)

func TestExpectedEvents_DownLinkDoesNotExcuseItsCause(t *testing.T) {
	from := time.Date(2026, 3, 4, 8, 0, 0, 0, time.UTC)
	until := diagnosis.Time{Time: from.Add(20 * time.Minute)}
	for layer, want := range map[diagnosis.Layer]bool{diagnosis.RaftLayer: true, diagnosis.LinkLayer: false} {
		c := &finding.Judged{Rule: &rules.Diagnosis{Layer: layer}}
		c.Transient = true
		c.Occurrences = []diagnosis.Occurrence{{From: diagnosis.Time{Time: from}, Last: until, Until: until}}
		j := &judge{Scope: finding.NewScope(&rules.Set{}, solve.Input{})}
		retries := &health.Outage{From: from.Add(time.Minute), Last: from.Add(19 * time.Minute)}
		if got := newExpectedEventWindows(j, []*finding.Judged{c}).explains(retries); got != want {
			t.Errorf("a transient event at the %s layer explains the retries: %v", layer, got)
		}
	}
}
