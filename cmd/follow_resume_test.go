package cmd

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// resumeOnce follows a directory to its current end with --resume, and returns the events.
func resumeOnce(t *testing.T, dir string) string {
	run := startFollow(t, nil, "-o", "json", "--resume", filepath.Join(dir, "zlog.state"), dir)
	run.stop(t)
	events, _ := run.events(t)
	return formatEvents(events)
}

func tunnelerLine(at, level, msg string) string {
	return fmt.Sprintf("(7)[2026-04-02T%s.000Z] %7s ziti-sdk:channel.c:996 on_channel() %s\n", at, level, msg)
}

const routerRefuses = "ch[0] failed to connect to ER[er-a] [-111/connection refused]"

func TestFollow_RestartLeavesProvisionalFindingToNextRun(t *testing.T) {
	dir := t.TempDir()
	log := filepath.Join(dir, "host.log")
	appendTo(t, log, tunnelerLine("08:00:00", "INFO", "still running"), tunnelerLine("09:00:00", "ERROR", routerRefuses))
	if got := resumeOnce(t, dir); got != "" {
		t.Errorf("after one attempt: %s", got)
	}
	for minute := 1; minute < 20; minute++ {
		appendTo(t, log, tunnelerLine(fmt.Sprintf("09:%02d:00", minute), "ERROR", routerRefuses))
	}
	if got := resumeOnce(t, dir); got != "open client-edge-router-unreachable" {
		t.Errorf("after 19 minutes: %s", got)
	}
}

// A log of warnings would show no reconnect, so its absence must not become an outage.
func TestFollow_QuietLogStaysQuietAfterRestartAndRotation(t *testing.T) {
	dir := t.TempDir()
	log := filepath.Join(dir, "host.log")
	lost := func(at, router string) string {
		return tunnelerLine(at, "WARN", "disconnected from edge router["+router+"] -4095(end of file)")
	}
	appendTo(t, log, lost("08:00:00", "er-a"))
	for minute := 1; minute < 60; minute++ {
		appendTo(t, log, tunnelerLine(fmt.Sprintf("08:%02d:00", minute), "WARN", "a routine warning"))
	}
	got := resumeOnce(t, dir) + resumeOnce(t, dir)
	must(t, os.Rename(log, log+".1"))
	appendTo(t, log, tunnelerLine("09:00:00", "WARN", "a routine warning"))
	if got += resumeOnce(t, dir); strings.Contains(got, "client-edge-router-lost") {
		t.Error(got)
	}
}

func TestFollow_UnknownErrorStaysOpenAfterRestart(t *testing.T) {
	dir := t.TempDir()
	log := filepath.Join(dir, "host.log")
	appendTo(t, log, tunnelerLine("08:00:00", "INFO", "still running"))
	for minute := range 30 {
		appendTo(t, log, tunnelerLine(fmt.Sprintf("09:%02d:00", minute), "ERROR", "failed to polish the widget: gears are stuck"))
	}
	first := resumeOnce(t, dir)
	run := startFollow(t, nil, "-o", "json", "--resume", filepath.Join(dir, "zlog.state"), dir)
	run.stop(t)
	if events, report := run.events(t); !strings.HasPrefix(first, "open") || len(events) > 0 || len(report.Diagnoses) != 1 {
		t.Errorf("first %q, then %q with %d findings", first, formatEvents(events), len(report.Diagnoses))
	}
	rule := filepath.Join(t.TempDir(), "rule.yaml")
	appendTo(t, rule, "signatures: [{id: site-widget, title: Widget, severity: info, when: {msg: polish the widget}}]")
	run = startFollow(t, nil, "-o", "json", "--rules", rule, "--resume", filepath.Join(dir, "zlog.state"), dir)
	run.stop(t)
	if _, report := run.events(t); len(report.Unrecognized) > 0 {
		t.Errorf("still unknown after a rule was added: %+v", report.Unrecognized)
	}
}
