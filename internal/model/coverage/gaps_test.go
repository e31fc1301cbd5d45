package coverage_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/history"
	"zlog/internal/model/history/historytest"
)

func TestKilled_NotReportedForTruncatedLog(t *testing.T) {
	const lost, again = "ctrl1 %d peer-disconnected peer=ctrl2 address=tls:b:1", "ctrl2 60 started id=ctrl2"
	for _, x := range []struct {
		name, killed, limits string
		lines                []string
	}{
		{"log ends when the peer loses contact", "ctrl2", "",
			slices.Concat(historytest.ConnectedPair(), historytest.AppliedLines("ctrl1", 10, 5, 14), historytest.AppliedLines("ctrl2", 10, 5, 14), []string{fmt.Sprintf(lost, 20), again, "ctrl2 61 storage-opened", "ctrl2 90 stopping", "ctrl1 90 stopping"})},
		{"one entry in flight", "ctrl2", "",
			slices.Concat(historytest.ConnectedPair(), historytest.AppliedLines("ctrl1", 10, 5, 14), historytest.AppliedLines("ctrl2", 10, 5, 13), []string{fmt.Sprintf(lost, 20), again, "ctrl2 61 storage-opened", "ctrl2 90 stopping", "ctrl1 90 stopping"})},
		{"peer applies more entries before losing contact", "", "log-has-a-hole",
			slices.Concat(historytest.ConnectedPair(), historytest.AppliedLines("ctrl1", 10, 5, 24), historytest.AppliedLines("ctrl2", 10, 5, 9), []string{fmt.Sprintf(lost, 40), again, "ctrl2 61 storage-opened", "ctrl2 90 stopping", "ctrl1 90 stopping"})},
		{"peer never loses contact", "", "log-has-a-hole",
			slices.Concat(historytest.ConnectedPair(), historytest.AppliedLines("ctrl1", 10, 5, 9), historytest.AppliedLines("ctrl2", 10, 5, 9), []string{again, "ctrl2 61 storage-opened", "ctrl1 90 stopping", "ctrl2 90 stopping"})},
		{"no peers", "ctrl2", "", []string{"ctrl2 0 started id=ctrl2", "ctrl2 1 storage-opened", "ctrl2 1 became-follower", again, "ctrl2 61 storage-opened", "ctrl2 90 stopping"}},
		{"clocks not aligned", "ctrl2", "", []string{"ctrl1 0 started id=ctrl1", "ctrl1 1 follows", "ctrl2 0 started id=ctrl2",
			"ctrl1 2 peer-connected peer=ctrl2 address=tls:b:1", again, "ctrl2 61 waiting", "ctrl2 90 stopping", "ctrl1 90 stopping"}},
		{"log ends, then connection refused", "ctrl2", "log-ends-early", slices.Concat(historytest.ConnectedPair(), historytest.AppliedLines("ctrl1", 10, 5, 9), historytest.AppliedLines("ctrl2", 10, 5, 9),
			[]string{fmt.Sprintf(lost, 15), "ctrl1 16 unreachable peer=ctrl2 why=refused", "ctrl1 60 unreachable peer=ctrl2 why=refused", "ctrl1 70 stopping"})},
		{"log ends long before connection refused", "", "log-ends-early", slices.Concat(historytest.ConnectedPair(), historytest.AppliedLines("ctrl1", 10, 5, 24), historytest.AppliedLines("ctrl2", 10, 5, 9),
			[]string{fmt.Sprintf(lost, 35), "ctrl1 36 unreachable peer=ctrl2 why=refused", "ctrl1 60 unreachable peer=ctrl2 why=refused", "ctrl1 70 stopping"})},
		{"log ends during startup", "", "log-ends-at-start", slices.Concat(historytest.ConnectedPair(), []string{"ctrl2 20 stopping", fmt.Sprintf(lost, 20), "ctrl2 21 starting",
			"ctrl1 22 unreachable peer=ctrl2 why=refused", "ctrl1 60 unreachable peer=ctrl2 why=refused", "ctrl1 70 stopping"})},
	} {
		s := historytest.Build(x.lines...)
		if got := historytest.FactNodes(s, "killed"); got != x.killed {
			t.Errorf("%s: killed %q, want %q", x.name, got, x.killed)
		}
		if got := historytest.LimitIDs(s.Coverage.MissingLogLimitations()); got != x.limits {
			t.Errorf("%s: limits %q, want %q", x.name, got, x.limits)
		}
	}
}

func TestGaps_FoundFromPeerLogs(t *testing.T) {
	for _, x := range []struct {
		name, says string
		lines      []string
	}{
		{"entries that a peer applied", "the log has a gap of 6s starting at 2026-11-22 19:00:14: 5 Raft entries that other nodes applied are missing",
			slices.Concat(historytest.ConnectedPair(), historytest.AppliedLines("ctrl1", 10, 5, 24), historytest.AppliedLines("ctrl2", 10, 5, 9), historytest.AppliedLines("ctrl2", 20, 15, 24))},
		{"snapshot installed instead", "", slices.Concat(historytest.ConnectedPair(), historytest.AppliedLines("ctrl1", 10, 5, 24), historytest.AppliedLines("ctrl2", 10, 5, 9), []string{"ctrl2 18 snapshot-received"}, historytest.AppliedLines("ctrl2", 20, 15, 24))},
		{"only two entries missing", "", slices.Concat(historytest.ConnectedPair(), historytest.AppliedLines("ctrl1", 10, 5, 24), historytest.AppliedLines("ctrl2", 10, 5, 9), historytest.AppliedLines("ctrl2", 17, 12, 24))},
		{"connection refused while the log is silent", "the log has a gap of 39s starting at 2026-11-22 19:00:02: ctrl1 got connection refused during that time",
			historytest.ConnectedPair("ctrl1 10 unreachable peer=ctrl2 address=tls:b:1 why=refused", "ctrl1 30 unreachable peer=ctrl2 address=tls:b:1 why=refused",
				"ctrl1 39 peer-connected peer=ctrl2 address=tls:b:1", "ctrl2 41 members-changed", "ctrl2 60 stopping")},
		{"connection refused while the node is logging", "",
			historytest.ConnectedPair("ctrl1 10 unreachable peer=ctrl2 address=tls:b:1 why=refused", "ctrl2 20 members-changed", "ctrl1 30 unreachable peer=ctrl2 address=tls:b:1 why=refused",
				"ctrl1 39 peer-connected peer=ctrl2 address=tls:b:1", "ctrl2 41 members-changed", "ctrl2 60 stopping")},
		{"writable again, and never read-only", "the log has a gap of 30s starting at 2026-11-22 19:00:00: the node left read-only mode, but no line shows it entering that mode",
			historytest.ConnectedPair("ctrl2 30 read-write", "ctrl2 60 stopping")},
		{"writable again", "", historytest.ConnectedPair("ctrl2 20 read-only", "ctrl2 30 read-write", "ctrl2 60 stopping")},
	} {
		got := ""
		for _, w := range historytest.Build(x.lines...).Coverage.WantedInputs() {
			if strings.HasPrefix(w.What, "the log from ctrl2 between") {
				got += w.Why
			}
		}
		if got != x.says {
			t.Errorf("%s: %q, want %q", x.name, got, x.says)
		}
	}
}

func TestGaps_ConnectionLoggedByOneEnd(t *testing.T) {
	b := historytest.NewCollector()
	at := time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC)
	for i, l := range historytest.ConnectedPair("ctrl1 30 peer-connected peer=ctrl2 address=tls:b:1", "ctrl2 60 named address=tls:b:1", "ctrl2 61 stopping", "ctrl1 61 stopping") {
		f := strings.Fields(l)
		after, _ := time.ParseDuration(f[1] + "s")
		m := &event.Match{Signature: f[2], Effect: effect.Effect(f[2]), Source: f[0] + ".log", Line: i + 1, Time: at.Add(after), Last: at.Add(after), Count: 1, Level: event.LevelInfo}
		for _, c := range f[3:] {
			k, v, _ := strings.Cut(c, "=")
			m.Captures = append(m.Captures, event.Field{Key: k, Value: v})
		}
		b.Add(m)
	}
	if got := historytest.LimitIDs(history.Build(b).Coverage.MissingLogLimitations()); got != "log-has-a-hole" {
		t.Errorf("limits %q, want log-has-a-hole", got)
	}
}

func TestLimits_NameMissingLogs(t *testing.T) {
	b := historytest.NewCollector()
	b.AddSource(diagnosis.Source{Name: "ctrl9.log"})
	at := time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC)
	for i, m := range []*event.Match{
		{Effect: "started", Captures: []event.Field{{Key: "id", Value: "ctrl1"}}},
		{Effect: "peer-connected", Captures: []event.Field{{Key: "peer", Value: "ctrl2"}, {Key: "address", Value: "tls:b:1"}}},
		{Effect: "became-follower", Captures: []event.Field{{Key: "leader", Value: "ctrl3"}}},
	} {
		m.Source, m.Line, m.Time, m.Last, m.Count = "ctrl1.log", i+1, at, at, 1
		b.Add(m)
	}
	want := "log-not-given: the logs from ctrl2 and ctrl3 were not provided, so problems on those controllers may be missed\n" +
		"  the log from ctrl2 (tls:b:1) since 2026-11-22 19:00:00; the log from ctrl3 since 2026-11-22 19:00:00\n" +
		"log-is-empty: ctrl9.log is empty\n  the contents of ctrl9.log\n"
	got := ""
	for _, u := range history.Build(b).Coverage.MissingLogLimitations() {
		got += u.ID + ": " + u.Reason + "\n  " + u.Need + "\n"
	}
	if got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}

func TestUnreachableMembers_ReportedOnlyIfUnexplained(t *testing.T) {
	const refused = "ctrl1 %d unreachable peer=ctrl2 address=tls:b:1 why=refused"
	out := []string{fmt.Sprintf(refused, 20), fmt.Sprintf(refused, 50)}
	for _, x := range []struct {
		name, want string
		lines      []string
	}{
		{"log not provided", "member-unreachable", append([]string{"ctrl1 0 started id=ctrl1", "ctrl1 2 peer-connected peer=ctrl2 address=tls:b:1"}, out...)},
		{"log ends too early", "member-unreachable", historytest.ConnectedPair(out...)},
		{"log shows a shutdown", "", historytest.ConnectedPair(append(out, "ctrl2 19 stopping")...)},
		{"reconnected", "", historytest.ConnectedPair(append(out, "ctrl1 55 peer-connected peer=ctrl2 address=tls:b:1")...)},
		{"removed", "", historytest.ConnectedPair(append(out, "ctrl1 19 members-changed command=3 member=ctrl2")...)},
		{"brief outage", "", historytest.ConnectedPair(out[0], fmt.Sprintf(refused, 25))},
	} {
		if got := historytest.LimitIDs(historytest.Build(x.lines...).Coverage.UnreachableMembers()); got != x.want {
			t.Errorf("%s: %q, want %q", x.name, got, x.want)
		}
	}
}

func TestLimits_BackwardJumpWithoutRestart(t *testing.T) {
	for _, x := range []struct {
		name, limits string
		lines        []string
	}{
		{"the clock is set back", "log-goes-back-in-time", []string{"ctrl1 0 started id=ctrl1", "ctrl1 90 waiting", "ctrl1 20 waiting", "ctrl1 40 stopping"}},
		{"restart", "", []string{"ctrl1 0 started id=ctrl1", "ctrl1 90 waiting", "ctrl1 20 starting", "ctrl1 21 started id=ctrl1", "ctrl1 40 stopping"}},
		{"lines slightly out of order", "", []string{"ctrl1 0 started id=ctrl1", "ctrl1 24 waiting", "ctrl1 20 waiting", "ctrl1 40 stopping"}},
	} {
		if got := historytest.LimitIDs(historytest.Build(x.lines...).Coverage.MissingLogLimitations()); got != x.limits {
			t.Errorf("%s: limits %q, want %q", x.name, got, x.limits)
		}
	}
}

func TestGaps_ScatteredMissingEntries(t *testing.T) {
	for _, x := range []struct {
		name, limits string
		every        int // every n-th entry is missing from ctrl2's log; 0 for none
	}{
		{"none is missing", "", 0},
		{"one in six missing", "log-has-a-hole", 6},
		{"only two missing", "", 16},
	} {
		use := slices.Concat(historytest.ConnectedPair(), historytest.AppliedLines("ctrl1", 10, 5, 50))
		for i, l := range historytest.AppliedLines("ctrl2", 10, 5, 50) {
			if x.every == 0 || i%x.every != x.every-1 {
				use = append(use, l)
			}
		}
		use = append(use, "ctrl1 90 stopping", "ctrl2 90 stopping")
		if got := historytest.LimitIDs(historytest.Build(use...).Coverage.MissingLogLimitations()); got != x.limits {
			t.Errorf("%s: limits %q, want %q", x.name, got, x.limits)
		}
	}
}

func TestMissingReason_BeforeLogStarts(t *testing.T) {
	at := func(s *history.History, sec int) time.Time {
		return s.Node("ctrl1").First.Add(time.Duration(sec) * time.Second)
	}
	for _, x := range []struct {
		name    string
		missing bool
		lines   []string
	}{
		{"log starts after the process", true, []string{"ctrl1 10 waiting", "ctrl1 60 stopping"}},
		{"log includes the startup", false, []string{"ctrl1 10 started id=ctrl1", "ctrl1 60 stopping"}},
	} {
		s := historytest.Build(x.lines...)
		if got := s.Coverage.IncompleteLogReason("ctrl1", at(s, -5), at(s, 5)) != ""; got != x.missing {
			t.Errorf("%s: lines may be missing before: %v, want %v", x.name, got, x.missing)
		}
		if why := s.Coverage.IncompleteLogReason("ctrl1", at(s, 1), at(s, 5)); why != "" {
			t.Errorf("%s: lines are missing after its beginning: %s", x.name, why)
		}
	}
}

func TestLimits_NoStartupInAnyLog(t *testing.T) {
	running := []string{"ctrl1 10 applied index=5 type=Update", "ctrl2 10 applied index=5 type=Update", "ctrl1 20 stopping", "ctrl2 20 stopping"}
	for _, x := range []struct {
		name, limits, wanted string
		lines                []string
	}{
		{"none", "log-begins-midway", "the logs from ctrl1 and ctrl2 since their last startup", running},
		{"one of them", "log-begins-midway", "the log from ctrl1 since its last startup", []string{running[0], running[2]}},
		{"a start is shown later", "", "", slices.Concat(running, []string{"ctrl1 25 started id=ctrl1", "ctrl1 26 storage-opened", "ctrl1 26 became-follower", "ctrl1 30 stopping", "ctrl2 30 stopping"})},
		{"all start", "", "", slices.Concat(historytest.ConnectedPair(), running)},
		{"not a controller", "", "", []string{"router1 10 connection-broke", "router1 20 stopping"}},
	} {
		s := historytest.Build(x.lines...)
		if got := historytest.LimitIDs(s.Coverage.MissingLogLimitations()); got != x.limits {
			t.Errorf("%s: limits %q, want %q", x.name, got, x.limits)
		}
		var wanted []string
		for _, w := range s.Coverage.WantedInputs() {
			if strings.Contains(w.What, "last start") {
				wanted = append(wanted, w.What)
			}
		}
		if got := strings.Join(wanted, "; "); got != x.wanted {
			t.Errorf("%s: wanted %q, want %q", x.name, got, x.wanted)
		}
	}
}

func TestLimits_NoRaftMessages(t *testing.T) {
	lines := []string{"ctrl1 0 started id=ctrl1", "ctrl1 1 storage-opened", "ctrl2 0 started id=ctrl2", "ctrl2 1 storage-opened", "ctrl1 20 stopping", "ctrl2 20 stopping"}
	s := historytest.Build(lines...)
	if got := historytest.LimitIDs(s.Coverage.MissingLogLimitations()); got != "log-without-raft" {
		t.Errorf("limits %q, want %q", got, "log-without-raft")
	}
	if w := s.Coverage.WantedInputs(); len(w) != 1 || w[0].What != "the file with the Raft messages from ctrl1 and ctrl2 (raft.logFile or cluster.logFile in the configuration)" {
		t.Errorf("wanted: %v", w)
	}
	if got := historytest.LimitIDs(historytest.Build(append([]string{"ctrl1 0.5 blank", "ctrl2 0.5 became-follower"}, lines...)...).Coverage.MissingLogLimitations()); got != "" {
		t.Errorf("with Raft messages: limits %q", got)
	}
}
