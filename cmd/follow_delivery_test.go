package cmd

import (
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

// diskFullLog returns the path of a new log with one finding, and a path for a state file.
func diskFullLog(t *testing.T) (log, state string) {
	t.Helper()
	log = filepath.Join(t.TempDir(), "ctrl1.log")
	must(t, os.WriteFile(log, []byte(diskFullLine), 0o600))
	return log, filepath.Join(t.TempDir(), "state")
}

func TestFollow_FailedHookIsRetriedAfterRestart(t *testing.T) {
	t.Parallel()
	log, state := diskFullLog(t)
	sent := filepath.Join(t.TempDir(), "sent")
	run := startFollow(t, nil, "--resume", state, "--on-finding", "false", log)
	run.err.wait(t, "exit status 1")
	run.stop(t)

	startFollow(t, nil, "--resume", state, log).stop(t) // a run without a hook must keep the event
	for range 2 {
		run = startFollow(t, nil, "--resume", state, "--on-finding", "tee -a '"+sent+"'", log)
		run.stop(t)
		data, _ := os.ReadFile(sent)
		if n := strings.Count(string(data), `{"event":"open","diagnosis":{"id":"disk-full"`); n != 1 {
			t.Errorf("the hook has received the event %d times, want 1; stderr: %s", n, run.err)
		}
		if strings.Contains(run.out.String(), "OPEN") {
			t.Errorf("the event was printed again:\n%s", run.out)
		}
	}
}

type fullDevice struct{}

func (fullDevice) Write([]byte) (int, error) { return 0, syscall.ENOSPC }

func TestFollow_FailedOutputIsRetriedAfterRestart(t *testing.T) {
	t.Parallel()
	log, state := diskFullLog(t)
	args := []string{"diagnose", "--follow", "--resume", state, log}
	if code := newEnv(nil, fullDevice{}, newSyncBuffer(), builtinPack).run(t.Context(), args); code != exitError {
		t.Errorf("exit code %d, want %d", code, exitError)
	}
	for _, want := range []int{1, 0} {
		run := startFollow(t, nil, "--resume", state, log)
		run.stop(t)
		if got := strings.Count(run.out.String(), " OPEN "); got != want {
			t.Errorf("printed %d OPEN lines, want %d:\n%s", got, want, run.out)
		}
	}
}

func TestFollow_RefreshesMetricsWhileRunning(t *testing.T) {
	t.Parallel()
	log, _ := diskFullLog(t)
	metrics := filepath.Join(filepath.Dir(log), "zlog.prom")
	run := startFollow(t, nil, "-o", metrics, filepath.Dir(log))
	run.out.wait(t, "OPEN")
	for _, when := range []string{"while running", "after exit"} {
		data, err := os.ReadFile(metrics)
		must(t, err)
		for _, want := range []string{`zlog_findings{id="disk-full",`, "zlog_nodes 1\n", "zlog_source_errors 0\n"} {
			if !strings.Contains(string(data), want) {
				t.Errorf("%s: missing %q in\n%s", when, want, data)
			}
		}
		run.stop(t)
	}
}
