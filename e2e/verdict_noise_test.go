package e2e

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
	"zlog/internal/pipeline/analysistest"
)

// A timedLog collects lines by their time after 09:00.
type timedLog map[time.Duration]string

// every adds the lines for each step from one minute to another, inclusive.
func (l timedLog) every(step time.Duration, from, to int, lines func(clock string) string) timedLog {
	for d := time.Duration(from) * time.Minute; d <= time.Duration(to)*time.Minute; d += step {
		l[d] += lines(clockTime(9*time.Hour + d))
	}
	return l
}

// onController returns the lines in the log of a controller that runs until 10:10.
func (l timedLog) onController() map[string]string {
	l.every(5*time.Minute, 0, 69, func(clock string) string {
		return zlogtest.GoLine(clock, "info", "data model subscription started", "routerId", "er1")
	})

	var times []time.Duration
	for d := range l {
		times = append(times, d)
	}
	slices.Sort(times)

	var log strings.Builder
	for _, d := range times {
		log.WriteString(l[d])
	}
	return onController(log.String())
}

// certificateLogin returns the lines of a login that the pools reject with one error each. Three errors end it.
func certificateLogin(host string, errors ...string) func(string) string {
	pools := []string{
		"static root pool, trying other pools", "static trust anchor pool, trying other pools", "third party anchor pool",
	}
	return func(clock string) (log string) {
		context := `{"changeContext":{"src.local":"192.0.2.1:1280","src.remote":"` + host + `:50000"},`
		for i, err := range errors {
			log += context + zlogtest.GoLine(clock, "error", "error verifying client certificate via "+pools[i],
				"authMethod", "cert", "error", err)[1:]
		}
		if len(errors) == len(pools) {
			log += context + zlogtest.GoLine(clock, "error", "failed to verify client via all pools, no valid roots")[1:]
		}
		return log
	}
}

func TestNoise_LoginsOnExpiredCA(t *testing.T) {
	t.Parallel()
	const (
		today    = expiredError + "2026-04-02T08:59:00Z"
		lastWeek = expiredError + "2026-03-25T00:00:00Z"
		lastYear = expiredError + "2025-04-02T08:59:00Z"
		unknown  = "x509: certificate signed by unknown authority"
		expired  = "^✘ Logins fail because a CA certificate has expired.*ongoing"
	)
	logins := func(from, to int, errors ...string) timedLog {
		return timedLog{}.every(time.Minute, from, to, certificateLogin("192.0.2.7", errors...))
	}
	oldVersion := func(clock string) string {
		return zlogtest.GoLine(clock, "error", "error verifying client certificate", "authMethod", "cert", "error", today)
	}
	second := certificateLogin("[2001:db8::8]", lastYear, lastYear, unknown)

	checkCertificateCases(t, map[string]certificateCase{
		"every minute":     {logs: logins(0, 69, today, today, unknown).onController(), want: expired},
		"a few minutes":    {logs: logins(66, 69, today, today, unknown).onController(), want: expired, not: "expected"},
		"one login":        {logs: logins(69, 69, today, today, unknown).onController(), want: "^✘ Logins fail"},
		"since last week":  {logs: logins(0, 69, lastWeek, lastWeek, unknown).onController(), want: expired},
		"a third-party CA": {logs: logins(0, 69, unknown, unknown, today).onController(), want: expired},
		"before 1.6.2":     {logs: timedLog{}.every(20*time.Second, 0, 69, oldVersion).onController(), want: expired},
		"later renewed":    {logs: logins(0, 20, today, today, unknown).onController(), want: "^● Logins failed"},
		"a stale device": {
			logs: logins(0, 69, lastYear, lastYear, unknown).onController(), want: "^✔.*CA of its certificate expired",
		},
		"two devices, long after": {
			logs: logins(0, 69, lastYear, lastYear, unknown).every(3*time.Minute, 0, 69, second).onController(),
			want: expired,
		},
		"a stale device beside the expiry": {
			logs: logins(30, 69, today, today, unknown).every(time.Minute, 0, 69, second).onController(),
			want: expired + " since 2 Apr 09:30",
		},
		"another network's device": {logs: logins(0, 69, unknown, unknown, unknown).onController(), want: "^✔"},
		"old copy of a renewed CA": {logs: logins(0, 69, today).onController(), want: "^✔", not: "expired"},
	})
}

func TestNoise_ProbesBesideRejections(t *testing.T) {
	t.Parallel()
	handshake := func(host, err string) func(string) string {
		return func(clock string) string {
			return zlogtest.GoLine(clock, "error", "handshake failed",
				"_context", "tls:0.0.0.0:1280", "remote", host+":50000", "error", err)
		}
	}
	const bad = "remote error: tls: bad certificate"
	probe := handshake("192.0.2.7", "tls: no cipher suite supported by both client and server")
	rejects, other := handshake("192.0.2.7", bad), handshake("192.0.2.8", bad)
	shared := func(probesFrom, from, to int) timedLog {
		return timedLog{}.every(15*time.Second, probesFrom, to, probe).every(6*time.Second, from, to, rejects)
	}
	withStray := func(l timedLog) map[string]string { return l.every(time.Minute, 12, 12, other).onController() }
	const rejecting = "^✘ Clients are rejecting.*ongoing since 2 Apr "

	checkCertificateCases(t, map[string]certificateCase{
		"an old device probed before": {
			logs: shared(0, 55, 69).every(7*time.Minute, 56, 69, other).onController(), want: rejecting + "09:55",
		},
		"for an hour after the probes began": {
			logs: shared(0, 10, 69).every(5*time.Minute, 12, 17, other).onController(), want: rejecting + "09:10",
		},
		"an hour with one stray client": {logs: withStray(shared(0, 10, 69)), want: `^\? Repeated errors`},
		"both go on for an hour": {
			logs: shared(0, 0, 69).every(5*time.Minute, 0, 69, other).onController(), want: rejecting + "09:00",
		},
		"a scanner alone":              {logs: shared(0, 10, 69).onController(), not: "[✘●]"},
		"a scanner and a stray client": {logs: withStray(shared(10, 10, 69)), not: "[✘●]"},
		"a short scan in two phases":   {logs: withStray(shared(5, 10, 15)), not: "[✘●]"},
	})
}

// entryLogs returns the logs of analysistest.Files by node.
func entryLogs(t *testing.T, logs string) map[string]string {
	t.Helper()
	byNode := map[string]string{}
	for name, text := range analysistest.Files(t, logs) {
		byNode[strings.TrimSuffix(name, ".log")] = text
	}
	return byNode
}

func TestNoise_RestartExcusesOnlyItsRouter(t *testing.T) {
	t.Parallel()
	network := func(other string) map[string]string {
		return entryLogs(t, "ctrl1: 07:00 controller-starts ctrl1, 07:00:05 router-accepted er1, "+
			"07:00:05 router-accepted er2, 07:01..12:00/5m controller-runs, "+
			"09:00 router-disconnected er1, 09:00:20 router-accepted er1"+other+
			"; er1: 07:00 router-starts er1, 09:00 router-stops, 09:00:20 router-starts er1, 09:01..12:00/5m router-runs")
	}
	const lost = "^✘.*lost its control channel to er2"

	checkCertificateCases(t, map[string]certificateCase{
		"no other loss":  {logs: network(""), want: "^✔"},
		"lost after it":  {logs: network(", 09:00:35 router-disconnected er2"), want: lost},
		"lost before it": {logs: network(", 08:59:30 router-disconnected er2"), want: lost},
		"lost and back":  {logs: network(", 09:00:35 router-disconnected er2, 09:00:50 router-accepted er2"), want: "^✔"},
		"lost after the controller's restart": {
			logs: entryLogs(t, "ctrl1: 07:00 controller-starts ctrl1, 07:01..12:00/5m controller-runs, "+
				"09:00 controller-stops, 09:00:10 controller-starts ctrl1, 08:00 router-accepted er2, "+
				"09:00:45 router-disconnected er2"),
			want: lost,
		},
	})
}

// restarting returns the entries of a log with restarts at 09:00, 09:20 and 09:40, each after one of some stops.
func restarting(node, start, runs string, stops ...string) string {
	log := fmt.Sprintf("%s: 07:00 %s, 07:01..12:00/5m %s", node, start, runs)
	for i, stop := range stops {
		if stop != "" {
			log += fmt.Sprintf(", 09:%02d %s", 20*i, stop)
		}
		log += fmt.Sprintf(", 09:%02d:05 %s", 20*i, start)
	}
	return log
}

func TestNoise_FrequentRestartsAreCounted(t *testing.T) {
	t.Parallel()
	const (
		counted = "restarted 3 times from 09:00:05 to 09:40:05"
		orderly = "^✔.*" + counted + ", each time after a clean shutdown"
	)
	cases := map[string]certificateCase{}
	others := restarting("ctrl1", "controller-starts ctrl1", "controller-runs", "controller-stops") + "; " +
		restarting("er2", "router-starts er2", "router-runs", "router-stops") + "; "
	for kind, id := range map[string]string{"controller": "n1", "router": "n1", "tunneler": "n1 er1"} {
		stop := kind + "-stops"
		log := func(stops ...string) string { return restarting("n1", kind+"-starts "+id, kind+"-runs", stops...) }

		cases[kind+" in order"] = certificateCase{logs: entryLogs(t, log(stop, stop, stop)), want: orderly}
		cases[kind+" twice"] = certificateCase{logs: entryLogs(t, log(stop, stop)), want: "^✔", not: "restarted . times"}
		for name, stops := range map[string][]string{" killed": {"", "", ""}, " killed once": {stop, "", stop}} {
			cases[kind+name] = certificateCase{logs: entryLogs(t, log(stops...)), want: "logging a shutdown", not: "✔"}
		}
		if kind != "controller" {
			cases[kind+" among others"] = certificateCase{logs: entryLogs(t, others+log(stop, stop, stop)), want: orderly}
		}
	}
	checkCertificateCases(t, cases)
}

func TestNoise_RestartsInJournal(t *testing.T) {
	t.Parallel()
	const (
		stops  = "systemd[1]: Stopping ziti-edge-tunnel.service - Ziti Edge Tunnel..."
		exits  = "systemd[1]: ziti-edge-tunnel.service: Main process exited, code=exited, status=1/FAILURE"
		starts = "systemd[1]: Started ziti-edge-tunnel.service - Ziti Edge Tunnel."
		own    = "ziti-edge-tunnel[7]: (7)[        0.000]    "
		banner = own + "INFO ziti-sdk:utils.c:169 ziti_log_init() Ziti C SDK version 1.18.7 @abc(HEAD) " +
			"starting at (2026-04-02T09:00:00.000)"
		signal = own + "WARN ziti-edge-tunnel:ziti-edge-tunnel.c:1165 on_exit_signal() received signal: Terminated"
		runs   = own + "INFO ziti-edge-tunnel:ziti-edge-tunnel.c:563 on_event() running"
	)
	journalOf := func(minutes int, restart ...string) map[string]string {
		var log strings.Builder
		for minute := range minutes {
			lines := []string{runs}
			if slices.Contains([]int{30, 50, 70}, minute) {
				lines = restart
			}
			for i, line := range lines {
				at := 9*time.Hour + time.Duration(minute)*time.Minute + time.Duration(i)*time.Second
				fmt.Fprintf(&log, "2026-04-02T%s+0000 gw1 %s\n", clockTime(at), line)
			}
		}
		return map[string]string{"gw1": log.String()}
	}
	journal := func(restart ...string) map[string]string { return journalOf(120, restart...) }
	endsWith := func(lines ...string) map[string]string { return journalOf(31, lines...) }

	checkCertificateCases(t, map[string]certificateCase{
		"dies after a restart":     {logs: endsWith(stops, signal, exits, starts, banner, runs, exits), want: "^✘ Service exited"},
		"stops after a restart":    {logs: endsWith(stops, signal, exits, starts, banner, stops, exits), not: "✘"},
		"is started once more":     {logs: endsWith(stops, signal, exits, starts, banner, exits, starts), not: "✘"},
		"stopped by systemd":       {logs: journal(stops, starts, banner), want: "^✔.*restarted 3 times.*clean"},
		"stopped with status 1":    {logs: journal(stops, signal, exits, starts, banner), want: "^✔.*restarted 3 times.*clean"},
		"only systemd logs it":     {logs: journal(stops, starts), want: "^✔.*restarted 3 times.*clean"},
		"exits unasked":            {logs: journal(exits, starts, banner), not: "✔"},
		"exits, and logs no start": {logs: journal(exits, starts), not: "✔"},
	})
}
