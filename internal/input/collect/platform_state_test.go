//go:build unix

package collect

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"
)

func TestRun_ContainerState(t *testing.T) {
	for state, isDown := range map[string]bool{
		`"ExitCode": 137`: true, `"ExitCode": 2, "Running": true, "Restarting": true`: true,
		`"ExitCode": 143`: false, `"ExitCode": 0`: false, `"Running": true`: false,
	} {
		m := dockerMachine(t, `{"Id": "1", "Name": "/er", "RestartCount": 5, "Config": {"Image": "openziti/ziti-router"},
 "State": {`+state+`, "FinishedAt": "2026-11-22T19:59:00Z"}}`)
		m.write("er", routerStart(50))

		result := collect(t, Options{}).diagnose(t)

		if hasDiagnosis(result, "container-not-running") != isDown || !isDown && len(result.Diagnoses) > 0 {
			t.Errorf("%s: diagnoses = %+v", state, result.Diagnoses)
		}
	}
}

// Someone who edits a configuration also restarts a router three times, but Docker does not count that.
func TestRun_RestartCountConfirmsSilentExits(t *testing.T) {
	for _, c := range []struct {
		count, minutes int
		want           bool
	}{{3, 1, true}, {3, 15, true}, {0, 1, false}, {0, 15, false}} {
		m := dockerMachine(t, fmt.Sprintf(`{"Id": "1", "Name": "/er", "RestartCount": %d,
 "Config": {"Image": "openziti/ziti-router"}, "State": {"Running": true, "FinishedAt": "2026-11-22T19:52:55Z"}}`, c.count))
		m.write("er", routerStart(53-3*c.minutes)+routerStart(53-2*c.minutes)+routerStart(53-c.minutes)+routerStart(53))

		if result := collect(t, Options{}).diagnose(t); hasDiagnosis(result, "exits-silently-in-loop") != c.want {
			t.Errorf("%+v: diagnoses = %+v", c, result.Diagnoses)
		}
	}
}

func routerStart(minute int) string {
	return fmt.Sprintf(`{"configFile":"config.yml","file":"github.com/openziti/ziti/ziti/run/run_router.go:76",`+
		`"func":"github.com/openziti/ziti/ziti/run.(*RouterAction).Run","level":"info","msg":"starting ziti router",`+
		`"routerId":"er1","time":"2026-11-22T19:%02d:00.000Z","version":"v1.6.8"}`+"\n", minute)
}

func TestContainerStatusLines(t *testing.T) {
	now := time.Date(2026, 11, 22, 20, 0, 0, 0, time.UTC)
	const (
		oom    = `"lastState": {"terminated": {"reason": "OOMKilled", "exitCode": 137, "startedAt": "2026-11-22T19:28:00Z", "finishedAt": "2026-11-22T19:30:00Z"}}`
		since  = `"state": {"running": {"startedAt": "2026-11-22T19:%d:00Z"}}`
		exited = `"state": {"terminated": {"reason": "Error", "exitCode": %d, "finishedAt": "2026-11-22T19:30:00Z"}}`
	)
	for status, want := range map[string]string{
		`"restartCount": 9, ` + oom + "," + fmt.Sprintf(since, 55): "restarts=9 looping=yes)",
		`"restartCount": 9, ` + oom + "," + fmt.Sprintf(since, 35): "restarts=9 running=yes)",
		`"restartCount": 1, ` + oom + "," + fmt.Sprintf(since, 55): "restarts=1 running=yes)",
		fmt.Sprintf(exited, 137):                                   "container is not running",
		fmt.Sprintf(exited, 143):                                   "container has terminated",
	} {
		var s containerStatus
		if err := json.Unmarshal([]byte("{"+status+"}"), &s); err != nil {
			t.Fatal(err)
		}

		c := &collector{Time: now, Since: time.Hour}
		if lines := c.containerStatusLines(&pod{}, s); len(lines) != 1 || !strings.Contains(lines[0].text, want) {
			t.Errorf("%s: got %v, want %q", status, lines, want)
		}
	}
}

func TestLastSetUp_IgnoresFormerPodOfSameName(t *testing.T) {
	var p pod
	p.Metadata.UID = "new"
	started := podEvent{Reason: "Started", LastTimestamp: time.Unix(60, 0)}
	for uid, want := range map[string]time.Time{"new": started.LastTimestamp, "old": {}} {
		started.InvolvedObject.UID = uid
		if got := lastSetUp(&p, []podEvent{started}); !got.Equal(want) {
			t.Errorf("%s: got %v, want %v", uid, got, want)
		}
	}
}

func TestRun_UnavailableLogIsNotStored(t *testing.T) {
	m := dockerMachine(t, `{"Id": "1", "Name": "/er", "Config": {"Image": "openziti/ziti-router"}}`)
	m.write("er", "[pod/er/ziti-router] unable to retrieve container logs for containerd://af61b0a166cd")

	collect(t, Options{}).wantMissed(t, "the log", "unable to retrieve container logs", true)
}
