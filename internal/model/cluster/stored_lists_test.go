package cluster_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/model/history"
	"zlog/internal/pipeline/logtest"
)

// stored returns the line in which a node stores a list of voters, given by their numbers.
func stored(nodeAndTime string, index int, members ...int) string {
	var servers []string
	for _, n := range members {
		servers = append(servers, fmt.Sprintf(`{"Suffrage":0,"ID":"ctrl%d","Address":"tls:10.0.0.%[1]d:6262"}`, n))
	}
	return fmt.Sprintf(`members-updated@%s list={"Servers":[%s],"Index":%d}`, nodeAndTime, strings.Join(servers, ","), index)
}

func membersAt(h *history.History, after time.Duration) string {
	var all []string
	for _, st := range h.At(logtest.Start.Add(after)).Members {
		all = append(all, strings.TrimSpace(st.Name+" "+string(st.Suffrage)))
	}
	return strings.Join(all, ", ")
}

func TestStoredLists_ReplayIsNoChange(t *testing.T) {
	lines := []string{"started@ctrl1 0s id=ctrl1", "started@ctrl2 0s id=ctrl2", stored("ctrl1 5s", 10, 1, 2, 3), stored("ctrl2 5s", 10, 1, 2, 3),
		"stopped@ctrl2 100s", "started@ctrl2 110s id=ctrl2", stored("ctrl2 111s", 0), "noise@ctrl1 200s"}
	for index, want := range map[int]string{7: "ctrl1 voter, ctrl2 voter, ctrl3 voter", 12: "ctrl1 voter, ctrl2 voter"} {
		h := logtest.Build(append(lines, stored("ctrl2 115s", index, 1, 2))...)
		if got := membersAt(h, 150*time.Second); got != want {
			t.Errorf("a list with index %d: %s, want %s", index, got, want)
		}
		if got := logtest.FactNodes(h, "blank-again"); got != "ctrl2" {
			t.Errorf("a list with index %d: blank-again on %q", index, got)
		}
	}
}

func TestStoredLists_MembersBeforeTheFirst(t *testing.T) {
	for _, x := range []struct {
		name  string
		lines []string
		want  string
	}{
		{"an older list", []string{stored("ctrl3 61s", 7, 1, 2), stored("ctrl3 0s", 0)}, "ctrl1 voter, ctrl2 voter"},
		{"one was waiting", []string{stored("ctrl3 0s", 0)}, "ctrl1 voter, ctrl2 voter"},
		{"one is no longer dialed", []string{"member-removed@ctrl1 60s address=tls:10.0.0.4:6262",
			"peer-disconnected@ctrl1 60s peer=ctrl4 address=tls:10.0.0.4:6262"}, "ctrl1 voter, ctrl2 voter, ctrl3 voter, ctrl4"},
		{"nothing shows the change", nil, "ctrl1, ctrl2, ctrl3"},
	} {
		h := logtest.Build(append(x.lines, "started@ctrl3 0s id=ctrl3", "noise@ctrl1 0s", stored("ctrl1 60s", 20, 1, 2, 3))...)
		if got := membersAt(h, 30*time.Second); got != x.want {
			t.Errorf("%s: %s, want %s", x.name, got, x.want)
		}
	}
}

func TestStoredLists_FollowRaftsListsAfterUpgrade(t *testing.T) {
	h := logtest.Build("started@ctrl1 0s id=ctrl1", "storage-opened@ctrl1 0.1s", "configured@ctrl1 1s servers=["+logtest.ThreeVoters+"]",
		"stopped@ctrl1 50s", "started@ctrl1 60s id=ctrl1", "storage-opened@ctrl1 60.1s", stored("ctrl1 90s", 30, 1, 2), "noise@ctrl1 120s")
	if got, want := membersAt(h, 100*time.Second), "ctrl1 voter, ctrl2 voter"; got != want {
		t.Errorf("%s, want %s", got, want)
	}
}

func TestHasLeader_NotWithoutMajority(t *testing.T) {
	lines := []string{"started@ctrl1 0s id=ctrl1", "started@ctrl2 0s id=ctrl2", "started@ctrl3 0s id=ctrl3", stored("ctrl1 3s", 10, 1, 2, 3),
		"leads@ctrl1 4s", "stopped@ctrl2 50s", "noise@ctrl1 90s"}
	for last, want := range map[string]bool{"noise@ctrl3 90s": true, "stopped@ctrl3 60s": false} {
		if got := logtest.Build(append(lines, last)...).At(logtest.Start.Add(80 * time.Second)).HasLeader(); got != want {
			t.Errorf("%s: HasLeader is %v", last, got)
		}
	}
}

func TestRaftDials_ShowMembersAndVoters(t *testing.T) {
	const dial = "unreachable@ctrl1 %s address=tls:10.0.0.2:6262 why=awaited caller=raft"
	lines := []string{"started@ctrl1 0s id=ctrl1", fmt.Sprintf(dial, "100s"), fmt.Sprintf(dial, "150s")}
	for last, want := range map[string]diagnosis.Suffrage{"noise@ctrl1 160s": "", "leaderless@ctrl1 160s elapsed=1m5s": diagnosis.Voter} {
		s := logtest.Build(slices.Concat(lines, []string{last})...).At(logtest.Start.Add(155 * time.Second))
		if peer := s.Find("10.0.0.2:6262"); peer == nil || peer.Suffrage != want || s.Find("ctrl1").Suffrage != diagnosis.Voter {
			t.Errorf("%s: %+v", last, s.Table().Members)
		}
	}
}

func TestBlankAgain_NotAfterRemoval(t *testing.T) {
	lines := []string{"started@ctrl1 0s id=ctrl1", "started@ctrl2 0s id=ctrl2", stored("ctrl1 5s", 10, 1, 2, 3), stored("ctrl1 90s", 12, 1, 3),
		"log-short@ctrl2 95s", "stopped@ctrl2 100s", "started@ctrl2 110s id=ctrl2", stored("ctrl2 111s", 0), "noise@ctrl1 200s"}
	if got := logtest.FactNodes(logtest.Build(lines...), "blank-again"); got != "" {
		t.Errorf("blank-again on %q", got)
	}
}
