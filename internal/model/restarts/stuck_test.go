package restarts_test

import (
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/history"
	"zlog/internal/pipeline/logtest"
)

func TestStuckStart_RequiresRunningClusteredProcess(t *testing.T) {
	for _, x := range []struct {
		name, want string
		lines      []string
	}{
		{"previous process continues", "ctrl1", []string{"started@ctrl1 0s id=ctrl1", "storage-opened@ctrl1 1s", "started@ctrl1 30s id=ctrl1", "stopped@ctrl1 60s"}},
		{"previous process exited", "", []string{"started@ctrl1 0s id=ctrl1", "storage-opened@ctrl1 1s", "stopped@ctrl1 20s", "started@ctrl1 30s id=ctrl1", "became-follower@ctrl1 60s"}},
		{"preceded only by its own startup lines", "", []string{"starting@ctrl1 0s", "started@ctrl1 0s id=ctrl1", "storage-opened@ctrl1 60s"}},
		{"neither is clustered", "", []string{"started@ctrl1 0s id=ctrl1", "started@ctrl1 30s id=ctrl1", "stopped@ctrl1 60s"}},
		{"it opens its storage", "", []string{"started@ctrl1 0s id=ctrl1", "storage-opened@ctrl1 1s", "started@ctrl1 30s id=ctrl1", "storage-opened@ctrl1 31s", "stopped@ctrl1 60s"}},
	} {
		if got := logtest.FactNodes(logtest.Build(x.lines...), "start-stuck"); got != x.want {
			t.Errorf("%s: start-stuck on %q, want %q", x.name, got, x.want)
		}
	}
}

// historyWithStubLog builds a history from two logs with one ID. The second has only a startup line, at the given
// offset from the first.
func historyWithStubLog(after time.Duration, growing bool, ending string) *history.History {
	b := logtest.NewCollector()
	at := time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC)
	add := func(source string, line int, t time.Time, what string, caps ...event.Field) {
		b.Add(&event.Match{Signature: what, Effect: effect.Effect(what), Source: source, Line: line, LoggedAt: t, LastLoggedAt: t, Count: 1, Captures: caps})
	}
	id := event.Field{Key: "id", Value: "ctrl3"}
	add("one.log", 1, at, "started", id)
	add("one.log", 2, at.Add(time.Second), "storage-opened")
	add("one.log", 3, at.Add(time.Minute), ending)
	add("two.log", 1, at.Add(after), "started", id)
	srcs := []diagnosis.Source{{Name: "one.log", First: diagnosis.Time{Time: at}, Last: diagnosis.Time{Time: at.Add(time.Minute)}},
		{Name: "two.log", First: diagnosis.Time{Time: at.Add(after)}, Last: diagnosis.Time{Time: at.Add(after)}}}
	if growing {
		b.SetSources(srcs, true)
	} else {
		b.AddSource(srcs[0])
		b.AddSource(srcs[1])
	}
	return history.Build(b)
}

func TestStuckStart_StubLogIgnoresClock(t *testing.T) {
	const stuck = "ctrl3 (two.log)"
	for _, x := range []struct {
		name    string
		after   time.Duration
		growing bool
		ending  string
		want    string
	}{
		{"while the other runs", 20 * time.Second, false, "stopped", stuck},
		{"hours later by its clock", 3 * time.Hour, false, "stopped", stuck},
		{"half a minute later", 37 * time.Second, false, "stopped", stuck},
		{"before the other by its clock", -time.Minute, false, "stopped", stuck},
		{"soon after the other broke off", 70 * time.Second, false, "became-follower", ""},
		{"in a log that still grows", 3 * time.Hour, true, "stopped", ""},
	} {
		if got := logtest.FactNodes(historyWithStubLog(x.after, x.growing, x.ending), "start-stuck"); got != x.want {
			t.Errorf("%s: start-stuck on %q, want %q", x.name, got, x.want)
		}
	}
}
