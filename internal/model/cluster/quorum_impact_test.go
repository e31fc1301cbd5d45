package cluster_test

import (
	"slices"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/logtest"
)

func TestQuorumRisks(t *testing.T) {
	const list = "servers={Suffrage:Voter~ID:ctrl1~Address:a:1}{Suffrage:Voter~ID:ctrl2~Address:b:1}{Suffrage:Voter~ID:ctrl3~Address:c:1}"
	const two = "servers={Suffrage:Voter~ID:ctrl1~Address:a:1}{Suffrage:Voter~ID:ctrl2~Address:b:1}"
	three := []string{"started@a 0s id=ctrl1", "started@b 0s id=ctrl2", "started@c 0s id=ctrl3", "became-leader@a 2s", "configured@a 3s " + list,
		"applied@a 4s index=20 type=Create", "applied@b 4s index=20 type=Create", "applied@c 4s index=20 type=Create", "working@a 90s", "working@b 90s", "working@c 90s"}
	pair := []string{"started@a 0s id=ctrl1", "started@b 0s id=ctrl2", "became-leader@a 2s", "configured@a 3s " + two, "working@a 90s", "working@b 90s"}
	away := []string{"unreachable@a 50s peer=ctrl3 address=c:1 why=refused", "unreachable@a 89s peer=ctrl3 address=c:1 why=refused"}
	one := []string{"started@a 0s id=ctrl1", "became-leader@a 2s", "configured@a 3s servers={Suffrage:Voter~ID:ctrl1~Address:a:1}", "applied@a 4s index=20 type=Create", "working@a 90s"}
	stop, remove, empty := diagnosis.ImpactStop, diagnosis.ImpactRemove, diagnosis.ImpactReset

	tests := []struct {
		name  string
		lines []string
		steps []diagnosis.Step
		want  []string // a substring of each step's warning; "" for no warning
	}{
		{"all up", three, []diagnosis.Step{{Impact: stop, Member: "ctrl2"}}, []string{""}},
		{"one is down", append(away, three...), []diagnosis.Step{{Impact: stop, Member: "ctrl2"}}, []string{"While ctrl3 is disconnected, stopping another voter loses quorum."}},
		{"remove the one that is down", append(away, three...), []diagnosis.Step{{Impact: remove, Member: "ctrl3"}}, []string{""}},
		{"stop the one that is down", append(away, three...), []diagnosis.Step{{Impact: stop, Member: "ctrl3"}}, []string{""}},
		{"two are down", append(append(away, "unreachable@a 50s peer=ctrl2 address=b:1 why=refused", "unreachable@a 89s peer=ctrl2 address=b:1 why=refused"), three...),
			[]diagnosis.Step{{Impact: remove, Member: "ctrl3"}}, []string{"Wait: the logs show that ctrl2 and ctrl3 are down, and no member can be removed without quorum."}},
		{"one after the other", three, []diagnosis.Step{{Impact: remove, Member: "ctrl2"}, {Impact: stop, Member: "ctrl2"}, {Impact: empty, Member: "ctrl2"}, {Impact: stop, Member: "ctrl3"}},
			[]string{"", "", "ctrl1 and ctrl3 had all of its changes", "With two voters"}},
		{"a pair", pair, []diagnosis.Step{{Impact: stop, Member: "ctrl2"}}, []string{"With two voters"}},
		{"remove one of a pair", pair, []diagnosis.Step{{Impact: remove, Member: "ctrl2"}}, []string{""}},
		{"the other of a pair is down", append([]string{"unreachable@a 50s peer=ctrl2 address=b:1 why=refused", "unreachable@a 89s peer=ctrl2 address=b:1 why=refused"}, pair[:5]...),
			[]diagnosis.Step{{Impact: remove, Member: "ctrl2"}, {Impact: stop, Member: "ctrl1"}}, []string{"ctrl2 is down, and no member can be removed without quorum", ""}},
		{"the only one", one, []diagnosis.Step{{Impact: stop, Member: "ctrl1"}, {Impact: remove, Member: "ctrl1"}, {Impact: empty, Member: "ctrl1"}}, []string{"", "The only voter cannot be removed.", "this may be the only copy"}},
		{"unknown member", three, []diagnosis.Step{{Impact: stop, Member: "ctrl9"}, {Impact: stop, Member: "x:1"}}, []string{"", ""}},
		{"one that is known by its address", pair, []diagnosis.Step{{Impact: stop, Member: "b:1"}}, []string{"With two voters"}},
		{"the only copy", append([]string{"applied@b 5s index=21 type=Update"}, three...), []diagnosis.Step{{Impact: empty, Member: "ctrl2"}}, []string{"this may be the only copy"}},
		{"a copy on a member that no log lists", slices.Concat(three[:2], three[5:7]),
			[]diagnosis.Step{{Impact: empty, Member: "ctrl2"}}, []string{""}},
		{"a member without a log", append([]string{"peer-connected@a 5s peer=ctrl3 address=c:1"}, three[:2]...), []diagnosis.Step{{Impact: stop, Member: "ctrl2"}}, []string{""}},
		{"no list, but it is down",
			slices.Concat(three[:2], []string{"peer-connected@a 5s peer=ctrl2", "stopping@b 9s", "working@a 900s"}),
			[]diagnosis.Step{{Impact: stop, Member: "ctrl2"}, {Impact: stop, Member: "ctrl1"}},
			[]string{"", ""}},
		{"all were stopped before the logs were taken", slices.Concat(three, []string{"stopping@a 95s", "stopping@b 96s", "stopping@c 97s"}), []diagnosis.Step{{Impact: stop, Member: "ctrl2"}}, []string{""}},
		{"all affected nodes", three, []diagnosis.Step{{Impact: stop}}, []string{""}},
	}

	for _, x := range tests {
		t.Run(x.name, func(t *testing.T) {
			warnings := logtest.Build(x.lines...).QuorumRisks(x.steps, []string{"ctrl1", "ctrl2"})
			for i, want := range x.want {
				if got := warnings[i]; !strings.Contains(got, want) || want == "" && got != "" {
					t.Errorf("step %d: %q, want %q", i+1, got, want)
				}
			}
		})
	}
}

func TestStopWarning(t *testing.T) {
	const list = "servers={Suffrage:Voter~ID:ctrl1~Address:a:1}{Suffrage:Voter~ID:ctrl2~Address:b:1}" +
		"{Suffrage:Voter~ID:ctrl3~Address:c:1}"
	three := []string{"started@a 0s id=ctrl1", "started@b 0s id=ctrl2", "started@c 0s id=ctrl3", "became-leader@a 2s",
		"configured@a 3s " + list, "working@a 90s", "working@b 90s"}
	up := append(slices.Clone(three), "working@c 90s")
	stopped := append(slices.Clone(three), "stopped@c 20s")
	cutOff := append(slices.Clone(up), "lost-leader@c 20s", "became-candidate@c 21s", "became-candidate@c 89s")

	for _, x := range []struct {
		name, want     string
		lines, members []string
	}{
		{"one voter", "Quorum holds if ctrl1 and ctrl3 are still up.", up, []string{"ctrl2"}},
		{"an unknown one", "The other voters must be connected, to keep quorum.", up, nil},
		{"several", "Take down one controller at a time, to keep quorum.", up, []string{"ctrl1", "ctrl2"}},
		{"another is stopped", "While ctrl3 is disconnected, stopping another voter loses quorum.", stopped, nil},
		{"another is cut off", "While ctrl3 is disconnected, stopping another voter loses quorum.", cutOff, []string{"ctrl2"}},
		{"the one that is cut off", "Quorum holds if ctrl1 and ctrl2 are still up.", cutOff, []string{"ctrl3"}},
		{"the one that is stopped", "", stopped, []string{"ctrl3"}},
		{"no list, and another is stopped", "While ctrl3 is stopped, stopping another controller may lose quorum.",
			append(slices.Clone(three[:3]), "stopped@c 20s", "working@a 900s", "working@b 900s"), []string{"ctrl2"}},
		{"no sign of a cluster", "", []string{"started@a 0s id=ctrl1", "working@a 90s"}, []string{"ctrl1"}},
	} {
		got, losesQuorum := logtest.Build(x.lines...).StopWarning(x.members)
		if got != x.want || losesQuorum != strings.Contains(x.want, "lose") {
			t.Errorf("%s: got %q and %v, want %q", x.name, got, losesQuorum, x.want)
		}
	}
}
