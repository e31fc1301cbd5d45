package e2e

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

func TestHosting_ServiceFailsUntilATerminatorStays(t *testing.T) {
	t.Parallel()
	const lost = "ctrl1: 07:00 controller-starts ctrl1, 07:01 terminator-added wiki, 09:00 terminator-removed wiki, " +
		"09:00:10..09:30/20s circuit-fails wiki, 07:02..12:00/10m controller-runs"
	for name, c := range map[string]struct {
		logs, want string
		alarmed    bool // the manual's hourly job
	}{
		"users give up":  {lost, "^✘.*ongoing.*No terminator has been created for wiki", true},
		"it is repaired": {lost + ", 09:30 terminator-added wiki", "^●", false},
		"another service is repaired": {
			lost + ", 09:00:10..09:30/20s circuit-fails crm, 09:30 terminator-added crm", "^✘.*ongoing", true,
		},
		"its host flaps": {
			lost + ", 09:10:05..09:32:05/2m terminator-added wiki, 09:10:08..09:32:08/2m terminator-removed wiki",
			"^✘.*lost its last terminator again at 09:32:08", true,
		},
		"its host is stopped long after the repair": {
			lost + ", 09:30 terminator-added wiki, 11:30 terminator-removed wiki", "^●", false,
		},
		"another member creates a terminator": {lost + ", 09:31 terminator-applied", `^\?.*stopped at`, false},
		"the controller's log begins later": {
			"anna: 07:00 tunneler-starts anna er1, 09:00..09:30/20s no-terminator wiki, 12:00 tunneler-runs; " +
				"ctrl1: 11:00..12:00/10m controller-runs",
			`^\?.*cannot tell whether it was repaired`, false,
		},
		"a client whose dials had worked": {
			"anna: 08:00..08:30 tunnel-works wiki, 09:00..09:30/20s tunnel-fails wiki, 12:00 tunnel-works crm",
			"^✘.*stopped at 09:30:00, but no later success.*1. Retry what failed", true,
		},
	} {
		t.Run(name, func(t *testing.T) {
			logs := writeEntries(t, c.logs)
			_, out, _ := zlogtest.Run(t, "", logs)
			zlogtest.CheckText(t, zlogtest.Unwrap(out), c.want, "")
			if code, out, _ := zlogtest.Run(t, "", logs, "--since", "1h", "--ongoing"); (code == 1) != c.alarmed {
				t.Errorf("the last hour exits with %d:\n%s", code, out)
			}
		})
	}
}

func TestHosting_DialShowsALostHost(t *testing.T) {
	t.Parallel()
	const (
		hosted = "gw1: 07:00 tunneler-starts gw1 er1, 07:00:01 hosts wiki, 08:00..08:30 dial-arrives wiki; " +
			"ctrl1: 07:00 controller-starts ctrl1, 07:01 terminator-added wiki"
		removed = ", 09:00 terminator-removed wiki"
	)
	for name, c := range map[string]struct{ logs, want string }{
		"it is hosted":           {hosted, "^✔"},
		"it lost its terminator": {hosted + removed, `^\?.*last known terminator was removed at 09:00:00`},
		"its host was stopped":   {hosted + "; gw1: 09:00 tunneler-stops", `^\?.*last known host, gw1`},
		"another host remains":   {hosted + ", 10:00 controller-runs; gw1: 09:00 tunneler-stops", "^✔"},
		"it is hosted again":     {hosted + removed + ", 09:05 terminator-added wiki", "^✔"},
	} {
		t.Run(name, func(t *testing.T) {
			logs := writeEntries(t, c.logs)
			_, out, _ := zlogtest.Run(t, "", "dial", "wiki", logs)
			zlogtest.CheckText(t, zlogtest.Unwrap(out), c.want, "")
			if code, out, _ := zlogtest.Run(t, "", logs); code != 0 {
				t.Errorf("the diagnosis exits with %d before any dial has failed:\n%s", code, out)
			}
		})
	}
}

func TestHosting_RestartDoesNotEndTheLossOfAServiceInUse(t *testing.T) {
	t.Parallel()
	const lost = "gw1: 07:00 tunneler-starts gw1 er1, 07:00:01 hosts wiki, 07:01..11:00/2m tunneler-runs, " +
		"09:00 service-unavailable wiki, 09:20 tunneler-starts gw1 er1"
	for logs, want := range map[string]string{lost: "^●", lost + ", 08:00..08:30 dial-arrives wiki": "^✘"} {
		_, out, _ := zlogtest.Run(t, "", writeEntries(t, logs))
		zlogtest.CheckText(t, out, want, "")
	}
}

func TestEndings_DeletedServiceIsNoLongerAwaited(t *testing.T) {
	t.Parallel()
	const event = `{"namespace":"entityChange","event_src_id":"ctrl1","timestamp":"DAYT%s:00.000Z","eventId":"e1",` +
		`"eventType":"deleted","entityType":"services","initialState":{"id":"s1","name":"%s"}}` + "\n"
	var host glanceLog
	host.serve("crm", "10.1.1.6:80", 0, 179)
	host.serve("wiki", "10.1.1.5:80", 0, 19)
	for minute := 20; minute < 50; minute++ {
		host.add(minute, "ERROR", "hosted_service[wiki] client[anna]: connect to 10.1.1.5:80 failed: connection refused")
	}

	day := regexp.MustCompile(`\d{4}-\d\d-\d\d`).FindString(host[0])
	for _, c := range []struct{ service, at, want string }{
		{"wiki", "09:55", "^●.*wiki was deleted"}, {"blog", "09:55", "^✘"}, {"wiki", "09:30", "^✘"},
	} {
		events := glanceLog{strings.Replace(fmt.Sprintf(event, c.at, c.service), "DAY", day, 1)}
		dir := events.write(t, host.write(t, t.TempDir(), "host.log"), "events.log")
		zlogtest.CheckText(t, runUnwrapped(t, dir), c.want, "")
	}
}
