package cmd

import (
	"strings"
	"testing"
)

// writeFailedAdd writes a log in which an add fails with an error, and returns its path.
func writeFailedAdd(t *testing.T, reason string) string {
	t.Helper()
	return writeTemp(t, "ctrl1.log", `{"level":"error","time":"2026-04-02T08:00:00.000Z",`+
		`"msg":"agent error performing cluster.add-peer: (unable to dial tls:c2.example:6262: `+reason+`)"}`+"\n")
}

func TestReleased_FiltersFollowFailedJoin(t *testing.T) {
	t.Parallel()
	log := writeFailedAdd(t, "tls: failed to verify certificate: x509: certificate is valid for c2, not c2.example")

	expectExit(t, exitFound, log, "--only", "certificate-hostname-mismatch")
	expectExit(t, exitFound, log, "--only", "join-peer-unreachable")
	expectExit(t, exitOK, log, "--only", "certificate-wrong-ca")

	expectExit(t, exitOK, log, "--skip", "certificate-hostname-mismatch")
	expectExit(t, exitFound, log, "--skip", "mesh-dial-wrap")

	expectExit(t, exitOK, log, "--only", "advertise-address-unresolvable")
	expectExit(t, exitFound, writeFailedAdd(t, "lookup c2.example: no such host"), "--only", "advertise-address-unresolvable")
}

func TestReleased_UnappliedOverrideGetsWarning(t *testing.T) {
	t.Parallel()
	const former = "{id: join-unreachable, remedy: [{do: Call the NOC.}]}"
	log := writeFailedAdd(t, "i/o timeout")
	tests := []struct {
		name, overrides string
		warns           bool
	}{
		{"the former rule", former, true},
		{"both rules", former + ", {id: cluster-join-failed, severity: warning}", false},
		{"the rule for another error", "{id: certificate-wrong-ca, severity: warning}", false},
	}

	for _, x := range tests {
		_, errOut, _ := zlog(t, "", log, "--rules", writeTemp(t, "site.yaml", "diagnoses: ["+x.overrides+"]"))
		if strings.Contains(errOut, "now reported as cluster-join-failed") != x.warns {
			t.Errorf("%s: standard error is %q", x.name, errOut)
		}
	}
}
