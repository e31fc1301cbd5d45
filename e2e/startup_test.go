package e2e

import (
	"encoding/json"
	"testing"

	"zlog/internal/diagnosis"
)

// A certificate problem at startup must not be reported as a malformed configuration.
func TestStartup_FailureNamesItsCause(t *testing.T) {
	for reason, want := range map[string]string{
		"x509: certificate has expired or is not yet valid: current time 2026-11-22T03:00:00Z is after 2026-11-20T19:37:59Z": "start-certificate-not-valid",
		"x509: certificate signed by unknown authority":                                                                      "start-certificate-not-valid",
		"identity is not valid for provided host: [ctrl1.example.com]. is valid for: [localhost, 127.0.0.1]":                 "certificate-hostname-mismatch",
		"unable to load identity (open /etc/ctrl1.cert: no such file or directory)":                                          "identity-file-missing",
		"tls: private key does not match public key":                                                                         "identity-key-mismatch",
		"yaml: line 3: did not find expected key":                                                                            "config-malformed",
		"could not parse [ctrl/options/maxQueuedConnects]":                                                                   "config-malformed",
	} {
		head := controllerLine("error", "error starting ziti-controller", 0, `"error":"`+reason+`",`)
		for release, log := range map[string]string{
			"2.0": head,
			"1.6": head + "panic: " + reason + "\n\ngoroutine 1 [running]:\ngithub.com/openziti/ziti/ziti/controller.run(0x25d4, {0x25d4, 0x1, 0x3bd0})\n\tgithub.com/openziti/ziti/ziti/controller/run.go:57 +0xd47\n",
		} {
			_, out, errOut := runZlog(t, log, "diagnose", "-o", "json")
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
