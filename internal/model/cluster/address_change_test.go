package cluster_test

import (
	"slices"
	"testing"

	"zlog/internal/model/history/historytest"
)

func TestAddressLeft_RunningMemberRefusesConnections(t *testing.T) {
	const there = "tls:10.0.0.2:6262"
	begin := []string{"ctrl1 0 started id=ctrl1", "ctrl2 0 started id=ctrl2", "ctrl1 1 peer-connected peer=ctrl2 address=" + there, "ctrl2 1 peer-connected peer=ctrl1 address=tls:10.0.0.1:6262",
		"ctrl1 20 peer-disconnected peer=ctrl2 address=" + there, "ctrl2 20 stopping", "ctrl2 20 stopped", "ctrl2 22 started id=ctrl2"}
	refused, runs := "unreachable peer=ctrl2 why=refused address="+there, []string{"ctrl2 30 became-candidate", "ctrl2 45 became-candidate", "ctrl2 70 stopping", "ctrl1 70 stopping"}
	for _, x := range []struct {
		name  string
		moved bool
		lines []string
	}{
		{"refused for half a minute", true, slices.Concat(begin, []string{"ctrl1 25 " + refused, "ctrl1 40 " + refused, "ctrl1 55 " + refused}, runs)},
		{"refused until it listened", false, slices.Concat(begin, []string{"ctrl1 25 " + refused, "ctrl1 30 " + refused}, runs)},
		{"eventually connected", false, slices.Concat(begin, []string{"ctrl1 25 " + refused, "ctrl1 50 " + refused, "ctrl1 55 peer-connected peer=ctrl2 address=" + there}, runs)},
		{"listening, but certificate rejected", false, slices.Concat(begin, []string{"ctrl1 25 " + refused, "ctrl1 50 " + refused, "ctrl1 55 unreachable peer=ctrl2 why=certificate address=" + there}, runs)},
		{"never reached there", false, slices.Concat([]string{begin[0], begin[1], begin[3], "ctrl2 5 stopping", "ctrl2 6 started id=ctrl2"}, []string{"ctrl1 25 " + refused, "ctrl1 55 " + refused}, runs)},
	} {
		if got := historytest.FactNodes(historytest.Build(x.lines...), "address-left") != ""; got != x.moved {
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
		lines := []string{"ctrl1 0 started id=ctrl1", "ctrl2 0 started id=ctrl2", "ctrl3 0 started id=ctrl3", "ctrl1 1 configured servers=[" + historytest.ThreeVoters + "]", "ctrl1 20 became-candidate"}
		for _, at := range []string{"22", x.until} {
			lines = append(lines, "ctrl1 "+at+" unreachable peer=ctrl2 why=refused", "ctrl1 "+at+" unreachable peer=ctrl3 why=refused")
		}
		lines = append(lines, "ctrl1 60 became-candidate", "ctrl1 70 stopping", "ctrl2 15 became-candidate", "ctrl2 70 stopping", "ctrl3 15 became-candidate", "ctrl3 70 stopping")
		if got := historytest.FactNodes(historytest.Build(lines...), "quorum-unreachable"); got != x.lost {
			t.Errorf("%s: quorum lost on %q, want %q", x.name, got, x.lost)
		}
	}
}

func TestQuorumLost_InfersVotersFromDials(t *testing.T) {
	ask := func(node string, others ...string) (out []string) {
		for _, at := range []string{"20", "27", "34", "41", "48"} {
			out = append(out, node+" "+at+" became-candidate")
			for _, o := range others {
				out = append(out, node+" "+at+".2 unreachable peer="+o+" why=refused address=tls:"+o+":6262")
			}
		}
		return out
	}
	for _, x := range []struct {
		name, lost string
		lines      []string
	}{
		{"both dial two unreachable peers", "ctrl1", slices.Concat(ask("ctrl1", "ctrl3", "ctrl4"), ask("ctrl2", "ctrl3", "ctrl4"), []string{"ctrl1 50 stopping", "ctrl2 50 stopping"})},
		{"one that is down is not enough", "", slices.Concat(ask("ctrl1", "ctrl3"), ask("ctrl2", "ctrl3"), []string{"ctrl1 50 stopping", "ctrl2 50 stopping"})},
		{"a third voter wins", "", slices.Concat(ask("ctrl1", "ctrl3", "ctrl4")[:3], []string{"ctrl1 30 became-follower leader=ctrl2", "ctrl1 90 stopping"})},
	} {
		if got := historytest.FactNodes(historytest.Build(x.lines...), "quorum-lost"); got != x.lost {
			t.Errorf("%s: quorum-lost on %q, want %q", x.name, got, x.lost)
		}
	}
}
