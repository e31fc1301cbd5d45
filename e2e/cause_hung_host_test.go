package e2e

import (
	"fmt"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/pipeline/analysistest"
)

func TestHungHost_KillAfterStopTimeoutIsNoOrderlyShutdown(t *testing.T) {
	t.Parallel()
	var host strings.Builder
	log := func(clock, writer, text string) {
		fmt.Fprintf(&host, "2026-11-22T%sZ gw %s: %s\n", clock, writer, text)
	}
	dial := func(clock string, pid int) {
		log(clock, fmt.Sprintf("ziti-edge-tunnel[%d]", pid), fmt.Sprintf("(%d)[2026-11-22T%s.000Z]    INFO ", pid, clock)+
			"tunnel-cbs:ziti_hosting.c:751 on_hosted_client_connect() hosted_service[wiki] client[anna] "+
			"dst_addr[tcp:wiki.test:80]: incoming connection")
	}
	dial("08:30:00", 7)
	dial("08:59:00", 7)
	log("09:30:00", "systemd[1]", "Stopping ziti-edge-tunnel.service - Ziti Edge Tunnel...")
	log("09:31:30", "systemd[1]", "ziti-edge-tunnel.service: Main process exited, code=killed, status=9/KILL")
	log("09:31:31", "systemd[1]", "Started ziti-edge-tunnel.service - Ziti Edge Tunnel.")
	log("09:31:31", "ziti-edge-tunnel[8]", "(8)[2026-11-22T09:31:31.200Z]    INFO ziti-sdk:utils.c:169 ziti_log_init() "+
		"Ziti C SDK version 1.18.7 @abc980ea(HEAD) starting at (2026-11-22T09:31:31.200)")
	dial("09:33:00", 8)
	logs := analysistest.Files(t, "ctrl1: 08:00 terminator-added wiki, 09:00..09:31 circuit-fails wiki, "+
		"09:31:33 terminator-added wiki")
	logs["gw.log"] = host.String()

	_, out, _ := zlogtest.Run(t, "", writeLogs(t, logs), "--verbose")

	checkAnswer(t, out, "gw stopped logging", "!shut down in order")
}
