package rules

import (
	"slices"
	"testing"
)

func TestAwaitedBy_OnlyTheLaterLineOfAHarmlessCondition(t *testing.T) {
	const earlier, later = "circuit-attempt-failed", "circuit-retries-exceeded"
	set := loadPack(t)
	if got := set.AwaitedBy(later, "circuitId"); !set.IsSubject(later, "circuitId") || !slices.Equal(got, []string{earlier}) {
		t.Errorf("%s is awaited by %q", later, got)
	}
	if got := set.AwaitedBy(earlier, "circuitId"); !set.IsSubject(earlier, "circuitId") || got != nil {
		t.Errorf("%s is awaited by %q", earlier, got)
	}
}
