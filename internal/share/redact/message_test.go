package redact

import "testing"

// A placeholder can also hold a verb, a state or an error code, which must be kept.
func TestRedact_KeepsCommonWordsInPlaceholders(t *testing.T) {
	for line, want := range map[string]string{
		`(7)[        0.1]    INFO ziti-sdk:ziti.c:367 ctrl_list_cb() ztx[0] controller[ctrl1] url[https://ctrl1.acme.example:1280/edge/client/v1]`:                          `(7)[        0.1]    INFO ziti-sdk:ziti.c:367 ctrl_list_cb() ztx[0] controller[host-2] url[https://host-1:1280/edge/client/v1]`,
		`(7)[        0.1]   ERROR ziti-sdk:ziti.c:1680 edge_routers_cb() ztx[0] failed to get current edge routers: code[0] CONTROLLER_UNAVAILABLE/unknown node or service`: `(7)[        0.1]   ERROR ziti-sdk:ziti.c:1680 edge_routers_cb() ztx[0] failed to get current edge routers: code[0] CONTROLLER_UNAVAILABLE/unknown node or service`,
		`{"_channels":["link"],"file":"a/b.go:1","func":"a.b","level":"info","msg":"dialing link","time":"2026-09-02T10:00:55.199Z"}`:                                       `{"_channels":["link"],"file":"a/b.go:1","func":"a.b","level":"info","msg":"dialing link","time":"2026-09-02T10:00:55.199Z"}`,
	} {
		r, err := New(Standard, mustLoadStatements(t))
		if err != nil {
			t.Fatal(err)
		}
		r.RewoundStream("x").Learn([]byte(line))
		if got := string(r.RewoundStream("x").Line([]byte(line))); got != want {
			t.Errorf("%s\nwant %s", got, want)
		}
	}
}

// The C SDK logs a name and an ID as one value. Each part must get the alias that it has elsewhere.
func TestRedact_NameAndIDInOneValue(t *testing.T) {
	got := redactLines(t, Standard, []string{
		`(7)[        0.1]    INFO ziti-sdk:ziti_ctrl.c:170 ctrl_online() controller[kappa/kappa] is online`,
		`(7)[        0.1]    INFO ziti-edge-tunnel:ziti-edge-tunnel.c:635 on_event() =============== service event (added) - reports:Q4xnwwkzr ===============`,
		`{"level":"info","msg":"dialing","service":"reports","controllerId":"kappa","time":"2026-09-02T10:00:55.199Z"}`,
	})
	want := []string{
		`(7)[        0.1]    INFO ziti-sdk:ziti_ctrl.c:170 ctrl_online() controller[node-1/node-1] is online`,
		`(7)[        0.1]    INFO ziti-edge-tunnel:ziti-edge-tunnel.c:635 on_event() =============== service event (added) - service-1:Q4xnwwkzr ===============`,
		`{"level":"info","msg":"dialing","service":"service-1","controllerId":"node-1","time":"2026-09-02T10:00:55.199Z"}`,
	}
	for i := range want {
		if got[i] != want[i] {
			t.Errorf("%s\nwant %s", got[i], want[i])
		}
	}
}
