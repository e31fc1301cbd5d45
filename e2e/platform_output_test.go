package e2e

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
)

const (
	hostOfWiki = "gw: 07:00 tunneler-starts gw er1, 07:00:10 hosts wiki, "
	kernelKill = "Out of memory: Killed process 812 (ziti)\n"
)

func TestPlatformOutput_IsNoNode(t *testing.T) {
	t.Parallel()
	const dmesg = "[Sun Nov 22 09:00:00 2026] Out of memory: Killed process 812 (ziti-edge-tunne)\n"
	logs := writeEntries(t, "ctrl1: 07:00 controller-starts ctrl1, 09:30 controller-runs")
	writeBeside(t, logs, "controller-dmesg.txt", dmesg)

	for _, path := range []string{logs, filepath.Join(logs, "controller-dmesg.txt"), "-"} {
		_, out, _ := zlogtest.Run(t, dmesg, "state", path)
		zlogtest.CheckText(t, out, "State at", "dmesg|this node")
		_, out, _ = zlogtest.Run(t, dmesg, "timeline", path)
		zlogtest.CheckText(t, out, "OOM killer", `TIME +(ctrl1 +)?(controller-dmesg|this node)`)
		_, out, _ = zlogtest.Run(t, dmesg, "-o", "json", path)
		zlogtest.CheckText(t, out, "host-out-of-memory", `"name": "(controller-dmesg|this node)",\s+"id"`)
		_, out, _ = zlogtest.Run(t, dmesg, "--verbose", path)
		zlogtest.CheckText(t, out, "OOM killer", `(dmesg.txt|this node) +none`)
	}
}

func TestPlatformOutput_KillOfDmesg(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ at, want, not string }{
		"days before the log": {"Tue Nov 10 09:00:00", "^●.*resolved · 10 Nov 09:00:00 UTC", " to 22 Nov"},
		"just before it":      {"Sun Nov 22 06:00:00", "^●.*06:00:00 to 07:00:00", ""},
		"once within it":      {"Sun Nov 22 09:00:00", "^✘ Process was killed.*seen once", ""},
		"once at its end":     {"Sun Nov 22 09:30:20", "^✘ Controller ctrl1 ran out of memory.*seen once", ""},
	} {
		t.Run(name, func(t *testing.T) {
			logs := writeEntries(t, "ctrl1: 07:00 controller-starts ctrl1, 09:30 controller-runs")
			writeBeside(t, logs, "dmesg.txt", "["+c.at+" 2026] "+kernelKill)

			_, out, _ := zlogtest.Run(t, "", logs)
			zlogtest.CheckText(t, zlogtest.Unwrap(out), c.want, c.not)
		})
	}
}

func TestPlatformOutput_HungTask(t *testing.T) {
	t.Parallel()
	reports := func(format string, first, count int) (text string) {
		for i := range count {
			text += fmt.Sprintf(format+"INFO: task ziti-edge-tunne:640 blocked for more than %d seconds.\n", first+2*i, 122*(i+1))
		}
		return text
	}
	const inJournal, dated, undated = "2026-11-22T09:%02d:30+0000 gw kernel: ", "[Sun Nov 22 09:%02d:30 2026] ", "[ 10%02d.114455] "
	dials := func(from, to int) (text string) {
		for minute := from; minute <= to; minute++ {
			text += fmt.Sprintf("2026-11-22T%02d:%02d:00+0000 gw ziti-edge-tunnel[640]: ", 8+minute/60, minute%60) +
				uptimeLine(640, minute*60_000, hostedDial("wiki", 30_000+minute))
		}
		return text
	}
	logged := func(minute int, text string) string {
		return fmt.Sprintf("2026-11-22T09:%02d:00+0000 gw ziti-edge-tunnel[640]: ", minute) +
			uptimeLine(640, (60+minute)*60_000, text)
	}
	routine := logged(9, "   INFO tunnel-cbs:ziti_tunnel_ctrl.c:921 on_service() starting intercepting for service[db]")
	shutdown := logged(9, "   INFO ziti-edge-tunnel:ziti-edge-tunnel.c:2212 on_exit_signal() received signal: Terminated")
	var refusals string
	for minute := 1; minute <= 20; minute++ {
		refusals += logged(minute, "  ERROR tunnel-cbs:ziti_hosting.c:275 on_hosted_tcp_connector_connect() "+
			"hosted_service[wiki] client[anna]: connect to wiki.test:80 failed: connection refused")
	}
	journal := func(parts ...string) map[string]string {
		lines := slices.Sorted(strings.Lines(strings.Join(parts, "")))
		return map[string]string{"gw.log": strings.Join(lines, "")}
	}
	beside := func(dmesg, log string) map[string]string { return map[string]string{"dmesg.txt": dmesg, "gw.log": log} }

	for name, c := range map[string]struct {
		files     map[string]string
		want, not string
	}{
		"the process falls silent": {journal(dials(0, 60), reports(inJournal, 2, 5)), "^✘.*hung task.*ongoing", ""},
		"it works meanwhile":       {journal(dials(0, 71), reports(inJournal, 2, 5)), "^✔", ""},
		"it does so in syslog":     {journal(dials(0, 71), reports(inJournal+"[ 1208.114455] ", 2, 5)), "^✔", ""},
		"it works again":           {journal(dials(0, 60), reports(inJournal, 2, 5), dials(72, 80)), "^●.*09:02:30 to 09:12:00", ""},
		"it hangs again": {journal(dials(0, 60), reports(inJournal, 2, 5), dials(71, 71), reports(inJournal, 13, 3)),
			"^✘.*hung task.*ongoing", ""},
		"dmesg may be in another zone": {beside(reports(dated, 2, 5), dials(0, 71)), `^\?.*hung task`, ""},
		"another program is blocked": {
			journal(dials(0, 71), strings.ReplaceAll(reports(inJournal, 2, 5), "ziti-edge-tunne:640", "ziti:955")),
			`^\?.*hung task`, ""},
		"it only logs meanwhile": {journal(dials(0, 60), reports(inJournal, 2, 5), routine), `^\?.*hung task`, ""},
		"dmesg has no dates":     {beside(reports(undated, 2, 5), dials(0, 60)), `^\?.*hung task.*without a date`, ""},
		"and dials fail": {
			beside(reports(undated, 2, 5), dials(0, 60)+refusals), "hung task", `^\?`},
		"and dials have failed": {
			beside(reports(undated, 2, 5), dials(0, 60)+refusals+dials(81, 120)), "^●.*refused.*unexplained", ""},
		"local times make it look old": {
			beside(strings.ReplaceAll(reports(dated, 2, 5), " 09:", " 08:"), dials(0, 200)), `^\?.*hung task`, ""},
		"it works again soon": {journal(dials(0, 60), reports(inJournal, 2, 3), dials(68, 80)), "^●.*09:02:30 to 09:08:00", ""},
		"it keeps stalling": {
			journal(dials(0, 60), reports(inJournal, 2, 1), dials(63, 80), reports(inJournal, 22, 1), dials(83, 100),
				reports(inJournal, 42, 1), dials(103, 104)), "^✘.*hung task.*ongoing", ""},
		"it only shuts down": {journal(dials(0, 60), reports(inJournal, 2, 5), shutdown), "^✘.*hung task", ""},
		"the kernel's journal is apart": {
			map[string]string{
				"kernel.log": reports(inJournal, 2, 5), "tunneler.log": dials(0, 60) + dials(72, 80),
				"other.log": strings.ReplaceAll(dials(0, 80), " gw ", " gw2 "),
			}, "^●.*09:02:30 to 09:12:00", ""},
		"and has another program's kill": {
			map[string]string{
				"kernel.log":   reports(inJournal, 2, 5) + fmt.Sprintf(inJournal, 11) + kernelKill,
				"tunneler.log": dials(0, 60) + dials(72, 80), "other.log": strings.ReplaceAll(dials(0, 80), " gw ", " gw2 "),
			}, "^✘.*OOM killer", "kills ziti-edge-tunnel"},
	} {
		t.Run(name, func(t *testing.T) { zlogtest.CheckText(t, answerToFiles(t, c.files), c.want, c.not) })
	}
}

// routerLines returns a router's journal for each of some minutes after 09:00.
func routerLines(from, to int) (text string) {
	for minute := from; minute <= to; minute++ {
		text += fmt.Sprintf(`2026-11-22T09:%02[1]d:00+0000 gw ziti[812]: {"file":"github.com/openziti/ziti/router/link/link_registry.go:9",`+
			`"level":"info","msg":"link already known","time":"2026-11-22T09:%02[1]d:00Z"}`+"\n", minute)
	}
	return text
}

func TestPlatformOutput_KernelLineGoesToItsExecutable(t *testing.T) {
	t.Parallel()
	const kernel = "2026-11-22T09:%02d:30+0000 gw kernel: %s"
	stall := fmt.Sprintf(kernel, 2, "INFO: task ziti-edge-tunne:640 blocked for more than 122 seconds.\n")
	kill := fmt.Sprintf(kernel, 20, kernelKill)
	router := routerLines(0, 20)
	tunneler := "2026-11-22T09:00:00+0000 gw ziti-edge-tunnel[640]: " + uptimeLine(640, 60_000, hostedDial("wiki", 30_000))

	for name, c := range map[string]struct {
		files map[string]string
		want  string
	}{
		"after a tunneler's stall":     {map[string]string{"kernel.log": stall + kill, "r.log": router, "t.log": tunneler}, "^✘ Router gw"},
		"the tunneler's file is first": {map[string]string{"a.log": tunneler, "kernel.log": kill, "r.log": router}, "^✘ Router gw"},
		"it writes first in one journal": {
			map[string]string{"gw.log": tunneler + strings.ReplaceAll(router, "[812]", "[900]") + kill}, "^✘ Router gw"},
		"systemd reports the kill of a silent tunneler too": {
			map[string]string{"gw.log": router + strings.Replace(kill, "812 (ziti)", "640 (ziti-edge-tunne)", 1) +
				"2026-11-22T09:20:30+0000 gw systemd[1]: ziti-edge-tunnel.service: Failed with result 'oom-kill'.\n"},
			`^✘ gw \(ziti-edge-tunnel\) `},
		"the tunneler is killed": {
			map[string]string{
				"a.log": router, "kernel.log": strings.Replace(kill, "(ziti)", "(ziti-edge-tunne)", 1), "t.log": tunneler,
			}, "^✘ Tunneler gw"},
	} {
		t.Run(name, func(t *testing.T) { zlogtest.CheckText(t, answerToFiles(t, c.files), c.want, "") })
	}
}

// controllerLines returns a controller's journal for each of some minutes after 09:00, on the host of routerLines.
func controllerLines(from, to int) string {
	return strings.NewReplacer("[812]", "[700]", "router/link/link_registry", "controller/network/network").
		Replace(routerLines(from, to))
}

func TestPlatformOutput_KernelLineOnHostWithTwoServers(t *testing.T) {
	t.Parallel()
	const line = "2026-11-22T09:%02d:30+0000 gw %s\n"
	kill := fmt.Sprintf(line, 20, "kernel: "+strings.TrimSpace(kernelKill))
	unitKill := fmt.Sprintf(line, 20, "systemd[1]: ziti-router.service: Failed with result 'oom-kill'.")
	stall := ""
	for i := range 5 {
		stall += fmt.Sprintf(line, 23+2*i, fmt.Sprintf("kernel: INFO: task ziti:819 blocked for more than %d seconds.", 122*(i+1)))
	}

	for name, c := range map[string]struct{ controller, router, kernel, want string }{
		"the router falls silent": {controllerLines(0, 32), routerLines(0, 20), stall, `^✘ .*hung task\) \(gw \(ziti-router`},
		"the controller does":     {controllerLines(0, 20), routerLines(0, 32), stall, `^✘ .*hung task\) \(gw \(ziti-controller`},
		"the router's log had ended long before": {
			controllerLines(0, 40), routerLines(0, 5), stall, `^\?.*hung task`},
		"the router was stopped": {
			controllerLines(0, 19), routerLines(0, 18) + strings.NewReplacer("link already known", "shutting down ziti router",
				"router/link/link_registry", "ziti/run/run_router").Replace(routerLines(19, 19)),
			kill, `^✘ Controller`},
		"systemd names the unit": {controllerLines(0, 40), routerLines(0, 20) + unitKill + routerLines(21, 40), kill, `^. [^·]*gw \(ziti-router`},
	} {
		t.Run(name, func(t *testing.T) {
			files := map[string]string{"a.log": c.controller, "b.log": c.router, "kernel.log": c.kernel}
			zlogtest.CheckText(t, answerToFiles(t, files), c.want, `^[^·]*ziti-controller[^·]*ziti-router`)
		})
	}
}

func TestPlatformOutput_LoopOfSilentUnit(t *testing.T) {
	t.Parallel()
	const line = "2026-11-22T09:%02d:%02d+0000 gw systemd[1]: %s\n"
	turns := func(count, startSecond int) (text string) {
		for minute := range count {
			text += fmt.Sprintf(line, 10+minute, 0, "ziti-edge-tunnel.service: Main process exited, code=exited, status=1/FAILURE") +
				fmt.Sprintf(line, 10+minute, startSecond, "Started ziti-edge-tunnel.service - Ziti Edge Tunnel.")
		}
		return text
	}
	restart := fmt.Sprintf(line, 10, 0, "Stopping ziti-edge-tunnel.service - Ziti Edge Tunnel...") +
		fmt.Sprintf(line, 10, 1, "Started ziti-edge-tunnel.service - Ziti Edge Tunnel.")

	for name, c := range map[string]struct{ journal, want string }{
		"it ends with a start":         {routerLines(0, 15) + turns(5, 3), `^✘ [^·]*gw \(ziti-edge-tunnel\)`},
		"the last process stays up":    {routerLines(0, 30) + turns(5, 3), `^● [^·]*gw \(ziti-edge-tunnel\)`},
		"no other log dates the input": {turns(5, 3), "^✘.*is in a restart loop"},
		"it has outlasted their runs":  {routerLines(0, 19) + turns(5, 3), "^✘.*It has run for 4m5\\ds, which is too early to tell"},
		"older systemd names it by its description": {
			routerLines(0, 30) + strings.ReplaceAll(turns(5, 3), "ziti-edge-tunnel.service - ", ""), `^● [^·]*gw \(ziti-edge-tunnel\)`},
		"a clean restart makes no node": {routerLines(0, 10) + restart + routerLines(11, 30), "^✔ No problems found gw "},
	} {
		t.Run(name, func(t *testing.T) {
			_, out, _ := zlogtest.Run(t, c.journal, "diagnose")
			zlogtest.CheckText(t, zlogtest.Unwrap(out), c.want, "")
		})
	}
}

func TestPlatformOutput_RequestedExitIsAStop(t *testing.T) {
	t.Parallel()
	const (
		systemd = "2026-11-22T09:10:00+0000 gw systemd[1]: "
		stop    = systemd + "Stopping ziti-edge-tunnel.service - Ziti Edge Tunnel...\n"
		start   = systemd + "Started ziti-edge-tunnel.service - Ziti Edge Tunnel.\n"
		exit    = systemd + "ziti-edge-tunnel.service: Main process exited, code=exited, status=1/FAILURE\n"
	)

	for lines, want := range map[string]string{stop + exit: "stopped", stop + start + exit: "down"} {
		journal := routerLines(0, 9) + lines + routerLines(11, 59)
		_, out, _ := zlogtest.Run(t, journal, "state")
		zlogtest.CheckText(t, out, `\(ziti-edge-tunnel\) +- +`+want, "")
		_, out, _ = zlogtest.Run(t, journal, "diagnose", "--verbose")
		zlogtest.CheckText(t, zlogtest.Unwrap(out), "status 1|shut down at 09:10:00", "before the latest log")
	}
}

// unitLines returns systemd's lines about the tunneler for entries such as "10:00 exits", which count from 09:00.
func unitLines(entries string) (text string) {
	messages := map[string]string{
		"starts": "Started ziti-edge-tunnel.service - Ziti Edge Tunnel.",
		"stops":  "Stopping ziti-edge-tunnel.service - Ziti Edge Tunnel...",
		"again":  "ziti-edge-tunnel.service: Scheduled restart job, restart counter is at 4.",
		"limit":  "ziti-edge-tunnel.service: Start request repeated too quickly.",
		"halts":  "Stopped ziti-edge-tunnel.service - Ziti Edge Tunnel.",
		"exits":  "ziti-edge-tunnel.service: Main process exited, code=exited, status=1/FAILURE",
		"127":    "ziti-edge-tunnel.service: Main process exited, code=exited, status=127/n/a",
		"fails":  "ziti-edge-tunnel.service: Failed with result 'exit-code'.",
		"segv":   "ziti-edge-tunnel.service: Main process exited, code=dumped, status=11/SEGV",
		"killed": "ziti-edge-tunnel.service: Main process exited, code=killed, status=9/KILL",
	}
	for entry := range strings.SplitSeq(entries, ", ") {
		fields := strings.Fields(entry)
		for _, name := range fields[1:] {
			text += "2026-11-22T09:" + fields[0] + "+0000 gw systemd[1]: " + messages[name] + "\n"
		}
	}
	return text
}

func TestPlatformOutput_ProcessesThatOnlySystemdLogs(t *testing.T) {
	t.Parallel()
	const loop = "10:00 exits, 10:03 starts exits, 10:06 starts exits, 10:09 starts exits"
	for name, c := range map[string]struct{ entries, state, answer string }{
		"restarted after an exit":      {"10:00 exits, 10:03 starts", "running.*started at 09:10:03", "^●"},
		"restarted after a stop":       {"10:00 stops exits, 20:00 starts", "running.*started at 09:20:00", "^✔.*shut down on request"},
		"a loop":                       {loop, "crash loop.*crashed 4 times", "^✘.*restart loop"},
		"a loop that is over":          {loop + ", 10:12 starts", "running", "^●.*was in a restart loop"},
		"a loop that is stopped":       {loop + ", 10:10 halts", "stopped on request", "^✘.*last at 09:10:09.*shut down at 09:10:10 and has not"},
		"a loop between two turns":     {loop + ", 10:12 again halts", "crash loop", "^✘.*restart loop"},
		"a loop that systemd gives up": {loop + ", 10:12 again halts limit", "crashed 4 times", "^✘.*was in a restart loop \\("},
		"a loop of segfaults that is stopped": {
			strings.ReplaceAll(loop, "exits", "segv") + ", 10:10 halts", "stopped on request", "^✘.*was in a restart loop"},
		"a status without a rule": {
			"10:00 127 fails, 10:03 starts 127 fails, 10:06 starts 127 fails", "crashed 3 times", "^✘.*status=127"},
		"a stop that needs a kill":     {"10:00 stops, 11:30 killed", "down.*at 09:11:30", "^✘"},
		"a restart that fails at once": {"10:00 stops exits halts starts exits", "down", "^✘"},
	} {
		t.Run(name, func(t *testing.T) {
			journal := routerLines(0, 9) + unitLines(c.entries) + routerLines(21, 59)

			_, out, _ := zlogtest.Run(t, journal, "state")
			zlogtest.CheckText(t, zlogtest.Unwrap(out), c.state, "")
			_, out, _ = zlogtest.Run(t, journal, "diagnose")
			zlogtest.CheckText(t, zlogtest.Unwrap(out), c.answer, "")
		})
	}
}

func TestPlatformOutput_FastLoopIsCountedOnce(t *testing.T) {
	t.Parallel()
	for _, exit := range []string{"exits", "segv"} {
		entries := "10:00 stops exits"
		for turn := range 15 {
			entries += fmt.Sprintf(", 10:%02d starts %s", 1+3*turn, exit)
		}

		for end, want := range map[string]string{"": "crash loop", ", 10:46 starts": "running.*started at 09:10:46"} {
			journal := routerLines(0, 9) + unitLines(entries+end) + routerLines(11, 59)
			_, out, _ := zlogtest.Run(t, journal, "state")
			zlogtest.CheckText(t, zlogtest.Unwrap(out), want, "")
			_, out, _ = zlogtest.Run(t, journal, "timeline")
			zlogtest.CheckText(t, out, "crashed 15 times", "")
		}
	}
}

func TestPlatformOutput_OtherUnitEndsNoProcess(t *testing.T) {
	t.Parallel()
	const stop = "2026-11-22T09:10:00+0000 gw systemd[1]: Stopping %s.service - Job...\n"
	for name, c := range map[string]struct{ journal, want string }{
		"the console":          {routerLines(0, 9) + fmt.Sprintf(stop, "ziti-console"), "running"},
		"the router logs on":   {routerLines(0, 9) + fmt.Sprintf(stop, "ziti-backup") + routerLines(11, 30), "running"},
		"a job named after it": {routerLines(0, 9) + fmt.Sprintf(stop, "ziti-router-exporter"), "running"},
		"a job fails with its own status": {routerLines(0, 9) + "2026-11-22T09:10:00+0000 gw systemd[1]: " +
			"ziti-backup.service: Main process exited, code=exited, status=23/n/a\n", "running"},
		"its own unit": {routerLines(0, 9) + fmt.Sprintf(stop, "ziti-router"), "stopped"},
	} {
		t.Run(name, func(t *testing.T) {
			_, out, _ := zlogtest.Run(t, c.journal, "state")
			zlogtest.CheckText(t, out, "router +"+c.want, "")
		})
	}
}

func TestPlatformOutput_SilentUnitAndOtherLogs(t *testing.T) {
	t.Parallel()
	const library = "2026-11-22T09:10:00+0000 gw ziti-edge-tunnel[7]: ziti-edge-tunnel: error while loading shared " +
		"libraries: libssl.so.1.1: cannot open shared object file: No such file or directory\n"
	const loop = "10:00 127, 10:03 starts 127, 10:06 starts 127, 10:09 starts"
	const backup = "2026-11-22T09:10:00+0000 gw systemd[1]: %s.service: Main process exited, code=exited, status=3/n/a\n"
	const routerStarted = "2026-11-22T09:00:00+0000 gw systemd[1]: Started ziti-router.service - OpenZiti Router.\n"

	for name, c := range map[string]struct{ journal, want, not string }{
		"it stays up after a loop": {routerLines(0, 9) + unitLines("10:00 starts fails") + library + unitLines(loop) + routerLines(11, 59), "^●", ""},
		"it exits now and then": {
			routerLines(0, 9) + unitLines("10:00 exits, 10:03 starts, 25:00 exits, 25:03 starts, 40:00 exits, 40:03 starts"),
			"has exited 3 times", ""},
		"a job fails after the last record": {routerStarted + routerLines(0, 9) + fmt.Sprintf(backup, "ziti-backup"), "", "exited abnormally"},
	} {
		t.Run(name, func(t *testing.T) {
			_, out, _ := zlogtest.Run(t, c.journal, "diagnose")
			zlogtest.CheckText(t, zlogtest.Unwrap(out), c.want, c.not)
		})
	}
}

func TestPlatformOutput_UnitStartsBeforeFirstRecordOfFile(t *testing.T) {
	t.Parallel()
	logs := t.TempDir()
	writeBeside(t, logs, "syslog.1", routerLines(0, 9)+unitLines("10:00 stops exits fails halts"))
	writeBeside(t, logs, "syslog", unitLines("10:40 starts")+routerLines(11, 59))

	_, out, _ := zlogtest.Run(t, "", "state", logs)
	zlogtest.CheckText(t, zlogtest.Unwrap(out), "started at 09:10:40", "stopped")
}

func TestPlatformOutput_RestartInSecondOfKill(t *testing.T) {
	t.Parallel()
	const banner = "2026-11-22T09:%s+0000 gw ziti-edge-tunnel[%[2]d]: (%[2]d)[        0.000]    INFO ziti-sdk:utils.c:169 " +
		"ziti_log_init() Ziti C SDK version 1.18.7 @abc(HEAD) starting at (2026-11-22T09:%[1]s.000)\n" +
		"2026-11-22T09:%[1]s+0000 gw ziti-edge-tunnel[%[2]d]: (%[2]d)[        0.020]    INFO " +
		"ziti-edge-tunnel:ziti-edge-tunnel.c:1655 configure_ipc() using default paths for IPC\n"
	journal := fmt.Sprintf(banner, "00:00", 7) + unitLines("10:00 stops, 11:30 killed starts") + fmt.Sprintf(banner, "11:30", 8)

	_, out, _ := zlogtest.Run(t, journal, "state")
	zlogtest.CheckText(t, out, "running", "down")
}

func TestPlatformOutput_TunnelerWithOnlyLinesOfSDK(t *testing.T) {
	t.Parallel()
	var refused string
	for minute := range 10 {
		refused += fmt.Sprintf("2026-11-22T09:0%d:00+0000 gw ziti-edge-tunnel[7]: (7)[ %8d.800]    WARN "+
			"ziti-sdk:ziti_ctrl.c:179 ctrl_resp_cb() ctrl[https://ctrl.example:1280] request[/current-identity] failed: "+
			"-111(connection refused)\n", minute, 600+60*minute)
	}

	_, out, _ := zlogtest.Run(t, refused+unitLines("10:00 killed"), "state")
	zlogtest.CheckText(t, out, "down", "running")
	_, out, _ = zlogtest.Run(t, refused+unitLines("10:00 stops exits fails halts starts"), "diagnose")
	zlogtest.CheckText(t, out, "^✘ Client cannot reach", "")
}

func TestPlatformOutput_ErrorAfterSilentStopIsAClue(t *testing.T) {
	t.Parallel()
	const line = "2026-11-22T%s+0000 gw ziti-edge-tunnel[%[2]d]: "
	var journal string
	for minute := range 70 {
		journal += fmt.Sprintf(line, clockTime(8*time.Hour+time.Duration(minute)*time.Minute), 7) +
			uptimeLine(7, minute*60_000, hostedDial("wiki", 30_000+minute))
	}
	journal += unitLines("10:00 stops exits fails halts")
	for turn := range 5 {
		at := fmt.Sprintf("10:%02d", 1+3*turn)
		journal += unitLines(at+" starts") + fmt.Sprintf(line, "09:"+at, 8+turn) +
			uptimeLine(8+turn, 10, "ERROR ziti-edge-tunnel:tun.c:361 tun_open() the gizmo is jammed: Permission denied") +
			unitLines(at+" exits fails")
	}

	_, out, _ := zlogtest.Run(t, journal, "diagnose")
	zlogtest.CheckText(t, zlogtest.Unwrap(out), "gizmo is jammed", "")
}

func TestPlatformOutput_RequestedExitInExcerpt(t *testing.T) {
	t.Parallel()
	const routerStops = `2026-11-22T09:10:00+0000 gw ziti[812]: {"file":"github.com/openziti/ziti/router/router.go:386",` +
		`"level":"info","msg":"shutting down ziti router","time":"2026-11-22T09:10:00.010Z"}` + "\n"
	for entries, want := range map[string]string{
		"10:00 stops exits fails": `^\? No problem`, "10:00 exits fails": "Service exited",
	} {
		_, out, _ := zlogtest.Run(t, routerLines(5, 9)+unitLines(entries)+routerStops, "diagnose")
		zlogtest.CheckText(t, out, want, "")
	}
}

func TestPlatformOutput_UnitRecoversInNextFile(t *testing.T) {
	t.Parallel()
	const line = "2026-11-22T09:%02d:30+0000 gw systemd[1]: %s\n"
	failure := fmt.Sprintf(line, 10, "ziti-edge-tunnel.service: Failed with result 'exit-code'.")
	start := fmt.Sprintf(line, 30, "Started ziti-edge-tunnel.service - Ziti Edge Tunnel.")

	out := answerToFiles(t, map[string]string{
		"syslog.1": routerLines(0, 10) + failure + routerLines(11, 20),
		"syslog":   routerLines(21, 30) + start + routerLines(31, 59),
	})
	zlogtest.CheckText(t, out, `^● [^·]*gw \(ziti-edge-tunnel\)`, "")
}

func TestPlatformOutput_DmesgWithKillsOfTwoUnits(t *testing.T) {
	t.Parallel()
	const systemd = "2026-11-22T09:%02[1]d:30+0000 gw systemd[1]: %[2]s.service: Failed with result 'oom-kill'.\n" +
		"2026-11-22T09:%02[1]d:33+0000 gw systemd[1]: Started %[2]s.service - OpenZiti.\n"

	out := answerToFiles(t, map[string]string{
		"a.log":     controllerLines(0, 10) + fmt.Sprintf(systemd, 10, "ziti-controller") + controllerLines(11, 59),
		"b.log":     routerLines(0, 20) + fmt.Sprintf(systemd, 20, "ziti-router") + routerLines(21, 59),
		"dmesg.txt": "[Sun Nov 22 09:10:30 2026] " + kernelKill + "[Sun Nov 22 09:20:30 2026] " + kernelKill,
	})
	zlogtest.CheckText(t, out, "^● ", "node in dmesg")
}

func TestPlatformOutput_StartAfterFailedOnes(t *testing.T) {
	t.Parallel()
	start := strings.NewReplacer("link already known", "starting ziti router", "router/link/link_registry", "ziti/run/run_router")
	journal := "2026-11-22T08:00:00+0000 gw systemd[1]: ziti-router.service: Failed with result 'exit-code'.\n" +
		start.Replace(routerLines(0, 0)) + routerLines(1, 5)

	_, out, _ := zlogtest.Run(t, journal, "state")
	zlogtest.CheckText(t, out, "started at 09:00:00", "")
}

func TestPlatformOutput_DmesgJoinedToJournal(t *testing.T) {
	t.Parallel()
	const systemd = "2026-11-22T09:10:%s+0000 gw systemd[1]: %s\n"
	dmesg := "[Sun Nov 22 09:10:30 2026] " + kernelKill
	journal := routerLines(0, 10) + fmt.Sprintf(systemd, "30", "ziti-router.service: Failed with result 'oom-kill'.") +
		fmt.Sprintf(systemd, "33", "Started ziti-router.service - OpenZiti Router.") + routerLines(11, 59)

	_, out, _ := zlogtest.Run(t, dmesg+journal, "diagnose")
	zlogtest.CheckText(t, zlogtest.Unwrap(out), "^. Router gw (ran|is running) out of memory", "standard input")
}

func TestPlatformOutput_RefusedUnitIsNotRunning(t *testing.T) {
	t.Parallel()
	journal := routerLines(0, 5) +
		"2026-11-22T09:05:10+0000 gw systemd[1]: Dependency failed for ziti-controller.service - OpenZiti Controller.\n"

	_, out, _ := zlogtest.Run(t, journal, "state")
	zlogtest.CheckText(t, out, `\(ziti-controller\) +- +unknown`, "")
}

func TestPlatformOutput_StoppedUnitIsASign(t *testing.T) {
	t.Parallel()
	status := func(unit, enabled, state string) string {
		return fmt.Sprintf("○ %s.service - Ziti\n     Loaded: loaded (/lib/systemd/system/%[1]s.service; %s)\n"+
			"     Active: %s\n", unit, enabled, state)
	}
	const (
		dead    = "inactive (dead) since Sun 2026-11-22 08:59:30 UTC; 21min ago"
		command = "$ systemctl status ziti-edge-tunnel\n"
	)
	stopped := status("ziti-edge-tunnel", "enabled", dead)

	for name, c := range map[string]struct {
		output string
		isSign bool
	}{
		"without its command":  {stopped, true},
		"with its command":     {command + stopped, true},
		"started again":        {command + stopped + command + status("ziti-edge-tunnel", "enabled", "active (running)"), false},
		"started by a command": {command + stopped + "$ sudo systemctl start ziti-edge-tunnel\n", false},
		"not in use":           {status("ziti-router", "disabled", "inactive (dead)"), false},
		"a one-shot unit":      {status("ziti-router-cert-renewal", "enabled", dead), false},
		"a controller":         {status("ziti-controller", "enabled", dead), false},
	} {
		t.Run(name, func(t *testing.T) {
			logs := writeEntries(t, failingWiki)
			writeBeside(t, logs, "status.txt", c.output)

			_, out, _ := zlogtest.Run(t, "", logs)
			if got := strings.Contains(zlogtest.Unwrap(out), `could host services as "inactive`); got != c.isSign {
				t.Errorf("stated = %t, want %t:\n%s", got, c.isSign, out)
			}
		})
	}
}

func TestPlatformOutput_PodOfOtherProgram(t *testing.T) {
	t.Parallel()
	quiet, _, _ := strings.Cut(platformFixture(t, "pod-crash-loop/describe.log"), "Events:")
	killed := strings.NewReplacer("Reason:       Error", "Reason:       OOMKilled", "Code:    1", "Code:    137",
		"ziti-router1-889b5f9c7-mbv7f", "postgres-0", "ziti-router", "postgres", "False", "True",
		"Mon, 04 Jan 2027 20:", "Sun, 22 Nov 2026 08:").Replace(quiet)

	const healthy = hostOfWiki + "07:01..09:00 dial-arrives wiki"
	for name, c := range map[string]struct{ logs, image, want string }{
		"beside a healthy log": {healthy, "postgres:16", "^✔"},
		"beside a failure":     {failingWiki, "postgres:16", "^✘ [^·]*wiki"},
		"with another image":   {healthy, "registry.test/zet:1-alpine", "^✘.*OOMKilled"},
	} {
		t.Run(name, func(t *testing.T) {
			logs := writeEntries(t, c.logs)
			writeBeside(t, logs, "describe.txt", regexp.MustCompile(`Image: .*`).ReplaceAllString(killed, "Image: "+c.image))

			_, out, _ := zlogtest.Run(t, "", logs)
			zlogtest.CheckText(t, zlogtest.Unwrap(out), c.want, "")
		})
	}
}
