package e2e

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
)

func formattedPanic(file string) string {
	const dir = "github.com/openziti/ziti/v2/controller/"
	return "panic: runtime error: invalid memory address or nil pointer dereference\n\ngoroutine 9 [running]:\n" +
		"{0xc000010000, 0x4})\n" + dir + file + ":20 +0x1d\n" +
		dir + "handler_edge_ctrl.(*createTunnelCircuitV2Handler).CreateCircuit(0xc000020000)\n" +
		dir + "handler_edge_ctrl/create_tunnel_circuit_V2.go:80 +0x6a\n"
}

// emptyStarts returns the log of a member that so many times receives a snapshot, and then starts with a new database.
func emptyStarts(times int) string {
	var log strings.Builder
	at := time.Date(2026, 3, 4, 8, 0, 0, 0, time.UTC)
	for range times {
		for _, fields := range []string{
			`"bytes":4000,"msg":"copied to local snapshot"`,
			`"msg":"starting ziti-controller","nodeId":"ctrl3","version":"v1.6.14"`,
			`"msg":"Migrated edge datastore from 0 to 41"`,
		} {
			at = at.Add(5 * time.Second)
			fmt.Fprintf(&log, `{"file":"github.com/openziti/ziti/controller/a.go:1","level":"info",%s,"time":"%s"}`+"\n",
				fields, at.Format("2006-01-02T15:04:05.000Z"))
		}
	}
	return log.String()
}

// lastingStart is a start of the controller of emptyStarts, which then runs for half an hour.
const lastingStart = `{"level":"info","msg":"starting ziti-controller","nodeId":"ctrl3","time":"2026-03-04T08:05:00.000Z"}
{"level":"info","msg":"edge datastore is up to date at version 41","time":"2026-03-04T08:05:01.000Z"}
{"level":"info","msg":"apply log with type *model.CreateIdentityWithEnrollmentsCmd","index":20,"time":"2026-03-04T08:35:00.000Z"}
`

// resetsOfOneIn returns a host's log of 120 connections, of which one in so many is reset after an irregular delay.
func resetsOfOneIn(n int, showsConnections bool) string {
	var log strings.Builder
	for i := range 120 {
		if showsConnections {
			fmt.Fprintf(&log, "(7)[%9d.000]    INFO tunnel-cbs:ziti_hosting.c:751 on_hosted_client_connect() "+
				"hosted_service[wiki] client[anna] client_src_addr[tcp:100.64.0.1:%d] dst_addr[tcp:wiki.test:80]: "+
				"incoming connection\n", 100+10*i, 4000+i)
		}
		if i%n == 0 {
			fmt.Fprintf(&log, "(7)[%9d.%03d]    WARN ziti-sdk:conn_bridge.c:522 on_input() br[1.%d] err = -104\n",
				101+10*i, i*337%1000, i)
		}
	}
	return log.String()
}

// hostedEOF returns the log of a router whose hosted controller closes every connection.
func hostedEOF() string {
	var log strings.Builder
	for minute := range 20 {
		fmt.Fprintf(&log, `{"endpoint":"tls:a1.production.netfoundry.io:443","error":"error connecting ctrl (EOF)",`+
			`"file":"github.com/openziti/ziti/router/env/ctrls.go:1","level":"error","msg":"unable to connect controller",`+
			`"time":"2026-03-04T08:%02d:00.000Z"}`+"\n", minute)
	}
	return log.String()
}

func TestPlan_FitsTheDecidingDetail(t *testing.T) {
	t.Parallel()
	const (
		refused = "(7)[       63.200]   ERROR tunnel-cbs:ziti_hosting.c:258 on_hosted_tcp_server_connect_complete() " +
			"hosted_service[wiki], client[anna]: connect to tcp:%s:80 failed: connection refused\n"
		dial = "(7)[       63.200]   ERROR ziti-sdk:connect.c:1098 connect_reply_cb() conn[1.4/x/Connecting](wiki) " +
			"failed to connect, reason=service s1 has no terminators%s\n"
		run = "[   0.034]    INFO ziti/v2/ziti/tunnel.run: tproxy initialization failed: %s\n" +
			"[   0.034]   FATAL ziti/v2/ziti/tunnel.run: failed to initialize an interceptor\n"
		noFile = "[   0.023]   FATAL ziti/v2/ziti/tunnel.startIdentity: failed to load ziti configuration from %[1]s: " +
			"config file (%[1]s) is not found\n"
		limited = `{"error":"Too many requests to alter state have been issued.","level":"error","msg":"%s",` +
			`"time":"2026-03-04T08:00:00.000Z"}` + "\n"
		fullDiskAndExpiry = `{"error":"write /srv/ctrl.db: no space left on device","level":"error",` +
			`"msg":"unable to update raft index in database","time":"2026-03-04T08:00:00.000Z"}` + "\n" +
			`{"error":"x509: certificate has expired or is not yet valid: current time 2026-03-04T08:02:00Z is after ` +
			`2026-03-04T08:01:00Z","level":"error","msg":"error verifying client certificate","time":"2026-03-04T08:02:00.000Z"}` + "\n"
	)
	for name, c := range map[string]struct{ log, want, not string }{
		"a cut frame":                    {formattedPanic("handler_edge_ctrl/common_tunnel.go"), "ziti#4442", "probably a bug"},
		"a cut frame in another package": {formattedPanic("model/service.go"), "controller-panic", "CreateCircuit"},
		"empty at every start":           {emptyStarts(3), "data-dir-not-persistent", "rejoin"},
		"a start keeps its data":         {emptyStarts(3) + lastingStart, "ctrl3 had lost its data directory", "ongoing"},
		"one reset of a member":          {emptyStarts(1), "", "data-dir-not-persistent"},
		"ordinary resets":                {resetsOfOneIn(6, true), "No problems found", "breaks"},
		"many resets":                    {resetsOfOneIn(2, true), "60 of the 120 connections", "is unknown"},
		"resets without connections":     {resetsOfOneIn(2, false), "connections that broke is unknown", "No problems"},
		"IPv6 loopback":                  {fmt.Sprintf(refused, "::1"), "to 127.0.0.1", "No problems"},
		"IPv4 loopback":                  {fmt.Sprintf(refused, "127.0.0.1"), "Start the server", "IPv6"},
		"an unmatched instance":          {fmt.Sprintf(dial, " for instanceId a"), "requested instance ID", "at least one row"},
		"no terminator":                  {fmt.Sprintf(dial, ""), "at least one row", "instance ID"},
		"no mangle table": {fmt.Sprintf(run, "failed to list iptables mangle chains: Table does not exist"),
			"modprobe iptable_mangle", "ziti-router"},
		"a wrong interface":          {fmt.Sprintf(run, "invalid lanIf 'eth9'"), "tunnel-lan-interface-unknown", "rules show"},
		"a limited login":            {fmt.Sprintf(limited, "unable to authenticate"), "edge.authRateLimiter.maxSize", "commandRateLimiter"},
		"a limited write":            {fmt.Sprintf(limited, "could not create terminator"), "CPU limits writes", "authRateLimiter.maxSize"},
		"an image without a token":   {fmt.Sprintf(noFile, "/netfoundry/a.json"), "ZITI_ENROLL_TOKEN", "ls -l"},
		"another missing identity":   {fmt.Sprintf(noFile, "/opt/a.json"), "ls -l /opt/a.json", "/netfoundry"},
		"a hosted controller closes": {hostedEOF(), "1. Find out the cause", "If the error persists"},
		"two faults":                 {fullDiskAndExpiry, "has expired", "No problems"},
	} {
		_, out, _ := zlogtest.Run(t, c.log)
		if flat := strings.Join(strings.Fields(out), " "); !strings.Contains(flat, c.want) || strings.Contains(flat, c.not) {
			t.Errorf("%s: want %q and not %q in:\n%s", name, c.want, c.not, out)
		}
	}
}

func TestDial_UnansweredLoginKeepsTheIdentity(t *testing.T) {
	t.Parallel()
	const oidc = "  ERROR ziti-sdk:oidc.c:1145 oidc_auth_config_cb() failed to configure OIDC[https://c.test:1280/oidc] " +
		"(no more URLs to try): -110/connection timed out"
	const api = "   WARN ziti-sdk:ziti_ctrl.c:180 ctrl_resp_cb() ctrl[https://c.test:1280] request[/version] failed: " +
		"-110(connection timed out)"
	fails := phase{200, 240, "  ERROR ziti-edge-tunnel:ziti-edge-tunnel.c:563 on_event() ztx[/ids/host.json] failed to " +
		"connect to controller due to failed to authenticate"}
	dials := phase{200, 240, "  ERROR ziti-sdk:connect.c:1098 connect_reply_cb() conn[1.4/x/Connecting](wiki) failed to " +
		"connect, reason=service s1 has no terminators"}
	for name, c := range map[string]struct {
		host     []phase
		says     string
		replaces bool
	}{
		"an OIDC timeout":    {[]phase{{200, 240, oidc}, fails}, "cannot reach the OIDC", false},
		"a timeout":          {[]phase{{200, 240, api}, fails}, "cannot reach the API", false},
		"an earlier timeout": {[]phase{{200, 200, api}, fails}, "not authenticated", true},
	} {
		dir := writeTunnelers(t, map[string][]phase{"host": c.host, "anna": {dials}})
		_, out, _ := zlogtest.Run(t, "", "dial", "wiki", "--verbose", dir)
		if strings.Contains(out, "create identity") != c.replaces || !strings.Contains(out, c.says) {
			t.Errorf("%s:\n%s", name, out)
		}
	}
}
