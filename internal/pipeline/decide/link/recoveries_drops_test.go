package link

import (
	"testing"
	"time"

	"zlog/internal/model/health"
)

func TestRecoveries_DropsAtDifferentTimesAreARelapse(t *testing.T) {
	first := time.Date(2026, 4, 2, 10, 0, 0, 0, time.UTC)
	for apart, want := range map[time.Duration]health.Status{time.Second: health.Back, time.Hour: health.Relapsed} {
		all := withRepeatedDrops(health.Recoveries{
			{Name: "a", Status: health.Back, Relapse: first},
			{Name: "b", Status: health.Back, Relapse: first.Add(apart)},
		})
		if all[1].Status != want {
			t.Errorf("%v apart: status %v, want %v", apart, all[1].Status, want)
		}
	}
}
