package e2e

import (
	"fmt"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
)

// journalLine returns a line of the journal of host c1, at a time on 22 November.
func journalLine(at, process, text string) string {
	return fmt.Sprintf("2026-11-22T%s+00:00 c1 %s: %s\n", at, process, text)
}

// journaledMessage is journalLine for a message of a controller.
func journaledMessage(at string, pid int, message string) string {
	const record = `{"file":"github.com/openziti/ziti/ziti/run/run_controller.go:70","level":"info","msg":%q,"nodeId":"c1","time":"2026-11-22T%s.100Z","version":"v1.6.8"}`
	return journalLine(at, fmt.Sprintf("ziti[%d]", pid), fmt.Sprintf(record, message, at))
}

func TestHistory_SupervisorDatesAKill(t *testing.T) {
	t.Parallel()
	for unit, want := range map[string]string{"ziti-controller": "down: c1", "ziti-router": "unknown: c1"} {
		log := journaledMessage("09:00:00", 100, "starting ziti-controller") +
			journalLine("09:00:05", "ziti[101]", `{"file":"github.com/openziti/ziti/ziti/run/run_router.go:90","level":"info","msg":"starting ziti router","routerId":"r1","time":"2026-11-22T09:00:05.100Z"}`) +
			journalLine("09:10:00", "systemd[1]", unit+".service: Main process exited, code=killed, status=9/KILL") +
			journaledMessage("09:40:00", 200, "starting ziti-controller")
		if _, out, _ := zlogtest.Run(t, log, "state", "-q", "--at", "09:20", "--node", "c1"); !strings.Contains(out, want) {
			t.Errorf("after systemd reports the end of %s, got %q, want %q", unit, out, want)
		}
	}
}

func TestHistory_ViewsReadOneState(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ name, command, want string }{
		{"a crash is no shutdown", "state -q testdata/logs/config-malformed", "down: "},
		{"a leader whose election is not in the logs", "state -q testdata/raft/member-joins", "leader: ctrl1"},
		{"a filter does not revive stopped members", "--ongoing testdata/logs/healthy-join", "have not restarted"},
		{"the place is the member that was stopped", "state --node ctrl1 --at 02:21 testdata/raft/only-voter-stopped", "at fault in incident quorum-loss"},
		{"a member that joins in the log was not missing before", "testdata/logs/quorum-loss/ctrl1.log", "began to refuse connections at"},
	} {
		if _, out, errOut := zlogtest.Run(t, "", strings.Fields(c.command)...); !strings.Contains(zlogtest.Unwrap(out), c.want) {
			t.Errorf("%s: want %q in\n%s%s", c.name, c.want, out, errOut)
		}
	}
}

// One voter dies, and stopping another costs the cluster its quorum until that one is started again.
func TestHistory_WhatOutlastsItsCauseLeads(t *testing.T) {
	t.Parallel()
	current, earlier := zlogtest.Diagnose(t, "", "e2e/testdata/two-voters-lost").Incidents()
	if len(current) != 1 || current[0].ID != "member-down" || len(earlier) != 1 || earlier[0].ID != "quorum-loss" {
		t.Errorf("got %d current and %d earlier incidents, want member-down and then quorum-loss", len(current), len(earlier))
	}
}

// Each controller leaves read-only mode as it shuts down, because its peers disconnect.
func TestHistory_ShutdownIsNoRecovery(t *testing.T) {
	t.Parallel()
	if d := zlogtest.Diagnose(t, "", "testdata/logs/added-and-stopped-v2.0.0/fra1.log").Diagnoses[0]; d.Status == diagnosis.Resolved {
		t.Errorf("%s is resolved at %s", d.ID, d.Until)
	}
}

// ctrl3 logs the same error when it first joins, which is harmless, and after its Raft log was deleted.
func TestHistory_EvidenceIsFromTheProcessAtFault(t *testing.T) {
	t.Parallel()
	out := zlogtest.AnalyzeOnce(t, "e2e/testdata/raft-db-deleted").Answer
	if !strings.Contains(out, "ctrl3.log.gz:200 ") || strings.Contains(out, "ctrl3.log.gz:36 ") {
		t.Errorf("want line 200 of ctrl3, and not line 36, in\n%s", out)
	}
}
