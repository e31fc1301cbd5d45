package e2e

import (
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/rules"
)

// healthyLogWith returns the records of a controller that logs a routine line every ten minutes for two hours, and a
// message at a level at each of some seconds.
func healthyLogWith(level, file, msg string, seconds ...int) string {
	var log strings.Builder
	write := func(second int, level, file, msg string) {
		at := time.Date(2026, 3, 4, 8, 0, second, 0, time.UTC).Format("2006-01-02T15:04:05.000Z")
		line, _ := json.Marshal(map[string]string{"file": file + ":1", "level": level, "msg": msg, "time": at})
		log.WriteString(string(line) + "\n")
	}
	for second := 0; second <= 7200; second += 10 {
		if second%600 == 0 {
			write(second, "info", "github.com/openziti/ziti/controller/network/network.go", "routine work is done")
		}
		if slices.Contains(seconds, second) {
			write(second, level, file, msg)
		}
	}
	return log.String()
}

func everyTenSeconds(from, to int) (seconds []int) {
	for ; from <= to; from += 10 {
		seconds = append(seconds, from)
	}
	return seconds
}

// forEachErrorRule calls f with a message of each signature that reports an error.
func forEachErrorRule(t *testing.T, f func(sig *rules.Signature, file, msg string)) {
	t.Helper()
	pack, checked := zlogtest.Rules(t), 0
	for _, sig := range pack.Signatures {
		if sig.Severity.Rank() < diagnosis.Error.Rank() || len(sig.Texts) == 0 {
			continue
		}
		text := sig.Texts[0]
		msg := zlogtest.ExampleOf(text)
		e := &event.Event{Msg: msg, Text: msg, Level: event.LevelError, File: text.File}
		if slices.ContainsFunc(pack.Match(e), func(m *event.Match) bool { return m.Signature == sig.ID }) {
			f(sig, text.File, msg)
			checked++
		}
	}
	if checked < 400 {
		t.Errorf("only %d rules were checked", checked)
	}
}

func TestVerdict_NoErrorDisappearsWithoutAReason(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	forEachErrorRule(t, func(sig *rules.Signature, file, msg string) {
		r, _ := zlogtest.DiagnosePasted(t, healthyLogWith("error", file, msg, 3610))
		if r.Verdict != diagnosis.Healthy || len(r.Diagnoses) > 0 {
			return
		}
		hasReason := func(s diagnosis.Signature) bool {
			return s.Disposition == diagnosis.Isolated || s.Disposition == diagnosis.Recovered ||
				s.Disposition == diagnosis.Harmless && s.Normal != ""
		}
		if !slices.ContainsFunc(r.Signatures, hasReason) {
			t.Errorf("%s: healthy without a reason: %+v", sig.ID, r.Signatures)
		}
	})
}

func TestVerdict_NoErrorRepeatsUnderAGreenCheck(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	forEachErrorRule(t, func(sig *rules.Signature, file, msg string) {
		r, _ := zlogtest.DiagnosePasted(t, healthyLogWith("error", file, msg, everyTenSeconds(6000, 7200)...))
		// A rule may state when its lines are harmless, and those of an unproven bug belong to an ordinary rule.
		isExcused := len(sig.Harmless) > 0 || sig.Bug != nil && !sig.Bug.IsConclusive()
		if r.Verdict == diagnosis.Healthy && len(r.Diagnoses) == 0 && !isExcused {
			t.Errorf("%s: healthy although it repeats for the last 20 minutes", sig.ID)
		}
	})
}

func TestVerdict_InventedMessageThatRepeatsIsQuoted(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	const file = "github.com/openziti/ziti/controller/gears/gears.go"
	for _, level := range []string{"warning", "error"} {
		for _, msg := range []string{"gears are stuck", "sprocket 17 slipped: rc=-104", "no answer from the widget"} {
			for _, c := range []struct {
				from, to int
				want     diagnosis.Status // "" for no finding
			}{{6000, 7200, diagnosis.Ongoing}, {3000, 3300, diagnosis.Resolved}, {3000, 3020, ""}} {
				r, _ := zlogtest.DiagnosePasted(t, healthyLogWith(level, file, msg, everyTenSeconds(c.from, c.to)...))
				var got diagnosis.Status
				if len(r.Diagnoses) > 0 && strings.Contains(r.Diagnoses[0].Title, msg) {
					got = r.Diagnoses[0].Status
				}
				if got != c.want {
					t.Errorf("%s %q from %d to %d: status %q, want %q", level, msg, c.from, c.to, got, c.want)
				}
			}
		}
	}
}

func TestVerdict_TunnelerAsItLogs(t *testing.T) {
	t.Parallel()
	const tunnel = "ziti-edge-tunnel:ziti-edge-tunnel.c:608 on_event() =============== service event "
	once := func(minute int, line string) phase { return phase{minute, minute, line} }
	lostRouter := once(100, "   WARN ziti-sdk:channel.c:812 on_channel_close() ch[1] disconnected from edge router[er1] "+
		"-103(software caused connection abort)")
	for name, c := range map[string]struct {
		log  []phase
		want string // the ID or the fault of the first finding
	}{
		"dials get no answer": {[]phase{{200, 240, "  ERROR tunnel-sdk:tunnel_tcp.c:191 on_tcp_client_err() " +
			"client=tcp:100.64.0.1:5000 err=-13, terminating connection"}}, "client-dial-unanswered"},
		"a backend resets": {
			[]phase{{200, 240, "   WARN ziti-sdk:conn_bridge.c:312 on_input() br[1.25] err = -104"}},
			"host-server-breaks-connections"},
		"a hung router": {[]phase{{200, 240, "  ERROR ziti-sdk:channel.c:700 hello_reply_cb() ch[1] failed to receive " +
			"Hello response due to -20(operation did not complete in time)"},
			once(0, "   INFO ziti-sdk:channel.c:270 new_ziti_channel() ch[1] (er1) new channel for ztx[1] identity[a]"),
		}, "router-not-responding"},
		"a proxy": {[]phase{apiFails(200, 240, "-111(connection refused)"),
			once(0, "   INFO ziti-edge-tunnel:ziti-edge-tunnel.c:1271 init_proxy_connector() connecting to OpenZiti "+
				"controller and edge routers through proxy 'proxy.test:3128'")}, "proxy-failing"},
		"an edit": {[]phase{once(100, "   INFO "+tunnel+"(removed) - wiki:s1 ==============="),
			once(100, "   INFO "+tunnel+"(added) - wiki:s1 ===============")}, ""},
		"a lost router": {[]phase{lostRouter}, "client-edge-router-lost"},
		"a removed router": {[]phase{lostRouter,
			once(101, "   INFO ziti-sdk:ziti.c:1500 edge_routers_cb() ztx[1] removing channel[er1]: no longer available"),
			once(101, "   INFO ziti-sdk:channel.c:297 ziti_channel_close() ch[1] closing[er1]")}, "edge-router-removed"},
	} {
		_, out, _ := zlogtest.Run(t, "", "diagnose", "-o", "json", writeTunnelers(t, map[string][]phase{"a": c.log, "b": nil}))
		var r diagnosis.Result
		if err := json.Unmarshal([]byte(out), &r); err != nil {
			t.Fatal(err)
		}
		got := ""
		if len(r.Diagnoses) > 0 {
			got = cmp.Or(r.Diagnoses[0].Fault, r.Diagnoses[0].ID)
		}
		if got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestDial_OldSuccessSaysNothingAboutNow(t *testing.T) {
	t.Parallel()
	const host = "tunnel-cbs:ziti_hosting.c:700 on_hosted_client_connect() hosted_service[wiki] client[%s] " +
		"client_src_addr[tcp:100.64.0.1:4004] dst_addr[tcp:wiki.test:80]: incoming connection"
	dir := writeTunnelers(t, map[string][]phase{"host": {
		{10, 20, "   INFO " + fmt.Sprintf(host, "anna")}, {10, 240, "   INFO " + fmt.Sprintf(host, "laptop")},
		backendFails(180, 240, "wiki", "connection refused"),
	}})
	code, out, _ := zlogtest.Run(t, "", "dial", "wiki", dir, "--node", "anna")
	if code != 1 || !strings.Contains(out, "No dial from anna to service wiki since 2 Mar 08:20") {
		t.Errorf("dial: exit %d\n%s", code, out)
	}
	if code, out, _ := zlogtest.Run(t, "", "diagnose", dir, "--node", "anna"); code != 1 {
		t.Errorf("diagnose: exit %d\n%s", code, out)
	}
	_, out, _ = zlogtest.Run(t, "", "dial", "wiki", dir, "--verbose")
	if before, _, _ := strings.Cut(out, "\nEvidence"); !strings.Contains(before, "\nNext steps") {
		t.Errorf("the steps do not precede the evidence:\n%s", out)
	}
	count := regexp.MustCompile(`at least \d+( of \d+)?`)
	var counts []string
	for _, args := range [][]string{{"diagnose"}, {"dial"}, {"dial", "wiki"}} {
		_, out, _ := zlogtest.Run(t, "", append(args, dir)...)
		counts = append(counts, count.FindString(strings.Join(strings.Fields(out), " ")))
	}
	if len(slices.Compact(slices.Clone(counts))) != 1 || counts[0] == "" {
		t.Errorf("the counts differ: %q", counts)
	}
}

func TestVerdict_NamesWhatTheLinesShow(t *testing.T) {
	t.Parallel()
	snapshot := zlogtest.GoLine("07:00:00", "info", "starting ziti-controller", "nodeId", "ctrl3") +
		zlogtest.GoLine("08:00:00", "info", "restored snapshot to initialized system, restart required. exiting now")
	start := func(clock string) string {
		return zlogtest.CLine(clock, "INFO", "Ziti C SDK version 1.18.7 @g1(HEAD) starting at (2026-04-02T"+clock+".000)") +
			zlogtest.CLine(clock, "WARN", "Identity ztx[/ids/db1.json] is not loaded yet or already removed.")
	}
	probes := func(source string) (log string) {
		for i := range 40 {
			log += zlogtest.GoLine(secondsAfterEight(i), "error", "handshake failed", "remote", fmt.Sprint(source, ":", 5000+i),
				"error", "tls: first record does not look like a TLS handshake")
		}
		return log + zlogtest.GoLine("10:00:00", "info", "still running")
	}
	idle := func(circuits int) (log string) {
		for i := range circuits {
			log += zlogtest.GoLine(secondsAfterEight(i), "info", "removing idle circuit, idle time of 3m0s exceeds max idle time of 2m0s",
				"circuitId", fmt.Sprint("c", i), "maxIdleTime", "2m0s")
		}
		return log
	}
	network := func(change func(dialLogs)) dialLogs {
		logs := workingNetwork()
		change(logs)
		return logs
	}
	for id, c := range map[string]struct{ logs, nearMiss dialLogs }{
		"exited-for-snapshot": {
			dialLogs{"ctrl3.log": snapshot},
			dialLogs{"ctrl3.log": snapshot + zlogtest.GoLine("08:00:05", "info", "starting ziti-controller", "nodeId", "ctrl3")}},
		"identity-never-loads": {
			dialLogs{"db1.log": start("08:00:00") + start("08:00:30") + start("08:01:00")},
			dialLogs{"db1.log": start("08:00:00") + zlogtest.CLine("08:00:01", "INFO", "ziti_ctx[db1] connected to controller") +
				zlogtest.CLine("08:01:00", "INFO", "still running")}},
		"idle-circuits-removed": {
			network(func(l dialLogs) { l["ctrl1.log"] += idle(12) }),
			network(func(l dialLogs) { l["ctrl1.log"] += idle(3) })},
		"port-scan": {
			network(func(l dialLogs) { l["ctrl1.log"] += probes("10.9.0.1"); l["router-a.log"] += probes("10.9.0.1") }),
			network(func(l dialLogs) { l["ctrl1.log"] += probes("10.9.0.1"); l["router-a.log"] += probes("10.9.0.2") })},
		"dial-instance-not-hosted": {
			network(func(l dialLogs) { l.failDials("service sv1 has no terminators for instanceId db7") }),
			network(func(l dialLogs) { l.failDials("service sv1 has no terminators") })},
	} {
		isIt := func(d diagnosis.Diagnosis) bool { return d.ID == id }
		if r := diagnoseFiles(t, c.logs); !slices.ContainsFunc(r.Diagnoses, isIt) {
			t.Errorf("%s is missing: %s", id, describeDecision(r))
		}
		if r := diagnoseFiles(t, c.nearMiss); slices.ContainsFunc(r.Diagnoses, isIt) {
			t.Errorf("%s is reported for a near miss: %s", id, describeDecision(r))
		}
	}
}
