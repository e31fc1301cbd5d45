package e2e

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

// loseRouter makes both tunnelers fail to connect to er-b for 20 minutes, from some second on.
func (logs dialLogs) loseRouter(from int, reason string) {
	for _, name := range []string{"client.log", "host.log"} {
		for second := from; second < from+1200; second += 30 {
			logs[name] += zlogtest.CLine(secondsAfterEight(second), "ERROR", "ch[1] failed to connect to ER[er-b] "+reason)
		}
		logs[name] += zlogtest.CLine(secondsAfterEight(from+1200), "INFO", "ch[1] connected. EdgeRouter version: v1.6.8")
	}
}

const (
	refusedInC  = "[-111/connection refused]"
	timedOutInC = "[-110/connection timed out]"
)

func modelWrite(clock, entity string) string {
	return zlogtest.GoLine(clock, "info",
		"apply log with type *command.UpdateEntityCommand[*github.com/openziti/ziti/controller/model."+entity+"]", "index", "90")
}

func firstFinding(t *testing.T, logs dialLogs) *diagnosis.Diagnosis {
	t.Helper()
	r := diagnoseFiles(t, logs)
	if r.Verdict != diagnosis.Problem {
		t.Fatal(describeDecision(r))
	}
	return &r.Diagnoses[0]
}

func TestReasoning_OwnLogChoosesTheExplanation(t *testing.T) {
	t.Parallel()
	shutdown := zlogtest.GoLine("07:59:59", "info", "shutting down ziti router")
	start := zlogtest.GoLine("08:19:58", "info", "starting ziti router", "routerId", "rb")
	stray := zlogtest.GoLine("07:58:00", "error", "failure accepting edge channel", "error", "no api session found for token [x], fingerprint: [y], subjects [z]")
	running := zlogtest.GoLine("08:10:00", "info", "sending dial request to sdk", "circuitId", "c1", "serviceId", "sv1")
	cases := []struct {
		name, reason, own, fault string
		kind                     diagnosis.ArgumentKind
		because                  string
	}{
		{"shut down", refusedInC, shutdown + start, "process-stopped", diagnosis.Supported, "logged its shutdown"},
		{"shut down after a stray failure", refusedInC, stray + shutdown + start, "process-stopped", diagnosis.Supported, "logged its shutdown"},
		{"killed", refusedInC, start, "connections-refused", diagnosis.Refuted, "logged no shutdown"},
		{"running and refusing", refusedInC, running, "address-refuses-connections", diagnosis.Refuted, "had not restarted"},
		{"running and timing out", timedOutInC, running, "port-blocked", diagnosis.Supported, "had not restarted"},
		{"powered off", timedOutInC, start, "node-down", diagnosis.Refuted, "logged nothing until it started"},
	}
	for _, tc := range testscope.Sample(t, cases, 2) {
		t.Run(tc.name, func(t *testing.T) {
			logs := workingNetwork()
			logs.loseRouter(0, tc.reason)
			logs["router-b.log"] += tc.own
			for second := 10; second < 1200; second += 30 {
				logs.failDial(second, "ctrl1.log", "router-a.log", "laptop.log")
			}
			logs.continueWorking()
			d := firstFinding(t, logs)
			says := func(a diagnosis.Argument) bool { return a.Kind == tc.kind && strings.Contains(a.Text, tc.because) }
			if d.Fault != tc.fault || !slices.ContainsFunc(d.Reasoning, says) {
				t.Errorf("%s: %s\n%+v", d.Fault, d.Headline, d.Reasoning)
			}
		})
	}
}

func TestReasoning_MissingLogIsNotChecked(t *testing.T) {
	t.Parallel()
	logs := workingNetwork()
	logs.loseRouter(0, refusedInC)
	logs.continueWorking()
	delete(logs, "router-b.log")
	d := firstFinding(t, logs)
	isKind := func(k diagnosis.ArgumentKind) bool {
		return slices.ContainsFunc(d.Reasoning, func(a diagnosis.Argument) bool { return a.Kind == k })
	}
	if !isKind(diagnosis.Unchecked) || isKind(diagnosis.Refuted) {
		t.Errorf("%+v", d.Reasoning)
	}
}

func relatedChanges(d *diagnosis.Diagnosis) (labels []string) {
	for _, c := range d.Changes {
		if c.Key {
			labels = append(labels, c.Label)
		}
	}
	return labels
}

func TestReasoning_UnrelatedChangesAreOnlyListed(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	for _, reason := range []string{refusedInC, timedOutInC} {
		logs := workingNetwork()
		logs["ctrl1.log"] += modelWrite("07:59:50", "EdgeRouterPolicy")
		logs["router-a.log"] += zlogtest.GoLine("07:59:40", "info", "shutting down ziti router") +
			zlogtest.GoLine("07:59:45", "info", "starting ziti router", "routerId", "ra")
		logs.loseRouter(0, reason)
		logs.continueWorking()
		if d := firstFinding(t, logs); len(d.Changes) != 2 || len(relatedChanges(d)) > 0 {
			t.Errorf("%s: %+v", reason, d.Changes)
		}
	}
}

func TestReasoning_ChangeMustBeAbleToCauseTheFailure(t *testing.T) {
	t.Parallel()
	for entity, want := range map[string]int{"ServicePolicy": 1, "AuthPolicy": 0} {
		logs := workingNetwork()
		logs["ctrl1.log"] += modelWrite("07:59:50", entity)
		for second := 0; second < 1200; second += 30 {
			logs.failDial(second, "ctrl1.log", "router-a.log", "client.log")
		}
		logs.continueWorking()
		d := firstFinding(t, logs)
		if len(relatedChanges(d)) != want || strings.Count(d.Summary, "10s before the first logged failure") != want {
			t.Errorf("%s: %q, %s", entity, relatedChanges(d), d.Summary)
		}
	}
}

func TestReasoning_RestartOfTheFailingNode(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	for hasEarlierLines, want := range map[bool]int{true: 1, false: 0} {
		logs := workingNetwork()
		if !hasEarlierLines {
			logs["router-b.log"] = ""
		}
		logs["router-b.log"] += zlogtest.GoLine("07:59:50", "info", "starting ziti router", "routerId", "rb")
		logs.loseRouter(0, refusedInC)
		logs.continueWorking()
		if got := relatedChanges(firstFinding(t, logs)); len(got) != want {
			t.Errorf("earlier lines %v: %q", hasEarlierLines, got)
		}
	}
}

func TestReasoning_BackendAddressChanged(t *testing.T) {
	t.Parallel()
	for address, want := range map[string]int{"10.1.1.5:5432": 0, "10.1.1.5:543": 1} {
		logs := workingNetwork()
		logs["host.log"] += zlogtest.CLine("07:59:30", "INFO", "hosting server_address[tcp:"+address+"] service[billing]")
		for second := 0; second < 1200; second += 30 {
			logs["host.log"] += zlogtest.CLine(secondsAfterEight(second), "ERROR",
				"hosted_service[billing] client[anna]: connect to tcp:"+address+" failed: connection refused")
		}
		if d := firstFinding(t, logs); strings.Count(d.Summary, "changed from 10.1.1.5:5432 to") != want {
			t.Errorf("%s: %s", address, d.Summary)
		}
	}
}

func TestReasoning_OnlyATimeoutIsCalledOne(t *testing.T) {
	t.Parallel()
	for reason, want := range map[string]bool{"connection timed out": true, "address not available": false, "no buffer space available": false} {
		logs := workingNetwork()
		for second := 0; second < 1200; second += 30 {
			logs["host.log"] += zlogtest.CLine(secondsAfterEight(second), "ERROR",
				"hosted_service[billing] client[anna]: connect to tcp:10.1.1.5:5432 failed: "+reason)
		}
		if d := firstFinding(t, logs); strings.Contains(d.Headline, "timed out") != want {
			t.Errorf("%s: %s", reason, d.Headline)
		}
	}
}

func TestReasoning_NewMessageNeedsNoRule(t *testing.T) {
	t.Parallel()
	logs := workingNetwork()
	say := func(clock, text string) {
		logs["router-b.log"] += zlogtest.GoLine(clock, "info", text, "func", "github.com/openziti/ziti/router.run",
			"file", "github.com/openziti/ziti/router/router.go:1")
	}
	say("07:31:00", "swept the cache")
	logs["router-a.log"] += zlogtest.GoLine("07:55:00", "error", "lost one payload", "func", "github.com/openziti/ziti/router.send",
		"file", "github.com/openziti/ziti/router/router.go:2")
	say("07:59:50", "swept the cache")
	say("07:59:55", "draining for maintenance")
	for second := 0; second < 1200; second += 30 {
		logs.failDial(second, "ctrl1.log", "router-a.log", "client.log")
	}
	logs.continueWorking()
	if got := firstFinding(t, logs).NewMessages; len(got) == 0 || !strings.Contains(got[0].Text, "draining for maintenance") {
		t.Errorf("%+v", got)
	}
}

func TestReasoning_CommonFactorNeedsSuccesses(t *testing.T) {
	t.Parallel()
	for _, othersSucceed := range []bool{true, false} {
		logs := workingNetwork()
		for second := 0; second < 1200; second += 30 {
			logs["router-a.log"] += zlogtest.GoLine(secondsAfterEight(second), "warning", "failed to dial fabric",
				"connId", fmt.Sprint(second), "error", "service sv1 has no terminators")
			if othersSucceed && second%120 == 0 {
				logs["host.log"] += zlogtest.CLine(secondsAfterEight(second+15), "INFO",
					"hosted_service[billing] client[ben] dst_addr[tcp:10.1.1.5:5432]: incoming connection")
			}
		}
		if d := firstFinding(t, logs); strings.Contains(d.Summary, "entered through") != othersSucceed {
			t.Errorf("others succeed: %v: %s", othersSucceed, d.Summary)
		}
	}
}

func TestReasoning_Schedule(t *testing.T) {
	t.Parallel()
	for third, want := range map[int]bool{8: true, 11: false} {
		logs := workingNetwork()
		for _, hour := range []int{0, 4, third} {
			logs.loseRouter(hour*3600, timedOutInC)
		}
		if d := firstFinding(t, logs); strings.Contains(d.Summary, "recurred about every 4h") != want || len(d.Occurrences) != 3 {
			t.Errorf("third after %d hours: %d occurrences: %s", third, len(d.Occurrences), d.Summary)
		}
	}
}

func TestReasoning_SharedIdentityNeedsTwoHosts(t *testing.T) {
	t.Parallel()
	for hosts, want := range map[int]bool{1: false, 2: true} {
		logs := workingNetwork()
		for i := range 30 {
			logs["ctrl1.log"] += zlogtest.GoLine(secondsAfterEight(i*40), "error", fmt.Sprintf(
				"connection handler error for [tls:192.0.2.%d:%d] (router already connected id: rb, name: er-b)", 1+i%hosts, 40000+i))
		}
		if got := describeDecision(diagnoseFiles(t, logs)); strings.Contains(got, "router-identity-shared") != want {
			t.Errorf("%d hosts: %s", hosts, got)
		}
	}
}

func TestReasoning_ResetNamesItsTargetOrIsWithheld(t *testing.T) {
	t.Parallel()
	for mismatchAt, want := range map[string]bool{"08:00:09": true, "15:00:00": false} {
		d := firstFinding(t, dialLogs{"ctrl2.log": zlogtest.GoLine("08:00:00", "info", "starting ziti-controller", "nodeId", "ctrl2") +
			zlogtest.GoLine("08:00:03", "info", "raft cluster bootstrap complete") +
			zlogtest.GoLine("08:00:08", "error", "connection handler error for [tls:192.0.2.7:40001] (unknown/unenrolled router, routerId: ra)") +
			zlogtest.GoLine(mismatchAt, "error", "error handling incoming connection, closing connection",
				"error", "local cluster id 1a-1 doesn't match peer cluster id 2b-2")})
		steps := fmt.Sprint(d.Remediation)
		if strings.Contains(steps, "Reset ctrl2") != want || strings.Contains(steps, "To keep the rejected peer's data") == want {
			t.Errorf("mismatch at %s: %s: %s", mismatchAt, d.ID, steps)
		}
	}
}

func TestReasoning_FaultNameSelectsItsFinding(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	const network = "testdata/networks/router-machine-dead"
	for flag, want := range map[string]bool{"--only": true, "--skip": false} {
		found := slices.ContainsFunc(zlogtest.Diagnose(t, "", flag, "node-down", network).Diagnoses,
			func(d diagnosis.Diagnosis) bool { return d.Fault == "node-down" })
		if found != want {
			t.Errorf("%s: found = %v", flag, found)
		}
	}
}

func TestReasoning_ChangeOrdersTheCauses(t *testing.T) {
	t.Parallel()
	for entity, first := range map[string]bool{"ServicePolicy": true, "AuthPolicy": false} {
		logs := workingNetwork()
		logs["ctrl1.log"] += modelWrite("07:59:50", entity)
		for second := 0; second < 1200; second += 30 {
			logs.failDial(second, "ctrl1.log", "router-a.log", "client.log")
		}
		logs.continueWorking()
		if d := firstFinding(t, logs); strings.Contains(d.Alternatives[0].Cause, "Bind policy") != first {
			t.Errorf("after a write to a %s: %+v", entity, d.Alternatives)
		}
	}
}

func TestReasoning_StepsDoNotAskWhatIsAnswered(t *testing.T) {
	t.Parallel()
	rejected := func(why string) string {
		return zlogtest.GoLine("08:00:00", "error", "responded with error", "error", why)
	}
	lost := zlogtest.GoLine("08:00:00", "warning", "disconnected", "routerId", "rb",
		"file", "github.com/openziti/ziti/controller/handler_ctrl/close.go:49")
	back := zlogtest.GoLine("08:40:00", "info", "accepted new router connection", "routerId", "rb")
	for question, logs := range map[string][2]string{
		"Look up the message": {rejected("the flux is low"), rejected("no space left on device")},
		"rb reconnected":      {lost, lost + back},
	} {
		for i, log := range logs {
			d := firstFinding(t, dialLogs{"ctrl1.log": log})
			if asks := strings.Contains(fmt.Sprint(d.Remediation), question); asks != (i == 0) {
				t.Errorf("%s%+v", log, d.Remediation)
			}
		}
	}
}

func TestReasoning_RouterThatRestartsIntoAnOutage(t *testing.T) {
	t.Parallel()
	logs := workingNetwork()
	for second := 0; second < 600; second += 20 {
		at := secondsAfterEight(second)
		for _, name := range []string{"client.log", "host.log"} {
			logs[name] += zlogtest.CLine(at, "WARN", "ctrl[https://ctrl1:1280] request[/version] failed: -110(connection timed out)")
		}
		if second >= 300 {
			logs["router-b.log"] += zlogtest.GoLine(at, "fatal", "unable to connect to any controllers before timeout")
		}
	}
	logs["host.log"] += zlogtest.CLine("08:09:41", "ERROR", "ch[0] failed to connect to ER[er-b] "+refusedInC)
	if d := firstFinding(t, logs); d.ID == "router-side-no-controller-at-start" || slices.Contains(d.Place, "er-b") {
		t.Errorf("%s: %s", d.ID, d.Headline)
	}
}

func startsRouter(s diagnosis.Step) bool { return strings.Contains(s.Command, "start ziti-router") }

// The service may depend on a router whose log is missing.
func TestReasoning_OneOnlineRouterRulesOutNoOther(t *testing.T) {
	t.Parallel()
	f := rowFixture{Logs: map[string][]string{
		"anna": {"07:00 tunneler-starts anna er2", "07:00 intercepts wiki", "09:01..09:20 router-unavailable wiki"},
		"db1":  {"07:00 tunneler-starts db1 er2", "07:00 hosts wiki", "08:00..08:10 dial-arrives wiki"},
		"er2":  {"07:00 router-starts er2", "09:30 router-runs"},
	}}
	d := firstFinding(t, f.files(t, readRowFile[string](t, "messages")))
	isUnconditional := func(s diagnosis.Step) bool { return startsRouter(s) && s.Case == "" }
	if !slices.ContainsFunc(d.Remediation, startsRouter) || slices.ContainsFunc(d.Remediation, isUnconditional) {
		t.Errorf("%s\n%s\n%+v", d.Headline, d.Summary, d.Remediation)
	}
}

// The controller returns NO_EDGE_ROUTERS_AVAILABLE without checking whether any router is online.
func TestReasoning_UnassignedRouterIsAlwaysThePolicy(t *testing.T) {
	t.Parallel()
	f := rowFixture{Logs: map[string][]string{
		"db1": {"07:00 tunneler-starts db1 er2", "07:00 hosts wiki", "09:00..09:20/20s no-router-assigned"},
		"er2": {"07:00 router-starts er2", "08:30 router-runs"},
	}}
	d := firstFinding(t, f.files(t, readRowFile[string](t, "messages")))
	if !strings.HasPrefix(d.Headline, "No policy gives ") || slices.ContainsFunc(d.Remediation, startsRouter) {
		t.Errorf("%s\n%+v", d.Headline, d.Remediation)
	}
}
