package e2e

import (
	"fmt"
	"testing"
)

// twelveMinutes returns a record with the given members for each of twelve minutes.
func twelveMinutes(members string) (log string) {
	for minute := range 12 {
		log += fmt.Sprintf(`{%s,"time":"2026-03-03T10:%02d:00.000Z"}`+"\n", members, minute)
	}
	return log
}

func routerCannotConnect(host, failure string) string {
	return twelveMinutes(`"endpoint":"tls:` + host + `:443","error":"error connecting ctrl (` + failure + `)",` +
		`"file":"github.com/openziti/ziti/router/env/ctrls.go:208","level":"error","msg":"unable to connect controller"`)
}

func TestPlan_InnerErrorDecides(t *testing.T) {
	t.Parallel()
	const (
		trace = "\n\ngoroutine 1 [running]:\nmain.(*listSharesCommand).run(0xc000)\n\t/src/zrok/cmd/zrok2/listShares.go:9 +0x8\n"
		agent = `{"time":"2026-03-03T10:00:00Z","level":"INFO","source":{"function":"github.com/openziti/zrok/v2/agent.(*Agent).Run"},` +
			`"msg":"started"}` + "\n"
		loginError = `[ERROR]: unable to create 'proxy' backend (error listening: failed to listen: no apiSession, authentication ` +
			`attempt failed: Post "https://%s:443/edge/client/v1/authenticate": %s)`
		timeout = "dial tcp 192.0.2.8:443: i/o timeout"
		hosted  = "a1.production.netfoundry.io"
	)
	tunnelerCannotConnect := func(host string) (log string) {
		for minute := range 12 {
			log += fmt.Sprintf("(7)[2026-03-03T10:%02d:01.000Z]    WARN ziti-sdk:ziti_ctrl.c:180 ctrl_resp_cb() "+
				"ctrl[%s:443] request failed: -111(connection refused)\n", minute, host)
		}
		return log
	}
	automation := func(failure string) string {
		return twelveMinutes(`"level":"error","msg":"error getting automation client: ` + failure + `"`)
	}

	checkAnswers(t, map[string]answerCase{
		"a reply in a panic": {
			log:  "panic: [GET /environments][401] listEnvironmentsUnauthorized" + trace,
			want: []string{"✘ zrok process panicked", "account token"}, not: []string{"a bug"},
		},
		"a timeout in a panic": {
			log:  `panic: Get "https://zrok.test/api/v2/shares": context deadline exceeded` + trace,
			want: []string{"✘ zrok process panicked"}, not: []string{"a bug"},
		},
		"a closed connection in a panic": {
			log: "panic: EOF" + trace, want: []string{"1. Run the command again", "connection was closed"},
		},
		"a runtime error": {
			log: "panic: runtime error: index out of range [1] with length 1" + trace, want: []string{"a bug"}, not: []string{"Run the command again"},
		},
		"a stale socket": {
			log:  agent + "[ERROR]: agent aborted (listen unix /home/a/.zrok2/agent.socket: bind: address already in use)\n",
			want: []string{"agent exited", "stale socket"}, not: []string{"the port"},
		},
		"no HOME": {
			log: "[ERROR]: error loading root ($HOME is not defined)\n", want: []string{"`User=`"},
		},
		"a command that exited": {
			log:  fmt.Sprintf(loginError, "ctrl.test", timeout),
			want: []string{"Run the command again", "the peer's host"}, not: []string{"automatically", "longer log"},
		},
		"a hosted controller": {
			log:  fmt.Sprintf(loginError, hosted, timeout),
			want: []string{"network's operator", "Run the command again"}, not: []string{"the peer's host"},
		},
		"a router of a hosted network": {
			log:  routerCannotConnect(hosted, "dial tcp 192.0.2.8:443: connect: connection refused"),
			want: []string{"network's operator"}, not: []string{"ziti-controller"},
		},
		"a hosted controller's certificate": {
			log: routerCannotConnect(hosted, "x509: certificate has expired or is not yet valid: current time "+
				"2026-03-03T10:00:00Z is after 2026-03-01T00:00:00Z"),
			want: []string{"network's operator", "s_client"}, not: []string{"ziti-controller", "eissue", "enew"},
		},
		"a hosted controller's CA": {
			log:  fmt.Sprintf(loginError, hosted, "tls: failed to verify certificate: x509: certificate signed by unknown authority"),
			want: []string{"TLS inspection", "network's operator"}, not: []string{"server's host", "append that", "clock"},
		},
		"a hosted controller that only the next line names": {
			log: "(7)[2026-03-03T10:00:00.000Z]   ERROR tlsuv:engine.c:1 openssl: handshake was terminated: " +
				"error:0A000086:SSL routines::certificate verify failed\n" +
				"(7)[2026-03-03T10:00:00.001Z]   ERROR ziti-sdk:ziti_ctrl.c:180 ctrl_resp_cb() ctrl[" + hosted + ":443] " +
				"request failed: -103(software caused connection abort)",
			want: []string{"-connect " + hosted + ":443", "network's operator"}, not: []string{"eissue", "enew"},
		},
		"a hosted controller rejects a router": {
			log:  routerCannotConnect(hosted, "remote error: tls: bad certificate"),
			want: []string{"re-enroll the router", "network's operator"}, not: []string{"that CA", "s_client"},
		},
		"a hosted controller rejects a client": {
			log:  fmt.Sprintf(loginError, hosted, "remote error: tls: bad certificate"),
			want: []string{"new enrollment token", "network's operator"}, not: []string{"that CA", "router", "peer's host"},
		},
		"the reader's proxy refuses": {
			log:  routerCannotConnect(hosted, "proxyconnect tcp: dial tcp 10.0.0.5:3128: connect: connection refused"),
			want: []string{"proxy setting"},
			not:  []string{"NetFoundry", "ziti-controller"},
		},
		"the tunneler's own proxy refuses": {
			log: "(7)[2026-03-03T10:00:00.000Z]    INFO ziti-edge-tunnel:ziti-edge-tunnel.c:1 run() connecting to OpenZiti " +
				"controller and edge routers through proxy 'proxy.test:3128'\n" + tunnelerCannotConnect(hosted),
			want: []string{"status is 407"}, not: []string{"NetFoundry"},
		},
		"the reader's clock is behind": {
			log: routerCannotConnect(hosted, "x509: certificate has expired or is not yet valid: current time "+
				"2026-03-03T10:00:00Z is before 2028-03-01T00:00:00Z"),
			want: []string{"timedatectl"}, not: []string{"hotspot"},
		},
		"another server's certificate is rejected": {
			log: "(7)[2026-03-03T10:00:00.000Z]   ERROR ziti-sdk:channel.c:1 on_tls_connect() ch[1] failed to connect to " +
				"ER[er1] [-103/certificate verify failed]\n" +
				"(7)[2026-03-03T10:00:00.001Z]   ERROR ziti-sdk:ziti_ctrl.c:180 ctrl_resp_cb() ctrl[" + hosted + ":443] " +
				"request failed: -110(connection timed out)",
			not: []string{"-connect " + hosted},
		},
		"a hosted name starts with a digit": {
			log: "(7)[2026-03-03T10:00:00.000Z]    WARN ziti-sdk:ziti_ctrl.c:178 ctrl_resp_cb() ctrl[https://7" + hosted +
				":443] request[/version] failed: -3008(unknown node or service)",
			args: []string{"--installation", "docker"},
			want: []string{"7" + hosted}, not: []string{"no dot", "endpoints file"},
		},
		"a hosted name does not resolve": {
			log:  routerCannotConnect(hosted, "dial tcp: lookup "+hosted+" on 127.0.0.53:53: no such host"),
			want: []string{"current name", "endpoints file"},
		},
		"the reader's host has no route": {
			log:  routerCannotConnect(hosted, "dial tcp 192.0.2.8:443: connect: network is unreachable"),
			want: []string{"ip route"}, not: []string{"NetFoundry", "controller's host"},
		},
		"a name that only contains the provider's": {
			log: routerCannotConnect(hosted+".corp.test", "dial tcp 192.0.2.8:443: i/o timeout"),
			not: []string{"NetFoundry"},
		},
		"zrok's request is refused": {
			log:  automation("dial tcp 192.0.2.8:1280: connect: connection refused"),
			want: []string{"OpenZiti controller is running"}, not: []string{"credentials"},
		},
		"zrok's password is rejected": {
			log: automation("[POST /authenticate][401] authenticateUnauthorized"), want: []string{"credentials"},
		},
	})
}

func TestPlan_RepairsLastInContainers(t *testing.T) {
	t.Parallel()
	docker, kubernetes := []string{"--installation", "docker"}, []string{"--installation", "kubernetes"}
	missing := func(path string) string {
		return `{"error":"unable to load identity (open ` + path + `: no such file or directory)","level":"error",` +
			`"file":"github.com/openziti/ziti/ziti/controller/run.go:60","msg":"error starting ziti-controller",` +
			`"time":"2026-03-03T10:00:00.000Z"}` + "\n"
	}
	unresolved := routerCannotConnect("ctrl.test", "dial tcp: lookup ctrl.test on 192.0.2.53:53: server misbehaving")
	refused := routerCannotConnect("ctrl.test", "dial tcp 192.0.2.8:443: connect: connection refused")

	checkAnswers(t, map[string]answerCase{
		"a file outside the volume": {log: missing("/srv/a.pem"), args: docker, want: []string{"Compose file"}},
		"a file in the volume":      {log: missing("/ziti-controller/a.pem"), not: []string{"Mount it", "mount it"}},
		"an unknown installation":   {log: missing("/srv/a.pem"), not: []string{"Compose", "additionalVolumes"}},
		"an init container's log": {
			args: []string{writeLogs(t, map[string]string{
				"ctrl.log": missing("/srv/a.pem"), "init.log": "INFO: noop because BoltDB exists in /persistent/ctrl.db\n",
			})},
			want: []string{"additionalVolumes"}, not: []string{"systemctl"},
		},
		"the chart's CA": {
			log: routerCannotConnect("ctrl.test", `x509: certificate signed by unknown authority (possibly because of `+
				`\"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"ziti-controller1-edge-root\")`),
			args: []string{"--verbose"}, want: []string{"kubectl"},
		},
		"a host that is named like a CA": {
			log: routerCannotConnect("acme-edge-root", "dial tcp 192.0.2.8:443: connect: connection refused"),
			not: []string{"kubectl"},
		},
		"an edit in a container": {log: unresolved, args: docker, want: []string{"`extra_hosts` in the Compose file"}},
		"an edit on a host":      {log: unresolved, args: []string{"--installation", "package"}, not: []string{"Compose", "helm"}},
		"a missing pod":          {log: refused, args: kubernetes, want: []string{"why the pod is missing", "--replicas=1"}},
		"a stopped service":      {log: refused, args: docker, not: []string{" pod"}},
	})
}
