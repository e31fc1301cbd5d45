package cluster

import (
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

func TestStuckStart_RequiresRunningClusteredProcess(t *testing.T) {
	for _, x := range []struct {
		name, want string
		lines      []string
	}{
		{"previous process continues", "ctrl1", []string{"ctrl1 0 started id=ctrl1", "ctrl1 1 storage-opened", "ctrl1 30 started id=ctrl1", "ctrl1 60 stopped"}},
		{"previous process exited", "", []string{"ctrl1 0 started id=ctrl1", "ctrl1 1 storage-opened", "ctrl1 20 stopped", "ctrl1 30 started id=ctrl1", "ctrl1 60 became-follower"}},
		{"preceded only by its own startup lines", "", []string{"ctrl1 0 starting", "ctrl1 0 started id=ctrl1", "ctrl1 60 storage-opened"}},
		{"neither is clustered", "", []string{"ctrl1 0 started id=ctrl1", "ctrl1 30 started id=ctrl1", "ctrl1 60 stopped"}},
		{"it opens its storage", "", []string{"ctrl1 0 started id=ctrl1", "ctrl1 1 storage-opened", "ctrl1 30 started id=ctrl1", "ctrl1 31 storage-opened", "ctrl1 60 stopped"}},
	} {
		if got := factNodes(buildHistory(x.lines...), "start-stuck"); got != x.want {
			t.Errorf("%s: start-stuck on %q, want %q", x.name, got, x.want)
		}
	}
}

func TestTookPart_FromPeerLogs(t *testing.T) {
	for _, x := range []struct{ name, line, want string }{
		{"a leader replicates to it", "ctrl1 20 replicating peer=ctrl2", "ctrl2"},
		{"another follows it", "ctrl1 20 became-follower leader=ctrl2", "ctrl1 ctrl2"},
		{"it is only dialed", "ctrl1 20 unreachable peer=ctrl2", ""},
	} {
		got := factNodes(buildHistory("ctrl1 0 started id=ctrl1", "ctrl2 0 started id=ctrl2", "ctrl2 5 waiting", x.line), "took-part")
		if x.want == "ctrl2" {
			got = strings.TrimPrefix(got, "ctrl1 ") // the leader took part too
		}
		if got != x.want {
			t.Errorf("%s: took-part on %q, want %q", x.name, got, x.want)
		}
	}
}

// historyWithStubLog builds a history from two logs with one ID. The second has only a startup line, at the given
// offset from the first.
func historyWithStubLog(after time.Duration, growing bool, ending string) *History {
	b := newBuilder()
	at := time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC)
	add := func(source string, line int, t time.Time, what string, caps ...event.Field) {
		b.Add(&event.Match{Signature: what, Effect: effect.Effect(what), Source: source, Line: line, Time: t, Last: t, Count: 1, Captures: caps})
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
	return b.Build()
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
		if got := factNodes(historyWithStubLog(x.after, x.growing, x.ending), "start-stuck"); got != x.want {
			t.Errorf("%s: start-stuck on %q, want %q", x.name, got, x.want)
		}
	}
}

func TestInheritOffsetsByID(t *testing.T) {
	ns := []*Node{{ID: "ctrl3", Pairs: 4, Offset: time.Hour}, {ID: "ctrl3"}, {ID: "ctrl4"}}
	inheritOffsetsByID(ns)
	if ns[1].Offset != time.Hour || ns[2].Offset != 0 {
		t.Errorf("offsets %v and %v, want 1h and 0", ns[1].Offset, ns[2].Offset)
	}
}

func TestAlignClocks_PairsVotesWithRejections(t *testing.T) {
	s := buildHistory("ctrl1 0 started id=ctrl1", "ctrl2 3637 started id=ctrl2", "ctrl2 3640 peer-connected peer=ctrl1 address=tls:a:1",
		"ctrl1 10 became-candidate", "ctrl2 3610 vote-refused address=tls:a:1", "ctrl1 12 became-candidate", "ctrl2 3612 vote-refused address=tls:a:1",
		"ctrl1 15 became-candidate", "ctrl2 3615 vote-refused address=tls:a:1", "ctrl2 3617 vote-refused address=tls:other:1")
	if d := s.Nodes[1].Offset - s.Nodes[0].Offset; d != time.Hour || s.Nodes[0].Pairs != 3 {
		t.Errorf("the second clock is %v ahead by %d pairs, want 1h by 3", d, s.Nodes[0].Pairs)
	}
}
