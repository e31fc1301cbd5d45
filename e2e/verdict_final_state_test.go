package e2e

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// tenMinutes returns the uneventful logs of some nodes from 08:00 to 08:10. add can log more every ten seconds.
func tenMinutes(add func(logs dialLogs, second int), names ...string) dialLogs {
	logs := dialLogs{}
	for second := 0; second <= 600; second += 10 {
		for _, name := range names {
			if at := secondsAfterEight(second); name == "client.log" || name == "host.log" {
				logs[name] += zlogtest.CLine(at, "INFO", "still running as "+name)
			} else {
				logs[name] += zlogtest.GoLine(at, "info", "still running as "+name)
			}
		}
		add(logs, second)
	}
	return logs
}

func TestFinalState_FailedDials(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		from, to, restart int
		recovers          bool
		headline, recheck string
	}{
		"one at the end":          {from: 600, to: 600, headline: "No problems found"},
		"three at the end":        {from: 580, to: 600, headline: "Too early to tell", recheck: "08:15:00"},
		"since a restart":         {from: 550, to: 600, restart: 540, headline: "Too early to tell", recheck: "08:15:00"},
		"a restart that recovers": {from: 480, to: 550, restart: 480, recovers: true, headline: "No current problems"},
		"a quick restart":         {from: 480, to: 510, restart: 480, recovers: true, headline: "No problems found"},
		"two minutes, then over":  {from: 100, to: 220, recovers: true, headline: "No current problems"},
		"half a minute":           {from: 100, to: 130, recovers: true, headline: "No problems found"},
	} {
		r := diagnoseFiles(t, tenMinutes(func(logs dialLogs, second int) {
			at := secondsAfterEight(second)
			if c.restart > 0 && second == c.restart {
				logs["router-b.log"] += zlogtest.GoLine("08:00:00", "info", "starting ziti router", "routerId", "rb") +
					zlogtest.GoLine(at, "info", "shutting down ziti router") +
					zlogtest.GoLine(secondsAfterEight(second+20), "info", "starting ziti router", "routerId", "rb") +
					zlogtest.GoLine("08:10:00", "info", "still running")
			}
			if second >= c.from && second <= c.to {
				logs.failDial(second, "ctrl1.log", "router-a.log", "client.log")
			} else if second < c.from || c.recovers {
				logs["host.log"] += zlogtest.CLine(at, "INFO",
					"hosted_service[billing] client[anna] dst_addr[tcp:10.1.1.5:5432]: incoming connection")
			}
		}, "ctrl1.log", "router-a.log", "client.log", "host.log"))
		a, recheck := summary.ForResult(r), ""
		if !r.RecheckAt.IsZero() {
			recheck = r.RecheckAt.Format(time.TimeOnly)
		}
		if !strings.HasPrefix(a.Headline, c.headline) || recheck != c.recheck {
			t.Errorf("%s: %q, recheck at %q", name, a.Headline, recheck)
		}
		count := fmt.Sprint((c.to-c.from)/10+1, " dials failed")
		isNamed := strings.Contains(a.Explanation, count) && strings.Contains(a.Explanation, "terminators")
		if isNamed != (c.headline == "No current problems") {
			t.Errorf("%s: %s", name, a.Explanation)
		}
	}
}

func TestFinalState_MistypedPasswordIsNoAlarm(t *testing.T) {
	t.Parallel()
	for want, names := range map[diagnosis.Reason][]string{
		diagnosis.EndsFailing:  {"ctrl1.log"},
		diagnosis.NothingFound: {"ctrl1.log", "router-a.log", "router-b.log"},
	} {
		logs := tenMinutes(func(dialLogs, int) {}, names...)
		for i, name := range names[1:] {
			logs[name] = zlogtest.GoLine("08:00:00", "info", "starting ziti router", "routerId", fmt.Sprint("r", i)) + logs[name]
		}
		logs["ctrl1.log"] += zlogtest.GoLine("08:10:00", "error", "could not authenticate, password does not match", "username", "ops")
		if r := diagnoseFiles(t, logs); r.Reason != want {
			t.Errorf("%v: got %s, want %s", names, r.Reason, want)
		}
	}
}

func TestFinalState_FollowerKeepsRejectingVotes(t *testing.T) {
	t.Parallel()
	for from, want := range map[int]diagnosis.Reason{
		580: diagnosis.NothingFound, 480: diagnosis.EndsFailing, 200: diagnosis.UnknownErrors,
	} {
		r := diagnoseFiles(t, tenMinutes(func(logs dialLogs, second int) {
			if second >= from {
				logs["ctrl1.log"] += zlogtest.GoLine(secondsAfterEight(second), "warning",
					"rejecting pre-vote request since we have a leader", "from", "tls:127.0.1.3:6262")
			}
		}, "ctrl1.log"))
		if r.Reason != want {
			t.Errorf("from second %d: got %s, want %s", from, r.Reason, want)
		}
	}
}

func TestFinalState_RestartDoesNotExcuseStartupFault(t *testing.T) {
	t.Parallel()
	const (
		loaded = "INFO ziti-edge-tunnel:ziti-edge-tunnel.c:424 load_id_cb() identity[/etc/ids/till.json] loaded"
		denied = "ERROR ziti-edge-tunnel:resolvers.c:523 dns_update_etc_resolv() cannot open /etc/resolv.conf: Permission denied"
	)
	run := func(second int, rest ...string) (log string) {
		at := "2026-03-02T" + secondsAfterEight(second) + ".000"
		for _, text := range append([]string{
			"INFO ziti-sdk:utils.c:169 ziti_log_init() Ziti C SDK version 1.18.7 @gcfc7e5d(HEAD) starting at (" + at + ")",
			"INFO ziti-edge-tunnel:ziti-edge-tunnel.c:429 load_identities() loading identity file: till.json",
			"WARN ziti-edge-tunnel:tun.c:277 find_dns_updater() Adding ziti resolver to /etc/resolv.conf. Ziti DNS functionality may be impaired",
		}, rest...) {
			log += fmt.Sprintf("(%d)[        0.000]    %s\n", second+7, text)
		}
		for i := 1; i < 120; i++ {
			log += fmt.Sprintf("(%d)[%9d.000]    INFO ziti-sdk:ziti.c:1 run() still running\n", second+7, i)
		}
		return log
	}
	before := run(0, loaded) +
		"(7)[      120.000]    WARN ziti-edge-tunnel:ziti-edge-tunnel.c:1165 on_exit_signal() received signal: Terminated\n"
	for want, lines := range map[string][]string{
		"router-restarted": {loaded}, "tunneler-dns-not-set": {loaded, denied}, "identity-never-loads": nil,
	} {
		r := diagnoseFiles(t, dialLogs{"till.log": before + run(121, lines...)})
		if len(r.Diagnoses) == 0 || r.Diagnoses[0].ID != want {
			t.Errorf("want %s: %s", want, describeDecision(r))
		}
	}
}
