package e2e

import (
	"encoding/json"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
)

// A certificate problem at startup must not be reported as a malformed configuration. Loading an identity does not
// check its dates, its issuer or that its key matches, so those never fail the startup.
func TestStartup_FailureNamesItsCause(t *testing.T) {
	t.Parallel()
	for reason, want := range map[string]string{
		"error loading [edge.enrollment.signingCert]: detected existing key [/etc/ca.key] and failed to load it: " +
			"x509: failed to parse EC private key": "start-certificate-not-valid",
		"identity is not valid for provided host: [ctrl1.example.com]. is valid for: [localhost, 127.0.0.1]": "certificate-hostname-mismatch",
		"unable to load identity (open /etc/ctrl1.cert: no such file or directory)":                          "identity-file-missing",
		"unable to load identity (no certificate found)":                                                     "identity-file-missing",
		"yaml: line 3: did not find expected key":                                                            "config-malformed",
		"could not parse [ctrl/options/maxQueuedConnects]":                                                   "config-malformed",
	} {
		head := controllerLine("error", "error starting ziti-controller", 0, `"error":"`+reason+`",`)
		for release, log := range map[string]string{
			"2.0": head,
			"1.6": head + "panic: " + reason + "\n\ngoroutine 1 [running]:\ngithub.com/openziti/ziti/ziti/controller.run(0x25d4, {0x25d4, 0x1, 0x3bd0})\n\tgithub.com/openziti/ziti/ziti/controller/run.go:57 +0xd47\n",
		} {
			_, out, errOut := zlogtest.Run(t, log, "diagnose", "-o", "json")
			var r diagnosis.Result
			if err := json.Unmarshal([]byte(out), &r); err != nil {
				t.Fatal(err, errOut)
			}
			if len(r.Diagnoses) != 1 || r.Diagnoses[0].ID != want {
				t.Errorf("%s, version %s: want only %s, got %v", reason, release, want, r.Diagnoses)
			}
		}
	}
}
