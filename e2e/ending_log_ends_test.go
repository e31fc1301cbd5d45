package e2e

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

// Two exports of an idle controller's log are joined. Its router renews a subscription every five minutes.
func TestLogEnd_MissingRenewalsAreNoKill(t *testing.T) {
	t.Parallel()
	for lastRenewal, wantKill := range map[int]bool{20: false, 50: true} {
		var own strings.Builder
		for minute := 0; minute <= lastRenewal; minute += 5 {
			own.WriteString(zlogtest.GoLine(fmt.Sprintf("08:%02d:00", minute), "info", "data model subscription started",
				"routerId", "r1", "routerName", "er1"))
		}
		own.WriteString(zlogtest.GoLine("08:53:05", "info", "starting ziti-controller", "nodeId", "ctrl2"))
		own.WriteString(zlogtest.GoLine("08:53:06", "info", "initializing fsm", "dbPath", "/data/ctrl-ha.db"))

		peer := func(clock, msg string) string {
			return zlogtest.GoLine(clock, "info", msg, "peerId", "ctrl2", "peerAddr", "tls:ctrl2.test:6262")
		}
		started := zlogtest.GoLine("07:59:00", "info", "starting ziti-controller", "nodeId", "ctrl2")
		r := zlogtest.Diagnose(t, "", writeLogs(t, map[string]string{
			"ctrl2.log": started + own.String(),
			"ctrl1.log": zlogtest.GoLine("07:00:00", "info", "starting ziti-controller", "nodeId", "ctrl1") +
				peer("08:53:00", "peer disconnected") + peer("08:53:07", "peer connected"),
		}))

		isKill := func(finding string) bool { return strings.Contains(finding, "killed-without-trace") }
		if got := listFindings(r); slices.ContainsFunc(got, isKill) != wantKill {
			t.Errorf("last renewal at 08:%d: got %q", lastRenewal, got)
		}
	}
}
