package e2e

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

func secondsAfterEight(n int) string {
	return time.Date(0, 1, 1, 8, 0, n, 0, time.UTC).Format(time.TimeOnly)
}

// failDial adds one dial that a controller, a router and a client all log.
func (logs dialLogs) failDial(second int, controller, router, client string) {
	const reason = "service sv1 has no terminators"
	at, conn := secondsAfterEight(second), fmt.Sprint(second)
	logs[controller] += zlogtest.GoLine(at, "error", "responded with error", "operation", "create.circuit", "error", reason)
	logs[router] += zlogtest.GoLine(at, "warning", "failed to dial fabric", "connId", conn, "error", reason)
	logs[client] += zlogtest.CLine(at, "ERROR", "conn[0."+conn+"/x/Connecting](billing) failed to connect, reason="+reason)
}

// continueWorking adds a successful dial, and extends every log by two hours.
func (logs dialLogs) continueWorking() {
	logs["host.log"] += zlogtest.CLine("08:30:00", "INFO", "hosted_service[billing] client[anna] dst_addr[tcp:10.1.1.5:5432]: incoming connection")
	for name, text := range logs {
		if text[0] == '{' {
			logs[name] += zlogtest.GoLine("10:30:00", "info", "still running as "+name)
		} else {
			logs[name] += zlogtest.CLine("10:30:00", "INFO", "still running as "+name)
		}
	}
}

func TestImpact_RestartExcusesOnlyBriefOutage(t *testing.T) {
	t.Parallel()
	for minutes, want := range map[int]diagnosis.Verdict{2: diagnosis.Healthy, 12: diagnosis.Problem} {
		logs := workingNetwork()
		logs["router-b.log"] += zlogtest.GoLine("08:00:00", "info", "shutting down ziti router") +
			zlogtest.GoLine(secondsAfterEight(minutes*60), "info", "starting ziti router", "routerId", "rb")
		for second := 10; second < minutes*60; second += 30 {
			logs.failDial(second, "ctrl1.log", "router-a.log", "client.log")
		}
		logs.continueWorking()
		r := diagnoseFiles(t, logs)
		if r.Verdict != want {
			t.Fatalf("%d minutes: %s", minutes, describeDecision(r))
		}
		if want != diagnosis.Problem {
			if len(r.ShortOutages) != 1 {
				t.Errorf("short outages: %+v, want one", r.ShortOutages)
			}
			continue
		}
		impact := r.Diagnoses[0].Impact
		if len(impact.Dials) != 1 || impact.Dials[0].Failed != 24 || !strings.Contains(impact.Statement, "at least 24 in a row") {
			t.Errorf("each dial must count once: %+v", impact)
		}
	}
}

func TestImpact_OutageSpreadOverNodes(t *testing.T) {
	t.Parallel()
	logs := workingNetwork()
	for i := range 8 {
		logs.failDial(i*70, "unused", fmt.Sprintf("router-%d.log", i), "unused")
	}
	delete(logs, "unused")
	logs.continueWorking()
	if r := diagnoseFiles(t, logs); r.Verdict != diagnosis.Problem {
		t.Errorf("dials failed for eight minutes: %s", describeDecision(r))
	}
}

func TestImpact_OutageSeenByOneHopAfterAnother(t *testing.T) {
	t.Parallel()
	logs := workingNetwork()
	for i := range 4 {
		logs.failDial(i*50, "unused", "router-a.log", "unused")
		logs.failDial(280+i*50, "unused", "unused", "client.log")
	}
	delete(logs, "unused")
	logs.continueWorking()
	if r := diagnoseFiles(t, logs); r.Verdict != diagnosis.Problem {
		t.Errorf("dials failed for seven minutes: %s", describeDecision(r))
	}
}

func TestImpact_UnrelatedFailureDuringOutageIsNoFinding(t *testing.T) {
	t.Parallel()
	logs := workingNetwork()
	for second := 0; second < 1200; second += 30 {
		logs.failDial(second, "ctrl1.log", "router-a.log", "client.log")
	}
	logs["router-b.log"] += zlogtest.GoLine("08:15:15", "warning", "failed to dial fabric", "connId", "7", "error", "invalid session")
	logs.continueWorking()
	if got := describeDecision(diagnoseFiles(t, logs)); strings.Contains(got, "dial-session-unknown-to-controller") {
		t.Error(got)
	}
}

func TestImpact_IsolatedFailureIsNoIncident(t *testing.T) {
	t.Parallel()
	logs := workingNetwork()
	logs.continueWorking()
	for _, at := range []string{"10:30:01", "10:30:09", "10:55:00"} {
		logs["ctrl1.log"] += zlogtest.GoLine(at, "error", "could not authenticate, password does not match", "username", "ops")
	}
	if r := diagnoseFiles(t, logs); r.Verdict != diagnosis.Healthy || r.Interruptions == nil {
		t.Errorf("%sinterruptions: %+v", describeDecision(r), r.Interruptions)
	} else if got := r.Interruptions.Unrecovered.Format(time.TimeOnly); got != "10:55:00" {
		t.Errorf("no recovery after %s, want 10:55:00", got)
	}
}

func TestImpact_MistypedPasswordDuringOutageIsNoFinding(t *testing.T) {
	t.Parallel()
	logs := workingNetwork()
	logs.continueWorking()
	for second := 9030; second < 10200; second += 30 {
		logs["host.log"] += zlogtest.CLine(secondsAfterEight(second), "ERROR",
			"hosted_service[billing] client[anna]: connect to tcp:10.1.1.5:5432 failed: connection refused")
	}
	logs["ctrl1.log"] += zlogtest.GoLine("10:49:35", "error", "could not authenticate, password does not match", "username", "ops")
	r := diagnoseFiles(t, logs)
	if got := describeDecision(r); r.Verdict != diagnosis.Problem || strings.Contains(got, "login-wrong-password") {
		t.Error(got)
	}
}

func TestImpact_LateMistypedPasswordIsNotTheCause(t *testing.T) {
	t.Parallel()
	logs := workingNetwork()
	logs.continueWorking()
	for second := 9030; second < 10200; second += 30 {
		logs.failDial(second, "ctrl1.log", "router-a.log", "client.log")
	}
	logs["ctrl1.log"] += zlogtest.GoLine("10:49:35", "error", "could not authenticate, password does not match", "username", "ops")
	if got := describeDecision(diagnoseFiles(t, logs)); strings.Contains(got, "login-wrong-password") {
		t.Error(got)
	}
}

func TestImpact_GreenAnswerMentionsFailureWithoutRecovery(t *testing.T) {
	t.Parallel()
	logs := workingNetwork()
	logs.continueWorking()
	for i := range 300 {
		logs["router-b.log"] += zlogtest.GoLine("10:30:00", "info", fmt.Sprint("still running ", i))
	}
	logs.failDial(9030, "ctrl1.log", "router-a.log", "client.log")
	if r := diagnoseFiles(t, logs); r.Verdict != diagnosis.Healthy || len(r.Unrecovered) != 1 || r.Unrecovered[0].Failed != 1 {
		t.Errorf("%sunrecovered: %+v", describeDecision(r), r.Unrecovered)
	}
}

func TestImpact_GreenAnswerMentionsLostPeer(t *testing.T) {
	t.Parallel()
	const note = "ctrl1 lost the connection to ctrl2 at"
	peerLine := func(at, msg string) string {
		return zlogtest.GoLine(at, "info", msg, "peerId", "ctrl2", "peerAddr", "tls:ctrl2.example:6262")
	}
	for name, c := range map[string]struct {
		lines     string
		mentioned bool
	}{
		"lost":            {peerLine("09:00:00", "peer disconnected"), true},
		"reconnected":     {peerLine("09:00:00", "peer disconnected") + peerLine("09:00:20", "peer connected"), false},
		"as the logs end": {peerLine("10:29:58", "peer disconnected"), false},
	} {
		logs := workingNetwork()
		logs["ctrl1.log"] += peerLine("07:00:05", "peer connected") + c.lines
		logs.continueWorking()
		code, out, _ := zlogtest.Run(t, "", logs.write(t, ""))
		if code != 0 || strings.Contains(out, note) != c.mentioned {
			t.Errorf("%s: exit status %d\n%s", name, code, out)
		}
	}
}

func TestOutage_WarningsOnlyLogEndsFailureWhenRetriesStop(t *testing.T) {
	t.Parallel()
	cases := []struct {
		retries int
		want    string
	}{{1, ""}, {40, "over"}, {300, "ongoing"}}
	for _, tc := range testscope.Sample(t, cases, 1) {
		logs := workingNetwork()
		logs.continueWorking()
		for i := range tc.retries {
			logs["laptop.log"] += zlogtest.CLine(secondsAfterEight(30*i), "ERROR", "ch[0] failed to connect to ER[er-a] [-110/connection timed out]")
		}
		if got := describeIncidents(diagnoseFiles(t, logs), false); !strings.Contains(got, tc.want) || (got == "") != (tc.want == "") {
			t.Errorf("%d retries: got %q, want %q", tc.retries, got, tc.want)
		}
	}
}

func TestOutage_RouterThatLogsNoRedials(t *testing.T) {
	t.Parallel()
	lost := zlogtest.GoLine("07:00:00", "info", "starting ziti router", "routerId", "ra") + zlogtest.GoLine("08:00:00", "info", "underlay closed",
		"func", "ctrlchan.(*DialCtrlChannel).HandleUnderlayClose", "id", "ch{ctrl/ctrl1}->u{classic}->i{ctrl1/a}", "underlays", "{}")
	for i := range 300 {
		lost += zlogtest.GoLine(secondsAfterEight(10*i), "info", "still running")
	}
	for reconnected, want := range map[string]diagnosis.Status{"ctrl1": diagnosis.Resolved, "ctrl2": diagnosis.Ongoing} {
		r := zlogtest.Diagnose(t, lost+zlogtest.GoLine("09:00:00", "info", "resending link states after reconnect", "ctrlId", reconnected))
		if len(r.Diagnoses) == 0 || r.Diagnoses[0].Status != want {
			t.Errorf("reconnected to %s: %s", reconnected, describeDecision(r))
		}
	}
}

func TestImpact_LaptopWakesAsTheLogsEnd(t *testing.T) {
	t.Parallel()
	logs := workingNetwork()
	logs.continueWorking()
	for i := range 4 {
		logs["client.log"] += zlogtest.CLine(secondsAfterEight(9000+5*i), "WARN",
			"ctrl[https://ctrl.example:1280] request[/version] failed: -3008(unknown node or service)")
	}
	if r := diagnoseFiles(t, logs); r.Reason != diagnosis.EndsFailing || r.Interruptions == nil {
		t.Errorf("in a network: %s %v", describeDecision(r), r.Limitations)
	}
	if r := diagnoseFiles(t, dialLogs{"client.log": logs["client.log"]}); r.Verdict != diagnosis.Problem {
		t.Errorf("alone: %s", describeDecision(r))
	}
}

func TestImpact_LinkOutageAlarmsIfDialsHadNoPath(t *testing.T) {
	t.Parallel()
	for dials, want := range map[int]diagnosis.Verdict{0: diagnosis.Healthy, 3: diagnosis.Problem} {
		logs := workingNetwork()
		up := func(at string) string {
			return zlogtest.GoLine(at, "info", "link registered", "dest", "rb", "newLinkId", "l1")
		}
		logs["router-a.log"] += up("07:00:05") + zlogtest.GoLine("08:00:00", "info", "link closed", "linkId", "l1",
			"routerId", "rb", "func", "handler_link.(*closeHandler).HandleClose") + up("08:20:00")
		for i := range dials {
			logs["client.log"] += zlogtest.CLine(secondsAfterEight(120+400*i), "ERROR",
				"conn[0.1/x/Connecting](billing) failed to connect, reason=can't route from ra -> rb")
		}
		logs.continueWorking()
		r := diagnoseFiles(t, logs)
		if r.Verdict != want || dials > 0 && fmt.Sprint(r.Diagnoses[0].Impact.Services) != "[billing]" {
			t.Errorf("%d dials: %s", dials, describeDecision(r))
		}
	}
}

func TestImpact_PauseInDemandIsNoRecovery(t *testing.T) {
	t.Parallel()
	logs := workingNetwork()
	for _, second := range []int{0, 20, 40, 290, 310, 330} {
		logs.failDial(second, "ctrl1.log", "router-a.log", "client.log")
	}
	logs.continueWorking()
	if r := diagnoseFiles(t, logs); r.Verdict != diagnosis.Problem {
		t.Errorf("no dial succeeded for five minutes: %s", describeDecision(r))
	}
}

func TestImpact_RareDialsOfClientThatLogsSuccesses(t *testing.T) {
	t.Parallel()

	started := func(minute int) string {
		return zlogtest.GoLine(secondsAfterEight(minute*60), "info", "tunnel started", "circuitId", fmt.Sprint("c", minute),
			"dst-local", "zitiConn connId=7 svcId=billing sourceIdentity=")
	}
	failed := func(minute int) string {
		return zlogtest.GoLine(secondsAfterEight(minute*60), "error", "tunnel failed", "service", "billing",
			"error", "unable to dial service 'billing' (dial failed: service sv1 has no terminators)")
	}

	var before string
	for minute := range 80 {
		before += started(minute)
	}

	for name, c := range map[string]struct {
		lines string
		want  diagnosis.Verdict
	}{
		"all fail":          {failed(90) + failed(102) + failed(120), diagnosis.Problem},
		"one works between": {failed(90) + failed(102) + started(110) + failed(120), diagnosis.Healthy},
		"hours apart":       {failed(90) + failed(102) + failed(250), diagnosis.Healthy},
	} {
		r := diagnoseFiles(t, dialLogs{"client.log": before + c.lines + started(270) + started(330)})

		if r.Verdict != c.want {
			t.Errorf("%s: %s", name, describeDecision(r))
		} else if c.want == diagnosis.Problem && r.Diagnoses[0].Until.Format(time.TimeOnly) != "10:00:00" {
			t.Errorf("%s: until %v, want the last failure", name, r.Diagnoses[0].Until)
		}
	}
}

func TestImpact_SustainedOutageSeenOnlyByItsHost(t *testing.T) {
	t.Parallel()
	logs := workingNetwork()
	for _, second := range []int{0, 60, 160, 180, 320, 380, 440, 500} {
		logs["host.log"] += zlogtest.CLine(secondsAfterEight(second), "ERROR",
			"hosted_service[billing] client[anna]: connect to tcp:10.1.1.5:5432 failed: connection refused")
	}
	logs.continueWorking()
	if r := diagnoseFiles(t, logs); r.Verdict != diagnosis.Problem {
		t.Errorf("the backend refused dials for eight minutes: %s", describeDecision(r))
	}
}

func TestImpact_ReconnectToOneControllerLeavesAnotherDown(t *testing.T) {
	t.Parallel()
	channel := func(id string) string { return "u{reconnecting}->i{" + id + "/a1} @tls:" + id + ".example:6262" }
	log := zlogtest.GoLine("07:00:01", "info", "starting ziti router", "routerId", "ra") +
		zlogtest.GoLine("08:00:00", "error", "rx error. closed peer and starting reconnection process", "_context", channel("ctrl3"), "error", "EOF")
	for second := 5; second <= 900; second += 5 {
		log += zlogtest.GoLine(secondsAfterEight(second), "error",
			"reconnection attempt [#1] failed (dial tcp 192.0.2.3:6262: connect: connection refused)", "_context", channel("ctrl3"))
	}
	for id, want := range map[string]diagnosis.Status{"ctrl2": diagnosis.Ongoing, "ctrl3": diagnosis.Resolved} {
		r := diagnoseFiles(t, dialLogs{"router.log": log + zlogtest.GoLine("08:15:01", "info", "reconnected", "_context", channel(id)) +
			zlogtest.GoLine("08:15:01", "info", "resending link states after reconnect", "ctrlId", id) +
			zlogtest.GoLine("08:15:01", "info", "received server hello, replying")})
		if r.Diagnoses[0].Status != want {
			t.Errorf("reconnected to %s: %s", id, describeDecision(r))
		}
	}
}
