package e2e

import (
	"fmt"
	"slices"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/pipeline/analysistest"
)

// checkFirstStatus checks the status of the first finding, or the verdict if there is none.
func checkFirstStatus(t *testing.T, name string, logs map[string][]string, want string) {
	t.Helper()
	r := diagnoseEntries(t, logs)
	got := string(r.Verdict)
	if current, earlier := r.Incidents(); len(current)+len(earlier) > 0 {
		got = string(slices.Concat(current, earlier)[0].Status)
	}
	if got != want {
		t.Errorf("%s: got %s, want %s: %q", name, got, want, listFindings(r))
	}
}

func TestStatus_LinesBeforeAClockWentBackShowNoRecovery(t *testing.T) {
	t.Parallel()
	const fails = "/20s control-fails ctrl1 i/o_timeout"
	afterSetBack := func(entries ...string) []string {
		return append([]string{"10:00 router-starts er1", "10:01..12:00/5m router-runs", "clock set back"}, entries...)
	}

	for name, tc := range map[string]struct {
		log  []string
		want string
	}{
		"it fails until its last line": {afterSetBack("11:00 control-lost ctrl1", "11:00..11:20"+fails), "ongoing"},
		"before all earlier lines":     {afterSetBack("08:00 control-lost ctrl1", "08:00..08:20"+fails), "ongoing"},
		"only briefly so far":          {afterSetBack("11:00 control-lost ctrl1", "11:00..11:03"+fails), "not-assessable"},
		"it reconnects": {
			afterSetBack("11:00 control-lost ctrl1", "11:00..11:20"+fails, "11:20:10 control-back ctrl1"), "over",
		},
		"rotated files were joined in the wrong order": {[]string{
			"09:20:20 control-back ctrl1", "09:21..12:00/5m router-runs", "clock set back",
			"08:00 router-starts er1", "09:00 control-lost ctrl1", "09:00..09:20" + fails,
		}, "over"},
	} {
		checkFirstStatus(t, name, map[string][]string{"er1": tc.log}, tc.want)
	}
}

func TestStatus_CutsGoOnInTheLogOfThePeer(t *testing.T) {
	t.Parallel()
	for end, want := range map[string]string{"12:01": "ongoing", "14:01": "over"} {
		checkFirstStatus(t, "the controller's log ends at "+end, map[string][]string{
			"er1": {"08:00 router-starts er1", "08:00..10:01 router-runs",
				"09:00..10:00/5m control-lost ctrl1", "09:00..10:00/5m control-back ctrl1"},
			"ctrl1": {"07:00 starts-standalone ctrl1", "08:00 router-accepted er1", "08:00.." + end + " controller-runs",
				"09:00..12:00/5m router-disconnected er1", "09:00..12:00/5m router-accepted er1"},
		}, want)
	}
}

func TestStatus_AfterWaitsForTheNextKill(t *testing.T) {
	t.Parallel()
	routerLog := func(entries string) string {
		return writeLog(t, "er1.log", analysistest.Files(t, "er1: "+entries)["er1.log"])
	}
	killed := routerLog("05:00..08:00/20m entrypoint-finds-config, 05:00:01..08:01/20m router-starts er1, 05:01..08:10 router-runs")

	for entries, isResolved := range map[string]bool{
		"09:00..09:40/20m router-starts er1, 09:01..09:55 router-runs": false,
		"09:00..09:40/20m router-starts er1, 09:01..11:00 router-runs": true,
		"09:00 router-starts er1, 09:01..11:00 router-runs":            true,
	} {
		if code, out, _ := zlogtest.Run(t, "", routerLog(entries), "--after", killed); (code == 0) != isResolved {
			t.Errorf("%s: status %d:\n%s", entries, code, out)
		}
	}
}

func TestEndings_PortOfAnInterceptStaysTaken(t *testing.T) {
	t.Parallel()
	line := func(clock, level, msg string, pid int) string {
		return fmt.Sprintf(`Nov 22 %s etl ziti[%d]: {"file":"github.com/openziti/ziti/tunnel/intercept/svcpoll.go:9",`+
			`"level":%q,"msg":%q,"time":"2026-11-22T%[1]s.000Z"}`+"\n", clock, pid, level, msg)
	}
	restart := func(hour string, fails bool, pid int) string {
		lines := line(hour+":00:00", "info", "stopping proxy interceptor", pid-1) +
			"Nov 22 " + hour + ":00:00 etl systemd[1]: Stopped ziti-proxy.service - Ziti proxy.\n" +
			"Nov 22 " + hour + ":00:00 etl systemd[1]: Started ziti-proxy.service - Ziti proxy.\n" +
			line(hour+":00:00", "info", "dns intercept IP range: 100.64.0.1 - 100.127.255.255", pid)
		if fails {
			lines += line(hour+":00:01", "error", "failed to intercept service: listen tcp4 0.0.0.0:5432: bind: address already in use", pid)
		}
		return lines
	}

	begin, end := line("08:00:00", "info", "adding service", 7), line("12:00:00", "info", "adding service", 9)
	for fails, want := range map[bool]string{true: "ongoing since 22 Nov 09:00:01", false: "resolved · 22 Nov 09:00:01 to 11:00:00"} {
		_, out, _ := zlogtest.Run(t, begin+restart("09", true, 8)+restart("11", fails, 9)+end, "diagnose")
		zlogtest.CheckText(t, out, want, "")
	}
}
