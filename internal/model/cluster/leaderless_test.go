package cluster_test

import (
	"slices"
	"testing"

	"zlog/internal/data/event"
	"zlog/internal/pipeline/logtest"
)

// The leader and one other of three voters are killed. The logs are from the survivor and the old leader.
func TestQuorumLost_KilledLeaderReturns(t *testing.T) {
	old := []string{"started@ctrl1 0s id=ctrl1", "configured@ctrl1 1s servers=[" + logtest.ThreeVoters + "]", "became-leader@ctrl1 2s", "waiting@ctrl1 10s"}
	survivor := []string{"started@ctrl2 0s id=ctrl2", "configured@ctrl2 1s servers=[" + logtest.ThreeVoters + "]", "became-follower@ctrl2 3s leader=ctrl1", "lost-leader@ctrl2 15s",
		"became-candidate@ctrl2 15s", "unreachable@ctrl2 16s peer=ctrl1 why=refused", "unreachable@ctrl2 16s peer=ctrl3 why=refused", "became-candidate@ctrl2 70s"}
	for _, x := range []struct {
		name, lost, shut string
		lines            []string
	}{
		{"survivor is elected", "ctrl2", "", []string{"started@ctrl1 80s id=ctrl1", "became-leader@ctrl2 85s"}},
		{"old leader is elected, survivor names no leader", "ctrl2", "",
			[]string{"started@ctrl1 80s id=ctrl1", "peer-connected@ctrl2 83s peer=ctrl1", "became-follower@ctrl2 84s", "became-leader@ctrl1 84s", "stopping@ctrl2 110s"}},
		{"old leader never stopped", "", "ctrl2", []string{"waiting@ctrl1 85s", "became-follower@ctrl2 85s"}},
	} {
		s := logtest.Build(append(append(append([]string{}, old...), survivor...), x.lines...)...)
		if got := logtest.FactNodes(s, "quorum-lost"); got != x.lost {
			t.Errorf("%s: quorum-lost on %q, want %q", x.name, got, x.lost)
		}
		if got := logtest.FactNodes(s, "shut-out"); got != x.shut {
			t.Errorf("%s: shut-out on %q, want %q", x.name, got, x.shut)
		}
	}
}

// A log without info lines does not show that a candidate became a follower.
func TestLeaderless_EndsWhenElectionsStopAfterContact(t *testing.T) {
	for contact, want := range map[string]string{"peer-connected@ctrl2 83s peer=ctrl1": "ctrl2", "noise@ctrl2 83s": ""} {
		s := logtest.Build("started@ctrl2 0s id=ctrl2", "configured@ctrl2 1s servers=["+logtest.ThreeVoters+"]",
			"lost-leader@ctrl2 15s", "became-candidate@ctrl2 15s", "became-candidate@ctrl2 80s", contact, "stopping@ctrl2 3600s")
		if got := logtest.FactNodes(s, "leader-found"); got != want {
			t.Errorf("%s: leader-found on %q, want %q", contact, got, want)
		}
	}
}

func TestQuorumLost_IgnoresLeaderOfOtherCluster(t *testing.T) {
	lines := []string{"started@ctrl1 0s id=ctrl1", "configured@ctrl1 1s servers=[" + logtest.ThreeVoters + "]", "stepped-down@ctrl1 20s", "became-candidate@ctrl1 23s",
		"unreachable@ctrl1 24s peer=ctrl2 why=timeout", "unreachable@ctrl1 24s peer=ctrl3 why=timeout", "became-candidate@ctrl1 60s", "started@ctrl4 0s id=ctrl4"}
	for _, x := range []struct{ name, servers, lost string }{
		{"a non-member", "{Suffrage:Voter~ID:ctrl4~Address:tls:10.0.0.4:6262}", "ctrl1"},
		{"a member", logtest.ThreeVoters + "~{Suffrage:Voter~ID:ctrl4~Address:tls:10.0.0.4:6262}", ""},
	} {
		s := logtest.Build(append(append([]string{}, lines...), "configured@ctrl4 1s servers=["+x.servers+"]", "became-leader@ctrl4 30s", "waiting@ctrl4 70s")...)
		if got := logtest.FactNodes(s, "quorum-unreachable"); got != x.lost {
			t.Errorf("%s leads: quorum-unreachable on %q, want %q", x.name, got, x.lost)
		}
	}
}

func TestFrozen_ReconnectsInSameSecond(t *testing.T) {
	for _, x := range []struct{ name, back, want string }{
		{"in the same second", "peer-connected@ctrl1 50s peer=ctrl2", "ctrl1"},
		{"later", "peer-connected@ctrl1 55s peer=ctrl2", "ctrl1"},
		{"never", "waiting@ctrl1 70s", ""},
	} {
		s := logtest.Build("started@ctrl1 0s id=ctrl1", "became-leader@ctrl1 2s", "started@ctrl2 0s id=ctrl2", "became-follower@ctrl2 5s leader=ctrl1",
			"lost-leader@ctrl2 28s leader=ctrl1", "connection-broke@ctrl1 50s silence=30s", x.back)
		if got := logtest.FactNodes(s, "frozen"); got != x.want {
			t.Errorf("%s: frozen on %q, want %q", x.name, got, x.want)
		}
	}
}

// A connection just before the failure is not a reconnect.
func TestQuorumLost_RightAfterConnecting(t *testing.T) {
	lines := []string{"started@ctrl1 0s id=ctrl1", "configured@ctrl1 1s servers=[" + logtest.ThreeVoters + "]", "became-leader@ctrl1 2s"}
	fall := []string{"stepped-down@ctrl1 24s", "unreachable@ctrl1 24s peer=ctrl2 why=refused", "unreachable@ctrl1 24s peer=ctrl3 why=refused"}
	for _, x := range []struct {
		name, lost string
		then       []string
	}{
		{"connected before", "ctrl1", append([]string{"peer-connected@ctrl1 22s peer=ctrl2"}, fall...)},
		{"connected again", "", append(fall, "peer-connected@ctrl1 28s peer=ctrl2")},
	} {
		s := logtest.Build(slices.Concat(lines, x.then, []string{"became-candidate@ctrl1 60s"})...)
		if got := logtest.FactNodes(s, "quorum-lost"); got != x.lost {
			t.Errorf("%s: quorum-lost on %q, want %q", x.name, got, x.lost)
		}
	}
}

func TestTenures_MergeFollowerReports(t *testing.T) {
	var lines []string
	for _, n := range []string{"ctrl2", "ctrl3"} {
		lines = append(lines, "started@"+n+" 0s id="+n, "configured@"+n+" 0s servers=["+logtest.ThreeVoters+"]", "became-follower@"+n+" 1s")
	}
	lines = append(lines, "stopping@ctrl2 30s", "started@ctrl2 31s id=ctrl2", "became-follower@ctrl2 33s leader=ctrl1", "lost-leader@ctrl3 60s leader=ctrl1",
		"lost-leader@ctrl2 61s leader=ctrl1", "became-leader@ctrl3 62s")
	s := logtest.Build(lines...)
	if got := logtest.FactNodes(s, "leader"); got != "ctrl1 ctrl3" {
		t.Errorf("leaders %q, want ctrl1 once and ctrl3", got)
	}
	if got := logtest.FactNodes(s, "flapping"); got != "" {
		t.Errorf("flapping on %q", got)
	}
	// A log without a startup line is identified by its file name.
	s = logtest.Build("became-leader@ctrl1 5s", "started@ctrl2 0s id=ctrl2", "became-follower@ctrl2 6s leader=ctrl1", "stepped-down@ctrl1 20s", "lost-leader@ctrl2 21s leader=ctrl1")
	if got := logtest.FactNodes(s, "leader"); got != "ctrl1" {
		t.Errorf("leaders %q, want ctrl1 once", got)
	}
}

func TestQuorumUnreachable_RequiresContinuedElections(t *testing.T) {
	lines := []string{"started@ctrl1 0s id=ctrl1", "configured@ctrl1 1s servers=[" + logtest.ThreeVoters + "]", "became-leader@ctrl1 2s",
		"contact-missed@ctrl1 20s peer=ctrl2", "contact-missed@ctrl1 20s peer=ctrl3", "stepped-down@ctrl1 20s"}
	for _, x := range []struct{ name, line, lost string }{
		{"stops seeking a leader", "stopping@ctrl1 60s", ""},
		{"starts another election", "became-candidate@ctrl1 26s", "ctrl1"},
		{"its log ends", "other@ctrl1 28s", "ctrl1"},
	} {
		if got := logtest.FactNodes(logtest.Build(append(append([]string{}, lines...), x.line, x.line)...), "quorum-unreachable"); got != x.lost {
			t.Errorf("%s: quorum-unreachable on %q, want %q", x.name, got, x.lost)
		}
	}
}

// A follower dials its other peers only during an election, so it never logs that those paths are back.
func TestPartition_EndsWhenTheCandidateFindsALeader(t *testing.T) {
	var lines []string
	for _, id := range []string{"ctrl1", "ctrl2", "ctrl3"} {
		lines = append(lines, "started@"+id+" 0s id="+id, "configured@"+id+" 1s servers=["+logtest.ThreeVoters+"]", "x@"+id+" 110s")
	}
	lines = append(lines, "became-leader@ctrl1 2s", "lost-leader@ctrl3 20s leader=ctrl1",
		"unreachable@ctrl3 25s peer=ctrl2 why=timeout", "unreachable@ctrl3 71s peer=ctrl2 why=timeout")
	for last, want := range map[string]string{"became-follower@ctrl3 70s leader=ctrl1": "ctrl3", "became-candidate@ctrl3 100s": ""} {
		all := append(slices.Clone(lines), last)
		slices.SortStableFunc(all, func(a, b string) int { return logtest.ParseLog(a)[0].At.Compare(logtest.ParseLog(b)[0].At) })
		s := logtest.Build(all...)
		if got := logtest.FactNodes(s, "recovered"); got != want || logtest.FactNodes(s, "partition") == "" {
			t.Errorf("after %s: recovered on %q, want %q", last, got, want)
		}
	}
}

func TestFlapping_LeavesOutElectionsWithAKnownCause(t *testing.T) {
	cluster := []string{"started@ctrl1 0s id=ctrl1", "started@ctrl2 0s id=ctrl2", "started@ctrl3 0s id=ctrl3",
		"configured@ctrl1 1s servers=[" + logtest.ThreeVoters + "]", "became-leader@ctrl1 2s",
		"stepped-down@ctrl1 60s", "lost-leader@ctrl2 61s", "became-leader@ctrl2 62s",
		"stepped-down@ctrl2 120s", "lost-leader@ctrl3 121s", "became-leader@ctrl3 122s",
		"lost-leader@ctrl1 181s", "became-leader@ctrl1 182s"}
	for _, x := range []struct {
		name, flaps, stable string
		lines               []string
	}{
		{"three elections", "ctrl1", "", []string{"stepped-down@ctrl3 180s", "waiting@ctrl1 300s"}},
		{"and then ten quiet minutes", "ctrl1", "ctrl1", []string{"stepped-down@ctrl3 180s", "waiting@ctrl1 800s"}},
		// What recovers here is the quorum.
		{"the last leader lost the voters that it needed", "", "ctrl3", []string{"stopped@ctrl1 170s", "stopped@ctrl2 170s", "stepped-down@ctrl3 180s", "started@ctrl1 180500ms id=ctrl1", "waiting@ctrl1 300s"}},
		{"the last leader panicked", "", "", []string{"panicked@ctrl3 180s", "waiting@ctrl1 300s"}},
	} {
		s := logtest.Build(slices.Concat(cluster, x.lines)...)
		if flaps, stable := logtest.FactNodes(s, "flapping"), logtest.FactNodes(s, "recovered"); flaps != x.flaps || stable != x.stable {
			t.Errorf("%s: flapping on %q and recovered on %q, want %q and %q", x.name, flaps, stable, x.flaps, x.stable)
		}
	}
}

func TestMemberAway_ClaimsNoQuorumThatTheCountRulesOut(t *testing.T) {
	lines := []string{"started@ctrl1 0s id=ctrl1", "configured@ctrl1 1s servers=[" + logtest.ThreeVoters + "]", "became-leader@ctrl1 2s",
		"unreachable@ctrl1 10s peer=ctrl3 why=refused", "unreachable@ctrl1 100s peer=ctrl3 why=refused", "unreachable@ctrl1 200s peer=ctrl3 why=refused"}
	for last, want := range map[string]string{"waiting@ctrl1 201s": "yes", "stopping@ctrl1 201s": "no"} {
		facts := logtest.Build(append(slices.Clone(lines), last)...).Facts
		i := slices.IndexFunc(facts, func(f *event.Match) bool { return f.Signature == "fact:member-away" })
		if i < 0 || facts[i].Capture("leader") != want {
			t.Errorf("%s: want the fact member-away with leader=%s, in %v", last, want, facts)
		}
	}
}
