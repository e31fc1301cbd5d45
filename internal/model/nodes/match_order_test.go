package nodes_test

import (
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/history"
	"zlog/internal/pipeline/logtest"
)

// Log stores reorder simultaneous lines. Those with the same signature must end up in one order, the others must stay
// in place, and building again must change nothing.
func TestMatches_SimultaneousLinesHaveStableOrder(t *testing.T) {
	at := time.Date(2026, 11, 22, 19, 0, 0, 42e6, time.UTC)
	ordered := func(texts ...string) string {
		b := logtest.NewCollector()
		for i, text := range texts {
			sig, _, _ := strings.Cut(text, " ")
			m := &event.Match{Signature: sig, Effect: "stopping", Source: "ctrl1.log", Line: i + 1, LoggedAt: at, LastLoggedAt: at, Text: text, Count: 1}
			if i == 0 {
				m.Silence = time.Minute
			}
			b.Add(m)
		}
		b.AddSource(diagnosis.Source{Name: "ctrl1.log", First: diagnosis.Time{Time: at}, Last: diagnosis.Time{Time: at}})
		history.Build(b)
		var out []string
		for _, m := range history.Build(b).Matches {
			if out = append(out, m.Text); (m.Silence > 0) != (len(out) == 1) {
				t.Errorf("%v: %s after a silence of %s", texts, m.Text, m.Silence)
			}
		}
		return strings.Join(out, ", ")
	}
	want := "stop a, won x, stop b, stop c"
	for _, order := range [][]string{{"stop a", "won x", "stop b", "stop c"}, {"stop c", "won x", "stop b", "stop a"}, {"stop b", "won x", "stop a", "stop c"}} {
		if got := ordered(order...); got != want {
			t.Errorf("%v ordered as %s, want %s", order, got, want)
		}
	}
}
