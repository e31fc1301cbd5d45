package cluster_test

import (
	"slices"
	"testing"

	"zlog/internal/model/history/historytest"
)

// The leader and one other of three voters are killed. The logs are from the survivor and the old leader.
func TestQuorumLost_KilledLeaderReturns(t *testing.T) {
	old := []string{"ctrl1 0 started id=ctrl1", "ctrl1 1 configured servers=[" + historytest.ThreeVoters + "]", "ctrl1 2 became-leader", "ctrl1 10 waiting"}
	survivor := []string{"ctrl2 0 started id=ctrl2", "ctrl2 1 configured servers=[" + historytest.ThreeVoters + "]", "ctrl2 3 became-follower leader=ctrl1", "ctrl2 15 lost-leader",
		"ctrl2 15 became-candidate", "ctrl2 16 unreachable peer=ctrl1 why=refused", "ctrl2 16 unreachable peer=ctrl3 why=refused", "ctrl2 70 became-candidate"}
	for _, x := range []struct {
		name, lost, shut string
		lines            []string
	}{
		{"survivor is elected", "ctrl2", "", []string{"ctrl1 80 started id=ctrl1", "ctrl2 85 became-leader"}},
		{"old leader is elected, survivor names no leader", "ctrl2", "",
			[]string{"ctrl1 80 started id=ctrl1", "ctrl2 83 peer-connected peer=ctrl1", "ctrl2 84 became-follower", "ctrl1 84 became-leader", "ctrl2 110 stopping"}},
		{"old leader never stopped", "", "ctrl2", []string{"ctrl1 85 waiting", "ctrl2 85 became-follower"}},
	} {
		s := historytest.Build(append(append(append([]string{}, old...), survivor...), x.lines...)...)
		if got := historytest.FactNodes(s, "quorum-lost"); got != x.lost {
			t.Errorf("%s: quorum-lost on %q, want %q", x.name, got, x.lost)
		}
		if got := historytest.FactNodes(s, "shut-out"); got != x.shut {
			t.Errorf("%s: shut-out on %q, want %q", x.name, got, x.shut)
		}
	}
}

func TestQuorumLost_IgnoresLeaderOfOtherCluster(t *testing.T) {
	lines := []string{"ctrl1 0 started id=ctrl1", "ctrl1 1 configured servers=[" + historytest.ThreeVoters + "]", "ctrl1 20 stepped-down", "ctrl1 23 became-candidate",
		"ctrl1 24 unreachable peer=ctrl2 why=refused", "ctrl1 24 unreachable peer=ctrl3 why=refused", "ctrl1 60 became-candidate", "ctrl4 0 started id=ctrl4"}
	for _, x := range []struct{ name, servers, lost string }{
		{"a non-member", "{Suffrage:Voter~ID:ctrl4~Address:tls:10.0.0.4:6262}", "ctrl1"},
		{"a member", historytest.ThreeVoters + "~{Suffrage:Voter~ID:ctrl4~Address:tls:10.0.0.4:6262}", ""},
	} {
		s := historytest.Build(append(append([]string{}, lines...), "ctrl4 1 configured servers=["+x.servers+"]", "ctrl4 30 became-leader", "ctrl4 70 waiting")...)
		if got := historytest.FactNodes(s, "quorum-lost"); got != x.lost {
			t.Errorf("%s leads: quorum-lost on %q, want %q", x.name, got, x.lost)
		}
	}
}

func TestFrozen_ReconnectsInSameSecond(t *testing.T) {
	for _, x := range []struct{ name, back, want string }{
		{"in the same second", "ctrl1 50 peer-connected peer=ctrl2", "ctrl1"},
		{"later", "ctrl1 55 peer-connected peer=ctrl2", "ctrl1"},
		{"never", "ctrl1 70 waiting", ""},
	} {
		s := historytest.Build("ctrl1 0 started id=ctrl1", "ctrl1 2 became-leader", "ctrl2 0 started id=ctrl2", "ctrl2 5 became-follower leader=ctrl1",
			"ctrl2 28 lost-leader leader=ctrl1", "ctrl1 50 connection-broke silence=30s", x.back)
		if got := historytest.FactNodes(s, "frozen"); got != x.want {
			t.Errorf("%s: frozen on %q, want %q", x.name, got, x.want)
		}
	}
}

// A connection just before the failure is not a reconnect.
func TestQuorumLost_RightAfterConnecting(t *testing.T) {
	lines := []string{"ctrl1 0 started id=ctrl1", "ctrl1 1 configured servers=[" + historytest.ThreeVoters + "]", "ctrl1 2 became-leader"}
	fall := []string{"ctrl1 24 stepped-down", "ctrl1 24 unreachable peer=ctrl2 why=refused", "ctrl1 24 unreachable peer=ctrl3 why=refused"}
	for _, x := range []struct {
		name, met, lost string
	}{
		{"connected before", "ctrl1 22 peer-connected peer=ctrl2", "ctrl1"},
		{"connected again", "ctrl1 28 peer-connected peer=ctrl2", ""},
	} {
		s := historytest.Build(append(append(append([]string{}, lines...), slices.Sorted(slices.Values(append([]string{x.met}, fall...)))...), "ctrl1 60 became-candidate")...)
		if got := historytest.FactNodes(s, "quorum-lost"); got != x.lost {
			t.Errorf("%s: quorum-lost on %q, want %q", x.name, got, x.lost)
		}
	}
}

func TestTenures_MergeFollowerReports(t *testing.T) {
	var lines []string
	for _, n := range []string{"ctrl2", "ctrl3"} {
		lines = append(lines, n+" 0 started id="+n, n+" 0 configured servers=["+historytest.ThreeVoters+"]", n+" 1 became-follower")
	}
	lines = append(lines, "ctrl2 30 stopping", "ctrl2 31 started id=ctrl2", "ctrl2 33 became-follower leader=ctrl1", "ctrl3 60 lost-leader leader=ctrl1",
		"ctrl2 61 lost-leader leader=ctrl1", "ctrl3 62 became-leader")
	s := historytest.Build(lines...)
	if got := historytest.FactNodes(s, "leader"); got != "ctrl1 ctrl3" {
		t.Errorf("leaders %q, want ctrl1 once and ctrl3", got)
	}
	if got := historytest.FactNodes(s, "flapping"); got != "" {
		t.Errorf("flapping on %q", got)
	}
	// A log without a startup line is identified by its file name.
	s = historytest.Build("ctrl1 5 became-leader", "ctrl2 0 started id=ctrl2", "ctrl2 6 became-follower leader=ctrl1", "ctrl1 20 stepped-down", "ctrl2 21 lost-leader leader=ctrl1")
	if got := historytest.FactNodes(s, "leader"); got != "ctrl1" {
		t.Errorf("leaders %q, want ctrl1 once", got)
	}
}

func TestQuorumUnreachable_RequiresContinuedElections(t *testing.T) {
	lines := []string{"ctrl1 0 started id=ctrl1", "ctrl1 1 configured servers=[" + historytest.ThreeVoters + "]", "ctrl1 2 became-leader",
		"ctrl1 20 contact-missed peer=ctrl2", "ctrl1 20 contact-missed peer=ctrl3", "ctrl1 20 stepped-down"}
	for _, x := range []struct{ name, line, lost string }{
		{"stops seeking a leader", "ctrl1 60 stopping", ""},
		{"starts another election", "ctrl1 26 became-candidate", "ctrl1"},
		{"its log ends", "ctrl1 28 other", "ctrl1"},
	} {
		if got := historytest.FactNodes(historytest.Build(append(append([]string{}, lines...), x.line, x.line)...), "quorum-unreachable"); got != x.lost {
			t.Errorf("%s: quorum-unreachable on %q, want %q", x.name, got, x.lost)
		}
	}
}
