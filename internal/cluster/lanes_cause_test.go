package cluster

import (
	"testing"

	"zlog/internal/event"
)

func TestOutage_CauseAgreesWithItsFirstLine(t *testing.T) {
	for first, want := range map[string]string{
		"refused": " (connection refused)", "silent": " (connection refused, after other errors)",
	} {
		line := &event.Match{Captures: []event.Field{{Key: "why", Value: first}}}
		o := outage{refused: 2, otherFailures: 5, evidence: []*event.Match{line}}
		if got := o.describeCause(); got != want {
			t.Errorf("first %s: got %q, want %q", first, got, want)
		}
	}
}
