package dial

import (
	"testing"

	"zlog/internal/data/event"
)

// A controller with a skewed clock rejects sessions in spells, so the end of the first is no recovery.
func TestSeparateOutages_ShortFirstPhaseCountsOnlyAtBackend(t *testing.T) {
	for why, want := range map[string]bool{"server refused": true, "controller no-session": false} {
		var lines []*event.Match
		for n := 0; n < 900; n += 10 {
			if n > 200 && n < 600 {
				lines = append(lines, successfulDial("anna", n+1, second(n), "client", "service wiki"))
			} else {
				lines = append(lines, failedDial("anna", n+1, second(n), "client", why, "service wiki"))
			}
		}
		outages := newNetwork(lines...).WithoutFacts().SeparateOutages(second(0), second(900))
		if got := len(outages) == 2; got != want {
			t.Errorf("%s: %d outages, want the first phase apart: %v", why, len(outages), want)
		}
	}
}
