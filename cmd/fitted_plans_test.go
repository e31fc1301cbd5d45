package cmd

import (
	"fmt"
	"strings"
	"testing"
)

// A planCase is some logs, and phrases that their answer must and must not have.
type planCase struct {
	files         map[string]string
	flags         []string
	want, wantNot []string
}

func checkPlans(t *testing.T, cases map[string]planCase) {
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			out, _, _ := zlog(t, "", append(c.flags, sharingFixture{files: c.files}.write(t))...)
			answer := strings.Join(strings.Fields(out), " ")
			for _, phrase := range c.want {
				if !strings.Contains(answer, phrase) {
					t.Errorf("no %q in:\n%s", phrase, out)
				}
			}
			for _, phrase := range c.wantNot {
				if strings.Contains(answer, phrase) {
					t.Errorf("%q in:\n%s", phrase, out)
				}
			}
		})
	}
}

func oneLog(text string) map[string]string { return map[string]string{"node.log": text} }

// everyMinute returns a record with the given members for each of twelve minutes.
func everyMinute(members string) (log string) {
	for minute := range 12 {
		log += fmt.Sprintf(`{%s,"time":"2026-03-03T10:%02d:00.000Z"}`+"\n", members, minute)
	}
	return log
}

func routerCannotConnect(host, failure string) string {
	return everyMinute(`"endpoint":"tls:` + host + `:443","error":"error connecting ctrl (` + failure + `)",` +
		`"file":"github.com/openziti/ziti/router/env/ctrls.go:208","level":"error","msg":"unable to connect controller"`)
}

func TestPlan_InnerErrorDecides(t *testing.T) {
	t.Parallel()
	const (
		trace = "\n\ngoroutine 1 [running]:\nmain.(*listSharesCommand).run(0xc000)\n\t/src/zrok/cmd/zrok2/listShares.go:9 +0x8\n"
		agent = `{"time":"2026-03-03T10:00:00Z","level":"INFO","source":{"function":"github.com/openziti/zrok/v2/agent.(*Agent).Run"},` +
			`"msg":"started"}` + "\n"
		login = `[ERROR]: unable to create 'proxy' backend (error listening: failed to listen: no apiSession, authentication ` +
			`attempt failed: Post "https://%s:443/edge/client/v1/authenticate": dial tcp 192.0.2.8:443: i/o timeout)` + "\n"
		hosted = "a1.production.netfoundry.io"
	)
	automation := func(failure string) map[string]string {
		return oneLog(everyMinute(`"level":"error","msg":"error getting automation client: ` + failure + `"`))
	}

	checkPlans(t, map[string]planCase{
		"a reply in a panic": {
			files: oneLog("panic: [GET /environments][401] listEnvironmentsUnauthorized" + trace),
			want:  []string{"✘ zrok process panicked", "account token"}, wantNot: []string{"a bug"},
		},
		"a timeout in a panic": {
			files: oneLog(`panic: Get "https://zrok.test/api/v2/shares": context deadline exceeded` + trace),
			want:  []string{"✘ zrok process panicked"}, wantNot: []string{"a bug"},
		},
		"a runtime error": {
			files: oneLog("panic: runtime error: index out of range [1] with length 1" + trace), want: []string{"a bug"},
		},
		"a stale socket": {
			files: oneLog(agent + "[ERROR]: agent aborted (listen unix /home/a/.zrok2/agent.socket: bind: address already in use)\n"),
			want:  []string{"agent exited", "stale socket"}, wantNot: []string{"the port"},
		},
		"no HOME": {
			files: oneLog("[ERROR]: error loading root ($HOME is not defined)\n"), want: []string{"`User=`"},
		},
		"a command that exited": {
			files: oneLog(fmt.Sprintf(login, "ctrl.test")),
			want:  []string{"Run the command again", "the peer's host"}, wantNot: []string{"automatically", "longer log"},
		},
		"a hosted controller": {
			files: oneLog(fmt.Sprintf(login, hosted)),
			want:  []string{"network's operator", "Run the command again"}, wantNot: []string{"the peer's host"},
		},
		"a router of a hosted network": {
			files: oneLog(routerCannotConnect(hosted, "dial tcp 192.0.2.8:443: connect: connection refused")),
			want:  []string{"network's operator"}, wantNot: []string{"ziti-controller"},
		},
		"a hosted controller's certificate": {
			files: oneLog(routerCannotConnect(hosted, "x509: certificate has expired or is not yet valid: current time "+
				"2026-03-03T10:00:00Z is after 2026-03-01T00:00:00Z")),
			want: []string{"network's operator", "s_client"}, wantNot: []string{"ziti-controller", "Reissue", "reissue"},
		},
		"the reader's proxy refuses": {
			files:   oneLog(routerCannotConnect(hosted, "proxyconnect tcp: dial tcp 10.0.0.5:3128: connect: connection refused")),
			want:    []string{"proxy setting"},
			wantNot: []string{"NetFoundry", "ziti-controller"},
		},
		"a name that only contains the provider's": {
			files:   oneLog(routerCannotConnect(hosted+".corp.test", "dial tcp 192.0.2.8:443: i/o timeout")),
			wantNot: []string{"NetFoundry"},
		},
		"zrok's request is refused": {
			files: automation("dial tcp 192.0.2.8:1280: connect: connection refused"),
			want:  []string{"OpenZiti controller is running"}, wantNot: []string{"credentials"},
		},
		"zrok's password is rejected": {
			files: automation("[POST /authenticate][401] authenticateUnauthorized"), want: []string{"credentials"},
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
	refused := oneLog(routerCannotConnect("ctrl.test", "dial tcp 192.0.2.8:443: connect: connection refused"))

	checkPlans(t, map[string]planCase{
		"a file outside the volume": {files: oneLog(missing("/srv/a.pem")), flags: docker, want: []string{"Compose file"}},
		"a file in the volume":      {files: oneLog(missing("/ziti-controller/a.pem")), wantNot: []string{"Mount it", "mount it"}},
		"an unknown installation":   {files: oneLog(missing("/srv/a.pem")), wantNot: []string{"Compose", "additionalVolumes"}},
		"an init container's log": {
			files: map[string]string{
				"ctrl.log": missing("/srv/a.pem"), "init.log": "INFO: noop because BoltDB exists in /persistent/ctrl.db\n",
			},
			want: []string{"additionalVolumes"}, wantNot: []string{"systemctl"},
		},
		"the chart's CA": {
			files: oneLog(routerCannotConnect("ctrl.test", `x509: certificate signed by unknown authority (possibly because of `+
				`\"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"ziti-controller1-edge-root\")`)),
			flags: []string{"--verbose"}, want: []string{"kubectl"},
		},
		"a host that is named like a CA": {
			files:   oneLog(routerCannotConnect("acme-edge-root", "dial tcp 192.0.2.8:443: connect: connection refused")),
			wantNot: []string{"kubectl"},
		},
		"a missing pod":     {files: refused, flags: kubernetes, want: []string{"why the pod is missing", "--replicas=1"}},
		"a stopped service": {files: refused, flags: docker, wantNot: []string{" pod"}},
	})
}
