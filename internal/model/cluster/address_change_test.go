package cluster_test

import (
	"slices"
	"testing"

	"zlog/internal/pipeline/logtest"
)

func TestAddressLeft_RunningMemberRefusesConnections(t *testing.T) {
	const there = "tls:10.0.0.2:6262"
	begin := []string{"started@ctrl1 0s id=ctrl1", "started@ctrl2 0s id=ctrl2", "peer-connected@ctrl1 1s peer=ctrl2 address=" + there, "peer-connected@ctrl2 1s peer=ctrl1 address=tls:10.0.0.1:6262",
		"peer-disconnected@ctrl1 20s peer=ctrl2 address=" + there, "stopping@ctrl2 20s", "stopped@ctrl2 20s", "started@ctrl2 22s id=ctrl2"}
	refused, runs := "peer=ctrl2 why=refused address="+there, []string{"became-candidate@ctrl2 30s", "became-candidate@ctrl2 45s", "stopping@ctrl2 70s", "stopping@ctrl1 70s"}
	for _, x := range []struct {
		name  string
		moved bool
		lines []string
	}{
		{"refused for half a minute", true, slices.Concat(begin, []string{"unreachable@ctrl1 25s " + refused, "unreachable@ctrl1 40s " + refused, "unreachable@ctrl1 55s " + refused}, runs)},
		{"refused until it listened", false, slices.Concat(begin, []string{"unreachable@ctrl1 25s " + refused, "unreachable@ctrl1 30s " + refused}, runs)},
		{"eventually connected", false, slices.Concat(begin, []string{"unreachable@ctrl1 25s " + refused, "unreachable@ctrl1 50s " + refused, "peer-connected@ctrl1 55s peer=ctrl2 address=" + there}, runs)},
		{"listening, but certificate rejected", false, slices.Concat(begin, []string{"unreachable@ctrl1 25s " + refused, "unreachable@ctrl1 50s " + refused, "unreachable@ctrl1 55s peer=ctrl2 why=certificate address=" + there}, runs)},
		{"timed out, and refused only once it had stopped", false, slices.Concat(begin, []string{"unreachable@ctrl1 25s peer=ctrl2 why=timeout address=" + there}, runs[:3], []string{"unreachable@ctrl1 71s 100s 5s " + refused})},
		{"never reached there", false, slices.Concat([]string{begin[0], begin[1], begin[3], "stopping@ctrl2 5s", "started@ctrl2 6s id=ctrl2"}, []string{"unreachable@ctrl1 25s " + refused, "unreachable@ctrl1 55s " + refused}, runs)},
	} {
		if got := logtest.FactNodes(logtest.Build(x.lines...), "address-left") != ""; got != x.moved {
			t.Errorf("%s: moved %v, want %v", x.name, got, x.moved)
		}
	}
}

func TestQuorumLost_VotersListenAtOtherAddresses(t *testing.T) {
	for _, x := range []struct {
		name, lost string
		until      string
	}{
		{"they listen soon", "", "30"},
		{"they never do", "ctrl1", "55"},
	} {
		lines := []string{"started@ctrl1 0s id=ctrl1", "started@ctrl2 0s id=ctrl2", "started@ctrl3 0s id=ctrl3", "configured@ctrl1 1s servers=[" + logtest.ThreeVoters + "]", "became-candidate@ctrl1 20s"}
		for _, at := range []string{"22", x.until} {
			lines = append(lines, "unreachable@ctrl1 "+at+"s peer=ctrl2 why=refused", "unreachable@ctrl1 "+at+"s peer=ctrl3 why=refused")
		}
		lines = append(lines, "became-candidate@ctrl1 60s", "stopping@ctrl1 70s", "became-candidate@ctrl2 15s", "stopping@ctrl2 70s", "became-candidate@ctrl3 15s", "stopping@ctrl3 70s")
		if got := logtest.FactNodes(logtest.Build(lines...), "quorum-unreachable"); got != x.lost {
			t.Errorf("%s: quorum lost on %q, want %q", x.name, got, x.lost)
		}
	}
}

func TestQuorumLost_InfersVotersFromDials(t *testing.T) {
	ask := func(node string, others ...string) (out []string) {
		for _, at := range []string{"20", "27", "34", "41", "48"} {
			out = append(out, "became-candidate@"+node+" "+at+"s")
			for _, o := range others {
				out = append(out, "unreachable@"+node+" "+at+".2s peer="+o+" why=refused address=tls:"+o+":6262")
			}
		}
		return out
	}
	for _, x := range []struct {
		name, lost string
		lines      []string
	}{
		{"both dial two unreachable peers", "ctrl1", slices.Concat(ask("ctrl1", "ctrl3", "ctrl4"), ask("ctrl2", "ctrl3", "ctrl4"), []string{"stopping@ctrl1 50s", "stopping@ctrl2 50s"})},
		{"one that is down is not enough", "", slices.Concat(ask("ctrl1", "ctrl3"), ask("ctrl2", "ctrl3"), []string{"stopping@ctrl1 50s", "stopping@ctrl2 50s"})},
		{"a third voter wins", "", slices.Concat(ask("ctrl1", "ctrl3", "ctrl4")[:3], []string{"became-follower@ctrl1 30s leader=ctrl2", "stopping@ctrl1 90s"})},
	} {
		if got := logtest.FactNodes(logtest.Build(x.lines...), "quorum-lost"); got != x.lost {
			t.Errorf("%s: quorum-lost on %q, want %q", x.name, got, x.lost)
		}
	}
}

func TestIsAbandoned_LogsBeginAtTheMove(t *testing.T) {
	const old = "tls:10.0.0.2:6262"
	for listed, want := range map[string]bool{"tls:10.0.0.5:6262": true, old: false} {
		hist := logtest.Build(
			"members-changed@ctrl1 0s command=3 peer=ctrl2 servers=[{Suffrage:Voter~ID:ctrl1~Address:tls:10.0.0.1:6262}]",
			"members-changed@ctrl1 1s command=0 peer=ctrl2 address="+listed+
				" servers=[{Suffrage:Voter~ID:ctrl2~Address:"+listed+"}]",
			"unreachable@ctrl1 10s peer=ctrl2 why=timeout address="+old,
		)
		if got := hist.IsAbandoned(old); got != want {
			t.Errorf("listed at %s: got %v, want %v", listed, got, want)
		}
	}
}
