package e2e

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
)

func TestOutage_EndsOnlyWhenEveryControllerIsReached(t *testing.T) {
	t.Parallel()
	for reached, want := range []string{
		"Router cannot connect to ctrl1 and ctrl2:",
		"Router cannot connect to ctrl2:",
		"Router could not connect to ctrl1 and ctrl2 for",
	} {
		log := zlogtest.GoLine("08:00:00", "info", "starting ziti router", "routerId", "ra")
		endpoints := []string{"tls:ctrl1:6262", "tls:ctrl2:6262"}
		for i := range 80 {
			log += zlogtest.GoLine(secondsAfterEight(5+15*i), "error", "unable to connect controller", "endpoint", endpoints[i%2],
				"error", fmt.Sprintf("error connecting ctrl (dial tcp 10.0.0.%d:6262: connect: connection refused)", 1+i%2))
		}
		for _, endpoint := range endpoints[:reached] {
			log += zlogtest.GoLine("08:20:00", "info", "successfully connected to controller", "endpoint", endpoint)
		}
		if got := diagnoseFiles(t, dialLogs{"router.log": log}).Diagnoses[0].Headline; !strings.HasPrefix(got, want) {
			t.Errorf("%d reached: got %q, want %q", reached, got, want)
		}
	}
}

func TestOutage_RouterRecoversWithItsFirstLink(t *testing.T) {
	t.Parallel()
	for linked, want := range map[string]diagnosis.Status{"rb": diagnosis.Resolved, "rc": diagnosis.Ongoing} {
		log := workingNetwork()["ctrl1.log"] + zlogtest.GoLine("08:00:00", "warning", "disconnected", "routerId", "rb")
		fail := func(from, to int, reason string) {
			for second := from; second < to; second += 20 {
				log += zlogtest.GoLine(secondsAfterEight(second), "error", "responded with error",
					"operation", "create.circuit", "routerId", "ra", "error", reason)
			}
		}
		fail(10, 720, "service sv1 has no online terminators for instanceId ")
		log += zlogtest.GoLine("08:12:00", "info", "accepted new router connection", "routerId", "rb")
		fail(730, 990, "can't route from ra -> rb")
		log += zlogtest.GoLine("08:16:30", "info", "router reported link added", "routerId", linked, "destRouterId", "ra", "linkId", "l7")
		log += zlogtest.GoLine("08:20:00", "info", "still running")
		if r := diagnoseFiles(t, dialLogs{"ctrl1.log": log}); r.Diagnoses[0].Status != want {
			t.Errorf("a new link of %s: %s", linked, describeDecision(r))
		}
	}
}

func TestOutage_RestartedRouterIsNotCalledStopped(t *testing.T) {
	t.Parallel()
	start := zlogtest.GoLine("08:20:00", "info", "starting ziti router", "routerId", "rb")
	for want, later := range map[string]string{"process-stopped": "", "process-restarted": start} {
		logs := dialLogs{"er-b.log": zlogtest.GoLine("07:00:00", "info", "starting ziti router", "routerId", "rb") +
			zlogtest.GoLine("08:00:00", "info", "shutting down ziti router") + later}
		for i := range 80 {
			logs[fmt.Sprint("host", i%2, ".log")] += zlogtest.CLine(secondsAfterEight(5+15*i), "ERROR",
				"ch[0] failed to connect to ER[er-b] [-111/connection refused]")
			logs.failDial(5+15*i, "ctrl1.log", "er-a.log", fmt.Sprint("host", i%2, ".log"))
		}
		if d := diagnoseFiles(t, logs).Diagnoses[0]; d.Fault != want || d.Status != diagnosis.Ongoing {
			t.Errorf("got %s (%s), want %s: %s", d.Fault, d.Status, want, d.Headline)
		}
	}
}

func TestOutage_ReconnectAttemptsOutlastTheDials(t *testing.T) {
	t.Parallel()
	const attempt = "ch[0] failed to connect to ER[er-b] [-111/connection refused]"
	connected := zlogtest.CLine("08:21:00", "INFO", "ch[0] connected. EdgeRouter version: v1.6.8")
	for between, want := range map[string]string{"": "08:58:20", connected: "08:19:40"} {
		logs := workingNetwork()
		logs["router-b.log"] += zlogtest.GoLine("08:00:00", "info", "shutting down ziti router")
		logs["host.log"] += zlogtest.CLine("08:00:00", "WARN", "ch[0] disconnected from edge router[er-b] -4095(end of file)")
		for second := 20; second < 1200; second += 20 {
			logs["host.log"] += zlogtest.CLine(secondsAfterEight(second), "ERROR", attempt)
			logs.failDial(second, "ctrl1.log", "router-a.log", "client.log")
		}
		logs["host.log"] += between
		for second := 1300; second < 3600; second += 100 {
			logs["host.log"] += zlogtest.CLine(secondsAfterEight(second), "ERROR", attempt)
		}
		logs["client.log"] += zlogtest.CLine("09:00:00", "INFO", "still running")
		r := diagnoseFiles(t, logs)
		i := slices.IndexFunc(r.Diagnoses, func(d diagnosis.Diagnosis) bool { return d.ID == "dial-egress-stopped" })
		if i < 0 {
			t.Fatal(describeDecision(r))
		}
		d := r.Diagnoses[i]
		if last := d.Occurrences[0].Last.Format(time.TimeOnly); last != want || between == "" && d.Status != diagnosis.Ongoing {
			t.Errorf("%slast failure at %s, want %s", describeDecision(r), last, want)
		}
	}
}

func TestOutage_DialsThatStopAreNoRecovery(t *testing.T) {
	t.Parallel()
	const dialed = "hosted_service[billing] client[anna] dst_addr[tcp:10.1.1.5:5432]: incoming connection"
	nextDay := func(line string) string { return strings.Replace(line, "04-02", "04-03", 1) }
	end := zlogtest.GoLine("09:00:00", "info", "still running")
	for name, c := range map[string]struct {
		host, controller string
		status           diagnosis.Status
	}{
		"nobody dials again": {"", end, diagnosis.Ongoing},
		"not for a day":      {"", nextDay(end), diagnosis.Ongoing},
		"a dial succeeds":    {zlogtest.CLine("08:30:00", "INFO", dialed), end, diagnosis.Resolved},
	} {
		logs := workingNetwork()
		for second := 0; second < 900; second += 20 {
			logs.failDial(second, "ctrl1.log", "router-a.log", "client.log")
		}
		logs["host.log"] += c.host
		logs["ctrl1.log"] += c.controller
		r := diagnoseFiles(t, logs)
		for _, d := range r.Diagnoses {
			if d.Stale || d.Role == diagnosis.RootCause && d.Status != c.status {
				t.Errorf("%s: %s", name, describeDecision(r))
			}
		}
	}
}

func TestOutage_RestartOfAnotherRouterIsNoRecovery(t *testing.T) {
	t.Parallel()
	logs := workingNetwork()
	delete(logs, "host.log")
	delete(logs, "router-b.log")
	logs["ctrl1.log"] += zlogtest.GoLine("08:00:00", "warning", "disconnected", "routerId", "rb")
	for second := 20; second < 900; second += 20 {
		logs["ctrl1.log"] += zlogtest.GoLine(secondsAfterEight(second), "error", "responded with error", "operation", "create.circuit",
			"error", "service sv1 has no online terminators for instanceId ")
	}
	logs["ctrl1.log"] += zlogtest.GoLine("08:20:00", "warning", "disconnected", "routerId", "ra") +
		zlogtest.GoLine("08:20:10", "info", "accepted new router connection", "routerId", "ra") +
		zlogtest.GoLine("09:00:00", "info", "still running")
	if r := diagnoseFiles(t, logs); r.Diagnoses[0].Status == diagnosis.Resolved {
		t.Error(describeDecision(r))
	}
}

func TestOutage_RetriesOutlastLogsThatFallSilent(t *testing.T) {
	t.Parallel()
	logs := workingNetwork()
	for second := 0; second < 600; second += 20 {
		logs.failDial(second, "ctrl1.log", "router-a.log", "client.log")
	}
	for second := 0; second < 7200; second += 20 {
		logs["host.log"] += zlogtest.CLine(secondsAfterEight(second), "ERROR", "ch[0] failed to connect to ER[er-b] [-3001/temporary failure]")
	}
	if r := diagnoseFiles(t, logs); r.Diagnoses[0].Status != diagnosis.Ongoing {
		t.Error(describeDecision(r))
	}
}

func TestOutage_ScannerElsewhereDoesNotExtendIt(t *testing.T) {
	t.Parallel()
	refusal := func(second int, reason, host string) string {
		return zlogtest.GoLine(secondsAfterEight(second), "error", "handshake failed",
			"error", "remote error: tls: "+reason, "remote", fmt.Sprint(host, ":", 40000+second))
	}
	logs := workingNetwork()
	for second := 7200; second <= 8400; second += 15 {
		logs["router-a.log"] += refusal(second, "bad certificate", fmt.Sprint("192.0.2.", 1+second%4))
	}
	logs["ctrl1.log"] += refusal(8640, "unknown certificate", "203.0.113.7") + refusal(8880, "unknown certificate", "203.0.113.8")
	logs.continueWorking()
	r := diagnoseFiles(t, logs)
	if d := r.Diagnoses[0]; d.Status != diagnosis.Resolved || d.Until.Format(time.TimeOnly) != "10:20:00" {
		t.Errorf("%suntil %v", describeDecision(r), d.Until)
	}
}

func TestOutage_ScannerOnTheSameNodeDoesNotExtendIt(t *testing.T) {
	t.Parallel()
	failure := func(second int, reason, host string) string {
		return zlogtest.GoLine(secondsAfterEight(second), "error", "handshake failed", "error", reason, "remote", fmt.Sprint(host, ":", 40000+second))
	}
	logs := workingNetwork()
	for second := 7200; second <= 8400; second += 15 {
		logs["router-a.log"] += failure(second, "remote error: tls: bad certificate", fmt.Sprint("192.0.2.", 1+second%4))
	}
	logs["router-a.log"] += failure(8520, "context deadline exceeded", "203.0.113.7")
	logs.continueWorking()
	r := diagnoseFiles(t, logs)
	if d := r.Diagnoses[0]; d.Status != diagnosis.Resolved || d.Until.Format(time.TimeOnly) != "10:20:00" {
		t.Errorf("%suntil %v", describeDecision(r), d.Until)
	}
}

func TestOutage_RequestFailsWhileUnloggedControllerRestarts(t *testing.T) {
	t.Parallel()
	const channel = "u{reconnecting}->i{ctrl2/a1} @tls:ctrl2.example:6262"
	restart := zlogtest.GoLine("10:27:00", "error", "rx error. closed peer and starting reconnection process", "_context", channel, "error", "EOF") +
		zlogtest.GoLine("10:27:20", "info", "resending link states after reconnect", "ctrlId", "ctrl2")
	for lines, want := range map[string]diagnosis.Verdict{restart: diagnosis.Healthy, "": diagnosis.Problem} {
		logs := workingNetwork()
		logs["router-a.log"] += lines
		logs["app.log"] = zlogtest.GoLine("07:00:00", "info", "loading identity: /etc/ziti/app.json")
		for _, at := range []string{"10:27:02", "10:27:17"} { // one alone would be stray
			logs["app.log"] += zlogtest.GoLine(at, "error", "failed to check if service list update is available",
				"error", `Get "https://ctrl2.example:1280/edge/client/v1/services": dial tcp 192.0.2.2:1280: connect: connection refused`)
		}
		for i := range 80 {
			logs["router-b.log"] += zlogtest.GoLine("10:30:00", "info", fmt.Sprint("still running ", i))
		}
		logs.continueWorking()
		if r := diagnoseFiles(t, logs); r.Verdict != want {
			t.Errorf("restart logged: %v: %s", lines != "", describeDecision(r))
		}
	}
}

func TestOutage_ElectionEndsStepDown(t *testing.T) {
	t.Parallel()
	logs := workingNetwork()
	logs["ctrl1.log"] += zlogtest.GoLine("09:00:00", "warning", "failed to contact quorum of nodes, stepping down") +
		zlogtest.GoLine("09:00:10", "info", "entering leader state")
	logs.continueWorking()
	if r := diagnoseFiles(t, logs); r.Diagnoses[0].Status != diagnosis.Resolved {
		t.Error(describeDecision(r))
	}
}

func TestOutage_LinkStaysDownWhileRedialsBackOff(t *testing.T) {
	t.Parallel()
	const channel = "ch{l/l1}->u{classic}->i{l1/a1}"
	log := zlogtest.GoLine("07:00:01", "info", "starting ziti router", "routerId", "ra") +
		zlogtest.GoLine("07:00:05", "info", "link registered", "linkId", "l1", "iteration", "1", "dest", "rx")
	for second := range 60 {
		log += zlogtest.GoLine(secondsAfterEight(second), "warning", "heartbeat not received in time, link may be unhealthy", "channelId", channel)
	}
	log += zlogtest.GoLine("08:01:00", "info", "link closed", "linkId", "l1", "iteration", "1", "routerId", "rx",
		"func", "github.com/openziti/ziti/router/handler_link.(*closeHandler).HandleClose")
	for i, at := range []string{"08:01:05", "08:02:15", "08:12:25"} {
		log += zlogtest.GoLine(at, "error", "error dialing link", "linkId", "l1", "iteration", fmt.Sprint(i+2), "key", "default->tls:rx->default",
			"error", "dial tcp 192.0.2.9:10080: i/o timeout")
	}
	for end, want := range map[string]diagnosis.Status{"08:55:00": diagnosis.Ongoing, "10:00:00": diagnosis.UnknownStatus} {
		r := diagnoseFiles(t, dialLogs{"router.log": log + zlogtest.GoLine(end, "info", "still running")})
		if r.Diagnoses[0].Status != want {
			t.Errorf("the log ends at %s: %s", end, describeDecision(r))
		}
	}
}

func TestOutage_ControllerRestartDoesNotRestoreRouter(t *testing.T) {
	t.Parallel()
	log := workingNetwork()["ctrl1.log"] + zlogtest.GoLine("08:00:00", "warning", "disconnected", "routerId", "rb") +
		zlogtest.GoLine("08:14:50", "info", "shutting down ziti-controller") +
		zlogtest.GoLine("08:15:00", "info", "starting ziti-controller", "nodeId", "ctrl1")
	var rest string
	for i := range 60 {
		rest += zlogtest.GoLine("09:00:00", "info", fmt.Sprint("still running ", i))
	}
	for router, want := range map[string]diagnosis.Status{"ra": diagnosis.Ongoing, "rb": diagnosis.Resolved} {
		back := zlogtest.GoLine("08:15:05", "info", "accepted new router connection", "routerId", router)
		r := diagnoseFiles(t, dialLogs{"ctrl1.log": log + back + rest})
		if !strings.Contains(describeDecision(r), "dial-router-disconnected: root-cause, "+string(want)) {
			t.Errorf("%s reconnects: %s", router, describeDecision(r))
		}
	}
}
