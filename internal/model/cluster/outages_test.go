package cluster_test

import (
	"fmt"
	"testing"

	"zlog/internal/pipeline/logtest"
)

// fiveMemberLines returns the logs of five members, with ctrl1 as leader and the given links down from second 20 to 60.
func fiveMemberLines(lost ...[2]int) []string {
	servers := ""
	for i := 1; i <= 5; i++ {
		servers += fmt.Sprintf("{Suffrage:Voter~ID:ctrl%d~Address:tls:10.0.0.%d:6262}~", i, i)
	}
	var out []string
	for i := 1; i <= 5; i++ {
		n := fmt.Sprintf("ctrl%d", i)
		out = append(out, "started@"+n+" 0s id="+n, "configured@"+n+" 1s servers=["+servers+"]")
		if i == 1 {
			out = append(out, "became-leader@"+n+" 2s")
		}
		for _, at := range []int{20, 60} {
			for _, l := range lost {
				if l[0] == i {
					out = append(out, fmt.Sprintf("unreachable@%s %ds peer=ctrl%d why=timeout", n, at, l[1]))
				}
			}
		}
		out = append(out, "waiting@"+n+" 70s")
	}
	return out
}

func TestLinkDown_PartitionOrSingleLink(t *testing.T) {
	for _, x := range []struct {
		name, scope string
		lost        [][2]int
	}{
		{"two of five on one side", "all", [][2]int{{1, 3}, {1, 4}, {1, 5}, {2, 3}, {2, 4}, {2, 5}}},
		{"one of five alone", "all", [][2]int{{1, 2}, {1, 3}, {1, 4}, {1, 5}}},
		{"one link", "one", [][2]int{{1, 3}}},
		{"two links of one node, which reaches the rest", "one", [][2]int{{1, 3}, {1, 4}}},
	} {
		for _, f := range logtest.Build(fiveMemberLines(x.lost...)...).Facts {
			if f.Signature == "fact:link-down" && f.Capture("scope") != x.scope {
				t.Errorf("%s: %s to %s has scope %s, want %s", x.name, f.Node, f.Capture("peer"), f.Capture("scope"), x.scope)
			}
		}
		if logtest.FactNodes(logtest.Build(fiveMemberLines(x.lost...)...), "link-down") == "" {
			t.Errorf("%s: no link is down", x.name)
		}
	}
}
