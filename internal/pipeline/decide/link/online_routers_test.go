package link

import (
	"strings"
	"testing"

	"zlog/internal/pipeline/decide/finding"
)

func TestRun_OnlineRouters(t *testing.T) {
	const (
		fails  = "a edge 30-40 t1>s1; t1 connects 0 r1; t1 fails 30-40 s1 server; "
		worked = fails + "t1 dials 5-10 s1; "
		runs   = "r1 launches 0; r1 logs 50"
	)
	check(t, onFirst(func(c *finding.Linked) any { return strings.Join(c.Incident.OnlineRouters, ",") }), []row{
		{"its router kept running", worked + runs, "r1"},
		{"one of two is not seen", worked + "t1 connects 0 r2; " + runs, ""},
		{"no log shows its router", worked + "c1 logs 0,50", ""},
		{"its router fell silent", worked + "r1 launches 0; r1 logs 20", ""},
		{"its router stopped", worked + "r1 launches 0; r1 stops 29", ""},
		{"another router stopped", worked + "r2 launches 0; r2 stops 29; " + runs, ""},
		{"the service never worked", fails + runs, ""},
	})
}
