package e2e

import (
	"testing"

	"zlog/e2e/zlogtest"
)

func TestPreviousRun_IsSameNodeUnlessLinesDiffer(t *testing.T) {
	t.Parallel()
	run := func(id, from, to string) string {
		return zlogtest.GoLine(from, "info", "starting ziti router", "routerId", id) +
			zlogtest.GoLine(to, "info", "shutting down ziti router")
	}
	earlier := run("r1", "07:00:00", "07:59:00")
	controller := zlogtest.GoLine("07:00:00", "info", "starting ziti-controller", "nodeId", "ctrl1")

	const pod = "router-58b7f6c4d9-kq7zw"
	cases := map[string]struct {
		suffix, log string
		wantNodes   int
	}{
		"with a dot":        {".previous.log", earlier, 1},
		"with a hyphen":     {"-previous.log", earlier, 1},
		"another word":      {"-previously.log", run("", "07:00:00", "07:59:00"), 2},
		"another router":    {".previous.log", run("r2", "07:00:00", "07:59:00"), 2},
		"another component": {".previous.log", controller, 2},
		"at the same time":  {".previous.log", run("", "07:00:00", "08:20:00"), 2},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			dir := writeLogs(t, map[string]string{pod + ".log": run("r1", "08:00:00", "08:30:00"), pod + c.suffix: c.log})

			r := zlogtest.Diagnose(t, "", dir)

			if len(r.Nodes) != c.wantNodes {
				t.Errorf("got %d nodes, want %d", len(r.Nodes), c.wantNodes)
			}
		})
	}
}
