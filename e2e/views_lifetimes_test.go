package e2e

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
)

// zrokLine returns a JSON line of zrok, some time after 08:00.
func zrokLine(after time.Duration, level, message string) string {
	return fmt.Sprintf(`{"func":"main.(*sharePublicCommand).run","file":"/src/zrok/cmd/zrok/sharePublic.go:1",`+
		`"level":%q,"msg":%q,"time":%q}`+"\n",
		level, message, time.Date(2026, 4, 2, 8, 0, 0, 0, time.UTC).Add(after).Format(time.RFC3339))
}

func TestViews_RestartLoopIsDownAndOneEvent(t *testing.T) {
	t.Parallel()
	const ready = "access your zrok share: https://demo.share.example.com"
	log := zrokLine(0, "info", ready) + zrokLine(time.Hour, "info", ready)
	for i := range 6 {
		log += zrokLine(2*time.Hour+time.Duration(i)*30*time.Second, "error",
			"An error occurred (open /dev/tty: no such device or address)")
	}
	log += zrokLine(3*time.Hour, "info", ready) + zrokLine(4*time.Hour, "info", "[] -> GET /")

	if _, out, _ := zlogtest.Run(t, log, "state", "--at", "2026-04-02 10:30"); !strings.Contains(out, "crash loop") {
		t.Errorf("want a process that is down:\n%s", out)
	}
	if _, out, _ := zlogtest.Run(t, log, "state", "--at", "2026-04-02 10:01:10"); !strings.Contains(zlogtest.Unwrap(out),
		"crashed 6 times from 10:00:00 to 10:02:30: open /dev/tty") {
		t.Errorf("want the loop with its count and reason:\n%s", out)
	}
	_, out, _ := zlogtest.Run(t, log, "timeline")
	if strings.Count(out, "crashed") != 1 || !strings.Contains(out, "crashed 6 times") ||
		!strings.Contains(out, "restarted after 1h\n") {
		t.Errorf("want the failed starts in one row, and the whole downtime:\n%s", out)
	}
	if d := zlogtest.Diagnose(t, log).Diagnoses[0]; d.Status != diagnosis.Resolved || d.Until.Hour() != 11 {
		t.Errorf("%s is %s until %v, want resolved by the last start", d.ID, d.Status, d.Until)
	}
}

// zrok prints its fatal errors without a timestamp, and only a reserved share logs a line before it is ready.
func TestViews_EveryLaunchOfZrokIsOneProcess(t *testing.T) {
	t.Parallel()
	const (
		ready   = "access your zrok share: https://demo.share.example.com"
		target  = "sharing target: 'http://127.0.0.1:3000'"
		refused = "[ERROR]: unable to create share (unable to create share: [POST /share][401] shareUnauthorized)\n"
	)
	log := zrokLine(0, "info", ready) +
		zrokLine(time.Hour, "error", "error shutting down 'demo': error deleting share: EOF") +
		zrokLine(time.Hour+time.Minute, "info", ready) +
		strings.Replace(zrokLine(2*time.Hour, "info", target), "00Z", "00.250Z", 1) +
		"[ERROR]: An error occurred (open /dev/tty: no such device or address)\n" + strings.Repeat(refused, 20) +
		zrokLine(3*time.Hour-time.Second, "info", target) + // killed during its startup
		zrokLine(3*time.Hour, "info", target) + zrokLine(3*time.Hour+time.Minute, "info", ready) +
		zrokLine(4*time.Hour, "info", "[] -> GET /")

	for at, want := range map[string]string{
		"09:00:30": "stopped", "10:30:00": "shareUnauthorized; restarted at 10:59:59", "11:00:30": "started at 11:00:00",
		"11:30:00": "started at 11:00:00",
	} {
		if _, out, _ := zlogtest.Run(t, log, "state", "--at", "2026-04-02 "+at); !strings.Contains(zlogtest.Unwrap(out), want) {
			t.Errorf("want %q at %s:\n%s", want, at, out)
		}
	}
	if _, out, _ := zlogtest.Run(t, log, "timeline"); !strings.Contains(out, "10:00:00.250  crashed 21 times after 10:00:00") {
		t.Errorf("want all failed starts in one row:\n%s", out)
	}
	if got := zlogtest.Diagnose(t, log).Nodes[0].Starts; got != 25 {
		t.Errorf("got %d starts, want 25", got)
	}
}

func TestViews_LineWithoutTimestampHasOnlyALowerBound(t *testing.T) {
	t.Parallel()
	for _, last := range []string{
		"panic: runtime error: index out of range [3] with length 3\n",
		"[ERROR]: unable to create share (unable to load environment; did you 'zrok enable'?)\n",
	} {
		log := zrokLine(0, "info", "[] -> GET /") + last
		if _, out, _ := zlogtest.Run(t, log); !strings.Contains(out, "≥08:00:00") ||
			!strings.Contains(out, "seen once, after 2 Apr 08:00:00") {
			t.Errorf("want a lower bound:\n%s", out)
		}
		if _, out, _ := zlogtest.Run(t, log, "timeline"); !strings.Contains(zlogtest.Unwrap(out), diagnosis.UntimedNote) {
			t.Errorf("want a note on the time:\n%s", out)
		}
		log += zrokLine(time.Hour, "info", "access your zrok share: https://demo.share.example.com")
		if _, out, _ := zlogtest.Run(t, log, "timeline"); strings.Contains(zlogtest.Unwrap(out), "1h"+diagnosis.UntimedNote) {
			t.Errorf("the next line has its own time:\n%s", out)
		}
	}
	log := zrokLine(0, "info", "[] -> GET /") +
		"[ERROR]: unable to create share (unable to load environment; did you 'zrok enable'?)\n" +
		zrokLine(time.Hour, "info", "access your zrok share: https://demo.share.example.com")
	if _, out, _ := zlogtest.Run(t, log); !strings.Contains(out, "resolved · between 2 Apr 08:00:00 and 09:00:00") {
		t.Errorf("want the period as bounds:\n%s", out)
	}
}

func TestViews_FailedStartsWithoutTimestamps(t *testing.T) {
	t.Parallel()
	const failure = "[ERROR]: unable to create share (unable to load environment; did you 'zrok enable'?)\n"
	log := zrokLine(0, "info", "[] -> GET /") + strings.Repeat(failure, 3) +
		zrokLine(time.Hour, "info", "access your zrok share: https://demo.share.example.com")
	_, out, _ := zlogtest.Run(t, log, "state", "--at", "2026-04-02 08:30:00")
	if !strings.Contains(zlogtest.Unwrap(out), "crashed 3 times after 08:00:00: unable to load environment") {
		t.Errorf("want the failed starts:\n%s", out)
	}
}

// A server that logs nothing while all is well has not been asleep.
func TestViews_QuietApplicationHasRecovered(t *testing.T) {
	t.Parallel()
	const failure = "failed to check if service list update is available"
	log := zrokLine(0, "info", "access your zrok share: https://demo.share.example.com")
	for minute := 60; minute <= 90; minute++ {
		log += zrokLine(time.Duration(minute)*time.Minute, "error", failure)
	}
	log += zrokLine(6*time.Hour, "error", failure) + zrokLine(9*time.Hour, "info", "[] -> GET /")
	if d := zlogtest.Diagnose(t, log).Diagnoses[0]; d.Until.Format("15:04") != "09:30" {
		t.Errorf("%s ends at %v, want 09:30", d.ID, d.Until)
	}
}

func TestViews_RestartWithoutShutdownLine(t *testing.T) {
	t.Parallel()
	var log string
	for hour := range 3 {
		start := time.Duration(hour) * time.Hour
		log += zrokLine(start, "info", "access your zrok share: https://demo.share.example.com") +
			zrokLine(start+time.Hour-time.Second, "info", "[] -> GET /")
	}
	r := zlogtest.Diagnose(t, log)
	if r.Nodes[0].Starts != 3 {
		t.Errorf("got %d starts, want 3", r.Nodes[0].Starts)
	}
	for _, s := range r.Timeline.Lanes[0].Spans {
		if s.State != "up" {
			t.Errorf("the log has lines throughout, but the lane has %+v", s)
		}
	}
}

func TestViews_RemovedMemberFollowsNobody(t *testing.T) {
	t.Parallel()
	_, out, _ := zlogtest.Run(t, "", "state", "--at", "2026-11-22 19:32:35", "testdata/logs/two-bootstrapped-join")
	if !strings.Contains(out, "ctrl2: removed from the cluster at 19:32:32") {
		t.Error(out)
	}
}

func TestViews_SilenceBetweenRequestsIsNoRecovery(t *testing.T) {
	t.Parallel()
	const failure = "error proxying: dial tcp 127.0.0.1:3000: connect: connection refused"
	log := zrokLine(0, "info", "access your zrok share: https://demo.share.example.com")
	for _, start := range []time.Duration{time.Hour, 6 * time.Hour} {
		for minute := range 20 {
			log += zrokLine(start+time.Duration(minute)*time.Minute, "error", failure)
		}
	}
	log += zrokLine(12*time.Hour, "info", "[] -> GET /")
	if d := zlogtest.Diagnose(t, log).Diagnoses[0]; !strings.Contains(d.Summary, "cannot tell whether it was repaired") {
		t.Errorf("%s: %s", d.ID, d.Summary)
	}
	if _, out, _ := zlogtest.Run(t, log, "timeline"); strings.Contains(out, "Resolved") {
		t.Error(out)
	}
}
