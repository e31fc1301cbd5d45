package e2e

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

func TestEndings_LatestEvidenceDecides(t *testing.T) {
	t.Parallel()
	const allClear = "Nothing is left|No repair is needed"
	for fixture, c := range map[string]struct{ want, lack string }{
		"clock-set-back":            {"^✘.*ongoing since 6 Oct 09:40:30", allClear},
		"controller-log-ends-early": {"^●", "No recovery"},
		"fault-after-power-loss":    {"certificate signed.*since at least 8 Dec 17:50.*unreachable for 8h40m", "09:10:00 UTC"},
		"filtered-rolling-upgrade":  {"seen 22 Nov", "ongoing"},
		"host-returns-to-refusals":  {"^✘ Tunneler gw-dc1 cannot connect to the backend.*since 8 Dec 14:01", "has no terminators:"},
		"hung-task":                 {"^✘ Process is blocked", "No problems"},
		"idle-controller":           {"^✔", "only warnings"},
		"old-manual-restarts":       {"^✔.*restarted 3 times", "cannot be ruled out"},
		"one-server-of-five-resets": {"^✘.*within a second", "No problems"},
		"other-port":                {"^✘", allClear},
		"other-service-bound":       {"^✘.*no host config", "recovery is logged"},
		"rare-service":              {"^●.*No later dial is logged for admin", allClear},
		"replaced-pod":              {"^✔", "not running"},
		"resets-after-a-minute":     {"^✘.*by about 1m", "No problems"},
		"restarted-by-systemd":      {"ends with the next start, so it is too early", "no restart is logged"},
		"router-only-relays":        {"^●.*A dial to wiki succeeded", "but not for"},
		"start-refused":             {"^✘ systemd refuses", "No problems"},
	} {
		t.Run(fixture, func(t *testing.T) {
			_, out, _ := zlogtest.Run(t, "", zlogtest.LogsIn(t, "testdata/endings/"+fixture)...)
			zlogtest.CheckText(t, zlogtest.Unwrap(out), c.want, c.lack)
		})
	}
}

func TestEndings_JoinedLogsKeepAnOutageOpen(t *testing.T) {
	t.Parallel()
	var joined strings.Builder
	for _, log := range zlogtest.LogsIn(t, "testdata/endings/undated-host") {
		_, data := readLog(t, log)
		joined.Write(data)
	}

	_, out, _ := zlogtest.Run(t, joined.String(), "diagnose")
	zlogtest.CheckText(t, zlogtest.Unwrap(out), "^✘.*ongoing", "resolved")
}

func TestDial_CountsFailuresWithoutService(t *testing.T) {
	t.Parallel()
	logs := zlogtest.LogsIn(t, "testdata/endings/dials-without-service")
	for _, command := range []string{"diagnose", "dial"} {
		_, out, _ := zlogtest.Run(t, "", append([]string{command}, logs...)...)
		zlogtest.CheckText(t, zlogtest.Unwrap(out), "At least 22 dials failed", "no dials")
	}
}

// refusedDials returns the log of a host whose backend server refuses 20 dials of a service, from an hour on.
func refusedDials(pid int, service string, hour int) string {
	var log strings.Builder
	for i := range 20 {
		fmt.Fprintf(&log, "(%d)[2026-10-06T%02d:%02d:00.%03dZ]   ERROR tunnel-cbs:ziti_hosting.c:275 "+
			"on_hosted_tcp_connector_connect() hosted_service[%s] client[anna] client_src_addr[tcp:100.64.0.1:%d]: "+
			"connect to %[5]s.test:80 failed: connection refused\n", pid, hour, i, pid, service, 40000+i)
	}
	return log.String()
}

// A worker that read one host's log must not take the dials in the next for retries.
func TestEndings_EachHostCountsItsOwnDials(t *testing.T) {
	t.Parallel()
	files := map[string]string{}
	for pid := 101; pid <= 140; pid++ {
		files[fmt.Sprintf("gw%d.log", pid)] = refusedDials(pid, "wiki", 9)
	}

	_, out, _ := zlogtest.Run(t, "", writeLogs(t, files))
	zlogtest.CheckText(t, zlogtest.Unwrap(out), "at least 800", "")
}

func TestBaseline_HidesOnlyItsOwnServices(t *testing.T) {
	t.Parallel()
	logsOf := func(service string, hour int) string {
		return writeLogs(t, map[string]string{"gw.log": refusedDials(101, service, hour)})
	}
	_, report, _ := zlogtest.Run(t, "", logsOf("wiki", 9), "-o", "json")
	baseline := filepath.Join(writeLogs(t, map[string]string{"baseline.json": report}), "baseline.json")

	for service, isShown := range map[string]bool{"wiki": false, "crm": true} {
		_, out, _ := zlogtest.Run(t, "", logsOf(service, 11), "--baseline", baseline)
		if strings.HasPrefix(out, "✘") != isShown {
			t.Errorf("%s: want shown=%v, got:\n%s", service, isShown, out)
		}
	}
}

func TestEndings_OtherUnitsMayStayDown(t *testing.T) {
	t.Parallel()
	_, router := readLog(t, zlogtest.LogsIn(t, "testdata/endings/start-refused")[0])
	running, _, _ := strings.Cut(string(router), "2026-10-06T09:25:10")
	for _, line := range []string{
		"Dependency failed for ziti-backup.service - Back up the ziti database.",
		"ziti-controller.service - OpenZiti Controller was skipped because of an unmet condition check (ConditionPathExists=/data).",
		"ziti-router.service: Job network-online.target/start deleted to break ordering cycle starting with ziti-router.service/start",
	} {
		_, out, _ := zlogtest.Run(t, running+"2026-10-06T09:25:10.000000+00:00 edge1 systemd[1]: "+line+"\n", "diagnose")
		zlogtest.CheckText(t, zlogtest.Unwrap(out), "^✔", "refuse")
	}
}

func TestEndings_RefusedUnitBesideAnotherProgram(t *testing.T) {
	t.Parallel()
	const refusal = "2026-10-06T09:00:05.000000+00:00 edge1 systemd[1]: Dependency failed for ziti-router.service - Router.\n"
	tunneler := func(minute int) string {
		return fmt.Sprintf("2026-10-06T09:%02d:05.000000+00:00 edge1 ziti-edge-tunnel[977]: (977)[%d.000]    INFO "+
			"tunnel-sdk:ziti_tunnel.c:63 create_tunneler_ctx() Ziti Tunneler SDK (v1.18.7)\n", minute, 60*minute)
	}
	const start = "2026-10-06T09:01:00.000000+00:00 edge1 systemd[1]: Started ziti-edge-tunnel.service - Tunnel.\n"
	before250 := strings.Replace(refusal, "ziti-router.service - ", "OpenZiti ", 1)
	for _, log := range []string{
		refusal + start + tunneler(1) + tunneler(50), tunneler(0) + refusal + tunneler(50), tunneler(0) + before250 + tunneler(50),
	} {
		_, out, _ := zlogtest.Run(t, log, "diagnose")
		zlogtest.CheckText(t, zlogtest.Unwrap(out), "^✘ systemd refuses.*ziti-router", "resolved")
	}
}

func TestEndings_PodIsKilledEveryFewDays(t *testing.T) {
	t.Parallel()
	const log = `{"level":"info","msg":"starting ziti router","routerId":"er1","time":"2026-06-09T09:00:00.100Z"}
{"level":"info","msg":"successfully connected to controller","time":"2026-06-11T09:00:01.100Z"}
Name:             gateway-6c9f7d5b8-4xk2p
Start Time:       Sun, 01 Mar 2026 08:59:55 +0000
Containers:
  ziti-router:
    Container ID:   containerd://86d3c3d18782
    State:          Running
      Started:      Tue, 09 Jun 2026 09:00:00 +0000
    Last State:     Terminated
      Reason:       OOMKilled
      Exit Code:    137
      Started:      Sat, 06 Jun 2026 09:00:00 +0000
      Finished:     Tue, 09 Jun 2026 09:00:00 +0000
    Restart Count:  `
	for count, want := range map[string]string{"41": "^✘.*OOMKilled", "3": "^●.*OOMKilled", "900": "^●.*OOMKilled"} {
		_, out, _ := zlogtest.Run(t, log+count+"\n", "diagnose")
		zlogtest.CheckText(t, zlogtest.Unwrap(out), want, "No problems|No repair")
	}
}

func TestEndings_ServiceIsKilledEveryFewDays(t *testing.T) {
	t.Parallel()
	var log strings.Builder
	for day := 4; day <= 19; day += 5 {
		at := fmt.Sprintf("2026-06-%02dT09:00:", day)
		for _, line := range []string{"Main process exited, code=killed, status=9/KILL", "Failed with result 'oom-kill'."} {
			fmt.Fprintf(&log, "%s00+00:00 er1 systemd[1]: ziti-router.service: %s\n", at, line)
		}
		fmt.Fprintf(&log, `%s05+00:00 er1 ziti[%d]: {"level":"info","msg":"starting ziti router","time":"%[1]s05Z"}`+"\n", at, day)
	}

	const last = `2026-06-%[1]dT09:00:00+00:00 er1 ziti[19]: {"level":"info","msg":"link already known","time":"2026-06-%[1]dT09:00:00Z"}` + "\n"
	for day, want := range map[int]string{20: "^✘.*OOM killer", 27: "^●.*OOM killer.*Add memory"} {
		_, out, _ := zlogtest.Run(t, log.String()+fmt.Sprintf(last, day), "diagnose")
		zlogtest.CheckText(t, zlogtest.Unwrap(out), want, "No repair")
	}
}

func TestEndings_UndatedProcessProvesNoRecovery(t *testing.T) {
	t.Parallel()
	const dial = "tunnel-cbs:ziti_hosting.c:751 on_hosted_client_connect() hosted_service[wiki] client[anna] " +
		"client_src_addr[tcp:100.64.0.1:%[2]d] dst_addr[tcp:wiki.test:80]: incoming connection\n"
	failing := "(977)[0.000]    INFO ziti-sdk:utils.c:169 ziti_log_init() Ziti C SDK version 1.18.7 @gabc(HEAD) " +
		"starting at (2026-12-08T09:00:00.000)\n"
	for at := 600; at < 1500; at += 30 {
		failing += fmt.Sprintf("(%d)[%d.000]    INFO "+dial+"(%[1]d)[%[2]d.002]   ERROR tunnel-cbs:ziti_hosting.c:275 "+
			"on_hosted_tcp_connector_connect() hosted_service[wiki] client[anna] client_src_addr[tcp:100.64.0.1:%[2]d]: "+
			"connect to wiki.test:80 failed: connection refused\n", 977, at)
	}

	// Only a process that has just started is a restart. The others are in another host's log.
	for uptime, want := range map[int]string{10: "^●", 180: "^●", 600: "^✘", 50_000: "^✘"} {
		var later strings.Builder
		for at := uptime; at < uptime+1800; at += 30 {
			fmt.Fprintf(&later, "(%d)[%d.000]    INFO "+dial, 990, at)
		}
		_, out, _ := zlogtest.Run(t, failing+later.String(), "diagnose")
		zlogtest.CheckText(t, zlogtest.Unwrap(out), want, "No problems")
	}
}

func TestEndings_BackendMovesToAnotherPort(t *testing.T) {
	t.Parallel()
	var log strings.Builder
	for i := range 50 {
		port := 8080
		if i >= 20 {
			port = 8443
		}
		at := fmt.Sprintf("(101)[2026-10-06T09:%02d:00.000Z]", i)
		dial := fmt.Sprintf("hosted_service[wiki] client[anna] client_src_addr[tcp:100.64.0.1:%d]", 40000+i)
		fmt.Fprintf(&log, "%s    INFO tunnel-cbs:ziti_hosting.c:751 on_hosted_client_connect() %s "+
			"dst_addr[tcp:wiki.test:%d]: incoming connection\n", at, dial, port)
		if i < 20 {
			fmt.Fprintf(&log, "%s   ERROR tunnel-cbs:ziti_hosting.c:275 on_hosted_tcp_connector_connect() %s: "+
				"connect to wiki.test:%d failed: connection refused\n", at, dial, port)
		}
	}

	_, out, _ := zlogtest.Run(t, log.String(), "diagnose")
	zlogtest.CheckText(t, zlogtest.Unwrap(out), "^●.*port 8080", "ongoing|No repair is needed")
}

func TestEndings_OldHungTaskJoinedToLog(t *testing.T) {
	t.Parallel()
	var paste strings.Builder
	for minute := 10; minute < 16; minute += 2 {
		fmt.Fprintf(&paste, "[Sat Nov 21 02:%d:40 2026] INFO: task ziti:640 blocked for more than 120 seconds.\n", minute)
	}
	paste.WriteString(`2026-12-01T09:00:00+00:00 er1 ziti[9]: {"level":"info","msg":"link already known","time":"2026-12-01T09:00:00Z"}` + "\n")

	_, out, _ := zlogtest.Run(t, paste.String(), "diagnose")
	zlogtest.CheckText(t, zlogtest.Unwrap(out), "^●.*hung task", "ongoing")
}
