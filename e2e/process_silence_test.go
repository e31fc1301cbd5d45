package e2e

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
	"zlog/internal/input/record"
	"zlog/internal/pipeline/analysis"
	"zlog/internal/pipeline/analysistest"
)

// lineOfGateway returns a line of gw at some minutes after 09:00. TIME in text becomes that time.
func lineOfGateway(minute int, text string) string {
	at := time.Date(2026, 11, 22, 9, minute, 0, 0, time.UTC).Format("2006-01-02T15:04:05")
	return at + "+0000 gw " + strings.ReplaceAll(text, "TIME", at+".000Z") + "\n"
}

func TestSilence_MissedPeriodicLinesRuleOutAnAllClear(t *testing.T) {
	t.Parallel()
	const (
		tunneler = "ziti-edge-tunnel[7]: (7)[TIME]    INFO "
		refresh  = tunneler + "ziti-sdk:legacy_auth.c:322 legacy_session_cb() legacy_auth[ctrl.test]: refresh in 1200 s"
		token    = tunneler + "tunnel-cbs:ziti_tunnel_ctrl.c:1180 on_ziti_event() authorization successful: gw"
		dial     = tunneler + "tunnel-cbs:ziti_hosting.c:751 on_hosted_client_connect() hosted_service[wiki] client[anna] " +
			"client_src_addr[tcp:100.64.0.1:4000] dst_addr[tcp:10.0.0.4:80]: incoming connection"
		renewal = `ziti[8]: {"file":"github.com/openziti/ziti/router/state/manager.go:307","level":"info",` +
			`"msg":"subscribed to new controller for router data model changes","renew":true,"time":"TIME"}`
		stop = "systemd[1]: Stopping ziti-edge-tunnel.service - Ziti Edge Tunnel..."
	)
	at := func(text string, minutes ...int) (lines string) {
		for _, minute := range minutes {
			lines += lineOfGateway(minute, text)
		}
		return lines
	}
	for name, c := range map[string]struct {
		log      string
		end      int
		isSilent bool
	}{
		"announced refreshes":         {at(refresh, 0, 20), 300, true},
		"one is late":                 {at(refresh, 0, 20), 50, false},
		"token refreshes":             {at(token, 0, 20, 40, 60), 300, true},
		"logins at no fixed interval": {at(token, 0, 2, 4, 60), 600, false},
		"a router's renewals":         {at(renewal, 0, 5, 10, 15), 300, true},
		"regular dials":               {at(dial, 0, 5, 10, 15), 300, false},
		"the timer had ended before":  {at(refresh, 0) + at(dial, 60), 300, false},
		"its host slept":              {at(refresh, 0, 20) + at("systemd-sleep[9]: System returned from sleep state.", 295), 300, false},
		"it was stopped":              {at(refresh, 0, 20) + at(stop, 21), 300, false},
	} {
		t.Run(name, func(t *testing.T) {
			_, out, _ := zlogtest.Run(t, c.log+lineOfGateway(c.end, "CRON[77]: (root) CMD (true)"), "diagnose")
			if got := strings.HasPrefix(out, "? A process has stopped logging"); got != c.isSilent {
				t.Errorf("silent = %t, want %t:\n%s", got, c.isSilent, out)
			}
		})
	}
}

func TestRestartLoop_KeepsItsStartWithinTheBudget(t *testing.T) {
	t.Parallel()
	const router = `ziti[%d]: {"file":"github.com/openziti/ziti/router/router.go:9","level":%q,"msg":%q,"time":"TIME"}`
	var log strings.Builder
	turn := func(minute int) {
		log.WriteString(lineOfGateway(minute, fmt.Sprintf(router, 900+minute, "info", "starting ziti router")))
		log.WriteString(lineOfGateway(minute, fmt.Sprintf(router, 900+minute, "fatal",
			"error listening [edge] (listen tcp 0.0.0.0:3022: bind: address already in use)")))
	}
	turn(0) // an earlier failure, which is no part of the loop
	for minute := 60; minute < 600; minute++ {
		turn(minute)
	}

	a := &analysis.Analyzer{Budget: record.Budget{Samples: 1000, Series: 100, Runs: 200, Ticks: 1000}}
	r := analysistest.AnalyzeFiles(t, a, map[string]string{"gw.log": log.String()}).Result
	if got := r.Diagnoses[0].From.Format(time.TimeOnly); got != "10:00:00" || !r.HasLimitation("period-unobserved") {
		t.Errorf("from %s, want 10:00:00 although lines were given up: %v", got, r.Limitations)
	}
}

func TestWorkingTunneler_HasLoadedItsIdentity(t *testing.T) {
	t.Parallel()
	const tunneler = "ziti-edge-tunnel[7]: (7)[TIME]    "
	start := lineOfGateway(0, tunneler+"INFO ziti-sdk:utils.c:169 ziti_log_init() Ziti C SDK version 1.18.7 @abc(HEAD) starting at (2026-11-22T09:00:00.000)") +
		lineOfGateway(0, tunneler+"WARN ziti-edge-tunnel:instance.c:53 find_tunnel_identity() Identity ztx[/ids/gw.json] is not loaded yet or already removed.")
	later := lineOfGateway(30, tunneler+"INFO ziti-edge-tunnel:ziti-edge-tunnel.c:1655 configure_ipc() using default paths for IPC")
	for text, isFault := range map[string]bool{
		"ziti-edge-tunnel:ziti-edge-tunnel.c:504 on_event() ztx[/ids/gw.json] context event : status is OK": false,
		"ziti-sdk:channel.c:756 hello_reply_cb() ch[0] connected. EdgeRouter version: v1.6.8":               false,
		"ziti-sdk:ziti.c:545 ziti_start_internal() ztx[1] enabling Ziti Context":                            true,
	} {
		_, out, _ := zlogtest.Run(t, start+lineOfGateway(0, tunneler+"INFO "+text)+later, "diagnose")
		if got := strings.Contains(out, "identity-never-loads"); got != isFault {
			t.Errorf("after %q:\n%s", text, out)
		}
	}
}
