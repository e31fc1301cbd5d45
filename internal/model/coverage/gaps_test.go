package coverage_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/history"
	"zlog/internal/pipeline/logtest"
)

func TestKilled_NotReportedForTruncatedLog(t *testing.T) {
	const lost, again = "peer-disconnected@ctrl1 %ds peer=ctrl2 address=tls:b:1", "started@ctrl2 60s id=ctrl2"

	for _, x := range []struct {
		name, killed, limits string
		lines                []string
	}{
		{"log ends when the peer loses contact", "ctrl2", "",
			slices.Concat(logtest.ConnectedPair(), logtest.AppliedLines("ctrl1", 10, 5, 14), logtest.AppliedLines("ctrl2", 10, 5, 14), []string{fmt.Sprintf(lost, 20), again, "storage-opened@ctrl2 61s", "stopping@ctrl2 90s", "stopping@ctrl1 90s"})},
		{"one entry in flight", "ctrl2", "",
			slices.Concat(logtest.ConnectedPair(), logtest.AppliedLines("ctrl1", 10, 5, 14), logtest.AppliedLines("ctrl2", 10, 5, 13), []string{fmt.Sprintf(lost, 20), again, "storage-opened@ctrl2 61s", "stopping@ctrl2 90s", "stopping@ctrl1 90s"})},
		{"peer applies more entries before losing contact", "", "log-has-a-hole",
			slices.Concat(logtest.ConnectedPair(), logtest.AppliedLines("ctrl1", 10, 5, 24), logtest.AppliedLines("ctrl2", 10, 5, 9), []string{fmt.Sprintf(lost, 40), again, "storage-opened@ctrl2 61s", "stopping@ctrl2 90s", "stopping@ctrl1 90s"})},
		{"peer never loses contact", "", "log-has-a-hole",
			slices.Concat(logtest.ConnectedPair(), logtest.AppliedLines("ctrl1", 10, 5, 9), logtest.AppliedLines("ctrl2", 10, 5, 9), []string{again, "storage-opened@ctrl2 61s", "stopping@ctrl1 90s", "stopping@ctrl2 90s"})},
		{"no peers", "ctrl2", "", []string{"started@ctrl2 0s id=ctrl2", "storage-opened@ctrl2 1s", "became-follower@ctrl2 1s", again, "storage-opened@ctrl2 61s", "stopping@ctrl2 90s"}},
		{"clocks not aligned", "ctrl2", "", []string{"started@ctrl1 0s id=ctrl1", "follows@ctrl1 1s", "started@ctrl2 0s id=ctrl2",
			"peer-connected@ctrl1 2s peer=ctrl2 address=tls:b:1", again, "waiting@ctrl2 61s", "stopping@ctrl2 90s", "stopping@ctrl1 90s"}},
		{"log ends, then connection refused", "ctrl2", "log-ends-early", slices.Concat(logtest.ConnectedPair(), logtest.AppliedLines("ctrl1", 10, 5, 9), logtest.AppliedLines("ctrl2", 10, 5, 9),
			[]string{fmt.Sprintf(lost, 15), "unreachable@ctrl1 16s peer=ctrl2 why=refused", "unreachable@ctrl1 60s peer=ctrl2 why=refused", "stopping@ctrl1 70s"})},
		{"log ends long before connection refused", "", "log-ends-early", slices.Concat(logtest.ConnectedPair(), logtest.AppliedLines("ctrl1", 10, 5, 24), logtest.AppliedLines("ctrl2", 10, 5, 9),
			[]string{fmt.Sprintf(lost, 35), "unreachable@ctrl1 36s peer=ctrl2 why=refused", "unreachable@ctrl1 60s peer=ctrl2 why=refused", "stopping@ctrl1 70s"})},
		{"log ends during startup", "", "log-ends-at-start", slices.Concat(logtest.ConnectedPair(), []string{"stopping@ctrl2 20s", fmt.Sprintf(lost, 20), "starting@ctrl2 21s",
			"unreachable@ctrl1 22s peer=ctrl2 why=refused", "unreachable@ctrl1 60s peer=ctrl2 why=refused", "stopping@ctrl1 70s"})},
	} {
		s := logtest.Build(x.lines...)

		if got := logtest.FactNodes(s, "killed"); got != x.killed {
			t.Errorf("%s: killed %q, want %q", x.name, got, x.killed)
		}
		if got := logtest.LimitIDs(s.Coverage.MissingLogLimitations()); got != x.limits {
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
			slices.Concat(logtest.ConnectedPair(), logtest.AppliedLines("ctrl1", 10, 5, 24), logtest.AppliedLines("ctrl2", 10, 5, 9), logtest.AppliedLines("ctrl2", 20, 15, 24))},
		{"snapshot installed instead", "", slices.Concat(logtest.ConnectedPair(), logtest.AppliedLines("ctrl1", 10, 5, 24), logtest.AppliedLines("ctrl2", 10, 5, 9), []string{"snapshot-received@ctrl2 18s"}, logtest.AppliedLines("ctrl2", 20, 15, 24))},
		{"only two entries missing", "", slices.Concat(logtest.ConnectedPair(), logtest.AppliedLines("ctrl1", 10, 5, 24), logtest.AppliedLines("ctrl2", 10, 5, 9), logtest.AppliedLines("ctrl2", 17, 12, 24))},
		{"connection refused while the log is silent", "the log has a gap of 39s starting at 2026-11-22 19:00:02: ctrl1 got connection refused during that time",
			logtest.ConnectedPair("unreachable@ctrl1 10s peer=ctrl2 address=tls:b:1 why=refused", "unreachable@ctrl1 30s peer=ctrl2 address=tls:b:1 why=refused",
				"peer-connected@ctrl1 39s peer=ctrl2 address=tls:b:1", "members-changed@ctrl2 41s", "stopping@ctrl2 60s")},
		{"connection refused while the node is logging", "",
			logtest.ConnectedPair("unreachable@ctrl1 10s peer=ctrl2 address=tls:b:1 why=refused", "members-changed@ctrl2 20s", "unreachable@ctrl1 30s peer=ctrl2 address=tls:b:1 why=refused",
				"peer-connected@ctrl1 39s peer=ctrl2 address=tls:b:1", "members-changed@ctrl2 41s", "stopping@ctrl2 60s")},
		{"writable again, and never read-only", "the log has a gap of 30s starting at 2026-11-22 19:00:00: the node left read-only mode, but no line shows it entering that mode",
			logtest.ConnectedPair("read-write@ctrl2 30s", "stopping@ctrl2 60s")},
		{"writable again", "", logtest.ConnectedPair("read-only@ctrl2 20s", "read-write@ctrl2 30s", "stopping@ctrl2 60s")},
	} {
		got := ""
		for _, w := range logtest.Build(x.lines...).Coverage.WantedInputs() {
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
	b := logtest.NewCollector()
	logtest.Add(func(line ...*event.Match) {
		line[0].Level = event.LevelInfo
		b.Add(line...)
	}, logtest.ConnectedPair("peer-connected@ctrl1 30s peer=ctrl2 address=tls:b:1", "named@ctrl2 60s address=tls:b:1", "stopping@ctrl2 61s", "stopping@ctrl1 61s")...)
	if got := logtest.LimitIDs(history.Build(b).Coverage.MissingLogLimitations()); got != "log-has-a-hole" {
		t.Errorf("limits %q, want log-has-a-hole", got)
	}
}

func TestLimits_NameMissingLogs(t *testing.T) {
	b := logtest.NewCollector()
	b.AddSource(diagnosis.Source{Name: "ctrl9.log"})
	at := time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC)
	for i, m := range []*event.Match{
		{Effect: "started", Captures: []event.Field{{Key: "id", Value: "ctrl1"}}},
		{Effect: "peer-connected", Captures: []event.Field{{Key: "peer", Value: "ctrl2"}, {Key: "address", Value: "tls:b:1"}}},
		{Effect: "became-follower", Captures: []event.Field{{Key: "leader", Value: "ctrl3"}}},
	} {
		m.Source, m.Line, m.LoggedAt, m.LastLoggedAt, m.Count = "ctrl1.log", i+1, at, at, 1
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
	const refused = "unreachable@ctrl1 %ds peer=ctrl2 address=tls:b:1 why=refused"
	out := []string{fmt.Sprintf(refused, 20), fmt.Sprintf(refused, 50)}
	for _, x := range []struct {
		name, want string
		lines      []string
	}{
		{"log not provided", "member-unreachable", append([]string{"started@ctrl1 0s id=ctrl1", "peer-connected@ctrl1 2s peer=ctrl2 address=tls:b:1"}, out...)},
		{"log ends too early", "member-unreachable", logtest.ConnectedPair(out...)},
		{"log shows a shutdown", "", logtest.ConnectedPair(append(out, "stopping@ctrl2 19s")...)},
		{"reconnected", "", logtest.ConnectedPair(append(out, "peer-connected@ctrl1 55s peer=ctrl2 address=tls:b:1")...)},
		{"removed", "", logtest.ConnectedPair(append(out, "members-changed@ctrl1 19s command=3 member=ctrl2")...)},
		{"brief outage", "", logtest.ConnectedPair(out[0], fmt.Sprintf(refused, 25))},
	} {
		if got := logtest.LimitIDs(logtest.Build(x.lines...).Coverage.UnreachableMembers()); got != x.want {
			t.Errorf("%s: %q, want %q", x.name, got, x.want)
		}
	}
}

func TestLimits_BackwardJumpWithoutRestart(t *testing.T) {
	for _, x := range []struct {
		name, limits string
		lines        []string
	}{
		{"the clock is set back", "log-goes-back-in-time", []string{"started@ctrl1 0s id=ctrl1", "waiting@ctrl1 90s", "waiting@ctrl1 20s", "stopping@ctrl1 40s"}},
		{"restart", "", []string{"started@ctrl1 0s id=ctrl1", "waiting@ctrl1 90s", "starting@ctrl1 20s", "started@ctrl1 21s id=ctrl1", "stopping@ctrl1 40s"}},
		{"lines slightly out of order", "", []string{"started@ctrl1 0s id=ctrl1", "waiting@ctrl1 24s", "waiting@ctrl1 20s", "stopping@ctrl1 40s"}},
	} {
		if got := logtest.LimitIDs(logtest.Build(x.lines...).Coverage.MissingLogLimitations()); got != x.limits {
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
		use := slices.Concat(logtest.ConnectedPair(), logtest.AppliedLines("ctrl1", 10, 5, 50))
		for i, l := range logtest.AppliedLines("ctrl2", 10, 5, 50) {
			if x.every == 0 || i%x.every != x.every-1 {
				use = append(use, l)
			}
		}
		use = append(use, "stopping@ctrl1 90s", "stopping@ctrl2 90s")
		if got := logtest.LimitIDs(logtest.Build(use...).Coverage.MissingLogLimitations()); got != x.limits {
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
		{"log starts after the process", true, []string{"waiting@ctrl1 10s", "stopping@ctrl1 60s"}},
		{"log includes the startup", false, []string{"started@ctrl1 10s id=ctrl1", "stopping@ctrl1 60s"}},
	} {
		s := logtest.Build(x.lines...)
		if got := s.Coverage.IncompleteLogReason("ctrl1", at(s, -5), at(s, 5)) != ""; got != x.missing {
			t.Errorf("%s: lines may be missing before: %v, want %v", x.name, got, x.missing)
		}
		if why := s.Coverage.IncompleteLogReason("ctrl1", at(s, 1), at(s, 5)); why != "" {
			t.Errorf("%s: lines are missing after its beginning: %s", x.name, why)
		}
	}
}

func TestLimits_NoStartupInAnyLog(t *testing.T) {
	running := []string{"applied@ctrl1 10s index=5 type=Update", "applied@ctrl2 10s index=5 type=Update", "stopping@ctrl1 20s", "stopping@ctrl2 20s"}
	for _, x := range []struct {
		name, limits, wanted string
		lines                []string
	}{
		{"none", "log-begins-midway", "the logs from ctrl1 and ctrl2 since their last startup", running},
		{"one of them", "log-begins-midway", "the log from ctrl1 since its last startup", []string{running[0], running[2]}},
		{"a start is shown later", "", "", slices.Concat(running, []string{"started@ctrl1 25s id=ctrl1", "storage-opened@ctrl1 26s", "became-follower@ctrl1 26s", "stopping@ctrl1 30s", "stopping@ctrl2 30s"})},
		{"all start", "", "", slices.Concat(logtest.ConnectedPair(), running)},
		{"not a controller", "", "", []string{"connection-broke@router1 10s", "stopping@router1 20s"}},
	} {
		s := logtest.Build(x.lines...)
		if got := logtest.LimitIDs(s.Coverage.MissingLogLimitations()); got != x.limits {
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
	lines := []string{"started@ctrl1 0s id=ctrl1", "storage-opened@ctrl1 1s", "started@ctrl2 0s id=ctrl2", "storage-opened@ctrl2 1s", "stopping@ctrl1 20s", "stopping@ctrl2 20s"}
	s := logtest.Build(lines...)
	if got := logtest.LimitIDs(s.Coverage.MissingLogLimitations()); got != "log-without-raft" {
		t.Errorf("limits %q, want %q", got, "log-without-raft")
	}
	if w := s.Coverage.WantedInputs(); len(w) != 1 || w[0].What != "the file with the Raft messages from ctrl1 and ctrl2 (raft.logFile or cluster.logFile in the configuration)" {
		t.Errorf("wanted: %v", w)
	}
	if got := logtest.LimitIDs(logtest.Build(append([]string{"blank@ctrl1 0.5s", "became-follower@ctrl2 0.5s"}, lines...)...).Coverage.MissingLogLimitations()); got != "" {
		t.Errorf("with Raft messages: limits %q", got)
	}
}
