package e2e

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

func TestLatestReleases_AnswerFollowsWordingAndVersion(t *testing.T) {
	t.Parallel()
	for dir, c := range map[string]struct{ want, not string }{
		"clock-ahead":              {"node-clock-suspect", ""},
		"intercept-only":           {"gateway is intercept-only.*set_intercept_only off", ""},
		"listener-in-endpoint":     {"private key", `0\.0\.0\.0`},
		"member-halts":             {"raft-entry-undecodable.*versions", "reset"},
		"only-member-moves":        {"advertiseAddress.*restart the controller", "[Rr]ebuild"},
		"router-fails-posture":     {"billing fail.*policy of its own", "ziti-edge-tunnel"},
		"router-stopped-redialing": {`router-stopped-redialing.*2\.0\.7.*restart ziti-router`, "unconfirmed"},
		"service-in-prefix":        {"[Dd]ials to (service )?billing.*policy-advisor .* billing", ""},
	} {
		_, answer := answerOf(t, "", "testdata/latest/"+dir)
		zlogtest.CheckText(t, answer, c.want, c.not)
	}
}

// A router's version says nothing about what its controller can do.
func TestLatestReleases_UnknownControllerIsRestartedBeforeItIsRebuilt(t *testing.T) {
	t.Parallel()
	_, answer := answerOf(t, "", "testdata/latest/only-member-moves/edge1.log")
	zlogtest.CheckText(t, answer, `2\.0\.9 or later: on ctrl1, restart.*older than 2\.0\.9: rebuild`, "")
}

func TestLatestReleases_RouterThatShutsDownHasNotGivenUp(t *testing.T) {
	t.Parallel()
	const log = `{"level":"info","msg":"starting ziti router","routerId":"r1","time":"2026-12-08T09:00:00.000Z","version":"v2.0.6"}
{"level":"info","msg":"STOP","time":"2026-12-08T10:00:00.000Z"}
{"ctrlId":"c1","level":"info","msg":"controller is no longer known, not reconnecting","time":"2026-12-08T10:00:00.003Z"}
{"level":"info","msg":"waiting","time":"2026-12-08T10:05:00.000Z"}
`
	for line, hasGivenUp := range map[string]bool{"shutting down ziti router": false, "waiting": true} {
		_, answer := answerOf(t, strings.Replace(log, "STOP", line, 1), "-")
		if strings.Contains(answer, "router-stopped-redialing") != hasGivenUp {
			t.Errorf("after %q: %s", line, answer)
		}
	}
}

func TestLatestReleases_GivingUpNeedsTheBugOrAFailedDial(t *testing.T) {
	t.Parallel()
	const log = `{"level":"info","msg":"starting ziti router","routerId":"r1","time":"2026-12-08T09:00:00.000Z","version":"%s"}
{"ctrlId":"c1","level":"info","msg":"controller is no longer known, not reconnecting","time":"2026-12-08T10:00:00.000Z"}
{"ctrlId":"c1",%s,"time":"2026-12-08T10:05:00.000Z"}
{"level":"info","msg":"waiting","time":"2026-12-08T10:06:00.000Z"}
`
	const (
		idle       = `"level":"info","msg":"waiting"`
		registered = `"level":"info","msg":"controller registered"`
		failedDial = `"level":"error","msg":"no controller available, cannot create circuit"`
	)
	for _, c := range []struct{ version, next, want string }{
		{"v2.0.9", idle, "No problems found"},
		{"v2.0.9", failedDial, "✘ .*router-stopped-redialing"},
		{"v2.0.6", idle, "✘ .* 10:00:00 .*router-stopped-redialing"},
		{"v2.0.6", registered, "resolved.*router-stopped-redialing"},
	} {
		_, answer := answerOf(t, fmt.Sprintf(log, c.version, c.next), "-")
		zlogtest.CheckText(t, answer, c.want, "")
	}
}

func TestLatestReleases_RouterThatSystemdStopsHasNotGivenUp(t *testing.T) {
	t.Parallel()
	const log = `Dec 08 09:00:00 gw ziti[640]: {"level":"info","msg":"starting ziti router","routerId":"r1","time":"2026-12-08T09:00:00.000Z","version":"v2.0.6"}
Dec 08 10:00:00 gw systemd[1]: Stopping ziti-router.service - OpenZiti Router...
Dec 08 10:00:00 gw ziti[640]: {"ctrlId":"c1","level":"info","msg":"controller is no longer known, not reconnecting","time":"2026-12-08T10:00:00.003Z"}
Dec 08 10:00:01 gw systemd[1]: Stopped ziti-router.service - OpenZiti Router.
`
	_, answer := answerOf(t, log, "-")
	zlogtest.CheckText(t, answer, "gw shut down", "router-stopped-redialing")
}

func TestLatestReleases_EarlyPrereleaseDoesNotStoreItsAddress(t *testing.T) {
	t.Parallel()
	_, recipe := answerOf(t, "", "rules", "show", "recipe-restart-at-address")
	zlogtest.CheckText(t, recipe, `2\.1\.0-pre2, a restart does not store.*recipe-rebuild-at-address`, "")
}

func TestLatestReleases_ServiceNameMayHaveParentheses(t *testing.T) {
	t.Parallel()
	const line = `(7)[2026-12-08T09:00:00.000Z]    WARN ziti-sdk:connect.c:541 connect_get_net_session_cb() ` +
		`conn[1.4//Connecting](%s) failed to get 'Dial' session : NO_EDGE_ROUTERS_AVAILABLE(No edge routers (0) are online)`
	for _, name := range []string{"Wiki (EU) web", "Wiki (EU)", "wiki"} {
		_, answer := answerOf(t, fmt.Sprintf(line, name), "-")
		zlogtest.CheckText(t, answer, "Dials to service "+regexp.QuoteMeta(name)+" fail", "")
	}
}

func TestLatestReleases_NodeIsNotAdvisedThePrereleaseThatItRuns(t *testing.T) {
	t.Parallel()
	const log = `{"level":"info","msg":"starting ziti-controller","time":"2026-12-08T09:00:00.000Z","version":"v%s"}
panic: runtime error: invalid memory address or nil pointer dereference

goroutine 7 [running]:
github.com/openziti/ziti/v2/controller/handler_edge_ctrl.(*baseTunnelRequestContext).loadServiceForName(0x1)
	github.com/openziti/ziti/v2/controller/handler_edge_ctrl/common_tunnel.go:331 +0x1a4
github.com/openziti/ziti/v2/controller/handler_edge_ctrl.(*createTunnelCircuitV2Handler).CreateCircuit(0x1)
	github.com/openziti/ziti/v2/controller/handler_edge_ctrl/create_tunnel_circuit_v2.go:80 +0x1a4
`
	_, early := answerOf(t, fmt.Sprintf(log, "2.1.0-pre2"), "-")
	zlogtest.CheckText(t, early, `only the pre-release 2\.1\.0-pre4`, "")
	_, latest := answerOf(t, fmt.Sprintf(log, "2.1.0-pre4"), "-")
	zlogtest.CheckText(t, latest, "once it is released", "only the pre-release")
}

func TestLatestReleases_LockLeadsTheDumpOfASignal(t *testing.T) {
	t.Parallel()
	const (
		start = `ziti[640]: {"level":"info","msg":"starting ziti router","routerId":"r1","time":"2026-12-08T%s.000Z"}` + "\n"
		dump  = `ziti[640]: SIGQUIT: quit
ziti[640]:
ziti[640]: goroutine 77 [sync.Mutex.Lock, 14 minutes]:
ziti[640]: github.com/openziti/ziti/v2/router/forwarder.(*Scanner).scan(0x1)
ziti[640]: 	github.com/openziti/ziti/v2/router/forwarder/scanner.go:61 +0x125
systemd[1]: ziti-router.service: Main process exited, code=exited, status=2/INVALIDARGUMENT
`
	)
	log := "Dec 08 09:00:00 gw " + fmt.Sprintf(start, "09:00:00")
	for line := range strings.Lines(dump) {
		log += "Dec 08 11:00:00 gw " + line
	}
	_, answer := answerOf(t, log, "-")
	zlogtest.CheckText(t, answer, "^✘ Process is stuck on a lock.*SIGQUIT", "")

	_, answer = answerOf(t, log+"Dec 08 11:00:03 gw "+fmt.Sprintf(start, "11:00:03"), "-")
	zlogtest.CheckText(t, answer, "^● Process was stuck on a lock", "")
}

func TestLatestReleases_ChannelContextHasEitherName(t *testing.T) {
	t.Parallel()
	const line = `{"KEY":"ch{ctrl/c1}->u{classic}->i{c1/Ab3x}","error":"x509: certificate signed by unknown authority",` +
		`"level":"error","msg":"dial of new underlay failed","time":"2026-12-08T10:00:00.000Z"}`
	_, before := answerOf(t, "", "explain", strings.Replace(line, "KEY", "_context", 1))
	_, after := answerOf(t, "", "explain", strings.Replace(line, "KEY", "context", 1))
	if before != after {
		t.Errorf("with _context: %s\nwith context: %s", before, after)
	}
}
