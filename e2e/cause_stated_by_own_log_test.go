package e2e

import (
	"fmt"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
)

// entityChange returns the event of an update that ops made at 07:59:50.
func entityChange(entityType, name, before, after string) string {
	return fmt.Sprintf(`{"namespace":"entityChange","event_src_id":"ctrl1","timestamp":"2026-04-02T07:59:50Z",`+
		`"eventType":"updated","metadata":{"author":{"name":"ops"}},"entityType":%q,`+
		`"initialState":{"id":"e1","name":%[2]q,%[3]s},"finalState":{"id":"e1","name":%[2]q,%[4]s}}`+"\n",
		entityType, name, before, after)
}

func TestEdits_AreTheReasonOnlyForWhatTheyConcern(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	for _, c := range []struct {
		entityType, name, before, after string
		listed, offered                 int
	}{
		{"servicePolicies", "binders", `"serviceRoles":["@sv1"]`, `"serviceRoles":[]`, 1, 1},
		{"servicePolicies", "binders", `"serviceRoles":["@sv2"]`, `"serviceRoles":[]`, 1, 0},
		{"identities", "db1", `"roleAttributes":["hosts"]`, `"roleAttributes":[]`, 1, 1},
		{"identities", "kiosk", `"roleAttributes":["hosts"]`, `"roleAttributes":[]`, 1, 0},
		{"identities", "db1", `"sdkInfo":{"version":"1"}`, `"sdkInfo":{"version":"2"}`, 0, 0},
		{"services", "billing", `"configs":["c1"]`, `"configs":[]`, 1, 1},
	} {
		for _, file := range []string{"ctrl1.log", "events.json"} {
			logs := workingNetwork()
			logs[file] += entityChange(c.entityType, c.name, c.before, c.after)
			for second := 0; second < 600; second += 30 {
				logs.failDial(second, "ctrl1.log", "router-a.log", "client.log")
			}
			d := firstFinding(t, logs)
			offered := strings.Count(d.Summary, c.name+" was updated by ops")
			if len(d.Changes) != c.listed || len(relatedChanges(d)) != c.offered || offered != c.offered {
				t.Errorf("%+v in %s: %d changes, related %q\n%s", c, file, len(d.Changes), relatedChanges(d), d.Summary)
			}
		}
	}
}

func TestAccount_SurvivesTheLogsOfPeers(t *testing.T) {
	t.Parallel()
	const unreadable = "unable to load identity (could not read file [er.key]: open er.key: permission denied)"
	for id, addCause := range map[string]func(dialLogs){
		"router-identity-not-loaded": func(logs dialLogs) {
			logs["router-b.log"] += zlogtest.GoLine("08:00:02", "error", "error loading ziti router config", "error", unreadable,
				"file", "github.com/openziti/ziti/ziti/run/run_router.go:70",
				"func", "github.com/openziti/ziti/ziti/run.(*RouterAction).Run") +
				"panic: " + unreadable + "\n\ngoroutine 1 [running]:\nmain.main()\n\tmain.go:53 +0xf\n"
		},
		"router-newer-than-controller": func(logs dialLogs) {
			for second := 2; second < 1200; second += 20 {
				logs["router-b.log"] += zlogtest.GoLine(secondsAfterEight(second), "error",
					"controller does not support JWT format legacy sessions, use with controller versions 2.0+")
			}
		},
	} {
		logs := workingNetwork()
		addCause(logs)
		for second := 5; second < 1200; second += 30 {
			logs["host.log"] += zlogtest.CLine(secondsAfterEight(second), "ERROR",
				"ch[0] failed to connect to ER[er-b] [-111/connection refused]")
		}
		if d := firstFinding(t, logs); d.ID != id || d.Fault != "" || len(d.Place) != 1 {
			t.Errorf("%s: got %s, fault %q at %v", id, d.ID, d.Fault, d.Place)
		}
	}
}

// The host logs each timeout 135 seconds late, and its restart at 08:04 discards the dials that were still waiting.
func TestAccount_BackendTimeoutRemainsAfterTheRepair(t *testing.T) {
	t.Parallel()
	const restart, repair, wait = 240, 630, 135
	logs := workingNetwork()
	for second := 0; second < 1200; second += 5 {
		at, dialed := secondsAfterEight(second), second-wait
		const prefix = "hosted_service[billing] client[anna] client_src_addr[tcp:100.64.0.1:%d]"
		if second == restart {
			logs["host.log"] += zlogtest.CLine(at, "INFO", "Ziti C SDK version 1.18.7 @abc(HEAD) starting at (2026-04-02T"+at+".000)")
		}
		switch {
		case second%10 == 0:
			logs["host.log"] += zlogtest.CLine(at, "INFO", fmt.Sprintf(prefix+" dst_addr[tcp:10.1.1.5:5432]: incoming connection", 40000+second))
		case dialed >= 0 && second < restart, dialed >= restart && second < repair:
			logs["host.log"] += zlogtest.CLine(at, "ERROR", fmt.Sprintf(prefix+": connect to 10.1.1.5:5432 failed: connection timed out", 40000+dialed))
		}
	}
	if d := firstFinding(t, logs); !d.Past() || !strings.Contains(d.Headline, "timed out") {
		t.Errorf("%s: %s", d.Status, d.Headline)
	}
}

func TestAccount_CertificateRenewedWithoutRestart(t *testing.T) {
	t.Parallel()
	reload := zlogtest.GoLine("07:50:00", "info", "reloading identity configuration")
	start := zlogtest.GoLine("07:52:00", "info", "starting ziti-controller", "nodeId", "ctrl1")
	for before, want := range map[string]bool{reload: true, reload + start: false, "": false} {
		logs := workingNetwork()
		logs["ctrl1.log"] += before
		for second := 0; second < 600; second += 30 {
			logs["ctrl1.log"] += zlogtest.GoLine(secondsAfterEight(second), "error", "responded with error", "operation", "create.circuit",
				"error", "token is unverifiable: error while executing keyfunc: invalid kid: 70759507")
		}
		d := firstFinding(t, logs)
		if got := d.ID == "controller-certificate-renewed-without-restart"; got != want {
			t.Errorf("after %q: %s", before, d.ID)
		} else if got && !strings.HasPrefix(d.Remediation[0].Do, "Restart the controller.") {
			t.Errorf("first step: %+v", d.Remediation[0])
		}
	}
}
