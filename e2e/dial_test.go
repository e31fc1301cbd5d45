package e2e

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

// dialLogs maps file names to their contents.
type dialLogs map[string]string

// workingNetwork returns the logs of a network in which anna dials billing through er-a and er-b, and db1 hosts it.
func workingNetwork() dialLogs {
	logs := dialLogs{"ctrl1.log": zlogtest.GoLine("07:00:00", "info", "starting ziti-controller", "nodeId", "ctrl1")}
	for _, r := range []string{"a", "b"} {
		logs["router-"+r+".log"] = zlogtest.GoLine("07:00:01", "info", "starting ziti router", "routerId", "r"+r) +
			zlogtest.GoLine("07:00:02", "info", "successfully connected to controller")
		logs["ctrl1.log"] += zlogtest.GoLine("07:00:02", "info", "accepted new router connection", "routerId", "r"+r) +
			zlogtest.GoLine("07:00:02", "info", "broker detected edge router connecting", "routerId", "r"+r, "routerName", "er-"+r)
	}
	tunneler := func(identity, router, role string) string {
		return zlogtest.CLine("07:01:00", "INFO", "ch[0] ("+router+") new channel for ztx[0] identity["+identity+"]") +
			zlogtest.CLine("07:01:00", "INFO", role+" service[billing]") +
			zlogtest.CLine("07:01:00", "INFO", "=== service event (added) - billing:sv1 ===") +
			zlogtest.CLine("07:01:01", "INFO", "ch[0] connected. EdgeRouter version: v1.6.8")
	}
	logs["client.log"] = tunneler("anna", "er-a", "starting intercepting for")
	logs["host.log"] = tunneler("db1", "er-b", "hosting server_address[tcp:10.1.1.5:5432]") +
		zlogtest.CLine("07:30:00", "INFO", "hosted_service[billing] client[anna] dst_addr[tcp:10.1.1.5:5432]: incoming connection")
	logs["ctrl1.log"] += zlogtest.GoLine("07:01:01", "info", "created terminator", "routerId", "rb", "service", "billing", "serviceId", "sv1")
	logs["router-b.log"] += zlogtest.GoLine("07:30:00", "info", "sending dial request to sdk", "circuitId", "c0", "serviceId", "sv1")
	return logs
}

// failDials adds three dials that the controller rejects.
func (logs dialLogs) failDials(reason string) {
	for i, clock := range []string{"08:10:00", "08:13:20", "08:21:00"} {
		conn := fmt.Sprint(i + 1)
		logs["ctrl1.log"] += zlogtest.GoLine(clock, "error", "responded with error", "operation", "create.circuit", "routerId", "ra", "error", reason)
		logs["router-a.log"] += zlogtest.GoLine(clock, "warning", "failed to dial fabric", "connId", conn, "error", reason)
		logs["client.log"] += zlogtest.CLine(clock, "ERROR", "conn[0."+conn+"/x/Connecting](billing) failed to connect, reason="+reason)
	}
}

// write saves the logs except for one, and returns their directory.
func (logs dialLogs) write(t *testing.T, except string) string {
	t.Helper()
	dir := t.TempDir()
	for name, text := range logs {
		if name == except {
			continue
		}
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func runJSON[T any](t *testing.T, args ...string) (code int, doc T) {
	t.Helper()
	code, out, errOut := zlogtest.Run(t, "", append(args, "-o", "json")...)
	if err := json.Unmarshal([]byte(out), &doc); err != nil {
		t.Fatalf("%v: exit status %d: %v\n%s", args, code, err, errOut)
	}
	return code, doc
}

func TestDial_TracesSymptomToOrigin(t *testing.T) {
	t.Parallel()
	zlogtest.SkipIfShort(t)
	const (
		noTerminators = "service sv1 has no terminators"
		noneOnline    = "service sv1 has no online terminators for instanceId "
	)
	lostRouter := func(from, retry string) string {
		return zlogtest.CLine(from, "WARN", "ch[0] disconnected from edge router[er-b] -4095(end of file)") +
			zlogtest.CLine(retry, "ERROR", "ch[0] failed to connect to ER[er-b] [-110/connection timed out]")
	}
	reconnected := func(clock string) string {
		return zlogtest.CLine(clock, "INFO", "ch[0] connected. EdgeRouter version: v1.6.8")
	}
	disconnected := zlogtest.GoLine("08:00:00", "warning", "disconnected", "routerId", "rb")
	stopped := zlogtest.GoLine("08:00:00", "info", "shutting down ziti router")
	tests := []struct {
		name          string
		before, after dialLogs // lines before and after the failed dials
		reason        string
		step, id      string
	}{
		{
			name:   "host cannot reach its router",
			before: dialLogs{"host.log": lostRouter("08:00:00", "08:00:30")},
			reason: noTerminators, step: "egress-router", id: "dial-host-lost-router",
		},
		{
			name:   "host reconnects after the last dial",
			before: dialLogs{"host.log": lostRouter("08:00:00", "08:00:30")}, after: dialLogs{"host.log": reconnected("08:40:00")},
			reason: noTerminators, step: "egress-router", id: "dial-host-lost-router",
		},
		{
			name: "host reconnects, then stops",
			before: dialLogs{"host.log": lostRouter("07:40:00", "07:40:30") + reconnected("07:41:00") +
				zlogtest.CLine("08:00:00", "WARN", "received signal: Terminated")},
			reason: noTerminators, step: "host", id: "dial-host-stopped",
		},
		{
			name:   "terminating router stops",
			before: dialLogs{"router-b.log": stopped, "ctrl1.log": disconnected, "host.log": lostRouter("08:00:00", "08:00:30")},
			reason: noTerminators, step: "egress-router", id: "dial-egress-stopped",
		},
		{
			name: "terminating router loses the controller",
			before: dialLogs{
				"router-b.log": zlogtest.GoLine("08:00:05", "error", "unable to connect controller", "error", "dial tcp: i/o timeout"),
				"ctrl1.log":    disconnected,
			},
			reason: noneOnline, step: "egress-router", id: "dial-egress-offline",
		},
		{
			name: "router restarts, then the Bind policy is removed",
			before: dialLogs{
				"router-b.log": stopped + zlogtest.GoLine("08:00:10", "info", "starting ziti router", "routerId", "rb"),
				"ctrl1.log":    disconnected + zlogtest.GoLine("08:00:11", "info", "accepted new router connection", "routerId", "rb"),
				"host.log": lostRouter("08:00:00", "08:00:03") + reconnected("08:00:15") +
					zlogtest.CLine("08:05:00", "INFO", "=== service event (removed) - billing:sv1 ==="),
			},
			reason: noTerminators, step: "host", id: "dial-host-barred",
		},
		{
			name: "host loses its API session, and with it its router",
			before: dialLogs{"host.log": zlogtest.CLine("08:00:00", "WARN", "ztx[0] auth error: UNAUTHORIZED") +
				zlogtest.CLine("08:00:00", "WARN", "ch[0] disconnected from edge router[er-b] -4095(end of file)")},
			reason: noTerminators, step: "host", id: "dial-host-not-logged-in",
		},
		{
			name:   "terminating router crashes",
			before: dialLogs{"ctrl1.log": disconnected, "host.log": lostRouter("08:00:00", "08:00:30")},
			reason: noneOnline, step: "egress-router", id: "dial-egress-offline",
		},
	}
	for _, tt := range testscope.Sample(t, tests, 3) {
		t.Run(tt.name, func(t *testing.T) {
			logs := workingNetwork()
			for name, lines := range tt.before {
				logs[name] += lines
			}
			logs.failDials(tt.reason)
			for name, lines := range tt.after {
				logs[name] += lines
			}
			dir := logs.write(t, "")
			code, d := runJSON[diagnosis.Dial](t, "dial", "billing", dir)
			if code != 1 || string(d.Step) != tt.step || d.Diagnosis == nil || d.Diagnosis.ID != tt.id {
				t.Fatalf("exit status %d, step %q, reason %q; want 1, %q and %s", code, d.Step, d.Why, tt.step, tt.id)
			}
			_, r := runJSON[diagnosis.Result](t, dir)
			if first := r.Diagnoses[0]; first.ID != tt.id || first.Dial == nil ||
				first.Dial.Path[len(first.Dial.Path)-1].State != diagnosis.StepFailed {
				t.Errorf("diagnose leads with %s and path %+v, want %s and a failed hop", first.ID, first.Dial, tt.id)
			}
			for _, missing := range slices.Sorted(maps.Keys(logs)) {
				_, d := runJSON[diagnosis.Dial](t, "dial", "billing", logs.write(t, missing))
				if string(d.Step) != tt.step && (d.Step != "" || len(d.Missing) == 0) {
					t.Errorf("without %s: step %q, missing %q; want %q or a missing log", missing, d.Step, d.Missing, tt.step)
				}
			}
		})
	}
}

func TestDial_ExitStatus(t *testing.T) {
	t.Parallel()
	logs := workingNetwork()
	working := logs.write(t, "")
	logs.failDials("service sv1 has no terminators")
	failing, withoutHost := logs.write(t, ""), logs.write(t, "host.log")
	for _, tt := range []struct {
		args []string
		code int
		says string
	}{
		{[]string{working}, 0, "✔ billing"},
		{[]string{"billing", working}, 0, "✔"},
		{[]string{failing}, 1, "✘ billing"},
		{[]string{"billing", failing}, 1, "✘ host db1"},
		{[]string{"billing", withoutHost}, 1, "? host"},
		{[]string{"biling", failing}, 2, `did you mean "billing"?`},
		{[]string{"BILLING", failing}, 2, `did you mean "billing"?`},
		{[]string{"payroll", failing}, 2, "does not appear"},
	} {
		code, out, _ := zlogtest.Run(t, "", append([]string{"dial"}, tt.args...)...)
		if code != tt.code || !strings.Contains(out, tt.says) {
			t.Errorf("%v: exit status %d, want %d and %q in:\n%s", tt.args, code, tt.code, tt.says, out)
		}
	}
}

func TestDial_NodeHasOneName(t *testing.T) {
	t.Parallel()
	logs := workingNetwork()
	logs["router-b.log"] += zlogtest.GoLine("08:00:00", "info", "shutting down ziti router")
	logs.failDials("service sv1 has no terminators")
	dir := logs.write(t, "")
	_, r := runJSON[diagnosis.Result](t, dir)
	var names []string
	for _, n := range r.Nodes {
		names = append(names, n.Name)
	}
	if slices.Sort(names); !slices.Equal(names, []string{"anna", "ctrl1", "db1", "er-a", "er-b"}) {
		t.Errorf("nodes are named %q", names)
	}
	d := r.Diagnoses[0]
	if !slices.Contains(d.Nodes, "er-b") || d.Remediation[0].Machine != "er-b" || !strings.Contains(d.Headline, "er-b") {
		t.Errorf("nodes %q, first step on %q, headline %q; want er-b in each", d.Nodes, d.Remediation[0].Machine, d.Headline)
	}

	// The file name, which earlier versions used as the node's name, still works in flags and baselines.
	if code, r := runJSON[diagnosis.Result](t, dir, "--node", "router-b"); code != 1 || r.Diagnoses[0].ID != d.ID {
		t.Errorf("--node router-b: exit status %d, want 1 and %s", code, d.ID)
	}
	_, report, _ := zlogtest.Run(t, "", dir, "-o", "json")
	report = strings.NewReplacer(`"er-a"`, `"router-a"`, `"er-b"`, `"router-b"`, `"anna"`, `"client"`).Replace(report)
	baseline := filepath.Join(dialLogs{"baseline.json": report}.write(t, ""), "baseline.json")
	if code, out, _ := zlogtest.Run(t, "", dir, "--baseline", baseline); code != 0 {
		t.Errorf("with a baseline: exit status %d, want 0\n%s", code, out)
	}
}

// circuitEvent returns a circuit event for the service sv1. An empty cause means that the circuit was created.
func circuitEvent(second int, circuit, cause string) string {
	outcome := `"event_type":"created","terminator_id":"t1"`
	if cause != "" {
		outcome = `"event_type":"failed","failure_cause":"` + cause + `"`
	}
	return fmt.Sprintf(`{"namespace":"circuit","event_src_id":"ctrl1","timestamp":"2026-04-02T08:00:%02d.1Z",%s,`+
		`"circuit_id":%q,"service_id":"sv1","path":{"nodes":["ra","rb"]}}`+"\n", second, outcome, circuit)
}

func TestDial_EveryCircuitFailureCause(t *testing.T) {
	t.Parallel()
	for cause, id := range map[string]string{
		"INVALID_SERVICE":                     "dial-circuits-fail",
		"ID_GENERATION_ERR":                   "dial-circuits-fail",
		"NO_TERMINATORS":                      "dial-nobody-hosts",
		"NO_ONLINE_TERMINATORS":               "dial-egress-offline",
		"NO_PATH":                             "dial-no-path",
		"PATH_MISSING_LINK":                   "dial-no-path",
		"INVALID_STRATEGY":                    "dial-circuits-fail",
		"STRATEGY_ERR":                        "dial-circuits-fail",
		"ROUTER_RESPONSE_TIMEOUT":             "dial-routers-silent",
		"ROUTER_ERR_GENERIC":                  "dial-circuits-fail",
		"ROUTER_ERR_INVALID_TERMINATOR":       "dial-host-left",
		"ROUTER_ERR_MISCONFIGURED_TERMINATOR": "dial-egress-misconfigured",
		"ROUTER_ERR_DIAL_TIMED_OUT":           "dial-circuits-fail",
		"ROUTER_ERR_CONN_REFUSED":             "dial-server-refuses",
		"ROUTER_ERR_REJECTED_BY_APPLICATION":  "dial-host-refuses",
		"ROUTER_ERR_DNS_RESOLUTION_FAILED":    "dial-server-name-unknown",
		"ROUTER_ERR_PORT_NOT_ALLOWED":         "dial-address-not-allowed",
		"ROUTER_ERR_INVALID_LINK_DESTINATION": "dial-routers-silent",
		"ROUTER_ERR_RESOURCES_NOT_AVAILABLE":  "dial-circuits-fail",
	} {
		t.Run(cause, func(t *testing.T) {
			events := circuitEvent(1, "c1", cause) + circuitEvent(2, "c2", cause) + circuitEvent(3, "c3", cause)
			code, r := runJSON[diagnosis.Result](t, dialLogs{"events.json": events}.write(t, ""))
			if code != 1 || len(r.Diagnoses) != 1 {
				t.Fatalf("exit status %d with %d findings, want 1 and 1", code, len(r.Diagnoses))
			}
			d := r.Diagnoses[0]
			if says := d.Headline + d.Summary; d.ID != id || !strings.Contains(says, cause) || !strings.Contains(says, "sv1") {
				t.Errorf("%s: %s; want %s with the cause and the service", d.ID, says, id)
			}
			want := "circuit-" + strings.ToLower(strings.ReplaceAll(cause, "_", "-"))
			if _, x := runJSON[struct{ ID string }](t, "explain", cause); x.ID != want {
				t.Errorf("explain uses %q, want %q", x.ID, want)
			}
		})
	}
}

func TestDial_CircuitEventsNeedThreeFinalFailures(t *testing.T) {
	t.Parallel()
	const refused = "ROUTER_ERR_CONN_REFUSED"
	two := circuitEvent(1, "c1", refused) + circuitEvent(2, "c2", refused)
	for name, events := range map[string]string{
		"retries of two circuits": two + circuitEvent(3, "c2", refused),
		"retry succeeds":          two + circuitEvent(3, "c3", refused) + circuitEvent(3, "c3", ""),
		"later circuit succeeds":  two + circuitEvent(3, "c3", refused) + circuitEvent(4, "c4", ""),
		"different causes":        two + circuitEvent(3, "c3", "NO_PATH"),
	} {
		if _, r := runJSON[diagnosis.Result](t, dialLogs{"events.json": events}.write(t, "")); len(r.Diagnoses) > 0 {
			t.Errorf("%s: unexpected finding %s", name, r.Diagnoses[0].ID)
		}
	}
}

func TestDial_AgreesThatOutageIsResolved(t *testing.T) {
	t.Parallel()
	logs := workingNetwork()
	for i := range 20 { // none of these clients dials again
		logs["host.log"] += zlogtest.CLine(secondsAfterEight(30*i), "ERROR",
			fmt.Sprintf("hosted_service[billing] client[u%d]: connect to 10.1.1.5:5432 failed: connection refused", i))
	}
	logs.continueWorking()
	dir := logs.write(t, "")
	for _, args := range [][]string{{"dial", dir}, {"dial", "billing", dir}} {
		if code, out, _ := zlogtest.Run(t, "", args...); code != 0 || !strings.HasPrefix(out, "✔") || !strings.Contains(out, "earlier") {
			t.Errorf("%v: exit status %d:\n%s", args, code, out)
		}
	}
	if _, out, _ := zlogtest.Run(t, "", dir); !strings.Contains(out, "at least 20") {
		t.Errorf("the answer does not count the dials:\n%s", out)
	}
}

func TestDial_ResolvedOutageWithoutSuccessIsNoRecovery(t *testing.T) {
	t.Parallel()
	logs := dialLogs{}
	for i := range 20 {
		logs.failDial(30*i, "ctrl1.log", "unused", "unused")
	}
	logs["ctrl1.log"] += zlogtest.GoLine("08:09:30", "warning", "route attempt for circuit failed", "serviceId", "sv1", "serviceName", "billing") +
		zlogtest.GoLine("08:09:40", "info", "created terminator", "service", "billing", "serviceId", "sv1", "routerId", "r1") +
		zlogtest.GoLine("09:00:00", "info", "still running")
	dir := logs.write(t, "unused")
	if _, out, _ := zlogtest.Run(t, "", "dial", dir); !strings.Contains(out, "● billing  at least 20 dials failed earlier; no later success") {
		t.Error(out)
	}
	if code, out, _ := zlogtest.Run(t, "", "dial", "billing", dir); code != 1 || !strings.HasPrefix(out, "●") {
		t.Errorf("exit status %d:\n%s", code, out)
	}
}

// The list, the report on one service and their exit statuses show one state, and asking changes no finding.
func TestDial_ViewsShowOneState(t *testing.T) {
	t.Parallel()
	repeat := func(log, level, msg string) func(dialLogs) {
		return func(logs dialLogs) {
			for i := range 20 {
				logs[log] += zlogtest.CLine(secondsAfterEight(30*i), level, msg)
			}
		}
	}
	const arrival = "hosted_service[billing] client[anna] dst_addr[tcp:10.1.1.5:5432]: incoming connection"
	const limit = "failed to allocate tcp pcb - TCP connection limit is 512"
	type change = func(dialLogs)
	for name, c := range map[string]struct {
		changes []change
		status  diagnosis.DialStatus
		symbol  string
		code    int
	}{
		"an outage": {[]change{func(l dialLogs) { l.failDials("service sv1 has no terminators") }}, diagnosis.DialsFail, "✘", 1},
		"one failed dial": {[]change{func(l dialLogs) {
			l["host.log"] += zlogtest.CLine("08:00:00", "ERROR", "hosted_service[billing] client[anna]: connect to 10.1.1.5:5432 failed: connection refused") +
				zlogtest.CLine("08:30:00", "INFO", "still running")
		}}, diagnosis.DialsUnconfirmed, "?", 1},
		"dials succeed without a controller": {[]change{
			repeat("client.log", "WARN", "ztx[a.json] failed to connect to controller due to ziti controller is not available"),
			repeat("host.log", "INFO", arrival),
		}, diagnosis.DialsSucceed, "✔", 0},
		"the client drops connections": {
			[]change{repeat("client.log", "ERROR", limit), repeat("host.log", "INFO", arrival)}, diagnosis.DialsAtRisk, "?", 1,
		},
		"and none has arrived since": {[]change{repeat("client.log", "ERROR", limit)}, diagnosis.DialsOutdated, "?", 1},
	} {
		logs := workingNetwork()
		for _, change := range c.changes {
			change(logs)
		}
		dir := logs.write(t, "")
		for _, args := range [][]string{{"dial", dir}, {"dial", "billing", dir}, {"dial", "billing", dir, "--node", "anna"}} {
			if code, out, _ := zlogtest.Run(t, "", args...); code != c.code || !strings.HasPrefix(out, c.symbol) {
				t.Errorf("%s: %v: exit status %d, want %d and %s:\n%s", name, args, code, c.code, c.symbol, out)
			}
		}
		_, d := runJSON[diagnosis.Dial](t, "dial", "billing", dir)
		if d.Status != c.status || d.Failed > 0 && d.Diagnosis == nil {
			t.Errorf("%s: status %s, want %s; diagnosis %v", name, d.Status, c.status, d.Diagnosis)
		}
	}
}

func TestDial_FiltersSelectDialsButKeepTheImpact(t *testing.T) {
	t.Parallel()
	logs := workingNetwork()
	for i := range 20 {
		logs["host.log"] += zlogtest.CLine(secondsAfterEight(30*i), "ERROR",
			fmt.Sprintf("hosted_service[billing] client[u%d]: connect to 10.1.1.5:5432 failed: connection refused", i%4))
	}
	dir := logs.write(t, "")
	for want, filter := range map[int][]string{20: nil, 5: {"--node", "u1"}, 10: {"--since", "2026-04-02T08:05:00Z"}} {
		_, d := runJSON[diagnosis.Dial](t, append([]string{"dial", "billing", dir}, filter...)...)
		if all, _ := cmp.Or(d.Incident, d.Diagnosis).DialsOf("billing"); d.IncidentFailures != want || all.Failed != 20 {
			t.Errorf("%v: %d of the incident's %d failed dials, want %d of 20", filter, d.IncidentFailures, all.Failed, want)
		}
	}
}
