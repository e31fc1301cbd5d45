package e2e

import (
	"fmt"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

func TestSupplied_ControllersReasonCountsFromTheStartOfItsLog(t *testing.T) {
	t.Parallel()
	answer := func(rejects func(minute int) bool) string {
		var client, controller strings.Builder
		controller.WriteString(zlogtest.GoLine("09:10:00", "info", "data model subscription started"))
		for minute := range 30 {
			clock := fmt.Sprintf("09:%02d:10", minute)
			client.WriteString(zlogtest.CLine(clock, "WARN", "ziti_ctx controller connections failed: failed to authenticate"))
			if rejects(minute) {
				controller.WriteString(zlogtest.GoLine(clock, "error", "no client certificates found",
					"file", "github.com/openziti/ziti/controller/model/authenticator_mod_cert.go:125"))
			}
		}
		_, out, _ := zlogtest.Run(t, "", "diagnose",
			writeLog(t, "anna.log", client.String()), writeLog(t, "ctrl1.log", controller.String()))
		return out
	}

	zlogtest.CheckText(t, answer(func(minute int) bool { return minute >= 10 }), `^✘ Certificate authentication failed`, "")
	zlogtest.CheckText(t, answer(func(minute int) bool { return minute == 20 }), `^✘ Client failed to authenticate`, "")
}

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
