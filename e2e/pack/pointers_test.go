package pack

import (
	"regexp"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
)

func TestPackPointers_LeadToTheProcedureThatRepairs(t *testing.T) {
	t.Parallel()
	pack := zlogtest.Rules(t)
	lists := packStepLists(pack)
	for _, c := range []struct{ id, version, want, wrong string }{
		{"certificate-wrong-ca", "v2.0.3", "recipe-change-ca", "recipe-controller-certificate"},
		{"certificate-chain-untrusted", "v2.0.3", "recipe-change-ca", "recipe-controller-certificate"},
		{"mesh-no-certs-matched", "v2.0.3", "recipe-change-ca", "recipe-controller-certificate"},
		{"restore-drops-writes", "v2.0.3", "recipe-restore-alone.*recipe-fresh-data", "recipe-restore-cluster"},
		{"restore-drops-writes", "v2.1.0", "recipe-recover-without-quorum", "recipe-restore-"},
		{"database-corrupt", "v1.6.20", "recipe-reset-in-place.*cluster remove", "skip the removal"},
		{"recipe-rejoin-node", "v1.6.20", "recipe-reset-in-place.*cluster remove", ""},
		{"recipe-reset-in-place", "v1.6.20", "raft.db", "repeat the reset|cluster remove|cluster add"},
	} {
		t.Run(c.id+" "+c.version, func(t *testing.T) {
			var steps []diagnosis.Step
			for _, l := range lists {
				if l.id == c.id {
					steps = append(steps, l.expand(pack, noneSet)...)
				}
			}
			zlogtest.CheckText(t, zlogtest.StepsText(stepsForVersion(steps, c.version)), c.want, c.wrong)
		})
	}
}

// On the CA's host, the files in the PKI may be another controller's live certificates.
func TestPackCommands_OverwriteNothingOnTheCAHost(t *testing.T) {
	t.Parallel()
	caHost, seen := regexp.MustCompile(`\b(CA|PKI)\b`), 0
	for _, c := range plainCommands(t) {
		if strings.Contains(c.command, "pki create") && caHost.MatchString(c.step.Machine) {
			if seen++; strings.Contains(c.command, "--allow-overwrite") {
				t.Errorf("%s: %s", c.ruleID, c.command)
			}
		}
	}
	if seen == 0 {
		t.Error("no step runs on the CA's host")
	}
}
