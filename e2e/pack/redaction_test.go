package pack

import (
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/rules"
)

// Steps take hosts from the lines, and a host without a domain looks like any other word.
func TestReport_HostOfInnerErrorIsRedacted(t *testing.T) {
	t.Parallel()
	const host = "secretbox"
	seen, stride := 0, testscope.Choose(200, 7)
	for _, inner := range []string{
		`Post "https://` + host + `:1280/edge/client/v1/authenticate": read: connection reset by peer`,
		"dial tcp: lookup " + host + " on 127.0.0.53:53: no such host",
	} {
		forEachWrapper(t, inner, func(sig *rules.Signature, _, msg string) {
			if seen++; seen%stride != 0 && !strings.Contains(msg, "no apiSession") {
				return
			}
			_, out, errOut := zlogtest.Run(t, zlogtest.GoLine("08:00:00", "error", msg), "report", "-o", "json")
			if out == "" || strings.Contains(out, host) {
				t.Errorf("%s: want a report without the host for %q; %s", sig.ID, msg, errOut)
			}
		})
	}
}

func TestReport_HostInReplacedFieldIsRedacted(t *testing.T) {
	t.Parallel()
	for field, host := range map[string]string{
		`"endpoint":"tls:secretbox:6262"`: "secretbox", `"detail":"dial tcp quillbox:6262"`: "quillbox",
	} {
		line := "{" + field + "," + zlogtest.GoLine("08:00:00", "error", "unable to connect controller")[1:]
		_, out, errOut := zlogtest.Run(t, line, "report", "-o", "json")
		if !strings.Contains(out, "nc -vz") || strings.Contains(out, host) {
			t.Errorf("%s: want a test of the port without the host, got %s%s", field, out, errOut)
		}
	}
}

func TestUnknownError_NamesItsErrno(t *testing.T) {
	t.Parallel()
	if got := zlogtest.Rules(t).ErrnoIn("cannot sweep the spool: err = -104"); !strings.Contains(got, "ECONNRESET") {
		t.Errorf("got %q, want ECONNRESET", got)
	}
}

func TestReport_PartOfReplacedValueIsRedacted(t *testing.T) {
	t.Parallel()
	for _, line := range []string{
		"Warning BackOff 2m kubelet Back-off restarting failed container ziti-router in pod quuxgate-5d9_quuxspace(4f1c)\n",
		zlogtest.GoLine("08:00:00", "error", "unable to connect controller", "token", "tls:quuxbox:8441"),
	} {
		_, plain, _ := zlogtest.Run(t, line, "diagnose")
		zlogtest.CheckText(t, plain, "Next steps.*quux", "")
		_, redacted, _ := zlogtest.Run(t, line, "report", "-o", "json")
		zlogtest.CheckText(t, redacted, "remediation", "quux")
	}
}
