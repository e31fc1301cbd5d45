package cluster_test

import (
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/model/raftlog"
	"zlog/internal/pipeline/logtest"
)

// The member lists that controllers log, as JSON and as text. Build replaces ~ with a space.
const (
	memberListJSON = `list={"Servers":[{"Suffrage":0,"ID":"ctrl1","Address":"tls:10.0.0.1:6262"},{"Suffrage":0,"ID":"ctrl2","Address":"tls:10.0.0.2:6262"},{"Suffrage":0,"ID":"ctrl3","Address":"tls:10.0.0.3:6262"}],"Index":8}`
	memberListText = "list=ServersWithIndex[Index:~8,~Servers:~ctrl1->tls:10.0.0.1:6262,~ctrl2->tls:10.0.0.2:6262,~ctrl3->tls:10.0.0.3:6262]"
)

func TestMemberLists_AllFormats(t *testing.T) {
	for list, suffrage := range map[string]diagnosis.Suffrage{memberListJSON: diagnosis.Voter, memberListText: ""} {
		s := logtest.Build("started@ctrl1 0s id=ctrl1", "members-updated@ctrl1 5s "+list)
		v := s.Memberships[0].Servers
		if len(v) != 3 || v[2] != (raftlog.Server{ID: "ctrl3", Address: "tls:10.0.0.3:6262", Suffrage: suffrage}) {
			t.Errorf("%s: voters %v", list, v)
		}
	}
	if got := raftlog.ParseServers("ServersWithIndex[Index: 0, Servers: ]"); len(got) > 0 {
		t.Errorf("an empty list has %v", got)
	}
}

// Without Raft messages, other lines still show the leader, the members and unreachable peers.
func TestFacts_WithoutRaftLog(t *testing.T) {
	calm := []string{"started@ctrl1 0s id=ctrl1", "storage-opened@ctrl1 0.1s", "started@ctrl2 0s id=ctrl2", "storage-opened@ctrl2 0.1s", "leads@ctrl1 3s",
		"members-updated@ctrl1 4s " + memberListJSON, "peer-connected@ctrl2 5s peer=ctrl1 address=tls:10.0.0.1:6262"}
	dead := append(append([]string{}, calm...), "noise@ctrl1 20s", "peer-disconnected@ctrl2 20.1s peer=ctrl1", "unreachable@ctrl2 22s address=tls:10.0.0.1:6262 why=refused",
		"leads@ctrl2 24s", "noise@ctrl2 40s")
	if got := logtest.FactNodes(logtest.Build(dead...), "failover"); got != "ctrl2" {
		t.Errorf("a leader dies: failover on %q, want ctrl2", got)
	}
	if got := logtest.FactNodes(logtest.Build(append(dead, "became-follower@ctrl2 2s leader=ctrl1")...), "failover"); got != "" {
		t.Errorf("Raft messages show no election: failover on %q, want none", got)
	}
	back := append(append([]string{}, calm...), "leads@ctrl2 24s", "leads@ctrl1 50s", "noise@ctrl2 60s")
	if got := logtest.FactNodes(logtest.Build(back...), "failover"); got != "ctrl2 ctrl1" {
		t.Errorf("it leads again: failover on %q, want ctrl2 and ctrl1", got)
	}
	cut := append(append([]string{}, calm...), "unreachable@ctrl2 20s address=tls:10.0.0.1:6262 why=timeout", "unreachable@ctrl2 32s address=tls:10.0.0.1:6262 why=timeout",
		"peer-connected@ctrl2 40s peer=ctrl1 address=tls:10.0.0.1:6262", "noise@ctrl1 60s")
	if got := logtest.FactNodes(logtest.Build(cut...), "link-down"); got != "ctrl2" {
		t.Errorf("a link is cut: link-down on %q, want ctrl2", got)
	}
}

func TestRemovedRunning_FromMemberLists(t *testing.T) {
	const without = "list=ServersWithIndex[Index:~9,~Servers:~ctrl1->tls:10.0.0.1:6262,~ctrl2->tls:10.0.0.2:6262]"
	lines := []string{"started@ctrl1 0s id=ctrl1", "started@ctrl3 0s id=ctrl3", "members-updated@ctrl1 5s " + memberListText, "members-updated@ctrl1 10s " + without}
	for last, want := range map[string]string{"noise@ctrl3 12s": "", "noise@ctrl3 70s": "ctrl3"} {
		if got := logtest.FactNodes(logtest.Build(append(lines, last, "noise@ctrl1 71s")...), "removed-running"); got != want {
			t.Errorf("%s: removed-running on %q, want %q", last, got, want)
		}
	}
	if got := logtest.FactNodes(logtest.Build(append(lines, "members-updated@ctrl1 20s "+strings.Replace(memberListText, "~8", "~10", 1), "noise@ctrl3 70s", "noise@ctrl1 71s")...), "removed-running"); got != "" {
		t.Errorf("added back: removed-running on %q", got)
	}
}

func TestAddressChanged_FromMemberLists(t *testing.T) {
	lines := []string{"started@ctrl1 0s id=ctrl1", "started@ctrl3 0s id=ctrl3", "members-updated@ctrl1 5s " + memberListText, "stopped@ctrl3 20s", "started@ctrl3 24s id=ctrl3"}
	for address, want := range map[string]string{"tls:10.0.0.3:6262": "", "tls:10.0.0.77:6262": "ctrl3"} {
		if got := logtest.FactNodes(logtest.Build(append(lines, "peer-connected@ctrl1 30s peer=ctrl3 address="+address)...), "address-changed"); got != want {
			t.Errorf("from %s: address-changed on %q, want %q", address, got, want)
		}
	}
}

func TestOutages_IgnoreOwnAddress(t *testing.T) {
	lines := []string{"started@ctrl3 0s id=ctrl3", "members-updated@ctrl3 5s " + memberListText, "unreachable@ctrl3 10s address=tls:10.0.0.3:6262 why=refused",
		"unreachable@ctrl3 30s address=tls:10.0.0.3:6262 why=refused"}
	if got := logtest.FactNodes(logtest.Build(lines...), "link-down"); got != "" {
		t.Errorf("it dials the address that it had: link-down on %q", got)
	}
}

// The warning is logged once, after a minute, and states how long there has been no leader.
func TestQuorumLost_BackdatedByNoLeaderWarning(t *testing.T) {
	lines := []string{"started@ctrl1 0s id=ctrl1", "storage-opened@ctrl1 0.1s", "members-updated@ctrl1 3s " + memberListJSON,
		"unreachable@ctrl1 22s address=tls:10.0.0.2:6262 why=refused", "unreachable@ctrl1 22s address=tls:10.0.0.3:6262 why=refused",
		"leaderless@ctrl1 80s elapsed=1m0s"}
	if got := logtest.FactNodes(logtest.Build(append(lines, "stopping@ctrl1 150s")...), "quorum-lost"); got != "ctrl1" {
		t.Errorf("two are down: quorum-lost on %q", got)
	}
	if got := logtest.FactNodes(logtest.Build(append(lines, "peer-connected@ctrl1 85s peer=ctrl2 address=tls:10.0.0.2:6262", "stopping@ctrl1 150s")...), "quorum-lost"); got != "ctrl1" {
		t.Errorf("one is back afterwards: quorum-lost on %q", got)
	}
	if got := logtest.FactNodes(logtest.Build(append(lines[:3:3], lines[5], "stopping@ctrl1 150s")...), "quorum-lost"); got != "" {
		t.Errorf("no peer is unreachable: quorum-lost on %q", got)
	}
}
