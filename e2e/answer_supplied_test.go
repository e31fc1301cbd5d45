package e2e

import (
	"fmt"
	"strings"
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

func TestSupplied_ServiceThatHoldsAProxyPort(t *testing.T) {
	t.Parallel()
	listens := func(clock, service, port string) string {
		return zlogtest.GoLine(clock, "info", "service is listening", "service", service, "addr", "0.0.0.0:"+port,
			"func", "github.com/openziti/ziti/tunnel/intercept/proxy.(*interceptor).handleTCP")
	}
	fails := zlogtest.GoLine("09:30:00", "error",
		"failed to intercept service: listen tcp4 0.0.0.0:8080: bind: address already in use",
		"serviceName", "crm", "file", "github.com/openziti/ziti/tunnel/intercept/svcpoll.go:228")

	const asks = "Find the process that is using the port"
	for earlier, want := range map[string]string{
		listens("09:30:00", "wiki", "8080"):                                          "cannot offer crm, because wiki has its port",
		listens("09:30:00", "wiki", "8081"):                                          asks,
		listens("09:30:00", "crm", "8080"):                                           asks,
		listens("09:30:00", "wiki", "8080") + strings.ReplaceAll(fails, "crm", "hr"): asks,
		listens("09:00:00", "wiki", "8080"):                                          asks, // it may have been removed since
	} {
		_, out, _ := zlogtest.Run(t, earlier+fails, "diagnose")
		zlogtest.CheckText(t, out, want, "")
	}
}

func TestSupplied_LogOfThePeerIsSearched(t *testing.T) {
	t.Parallel()
	answer := func(from, to int) string {
		var client, controller strings.Builder
		for minute := range 30 {
			clock := fmt.Sprintf("09:%02d:10", minute)
			client.WriteString(zlogtest.CLine(clock, "WARN", "ziti_ctx controller connections failed: failed to authenticate"))
			if from <= minute && minute <= to {
				controller.WriteString(zlogtest.GoLine(clock, "info", "accepted new router connection", "routerId", "er1",
					"file", "github.com/openziti/ziti/controller/handler_ctrl/accept.go:140"))
			}
		}
		_, out, _ := zlogtest.Run(t, "", "diagnose",
			writeLog(t, "anna.log", client.String()), writeLog(t, "ctrl1.log", controller.String()))
		return out
	}

	const fetches = "journalctl -u ziti-controller"
	zlogtest.CheckText(t, answer(28, 29), `(?s)zlog search '' --node ctrl1 .*--since \S+T09:28:10Z`, fetches)
	zlogtest.CheckText(t, answer(0, 1), fetches, "zlog search")
}

func TestSupplied_PastedOutputAnswersACheck(t *testing.T) {
	t.Parallel()
	failure := "$ journalctl -u app -o cat\n" + zlogtest.GoLine("09:00:00", "fatal",
		"failed to load ziti configuration from /etc/app/id.json: config file (/etc/app/id.json) is not found",
		"file", "github.com/openziti/ziti/ziti/tunnel/root.go:187")
	listing := func(command string) string {
		name := "id.json"
		if strings.HasSuffix(command, name) {
			name = "/etc/app/id.json"
		}
		return "$ " + command + "\n-rw------- 1 root root 9412 Nov 22 08:59 " + name + "\n"
	}

	const cites, asks = `Line\s+4\s+of\s+the\s+paste`, `ls -l /etc/app/id\.json`
	for paste, want := range map[string]string{
		failure + listing("ls -l /etc/app/id.json"):                                             cites,
		failure + listing("sudo ls -la /etc/app/"):                                              cites,
		failure + listing("ls -lR /etc/app"):                                                    asks,
		failure + listing("ls -l /etc/app") + "$ mv /etc/app/id.json /tmp\n":                    asks,
		failure + strings.Replace(listing("ls -l /etc/app"), "id.json", "Copy of id.json", 1):   asks,
		failure + listing("ls -l /etc/other"):                                                   asks,
		failure + listing("ls -l /etc/app") + failure:                                           asks,
		failure + "$ ssh app2\n" + listing("ls -l /etc/app"):                                    asks,
		failure + "$ ls -l /etc/app\nls: cannot open directory '/etc/app': Permission denied\n": asks,
	} {
		_, out, _ := zlogtest.Run(t, "", "diagnose", writeLog(t, "paste.txt", paste))
		zlogtest.CheckText(t, out, want, "")
	}
}
