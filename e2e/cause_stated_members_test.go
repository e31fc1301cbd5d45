package e2e

import (
	"fmt"
	"testing"

	"zlog/e2e/zlogtest"
)

func TestStatedCause_OmitsCluesOfStoppedMember(t *testing.T) {
	t.Parallel()
	const clue = "rebalanced the widgets"
	cases := map[string]struct{ lastWords, want, not string }{
		"a logged shutdown": {lastWords: "received signal: terminated", want: "Members", not: clue},
		"no reason":         {lastWords: "swept the cache", want: "Members.*" + clue},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			logs := map[string]string{}
			for _, id := range []string{"ctrl1", "ctrl2"} {
				log := zlogtest.GoLine("07:00:00", "info", "starting ziti-controller", "nodeId", id) +
					zlogtest.GoLine("07:00:00", "info", "initial configuration", "index", "3", "servers",
						"[{Suffrage:Voter ID:ctrl1 Address:tls:ctrl1:6262} {Suffrage:Voter ID:ctrl2 Address:tls:ctrl2:6262}]")
				for i := range 330 { // an excerpt has no clues
					log += zlogtest.GoLine(fmt.Sprintf("07:%02d:%02d", i/6, i%6*10), "info", "swept the cache")
				}
				logs[id+".log"] = log
			}
			logs["ctrl2.log"] += zlogtest.GoLine("07:56:00", "warning", clue, "func", "github.com/openziti/ziti/common.Run")
			logs["ctrl2.log"] += zlogtest.GoLine("08:00:00", "info", c.lastWords)
			logs["ctrl1.log"] += zlogtest.GoLine("08:00:01", "warning", "failed to contact quorum of nodes, stepping down")
			for i := range 30 {
				clock := fmt.Sprintf("08:%02d:%02d", i/6, i%6*10+2)
				logs["ctrl1.log"] += zlogtest.GoLine(clock, "error", "failed to make requestVote RPC",
					"target", "{Voter ctrl2 tls:ctrl2:6262}", "error", "dial tcp 192.0.2.2:6262: connect: connection refused")
			}
			dir := writeLogs(t, logs)

			_, brief, _ := zlogtest.Run(t, "", dir)
			_, verbose, _ := zlogtest.Run(t, "", dir, "--verbose")

			zlogtest.CheckText(t, brief, c.want, c.not)
			zlogtest.CheckText(t, verbose, clue+" ← first", "")
		})
	}
}
