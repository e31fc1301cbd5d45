package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
)

// A certificateCase is some logs, by node, and what the default answer must and must not say.
type certificateCase struct {
	logs      map[string]string
	want, not string
}

func checkCertificateCases(t *testing.T, cases map[string]certificateCase) {
	t.Helper()
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			for node, lines := range c.logs {
				if err := os.WriteFile(filepath.Join(dir, node+".log"), []byte(lines), 0o600); err != nil {
					t.Fatal(err)
				}
			}

			_, answer, _ := zlogtest.Run(t, "", dir)

			zlogtest.CheckText(t, answer, c.want, c.not)
		})
	}
}

// forTenMinutes repeats the lines of 10:00:00 every 20 seconds.
func forTenMinutes(lines ...string) (log string) {
	for d := time.Duration(0); d < 10*time.Minute; d += 20 * time.Second {
		log += strings.ReplaceAll(strings.Join(lines, ""), "10:00:00", clockTime(10*time.Hour+d))
	}
	return log
}

// runningAs puts lines into the log of a controller or router that runs before and after them.
func runningAs(program, lines string) string {
	routine := func(clock string) string {
		return zlogtest.GoLine(clock, "info", "routine", "func", "github.com/openziti/ziti/"+program+"/env.run",
			"file", "github.com/openziti/ziti/"+program+"/env/env.go:1")
	}
	return strings.Repeat(routine("08:00:00"), 30) + lines + routine("10:09:50")
}

func onController(lines string) map[string]string {
	return map[string]string{"ctrl1": runningAs("controller", lines)}
}

func onRouter(lines string) map[string]string {
	return map[string]string{"er1": runningAs("router", lines)}
}

func controlDialFailure(cause string) string {
	return zlogtest.GoLine("10:00:00", "error", "unable to connect controller",
		"endpoint", "tls:ctrl1.test:6262", "error", "error connecting ctrl ("+cause+")")
}

const expiredError = "x509: certificate has expired or is not yet valid: current time 2026-04-02T10:00:00Z is after "

func TestCertificates_ReasonSelectsBranches(t *testing.T) {
	t.Parallel()
	failing := func(cause string) map[string]string { return onRouter(forTenMinutes(controlDialFailure(cause))) }

	checkCertificateCases(t, map[string]certificateCase{
		"expired": {
			logs: failing(expiredError + "2026-04-02T09:00:00Z"),
			want: "-alpn ziti-ctrl.*renew the certificate.*root CA", not: "CAfile|pass TLS|the name|re-enroll",
		},
		"untrusted": {
			logs: failing("x509: certificate signed by unknown authority"),
			want: "pass TLS.*append that intermediate.*restore the previous", not: "has expired|disable",
		},
		"wrong name": {
			logs: failing("x509: certificate is valid for ingress.local, not ctrl1.test"),
			want: "pass TLS.*one of its SANs.*reissue", not: "renew|intermediate|re-enroll",
		},
		"client certificate": {
			logs: failing("remote error: tls: expired certificate"),
			want: "`identity.cert`.*openssl verify.*re-enroll", not: "s_client",
		},
		"link": {
			logs: onRouter(forTenMinutes(zlogtest.GoLine("10:00:00", "error", "error dialing link",
				"key", "default->tls:Xk3abcDe9->default", "error", expiredError+"2026-04-02T09:00:00Z"))),
			want: "listener on the router Xk3abcDe9.*-alpn ziti-link.*openssl verify.*--extend.*both of", not: "voters|controller's",
		},
		"API port": {
			logs: map[string]string{"app": zlogtest.GoLine("10:00:00", "error", "failed to load service updates",
				"error", `Get "https://ctrl1.test:8441/edge/client/v1/services": `+expiredError+"2026-04-02T09:00:00Z")},
			want: "-connect ctrl1.test:8441", not: "-alpn",
		},
	})
}

func TestCertificates_RestartNeedsNoCheckOfVoters(t *testing.T) {
	t.Parallel()
	const untrusted = "x509: certificate signed by unknown authority"
	rejected := forTenMinutes(zlogtest.GoLine("10:00:00", "error", "handshake failed",
		"_context", "tls:0.0.0.0:1280", "remote", "192.0.2.1:50000", "error", "remote error: tls: expired certificate"))

	checkCertificateCases(t, map[string]certificateCase{
		"own, of a controller": {logs: onController(rejected), want: `with the renewed file \(2 steps`},
		"own, of a router":     {logs: onRouter(rejected), want: "restart ziti-router", not: "voters"},
		"of an unknown link peer": {
			logs: onRouter(forTenMinutes(zlogtest.GoLine("10:00:00", "error", "error dialing link", "error", untrusted))),
			want: "restart ziti-router", not: "voters",
		},
		"of a router's controller": {
			logs: onRouter(forTenMinutes(controlDialFailure(untrusted))), want: "restart ziti-controller", not: "voters",
		},
	})
}

func TestCertificates_BadRecordMAC(t *testing.T) {
	t.Parallel()
	from := func(host string) string {
		return zlogtest.GoLine("10:00:00", "error", "handshake failed",
			"_context", "tls:0.0.0.0:1280", "remote", host+":50000", "error", "local error: tls: bad record MAC")
	}
	one, two := from("192.0.2.1"), from("192.0.2.2")

	checkCertificateCases(t, map[string]certificateCase{
		"clients keep failing": {
			logs: onController(forTenMinutes(one, two)),
			want: "^✘ Clients are rejecting.*<server-host>:1280.*renew the certificate.*chain and key", not: "ethtool|re-enroll",
		},
		"one scanner and a stray client": {logs: onController(two + forTenMinutes(one)), not: "✘"},
		"a scan of five minutes":         {logs: onController(forTenMinutes(one, two)[:15*len(one+two)]), not: "[✘●]"},
		"a burst from two scanners":      {logs: onController(strings.Repeat(one+two, 30)), not: "✘"},
	})
}

func TestCertificates_RouterRenewal(t *testing.T) {
	t.Parallel()
	failure := func(msg string) string { return zlogtest.GoLine("10:00:00", "error", msg) }
	waits := failure("cannot send enrollment extension request, no controller is available, " +
		"waited 10s for a control channel, waiting 1m0s to try again")
	unsaved := func(cause string) string {
		return forTenMinutes(failure("could not extend enrollment: cannot set 'cert' certificate, cannot extend " +
			"enrollment: can not save cert certificate [/id/r.crt] due to file error: open /id/r.crt: " + cause))
	}
	expires := zlogtest.GoLine("10:09:45", "error", "error while running certchecker",
		"error", "could not determine enrollent extension wait time: client certificate has expired")
	blocked := func(cause string) map[string]string { return onRouter(forTenMinutes(controlDialFailure(cause), waits)) }

	checkCertificateCases(t, map[string]certificateCase{
		"rejected":   {logs: blocked("EOF"), want: "^✘[^·]*EOF.*signing CA"},
		"refused":    {logs: blocked("dial tcp 192.0.2.9:6262: connect: connection refused"), want: "^✘[^·]*refused"},
		"no DNS":     {logs: blocked("dial tcp: lookup ctrl1.test: no such host"), want: "^✘[^·]*ctrl1.test"},
		"only waits": {logs: onRouter(forTenMinutes(waits)), want: "^✘.*control port"},
		"read-only":  {logs: onRouter(unsaved("read-only file system")), want: "read-write", not: "chown"},
		"denied":     {logs: onRouter(unsaved("permission denied")), want: "chown.*restart ziti-router", not: "read-write"},
		"read-only until it expires": {
			logs: onRouter(unsaved("read-only file system") + expires), want: "read-write mount.*re-enroll edge-router",
		},
	})
}

func TestCertificates_SignerIsCheckedForSharedExpiry(t *testing.T) {
	t.Parallel()
	rejected := func(address, expiry string) string {
		return zlogtest.GoLine("10:00:00", "error",
			"connection handler error for [tls:"+address+"] ("+expiredError+"2026-04-02T"+expiry+"Z)")
	}
	besideFirst := func(line string) map[string]string {
		return onController(forTenMinutes(rejected("192.0.2.1:5001", "09:00:00"), line))
	}

	checkCertificateCases(t, map[string]certificateCase{
		"one expiry":   {logs: besideFirst(rejected("192.0.2.2:5002", "09:00:00")), want: `1\. [^:]*signing CA`},
		"two expiries": {logs: besideFirst(rejected("192.0.2.2:5002", "09:00:07")), want: "^✘", not: "signing CA"},
		"one router":   {logs: besideFirst(rejected("192.0.2.1:5002", "09:00:00")), want: "^✘", not: "signing CA"},
	})
}

func TestCertificates_Reload(t *testing.T) {
	t.Parallel()
	reload := func(clock string) string { return zlogtest.GoLine(clock, "info", "reloading identity configuration") }
	failed := func(clock string) string {
		return reload(clock) + zlogtest.GoLine(clock, "error",
			"could not reload identity configuration: open /pki/server.key: permission denied")
	}
	tokensAfter := func(program, clock string) map[string]string {
		logs := onRouter(forTenMinutes(zlogtest.GoLine("10:00:00", "error", "failed to create api session from JWT",
			"error", "token is unverifiable: error while executing keyfunc: public key not found")))
		logs["node2"] = runningAs(program, reload(clock))
		return logs
	}
	const blame = "the certificate of node2 was renewed"

	checkCertificateCases(t, map[string]certificateCase{
		"fails":                  {logs: onController(failed("09:00:00")), want: "^✘.*chown.*estart the process"},
		"fails twice":            {logs: onController(failed("09:00:00") + failed("09:00:05")), want: "^✘"},
		"succeeds seconds later": {logs: onController(failed("09:00:00") + reload("09:00:05")), want: "^[✔●]"},
		"of another identity":    {logs: onController(failed("09:00:00") + reload("09:00:00")), want: "^✘"},
		"is repaired":            {logs: onController(failed("09:00:00") + reload("09:30:00")), want: "^●"},
		"breaks tokens":          {logs: tokensAfter("controller", "09:55:00"), want: blame + ".*On node2, restart"},
		"is that of a router":    {logs: tokensAfter("router", "09:55:00"), want: "^✘", not: blame},
		"follows the rejections": {logs: tokensAfter("controller", "10:05:00"), want: "^✘", not: blame},
	})
}

func TestCertificates_AddressIssuedAsDNSName(t *testing.T) {
	t.Parallel()
	advertising := func(host string) map[string]string {
		return map[string]string{"ctrl1": zlogtest.GoLine("10:00:00", "fatal",
			"provided value for ctrl/options/advertiseAddress is invalid (identity is not valid for provided host: ["+
				host+"]. is valid for: [127.0.0.1, 192.0.2.44, localhost])")}
	}

	checkCertificateCases(t, map[string]certificateCase{
		"listed":          {logs: advertising("192.0.2.44"), want: "as a DNS name.*advertise a hostname.*-verify_ip"},
		"part of another": {logs: advertising("192.0.2.4"), want: "SANs do not include", not: "as a DNS name"},
	})
}

// With whole seconds, the last line of each attempt leads, and only the line before it has the error.
func TestCertificates_TunnelerKeepsHandshakeErrorInJournal(t *testing.T) {
	t.Parallel()
	line := func(msg string) string {
		return "2026-04-02T10:00:00+0000 laptop ziti-edge-tunnel[7]: (7)[  100.839]    WARN ziti-sdk:ziti_ctrl.c:178 " +
			"ctrl_resp_cb() ctrl[https://ctrl1.test:1280] " + msg + "\n"
	}
	aborted := strings.Repeat(line("request[/current-identity] failed: -103(software caused connection abort)"), 8)

	_, answer, _ := zlogtest.Run(t, forTenMinutes(aborted, line("no controllers are online")), "diagnose")

	zlogtest.CheckText(t, answer, "^✘[^·]*TLS.*s_client -connect ctrl1.test:1280", "curl -k")
}

func TestCertificates_TunnelerKeepsAdviceOfLineWithItsOwnError(t *testing.T) {
	t.Parallel()
	aborted := zlogtest.CLine("10:00:00", "ERROR", "ctrl[ctrl1.test:1280] request failed: -103(software caused connection abort)") +
		zlogtest.CLine("10:00:00", "ERROR", "ctrl[ctrl1.test:1280] CONTROLLER_UNAVAILABLE(software caused connection abort)")

	_, answer, _ := zlogtest.Run(t, aborted, "diagnose")

	zlogtest.CheckText(t, answer, "enrolling by URL", "")
}
