package e2e

import (
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

func TestAnswer_FitsTheErrorThatSelectedIt(t *testing.T) {
	t.Parallel()
	linksFail := func(reason string) string {
		fails := ", 09:00..09:15/20s link-error er3 " + reason
		return "er1: 07:00 router-starts er1" + fails + "; er2: 07:00 router-starts er2" + fails +
			"; er3: 07:00 router-starts er3, 09:15 router-runs"
	}
	for _, c := range []struct{ logs, want, never string }{
		{linksFail("tls:_invalid_signature_by_the_server_certificate"), "On er3, compare the public keys", "subjectAltName"},
		{linksFail("dial_tcp:_lookup_er3.test:_server_misbehaving"), "On er1 and er2, check which DNS server", "DNS record"},
		{linksFail("dial_tcp:_lookup_er3.test:_no_such_host"), "DNS record", "which DNS server"},
		{"db1: 07:00 tunneler-starts db1 er1, 09:00..09:10/20s source-rejected wiki", "`sourceIp`", "dialed address"},
		{
			"pc1: 07:00 tunneler-starts pc1 er1, 07:01 intercepts wiki, 09:00 service-unavailable wiki, " +
				"09:40 intercepts wiki",
			"whether a policy", "journalctl",
		},
	} {
		_, out, _ := zlogtest.Run(t, "", "diagnose", writeEntries(t, c.logs))
		if text := strings.Join(strings.Fields(out), " "); !strings.Contains(text, c.want) ||
			strings.Contains(text, c.never) {
			t.Errorf("want %q without %q:\n%s", c.want, c.never, out)
		}
	}
}
