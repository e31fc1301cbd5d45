package e2e

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// monitoringGuideTexts are the texts that OpenZiti's guide to monitoring and troubleshooting HA tells operators to grep
// for. logged is the actual message, where it differs from the guide.
var monitoringGuideTexts = []struct{ page, logged, signature string }{
	{"cluster running without leader for longer than configured threshold", "", "leaderless-threshold"},
	{"entering read-only mode", "peer ctrl2 has version v2.0.1, not matching local version v2.0.3, entering read-only mode", "entering-readonly"},
	{"exiting read-only mode", "cluster back at uniform version, exiting read-only mode", "exiting-readonly"},
	{"peer disconnected", "", "peer-disconnected"},
	{"non-preferred controller gained leadership", "non-preferred controller gained leadership, scheduling transfer in 10s", "non-preferred-leader"},
	{"transferring leadership to preferred leader", "", "preferred-transfer"},
	{"leadership transfer to preferred leader failed, will try next", "", "preferred-leader-not-used"},
	{"no preferred leader peers are connected, retaining leadership", "", "preferred-leader-not-used"},
	{"ClusterHasNoLeaderError", "Cluster has no leader, unable to make model updates.", "cluster-no-leader"},
	{"restored snapshot to initialized system, restart required", "", "snapshot-restart-required"},
}

func TestMonitoringGuide_TextsMatch(t *testing.T) {
	t.Parallel()
	set := zlogtest.Rules(t)
	m := set.Matcher()
	for _, x := range monitoringGuideTexts {
		t.Run(x.page, func(t *testing.T) {
			logged := x.logged
			if logged == "" {
				logged = x.page
			}
			var ids []string
			zlogtest.ForEachRecord(controllerLine("warning", logged, 0), func(e *event.Event) {
				for _, got := range m.Match(e) {
					ids = append(ids, got.Signature)
				}
			})
			if strings.Join(ids, " ") != x.signature {
				t.Errorf("%q is %v, want %s", logged, ids, x.signature)
			}
			if sig := set.Signature(x.signature); sig == nil || sig.Meaning.Get() == "" || len(sig.Causes.Get()) == 0 {
				t.Errorf("%s has no meaning or no causes", x.signature)
			}
		})
	}
}

func controllerLine(level, msg string, at int, more ...string) string {
	return fmt.Sprintf(`{"level":%q,"msg":%q,%s"time":"2026-11-22T%02d:%02d:%02d.000Z"}`+"\n", level, msg, strings.Join(more, ""), 3+at/3600, at/60%60, at%60)
}

// monitoringGuideSymptoms maps each symptom in the guide to the rules that can explain it. Symptoms that the guide
// detects with metrics are recognized by the accompanying log lines.
var monitoringGuideSymptoms = map[string][]string{
	"ClusterHasNoLeaderError on writes":               {"quorum-loss", "network-partition", "cluster-no-leader"},
	"Cluster in read-only mode":                       {"version-mismatch-read-only", "rolling-upgrade", "readonly-write-refused"},
	"Leadership flapping":                             {"leadership-flapping", "timeouts-too-tight", "preferred-leader-not-used"},
	"Peer connectivity flapping":                      {"network-partition", "process-frozen", "restart-loop", "other-controller-silent"},
	"Slow writes / high commit latency":               {"write-rate-limited", "command-queue-full", "raft-enqueue-timeout"},
	"Disk usage growing unexpectedly on a controller": {"disk-full", "raft-take-snapshot-failed", "cluster-log-not-opened"},
	"A new controller can't join the cluster": {"join-unreachable", "cluster-id-mismatch", "certificate-wrong-ca", "certificate-no-spiffe-id",
		"certificate-id-mismatch", "incompatible-versions", "two-bootstrapped-clusters-joined"},
}

func TestMonitoringGuide_SymptomsHaveRules(t *testing.T) {
	t.Parallel()
	set := zlogtest.Rules(t)
	if len(monitoringGuideSymptoms) != 7 {
		t.Errorf("%d symptoms", len(monitoringGuideSymptoms))
	}
	for symptom, ids := range monitoringGuideSymptoms {
		for _, id := range ids {
			if set.Diagnosis(id) == nil && set.Signature(id) == nil {
				t.Errorf("%s: no rule %s", symptom, id)
			}
		}
	}
}

func TestMonitoringGuide_FlappingConnectionIsReported(t *testing.T) {
	t.Parallel()
	log := func(times, every int) string {
		s := controllerLine("info", "starting ziti-controller", 0, `"nodeId":"ctrl1","version":"v2.0.3",`)
		for i := range times {
			s += controllerLine("error", "heartbeat not received in time, closing link", 60+i*every, `"channelId":"ctrl3","channelType":"router",`)
			s += controllerLine("info", "peer connected", 70+i*every, `"peerId":"ctrl3","peerAddr":"tls:10.0.0.3:1280",`)
		}
		return s
	}
	for name, x := range map[string]struct {
		log  string
		want bool
	}{"five in ten minutes": {log(5, 120), true}, "one": {log(1, 1), false}, "one in an hour": {log(5, 3600), false}} {
		_, out, errOut := zlogtest.Run(t, x.log, "diagnose", "-o", "json")
		var r diagnosis.Result
		if err := json.Unmarshal([]byte(out), &r); err != nil {
			t.Fatal(err, errOut)
		}
		found := false
		for _, d := range r.Diagnoses {
			found = found || d.ID == "network-partition" && strings.Contains(d.Summary, "ctrl3")
		}
		if found != x.want {
			t.Errorf("%s: found %v, want %v: %v", name, found, x.want, r.Diagnoses)
		}
	}
}

func TestMonitoringGuide_BenignEventsRaiseNoAlarm(t *testing.T) {
	t.Parallel()
	start := controllerLine("info", "starting ziti-controller", 0, `"nodeId":"ctrl1","version":"v2.0.3",`)
	for name, log := range map[string]string{
		"one peer that disconnects": start + controllerLine("info", "peer disconnected", 60, `"peerId":"ctrl3","peerAddr":"tls:10.0.0.3:1280",`),
		"one peer that connects":    start + controllerLine("info", "peer connected", 60, `"peerId":"ctrl3","peerAddr":"tls:10.0.0.3:1280",`),
		"leadership gained":         start + controllerLine("info", "entering leader state", 60, `"leader":"ctrl1",`),
		"leadership lost":           start + controllerLine("info", "entering follower state", 60, `"leader-id":"ctrl2","leader-address":"tls:10.0.0.2:1280",`),
		"the same as events": `{"namespace":"cluster","event_src_id":"ctrl1","timestamp":"2026-11-22T03:00:01.000000001Z","eventType":"peer.disconnected","index":7,"peers":[{"id":"ctrl3","addr":"tls:10.0.0.3:1280"}]}` + "\n" +
			`{"namespace":"cluster","event_src_id":"ctrl1","timestamp":"2026-11-22T03:00:05.000000001Z","eventType":"leadership.lost","index":8,"leaderId":"ctrl2"}` + "\n",
		"a follower that answers 429": start + controllerLine("info", "health check: GET /health-checks/controller/raft 429", 60),
	} {
		if code, out, errOut := zlogtest.Run(t, log, "diagnose"); code != 0 || !strings.HasPrefix(out, "✔ No problems found") {
			t.Errorf("%s: exit %d\n%s%s", name, code, out, errOut)
		}
	}
}

func TestPack_DiagnosesAreComplete(t *testing.T) {
	t.Parallel()
	set := zlogtest.Rules(t)
	for _, d := range set.Diagnoses {
		if d.CauseText() == "" || d.Summary == "" || len(d.Remedy.Get()) == 0 || len(d.Confirm.Get()) == 0 || len(d.Alternatives.Get()) == 0 || len(d.References) == 0 {
			t.Errorf("%s lacks a cause, summary, remedy, verification step, alternative or reference", d.ID)
		}
	}
}

const routineJournalLine = `2026-11-22T03:00:00.000000+0000 york ziti[7]: ` +
	`{"level":"info","msg":"all is well","time":"2026-11-22T03:00:00.000Z"}` + "\n"

func TestMetrics_LogWithoutKnownMessagesHasTimestamp(t *testing.T) {
	t.Parallel()
	_, out, _ := zlogtest.Run(t, routineJournalLine, "diagnose", "-o", "prometheus")
	for _, want := range []string{`_timestamp_seconds{node="york"} 1795316400`, "zlog_nodes 1", "zlog_verdict_reason{"} {
		if !strings.Contains(out, want) {
			t.Errorf("%s is missing:\n%s", want, out)
		}
	}
}

func TestMetricsScript_ReportsUnitsThatShouldRun(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("the script is for systemd hosts")
	}
	bin, out := t.TempDir(), t.TempDir()
	for name, script := range map[string]string{
		"systemctl":  `case "$2 $3" in "is-active up" | "is-enabled stopped" | "is-failed crashed") ;; *) exit 1 ;; esac`,
		"journalctl": `echo "log of $3"`,
		"zlog":       `for last; do :; done; cat "$2"/* >"$last"`,
	} {
		if err := os.WriteFile(filepath.Join(bin, name), []byte("#!/bin/sh\n"+script), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	script := exec.Command("packaging/monitoring/zlog-metrics", out, "up", "stopped", "crashed", "unused")
	script.Env = append(os.Environ(), "PATH="+bin+":"+os.Getenv("PATH"))
	if text, err := script.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, text)
	}
	const want = `gauge
zlog_unit_active{unit="up"} 1
zlog_unit_active{unit="stopped"} 0
zlog_unit_active{unit="crashed"} 0
log of crashed
log of stopped
log of up
`
	got := readText(t, filepath.Join(out, "zlog-units.prom")) + readText(t, filepath.Join(out, "zlog.prom"))
	if !strings.HasSuffix(got, want) {
		t.Errorf("got\n%s", got)
	}
}
