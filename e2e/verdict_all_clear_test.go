package e2e

import (
	"fmt"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
)

func TestAllClear_HiddenFindingExcusesOnlyItself(t *testing.T) {
	t.Parallel()
	for firstFailure, want := range map[int]diagnosis.Reason{580: diagnosis.EndsFailing, 601: diagnosis.NothingFound} {
		dir := tenMinutes(func(logs dialLogs, second int) {
			if second == 10 {
				logs["router-b.log"] += zlogtest.GoLine("08:00:10", "error", "enrollment extension could not set server pem")
			}
			if second >= firstFailure {
				logs.failDial(second, "ctrl1.log", "router-a.log", "client.log")
			} else {
				logs["host.log"] += zlogtest.CLine(secondsAfterEight(second), "INFO",
					"hosted_service[billing] client[anna] dst_addr[tcp:10.1.1.5:5432]: incoming connection")
			}
		}, "ctrl1.log", "router-a.log", "router-b.log", "client.log", "host.log").write(t, "")
		r := zlogtest.Diagnose(t, "", "--skip", "router-new-certificate-not-in-use", dir)
		if r.Reason != want || r.Filters.LeftOut != 1 {
			t.Errorf("dials fail from second %d: %s with %d left out, want %s", firstFailure, r.Reason, r.Filters.LeftOut, want)
		}
	}
}

func TestAllClear_TunnelerRestart(t *testing.T) {
	t.Parallel()
	const (
		sdk      = "INFO tunnel-sdk:ziti_tunnel.c:63 create_tunneler_ctx() Ziti Tunneler SDK (v1.18.7)"
		dnsRange = "INFO tunnel-cbs:ziti_dns.c:173 seed_dns() DNS configured with range 100.64.0.0 - 100.64.0.255 (254 ips)"
		found    = "INFO ziti-edge-tunnel:ziti-edge-tunnel.c:429 load_identities() loading identity file: till.json"
		loaded   = "INFO ziti-edge-tunnel:ziti-edge-tunnel.c:424 load_id_cb() identity[/etc/ids/till.json] loaded"
		dns      = "INFO ziti-edge-tunnel:resolvers.c:402 try_libsystemd_resolver() systemd-resolved selected as DNS resolver manager"
		accepted = "INFO tunnel-cbs:ziti_tunnel_ctrl.c:1042 on_ziti_event() ziti_ctx[till] connected to controller"
		rejected = "WARN tunnel-cbs:ziti_tunnel_ctrl.c:1056 on_ziti_event() ziti_ctx controller connections failed: failed to authenticate"
	)
	run := func(second int, lines ...string) (log string) {
		start := "INFO ziti-sdk:utils.c:169 ziti_log_init() Ziti C SDK version 1.18.7 @gcfc7e5d(HEAD) starting at (2026-03-02T" +
			secondsAfterEight(second) + ".000)"
		for i, text := range append([]string{start}, lines...) {
			log += fmt.Sprintf("(%d)[%9d.000]    %s\n", second+7, i, text)
		}
		return log
	}
	before := run(0, found, loaded, dns, accepted)
	for i := 5; i < 120; i++ {
		before += fmt.Sprintf("(7)[%9d.000]    INFO ziti-sdk:ziti.c:1 run() still running\n", i)
	}
	before += "(7)[      120.000]    WARN ziti-edge-tunnel:ziti-edge-tunnel.c:1165 on_exit_signal() received signal: Terminated\n"
	for name, tc := range map[string]struct {
		lines []string
		want  diagnosis.Reason
	}{
		"just started":         {nil, diagnosis.NothingFound},
		"about to log in":      {[]string{found, loaded, dns}, diagnosis.NothingFound},
		"rejected":             {[]string{found, loaded, dns, rejected}, diagnosis.EndsFailing},
		"accepted on a retry":  {[]string{found, loaded, dns, rejected, accepted}, diagnosis.NothingFound},
		"identity not loaded":  {[]string{found, dns}, diagnosis.ProblemFound},
		"the same in run-host": {[]string{sdk, found}, diagnosis.ProblemFound},
		"about to load":        {[]string{sdk, dnsRange, found}, diagnosis.NothingFound},
	} {
		if r := diagnoseFiles(t, dialLogs{"till.log": before + run(121, tc.lines...)}); r.Reason != tc.want {
			t.Errorf("%s: got %s, want %s: %s", name, r.Reason, tc.want, describeDecision(r))
		}
	}
}

func TestAllClear_SuccessLinesThatProveNothing(t *testing.T) {
	t.Parallel()
	const (
		due     = "waiting 0s to renew certificates"
		notDue  = "waiting 8591h0m0s to renew certificates"
		renewed = "enrollment extension done"
		synced  = "finished processing full router data model state"
	)
	info := func(second int, messages ...string) (log string) {
		for _, msg := range messages {
			log += zlogtest.GoLine(secondsAfterEight(second), "info", msg)
		}
		return log
	}
	loop := func(messages ...string) (log string) {
		for second := 100; second < 1000; second += 35 {
			log += info(second, messages...)
		}
		return log
	}
	start := func(second int) string {
		return info(second, "starting ziti router", "successfully connected to controller")
	}
	notLoaded := zlogtest.GoLine("08:05:00", "error", "could not reload extended certificates, please manually restart the router") +
		info(300, renewed)
	badKey := zlogtest.GoLine("08:05:00", "error", "error parsing x509 certificate DER") + info(300, synced)
	for name, tc := range map[string]struct{ log, want string }{
		"one renewal": {info(100, due, renewed, notDue), ""},
		"a renewal that succeeds on its third request": {info(100, due) + info(135, due) + info(170, due, renewed), ""},
		"short-lived certificates":                     {loop(due, renewed), ""},
		"no response":                                  {loop(due), "router-renewal-unanswered ongoing"},
		"a late response":                              {loop(due) + info(990, renewed), "router-renewal-unanswered over"},
		"re-enrolled":                                  {loop(due) + start(990) + info(991, notDue), "router-renewal-unanswered over"},
		"not loaded":                                   {notLoaded, "router-new-certificate-not-in-use ongoing"},
		"loaded by a retry":                            {notLoaded + info(335, renewed), "router-new-certificate-not-in-use over"},
		"loaded by a restart":                          {notLoaded + start(600), "router-new-certificate-not-in-use over"},
		"an unreadable key":                            {badKey, "token-key-unreadable ongoing"},
		"a replaced key":                               {badKey + info(900, synced), "token-key-unreadable over"},
	} {
		log := start(0)
		for second := 1; second < 70; second++ {
			log += info(second, "still running")
		}
		r := diagnoseFiles(t, dialLogs{"router.log": log + tc.log + info(1000, "still running")})
		if got := incidentsOf(r); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

func TestAllClear_ControllerErrorLeadsRenewalLoop(t *testing.T) {
	t.Parallel()
	logs := dialLogs{}
	for second := 0; second < 4000; second += 35 {
		at := secondsAfterEight(second)
		logs["router.log"] += zlogtest.GoLine(at, "info", "waiting 0s to renew certificates")
		logs["ctrl1.log"] += zlogtest.GoLine(at, "error", "request to extend edge router enrollment failed", "routerId", "ra")
	}
	if got, want := incidentsOf(diagnoseFiles(t, logs)), "router-certificate-not-renewed ongoing"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestAllClear_FailedReplyIsAlwaysReported(t *testing.T) {
	t.Parallel()
	const reply = `{"Success":false,"Error":"an MFA enrollment already exists","Code":500}` + "\n"
	indented := strings.NewReplacer("{", "{\n  ", ",", ",\n  ", "}", "\n}").Replace(reply)
	for _, input := range []string{reply, indented, "$ ziti-edge-tunnel enable_mfa -i till.json\n" + reply} {
		if got := incidentsOf(zlogtest.Diagnose(t, input)); !strings.HasPrefix(got, "sdk-code-mfa-exists") {
			t.Errorf("%s: got %q", input, got)
		}
	}
}
