package pack

import (
	"testing"

	"zlog/e2e/zlogtest"
)

func TestReasons_AreNoMoreSpecificThanTheError(t *testing.T) {
	t.Parallel()
	const udpTimeout = "read udp 10.0.0.5:4123->10.0.0.2:53: i/o timeout"
	for text, want := range map[string]string{
		"input contains unclosed bracket":           "",
		"ct[StateClosed] invalid session":           "",
		"ct[StateClosed]: closed":                   "closed-here",
		`command "ziti agent stats" timed out`:      "wait-timed-out",
		"connect: connection timed out":             "timed-out",
		udpTimeout:                                  "udp-timed-out",
		"lookup ctrl on 10.0.0.2:53: " + udpTimeout: "dns-failing",
		"429 Too Many Requests":                     "rate-limited",

		"429 Too Many Requests: Too many requests to alter state have been issued": "controller-too-busy",
	} {
		got := ""
		if reason := zlogtest.Rules(t).InnermostReason(text); reason != nil {
			got = reason.ID
		}
		if got != want {
			t.Errorf("the reason of %q is %q, want %q", text, got, want)
		}
	}
}

func TestReasons_FitTheirWrapper(t *testing.T) {
	t.Parallel()

	zrok := func(failure string) string { return "[ERROR]: unable to create share (" + failure + ")" }
	wrapped := func(msg, failure string) string { return zlogtest.GoLine("08:00:00", "error", msg, "error", failure) }
	const cPrefix = "(54)[2026-04-02T08:00:00.000Z]   ERROR "
	tests := map[string]struct{ line, want, not string }{
		"another router's address": {
			wrapped("error dialing link", "error parsing link address [er2:80]: address (er2:80) not parsed"),
			"link.listeners.advertise", "grep -nF",
		},
		"a terminator's address": {
			wrapped("dial failed", "cannot dial on invalid address [db:5432]: address (db:5432) not parsed"),
			"list terminators", "tls:",
		},
		"a configured address": {
			wrapped("error loading ziti router config", "address (ctrl:6262) not parsed"), `grep -nF "ctrl:6262"`, "",
		},
		"a denied stat": {
			zlogtest.GoLine("08:00:00", "warning", "could not check for root-ca: stat /srv/ca.cert: permission denied"),
			"no access to a file", "tun device|systemctl",
		},
		"a denied connection": {zrok("dial tcp 10.0.0.2:443: connect: permission denied"), "firewall", "namei"},
		"a port that has 53":  {zrok("listen tcp :5300: bind: address already in use"), "sport = :5300", "On port 53"},
		"a port that has 407": {zrok("unable to connect to proxy server at gw:4070"), "printenv", "Add the proxy's"},
		"a missing SAN":       {zrok("x509: certificate is valid for a, not b"), "lacks the name, reissue it", ""},
		"a rejected client":   {zrok("remote error: tls: bad certificate"), "issuer and dates", "scanner"},
		"an expiry without dates": {
			"curl: (60) SSL certificate problem: certificate has expired", "expiry date", "in the error",
		},
		"a client's EOF": {
			cPrefix + "ziti-sdk:channel.c:9 on_close() ch[0] disconnected from edge router[er1] -4095(end of file)",
			"closed by peer", "truncated|probing",
		},
		"the prefix of tlsuv": {
			cPrefix + "tlsuv:http.c:9 on_tls() http[ctrl:1280](0x5d): handshake failed status[3]: hostname mismatch",
			"-connect ctrl:1280", "",
		},
	}

	for name, c := range tests {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			_, out, _ := zlogtest.Run(t, "", "explain", "--verbose", c.line)
			zlogtest.CheckText(t, out, c.want, c.not)
		})
	}
}

func TestMentions_ServiceNameWithSpaces(t *testing.T) {
	t.Parallel()
	for _, rest := range []string{"", `","level":"warning"}`, "  error=EOF", " in 12ms", "\nnext line"} {
		refs := zlogtest.Rules(t).References("Bind session to service my wiki" + rest)
		if len(refs) != 1 || refs[0].Name != "my wiki" {
			t.Errorf("before %q: got %v, want my wiki", rest, refs)
		}
	}
}
