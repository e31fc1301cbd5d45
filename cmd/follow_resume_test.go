package cmd

import (
	"compress/gzip"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"zlog/internal/base/testscope"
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
	t.Parallel()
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
	t.Parallel()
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
	t.Parallel()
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

// hostedDials returns a dial of a service for each minute of a period, which its backend refuses if down is set.
func hostedDials(service string, from, to int, down bool) (lines []string) {
	for minute := from; minute < to; minute++ {
		prefix := fmt.Sprintf("[2026-04-02T%02d:%02d:00.000Z] ", 8+minute/60, minute%60)
		dial := "on_hosted() hosted_service[" + service + "] client[anna]"
		lines = append(lines, prefix+"   INFO tunnel-cbs:ziti_hosting.c:751 "+dial+" dst_addr[tcp:"+service+":80]: incoming connection\n")
		if down {
			lines = append(lines, prefix+"  ERROR tunnel-cbs:ziti_hosting.c:275 "+dial+": connect to "+service+":80 failed: connection refused\n")
		}
	}
	return lines
}

func TestFollow_EachBackendIsAnIncident(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustiveOrRace(t)

	dir := t.TempDir()
	steps := []struct {
		crmDown, wikiDown bool
		want              string
	}{
		{false, false, ""},
		{true, false, "open host-server-unreachable [crm]"},
		{true, true, "open host-server-unreachable:2 [wiki]"},
		{false, true, "resolved host-server-unreachable [crm]"},
		{true, true, "open host-server-unreachable [crm]"},
		{true, false, "resolved host-server-unreachable:2 [wiki]"},
		{false, false, "resolved host-server-unreachable [crm]"},
	}

	for i, step := range steps {
		appendTo(t, filepath.Join(dir, "host1.log"), hostedDials("crm", 30*i, 30*i+30, step.crmDown)...)
		appendTo(t, filepath.Join(dir, "host2.log"), hostedDials("wiki", 30*i, 30*i+30, step.wikiDown)...)

		run := startFollow(t, nil, "-o", "json", "--resume", filepath.Join(dir, "zlog.state"), dir)
		run.stop(t)

		events, _ := run.events(t)
		var got []string
		for _, e := range events {
			if e.Diagnosis.ID != "host-server-unreachable" {
				t.Errorf("step %d: %s of %s, which was never opened", i, e.Event, e.Diagnosis.ID)
			}
			if e.Event != "update" {
				got = append(got, fmt.Sprint(e.Event, " ", e.Incident, " ", e.Diagnosis.Impact.Services))
			}
		}
		if strings.Join(got, ", ") != step.want {
			t.Errorf("step %d: got %q, want %q", i, got, step.want)
		}
	}
}

// Another version kept other lines, and may have reported other findings for them.
func TestFollow_StateOfAnotherVersionIsReadAgain(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	state := filepath.Join(dir, "zlog.state")
	appendTo(t, filepath.Join(dir, "host1.log"), append(hostedDials("crm", 0, 30, true), hostedDials("crm", 30, 150, false)...)...)
	otherFault := strings.ReplaceAll(strings.Join(hostedDials("wiki", 120, 150, true), ""),
		" client[anna]: connect to wiki:80 failed: connection refused", ", client[anna] client requested source IP 10.9.9.9 is not allowed")
	appendTo(t, filepath.Join(dir, "host2.log"), append(hostedDials("wiki", 0, 120, false), otherFault)...)
	resumeOnce(t, dir)

	var saved map[string]any
	data, err := os.ReadFile(state)
	must(t, err)
	must(t, json.Unmarshal(data, &saved))
	delete(saved, "version")
	delete(saved, "story")
	delete(saved, "schema") // which must come first
	delete(saved["ledger"].(map[string]any)["incidents"].(map[string]any), "host-server-unreachable")
	data, err = json.Marshal(saved)
	must(t, err)
	must(t, os.WriteFile(state, append([]byte(`{"schema":"zlog.state/v1",`), data[1:]...), 0o600))

	run := startFollow(t, nil, "-o", "json", "--resume", state, dir)
	run.stop(t)
	events, report := run.events(t)
	if report == nil {
		t.Fatal(run.err)
	}
	if len(events) > 0 || len(report.Diagnoses) != 2 || report.Diagnoses[0].Count != 30 || report.Sources[0].Lines != 180 {
		t.Errorf("events %q, findings %+v, sources %+v", formatEvents(events), report.Diagnoses, report.Sources)
	}
}

func TestFollow_QuorumLossOpensAfterMemberDown(t *testing.T) {
	t.Parallel()
	const fixture = "../testdata/raft/long-absence-then-stop/"
	dir := t.TempDir()
	var got []string
	for _, until := range []string{"02:15:30", "23:59:59"} {
		for _, name := range []string{"ctrl1.log", "ctrl2.log", "ctrl3.log"} {
			// Each run finds a new copy of every log, as after rsync.
			appendTo(t, filepath.Join(dir, "staged"), linesBefore(t, fixture+name+".gz", until)...)
			must(t, os.Rename(filepath.Join(dir, "staged"), filepath.Join(dir, name)))
		}
		got = append(got, resumeOnce(t, dir))
	}
	if got[0] != "open member-down" || !strings.HasPrefix(got[1], "open quorum-loss") || strings.Contains(got[1], "resolved") {
		t.Errorf("events %q", got)
	}
}

// linesBefore returns the lines of a compressed JSON log that precede a time of day.
func linesBefore(t *testing.T, name, until string) (lines []string) {
	f, err := os.Open(name)
	must(t, err)
	defer f.Close()
	r, err := gzip.NewReader(f)
	must(t, err)
	data, err := io.ReadAll(r)
	must(t, err)
	for line := range strings.Lines(string(data)) {
		var record struct{ Time time.Time }
		must(t, json.Unmarshal([]byte(line), &record))
		if record.Time.Format(time.TimeOnly) >= until {
			break
		}
		lines = append(lines, line)
	}
	return lines
}
