package e2e

import (
	"fmt"
	"testing"

	"zlog/e2e/zlogtest"
)

func TestSupplied_ServiceThatInterceptsTheController(t *testing.T) {
	t.Parallel()
	for addresses, want := range map[string]string{
		`"*.corp.test"`:           "config of wiki matches",
		`"ctrl.corp.test"`:        "config of wiki matches",
		`"ctrl.corp.test.ziti"`:   "config of a service matches",
		`"*.other.test", "a.lan"`: "config of a service matches",
		`"*.corp"`:                "config of a service matches",
	} {
		log := zlogtest.CLine("09:00:00", "INFO", `creating intercept for service[wiki] with intercept.v1 = { "addresses": [ `+addresses+` ] }`) +
			zlogtest.CLine("09:00:00", "INFO", "registered DNS entry ctrl.corp.test -> 100.64.0.4")
		for minute := 1; minute < 20; minute++ {
			log += zlogtest.CLine(fmt.Sprintf("09:%02d:00", minute), "WARN",
				"ctrl[https://ctrl.corp.test:443] request[/current-identity] failed: -111(connection refused)")
		}
		_, out, _ := zlogtest.Run(t, log, "diagnose")
		zlogtest.CheckText(t, out, want, "")
	}
}
