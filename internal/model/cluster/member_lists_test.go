package cluster_test

import (
	"slices"
	"testing"

	"zlog/internal/model/history/historytest"
	"zlog/internal/model/raftlog"
)

// The member lists that controllers log, as JSON and as text. Build replaces ~ with a space.
const (
	memberListJSON = `list={"Servers":[{"Suffrage":0,"ID":"ctrl1","Address":"tls:10.0.0.1:6262"},{"Suffrage":0,"ID":"ctrl2","Address":"tls:10.0.0.2:6262"},{"Suffrage":0,"ID":"ctrl3","Address":"tls:10.0.0.3:6262"}],"Index":8}`
	memberListText = "list=ServersWithIndex[Index:~8,~Servers:~ctrl1->tls:10.0.0.1:6262,~ctrl2->tls:10.0.0.2:6262,~ctrl3->tls:10.0.0.3:6262]"
)

func TestMemberLists_AllFormats(t *testing.T) {
	for _, list := range []string{memberListJSON, memberListText} {
		s := historytest.Build("ctrl1 0 started id=ctrl1", "ctrl1 5 members-updated "+list)
		v := slices.DeleteFunc(s.Memberships[0].Servers, func(sv raftlog.Server) bool { return !sv.Voter })
		if len(v) != 3 || v[2].ID != "ctrl3" || v[2].Address != "tls:10.0.0.3:6262" {
			t.Errorf("%s: voters %v", list, v)
		}
	}
	if got := raftlog.ParseServers("ServersWithIndex[Index: 0, Servers: ]"); len(got) > 0 {
		t.Errorf("an empty list has %v", got)
	}
}

// Without Raft messages, other lines still show the leader, the members and unreachable peers.
func TestFacts_WithoutRaftLog(t *testing.T) {
	calm := []string{"ctrl1 0 started id=ctrl1", "ctrl1 0.1 storage-opened", "ctrl2 0 started id=ctrl2", "ctrl2 0.1 storage-opened", "ctrl1 3 leads",
		"ctrl1 4 members-updated " + memberListJSON, "ctrl2 5 peer-connected peer=ctrl1 address=tls:10.0.0.1:6262"}
	dead := append(append([]string{}, calm...), "ctrl1 20 noise", "ctrl2 20.1 peer-disconnected peer=ctrl1", "ctrl2 22 unreachable address=tls:10.0.0.1:6262 why=refused",
		"ctrl2 24 leads", "ctrl2 40 noise")
	if got := historytest.FactNodes(historytest.Build(dead...), "failover"); got != "ctrl2" {
		t.Errorf("a leader dies: failover on %q, want ctrl2", got)
	}
	if got := historytest.FactNodes(historytest.Build(append(dead, "ctrl2 2 became-follower leader=ctrl1")...), "failover"); got != "" {
		t.Errorf("Raft messages show no election: failover on %q, want none", got)
	}
	back := append(append([]string{}, calm...), "ctrl2 24 leads", "ctrl1 50 leads", "ctrl2 60 noise")
	if got := historytest.FactNodes(historytest.Build(back...), "failover"); got != "ctrl2 ctrl1" {
		t.Errorf("it leads again: failover on %q, want ctrl2 and ctrl1", got)
	}
	cut := append(append([]string{}, calm...), "ctrl2 20 unreachable address=tls:10.0.0.1:6262 why=timeout", "ctrl2 32 unreachable address=tls:10.0.0.1:6262 why=timeout",
		"ctrl2 40 peer-connected peer=ctrl1 address=tls:10.0.0.1:6262", "ctrl1 60 noise")
	if got := historytest.FactNodes(historytest.Build(cut...), "link-down"); got != "ctrl2" {
		t.Errorf("a link is cut: link-down on %q, want ctrl2", got)
	}
}

func TestRemovedRunning_FromMemberLists(t *testing.T) {
	const without = "list=ServersWithIndex[Index:~9,~Servers:~ctrl1->tls:10.0.0.1:6262,~ctrl2->tls:10.0.0.2:6262]"
	lines := []string{"ctrl1 0 started id=ctrl1", "ctrl3 0 started id=ctrl3", "ctrl1 5 members-updated " + memberListText, "ctrl1 10 members-updated " + without}
	for last, want := range map[string]string{"ctrl3 12 noise": "", "ctrl3 70 noise": "ctrl3"} {
		if got := historytest.FactNodes(historytest.Build(append(lines, last, "ctrl1 71 noise")...), "removed-running"); got != want {
			t.Errorf("%s: removed-running on %q, want %q", last, got, want)
		}
	}
	if got := historytest.FactNodes(historytest.Build(append(lines, "ctrl1 20 members-updated "+memberListText, "ctrl3 70 noise", "ctrl1 71 noise")...), "removed-running"); got != "" {
		t.Errorf("added back: removed-running on %q", got)
	}
}

func TestAddressChanged_FromMemberLists(t *testing.T) {
	lines := []string{"ctrl1 0 started id=ctrl1", "ctrl3 0 started id=ctrl3", "ctrl1 5 members-updated " + memberListText, "ctrl3 20 stopped", "ctrl3 24 started id=ctrl3"}
	for address, want := range map[string]string{"tls:10.0.0.3:6262": "", "tls:10.0.0.77:6262": "ctrl3"} {
		if got := historytest.FactNodes(historytest.Build(append(lines, "ctrl1 30 peer-connected peer=ctrl3 address="+address)...), "address-changed"); got != want {
			t.Errorf("from %s: address-changed on %q, want %q", address, got, want)
		}
	}
}

func TestOutages_IgnoreOwnAddress(t *testing.T) {
	lines := []string{"ctrl3 0 started id=ctrl3", "ctrl3 5 members-updated " + memberListText, "ctrl3 10 unreachable address=tls:10.0.0.3:6262 why=refused",
		"ctrl3 30 unreachable address=tls:10.0.0.3:6262 why=refused"}
	if got := historytest.FactNodes(historytest.Build(lines...), "link-down"); got != "" {
		t.Errorf("it dials the address that it had: link-down on %q", got)
	}
}

// The warning is logged once, after a minute, and states how long there has been no leader.
func TestQuorumLost_BackdatedByNoLeaderWarning(t *testing.T) {
	lines := []string{"ctrl1 0 started id=ctrl1", "ctrl1 0.1 storage-opened", "ctrl1 3 members-updated " + memberListJSON,
		"ctrl1 22 unreachable address=tls:10.0.0.2:6262 why=refused", "ctrl1 22 unreachable address=tls:10.0.0.3:6262 why=refused",
		"ctrl1 80 leaderless elapsed=1m0s"}
	if got := historytest.FactNodes(historytest.Build(append(lines, "ctrl1 150 stopping")...), "quorum-lost"); got != "ctrl1" {
		t.Errorf("two are down: quorum-lost on %q", got)
	}
	if got := historytest.FactNodes(historytest.Build(append(lines, "ctrl1 85 peer-connected peer=ctrl2 address=tls:10.0.0.2:6262", "ctrl1 150 stopping")...), "quorum-lost"); got != "ctrl1" {
		t.Errorf("one is back afterwards: quorum-lost on %q", got)
	}
	if got := historytest.FactNodes(historytest.Build(append(lines[:3:3], lines[5], "ctrl1 150 stopping")...), "quorum-lost"); got != "" {
		t.Errorf("no peer is unreachable: quorum-lost on %q", got)
	}
}
