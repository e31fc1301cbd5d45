package restarts_test

import (
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/history"
	"zlog/internal/pipeline/logtest"
)

// While a log is being followed, a startup line alone may come from a second process.
func TestKilled_ConfirmedWhenNextProcessOpensStorage(t *testing.T) {
	at := time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC)

	for _, x := range []struct {
		name, lines    string
		growing, whole string // the node reported as killed, for a growing and a complete log
	}{
		{"a start alone", "started storage-opened became-follower started", "", "ctrl3"},
		{"a start that opens its storage", "started storage-opened became-follower started storage-opened", "ctrl3", "ctrl3"},
		{"a start that has its configuration", "started configured became-follower started configured", "ctrl3", "ctrl3"},
		{"a start that fails, then one that does not", "started storage-opened became-follower started start-failed started storage-opened", "ctrl3", "ctrl3"},
		{"starts that fail", "started storage-opened became-follower started start-failed started start-failed", "", "ctrl3"},
		{"a controller that never logs its storage", "started became-follower started", "ctrl3", "ctrl3"},
	} {
		for _, growing := range []bool{true, false} {
			b := logtest.NewCollector()
			last := at
			for i, what := range strings.Fields(x.lines) {
				last = at.Add(time.Duration(i) * 10 * time.Second)
				b.Add(&event.Match{Signature: what, Effect: effect.Effect(what), Source: "ctrl3.log", Line: i + 1, LoggedAt: last, LastLoggedAt: last, Count: 1,
					Captures: []event.Field{{Key: "id", Value: "ctrl3"}}})
			}
			b.SetSources([]diagnosis.Source{{Name: "ctrl3.log", First: diagnosis.Time{Time: at}, Last: diagnosis.Time{Time: last}}}, growing)

			want := x.whole
			if growing {
				want = x.growing
			}
			if got, _, _ := strings.Cut(logtest.FactNodes(history.Build(b), "killed"), " "); got != want { // only the first fact matters
				t.Errorf("%s, growing %v: killed on %q, want %q", x.name, growing, got, want)
			}
		}
	}
}
