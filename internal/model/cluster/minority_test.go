package cluster_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/history"
	"zlog/internal/pipeline/logtest"
)

// ledByCtrl1 returns the first lines of the logs of some of three voters.
func ledByCtrl1(names ...string) (lines []string) {
	for _, name := range names {
		role := "became-follower@" + name + " 3s leader=ctrl1"
		if name == "ctrl1" {
			role = "became-leader@ctrl1 2s"
		}
		lines = append(lines, fmt.Sprintf("started@%s 0s id=%[1]s", name),
			fmt.Sprintf("configured@%s 1s servers=[%s]", name, logtest.ThreeVoters), role)
	}
	return lines
}

// verdictOnQuorum returns the most serious of the facts about missing voters.
func verdictOnQuorum(hist *history.History) string {
	switch {
	case slices.ContainsFunc(hist.Facts, func(m *event.Match) bool { return m.Capture("one-sided") != "" }):
		return "one-sided"
	case logtest.FactNodes(hist, "quorum-unreachable")+logtest.FactNodes(hist, "quorum-lost") != "":
		return "lost"
	case logtest.FactNodes(hist, "partition") != "":
		return "partition"
	}
	return ""
}

// From second 100 to second 300, ctrl3 reaches nobody. Its log is the last to end.
func TestMinority_ViewIsNotTheClusters(t *testing.T) {
	isolated := []string{"lost-leader@ctrl3 103s leader=ctrl1", "became-candidate@ctrl3 103s 300s 8s",
		"unreachable@ctrl3 108s 300s 8s peer=ctrl1 why=timeout", "unreachable@ctrl3 108s 300s 8s peer=ctrl2 why=timeout"}
	all, followers := ledByCtrl1("ctrl1", "ctrl2", "ctrl3"), ledByCtrl1("ctrl2", "ctrl3")
	const missed = "unreachable@ctrl1 100s 200s 10s peer=ctrl3 why=timeout"

	for _, x := range []struct {
		name        string
		logs, lines []string
		want        string
	}{
		{"the leader misses only ctrl3", all, []string{missed}, "partition"},
		{"a follower applies an entry", followers, logtest.AppliedLines("ctrl2", 150, 20, 20), "partition"},
		{"an idle follower proves nothing", followers, nil, "one-sided"},
		{"the leader and the follower fall silent together", all, nil, "lost"},
		{"the leader steps down", all, []string{missed, "unreachable@ctrl1 205s 290s 10s peer=ctrl2 why=timeout",
			"stepped-down@ctrl1 206s", "became-candidate@ctrl1 210s 290s 8s"}, "lost"},
		{"the follower loses the leader", all, []string{missed, "lost-leader@ctrl2 210s leader=ctrl1",
			"became-candidate@ctrl2 210s 290s 8s", "unreachable@ctrl2 215s 290s 8s peer=ctrl1 why=timeout",
			"unreachable@ctrl2 215s 290s 8s peer=ctrl3 why=timeout"}, "lost"},
		{"the leader crashes", all, []string{missed, "panicked@ctrl1 205s"}, "lost"},
	} {
		hist := logtest.Build(slices.Concat(x.logs, isolated, x.lines)...)
		if got := verdictOnQuorum(hist); got != x.want {
			t.Errorf("%s: got %q, want %q", x.name, got, x.want)
		}

		now := hist.Now()
		if now.HasLeader() != (x.want == "partition") {
			t.Errorf("%s: HasLeader = %t", x.name, now.HasLeader())
		}
		if state := now.Find("ctrl2").State; x.want == "partition" && state != diagnosis.MemberRunning {
			t.Errorf("%s: ctrl2 is %s", x.name, state)
		}
	}
}

func TestCutOffMembers(t *testing.T) {
	const late = "contact-missed@ctrl1 100s peer=ctrl3"
	for _, x := range []struct {
		name  string
		lines []string
		want  string
	}{
		{"the leader has just missed it", []string{late, "noise@ctrl1 105s"}, "ctrl3"},
		{"one late heartbeat", []string{late, "noise@ctrl1 130s"}, ""},
		{"it has applied an entry since", append(logtest.AppliedLines("ctrl3", 102, 20, 20), late, "noise@ctrl1 105s"), ""},
		{"a dial has timed out", []string{"unreachable@ctrl1 100s peer=ctrl3 why=timeout", "noise@ctrl1 130s"}, "ctrl3"},
		{"an election has just begun", []string{"became-candidate@ctrl3 100s", "noise@ctrl3 101s"}, ""},
		{"it keeps campaigning", []string{"became-candidate@ctrl3 100s 110s 5s"}, "ctrl3"},
		{"it follows again, and is idle", []string{"became-candidate@ctrl3 100s", "became-follower@ctrl3 101s", "noise@ctrl1 200s"}, ""},
		{"it refuses connections", []string{"noise@ctrl3 60s", "unreachable@ctrl1 100s 120s 5s peer=ctrl3 why=refused"}, "ctrl3"},
		{"it refused, and has connected since", []string{"unreachable@ctrl2 100s peer=ctrl3 why=refused", "peer-connected@ctrl1 104s peer=ctrl3", "noise@ctrl2 110s"}, ""},
		{"a follower's last dial is old", []string{"unreachable@ctrl2 100s peer=ctrl3 why=refused", "noise@ctrl2 140s"}, ""},
		{"the others then shut down too", []string{"unreachable@ctrl1 100s 120s 5s peer=ctrl3 why=refused", "stopping@ctrl1 121s", "stopping@ctrl2 121s", "noise@ctrl3 10s"}, ""},
		{"it was stopped", []string{"stopping@ctrl3 10s", late, "noise@ctrl1 105s"}, ""},
	} {
		var got []string
		for _, cut := range logtest.Build(append(ledByCtrl1("ctrl1", "ctrl2", "ctrl3"), x.lines...)...).CutOffMembers() {
			got = append(got, cut.Member)
		}
		if strings.Join(got, " ") != x.want {
			t.Errorf("%s: got %q, want %q", x.name, got, x.want)
		}
	}
}
