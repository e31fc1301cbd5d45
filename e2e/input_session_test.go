package e2e

import (
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

const (
	keyMissing   = "error: cannot sign: failed fetching private key: open web.key: no such file or directory\n"
	helmTimeout  = "$ helm upgrade --install er1 openziti/ziti-router -n edge\nError: UPGRADE FAILED: context deadline exceeded\n"
	helmDeployed = "NAME: er1\nSTATUS: deployed\n"
	restyNoise   = "RESTY 2026/03/03 10:00:00 ERROR read /home/ops/ziti: is a directory\n"
	podEvents    = "Events:\n  Type     Reason  Age  From     Message\n  ----     ------  ---  ----     -------\n"
	browzerStart = `{"level":"info","message":"ziti-browzer-bootstrapper initializing",` +
		`"timestamp":"2026-03-03T10:00:00.500Z","version":"0.70.0"}` + "\n"
)

func TestPasted_FindingsWithoutUnparsedLines(t *testing.T) {
	t.Parallel()
	cases := map[string]struct{ text, want string }{
		"a later run fails differently": {
			"[ops@c1 ~]$ ziti pki create server \\\n  --key-file web\n" + keyMissing +
				"[ops@c1 ~]$ ziti pki create server --dns web.example\nerror: gears are stuck\n",
			"unknown pki-key-missing(resolved)"},
		"the last failed command leads": {
			"$ ziti pki create server\n" + keyMissing + "$ cd /tmp\n$ ziti edge create identity a\nerror: gears are stuck\n$\n",
			"unknown pki-key-missing"},
		"a later run succeeds": {
			helmTimeout + "$ helm upgrade er1 openziti/ziti-router -n edge --timeout 9m\n" + helmDeployed,
			"helm-gave-up-waiting(resolved)"},
		"a later run fails alike": {helmTimeout + helmTimeout, "helm-gave-up-waiting"},
		"a later run has not returned": {
			helmTimeout + "$ helm upgrade er1 openziti/ziti-router -n edge\n", "helm-gave-up-waiting"},
		"another release succeeds": {
			helmTimeout + "$ helm upgrade --install er2 openziti/ziti-router -n edge\n" + helmDeployed,
			"helm-gave-up-waiting"},
		"another namespace succeeds": {
			helmTimeout + "$ helm upgrade er1 openziti/ziti-router -n test\n" + helmDeployed, "helm-gave-up-waiting"},
		"a described pod": {
			"Name:         er1-0\nNamespace:    edge\nIP:\nContainers:\n  ziti-router:\n    Ready:  False\n" + podEvents +
				"  Warning  FailedMount  1m  kubelet  MountVolume.SetUp failed for volume \"v\" : secret \"s\" not found\n",
			"pod-volume-not-mounted"},
		"a probe is not the user's command": {
			podEvents + "  Warning  Unhealthy  1m  kubelet  Readiness probe failed: Error: no processes found " +
				"matching filter, use 'ziti agent list' to list candidates\n",
			"pod-process-not-running"},
		"a wrapped error": {
			"one or more advertise addresses are invalid: [invalid link.listeners.advertise: 192.0.2.7:443,\n" +
				"error: identity is not valid for provided host: [192.0.2.7].\nis valid for: [er1]]\n",
			"router-address-not-in-certificate"},
		"an error wrapped after a colon": {
			"Error: Post \"https://c1/authenticate?method=password\": tls: failed to verify certificate:\n" +
				" x509: certificate signed by unknown authority\n",
			"cli-login-old-authority-saved"},
		"BrowZer's lines without a version": {
			`{"timestamp": "2026-03-03T10:00:00.100Z", "level": "info", "message": "ZITI_BROWZER_X is null"}` + "\n" +
				`{"level":"info","message":"listening","timestamp":"2026-03-03T10:00:00.600Z"}` + "\n" +
				`{"code":"DEPTH_ZERO_SELF_SIGNED_CERT","level":"error","message":"self-signed certificate",` +
				`"stack":"at TLSSocket.onConnectSecure","timestamp":"2026-03-03T10:00:01.000Z","version":"0.70.0"}` + "\n",
			"browzer-certificate-not-trusted"},
		"an uncaught exception": {
			browzerStart + "node:events:496\n      throw er;\n      ^\n\nError: unable to verify the first certificate\n" +
				"    at TLSSocket.onConnectSecure (node:_tls_wrap:1674:34)\nEmitted 'error' event on Socket instance at:\n" +
				"    at emitErrorNT (node:net:1924:8) {\n  code: 'X'\n}\n\nNode.js v20.11.1\n",
			"browzer-certificate-refused"},
	}
	for name, c := range testscope.SampleMap(t, cases, 4) {
		r, got := zlogtest.DiagnosePasted(t, c.text)
		if got != c.want || r.Sources[0].Unparsed != 0 {
			t.Errorf("%s: %q with %d unparsed lines, want %q", name, got, r.Sources[0].Unparsed, c.want)
		}
	}
}

func TestSession_HealthyOnlyIfCommandsSucceed(t *testing.T) {
	t.Parallel()
	created := "ziti edge create identity a\n" + restyNoise + "New identity a created with id: x1\n"
	for text, want := range map[string]diagnosis.Verdict{
		created: diagnosis.Healthy,
		created + "ziti edge update identity a\nthat did not work\n": diagnosis.NotAssessable,
		"ziti edge create identity a\n" + restyNoise:                 diagnosis.NotAssessable,
	} {
		if r, _ := zlogtest.DiagnosePasted(t, text); r.Verdict != want {
			t.Errorf("%s: %s, want %s", text, r.Verdict, want)
		}
	}
}

func TestPasted_AnswerKeepsErrorAndNames(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"one or more advertise addresses are invalid: [invalid link.listeners.advertise: 192.0.2.7:443,\n" +
			"error: identity is not valid for provided host: [192.0.2.7]]\n": "not valid for provided host",
		"$ kubectl -n edge describe pod er1-0\n" + podEvents +
			"  Warning  BackOff  1m  kubelet  Back-off restarting failed container\n": "kubectl -n edge logs er1-0",
		"/app/index.js:7\n  a.b();\n    ^\nTypeError: a.b is not a function\n    at /app/index.js:7:5\n": "stdin:1 " +
			"uncaughtException: TypeError: a.b is not a function",
	} {
		_, out, _ := zlogtest.Run(t, text)
		if !strings.Contains(strings.Join(strings.Fields(out), " "), want) || strings.Contains(out, "known bug") {
			t.Errorf("want %q and no known bug in:\n%s", want, out)
		}
	}
}

func TestWinston_OtherProgramsAreNotBrowZer(t *testing.T) {
	t.Parallel()
	r, _ := zlogtest.DiagnosePasted(t, `{"level":"info","message":"listening","timestamp":"2026-03-03T10:00:00.600Z"}`+"\n")
	if r.Sources[0].Events != 0 {
		t.Errorf("%d records, want none", r.Sources[0].Events)
	}
}

func TestSession_CommandBelowLogIsNotTheNode(t *testing.T) {
	t.Parallel()
	paste := zlogtest.GoLine("10:20:03", "info", "starting ziti router") + "$ ziti edge list services\n" +
		"error: unable to list entities at https://ctrl:1280/edge/management/v1/services: the gadget is stuck\n"
	_, out, _ := zlogtest.Run(t, paste, "diagnose")
	zlogtest.CheckText(t, zlogtest.Unwrap(out), "ziti command", "Router (exited|logged)")
}
