package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
)

// A draftLog is the lines of one node, by the second after midnight at which each was logged.
type draftLog []draftLine

type draftLine struct {
	second int
	text   string
}

const (
	sixAM, sevenAM, eightAM, nineAM, tenAM = 6 * 3600, 7 * 3600, 8 * 3600, 9 * 3600, 10 * 3600

	hubRefuses  = "dial tcp 10.0.0.5:1280: connect: connection refused"
	hubTimesOut = "dial tcp 10.0.0.5:1280: i/o timeout"
	hubUnknown  = "dial tcp: lookup hub.example on 127.0.0.53:53: no such host"
)

func clockAt(second int) string { return time.Unix(int64(second), 0).UTC().Format(time.TimeOnly) }

// every adds a record at an interval, from one second until just before another.
func (l draftLog) every(from, to, interval int, level, msg string, fields ...string) draftLog {
	l = slices.Clone(l)
	for s := from; s < to; s += interval {
		l = append(l, draftLine{s, zlogtest.GoLine(clockAt(s), level, msg, fields...)})
	}
	return l
}

func (l draftLog) at(second int, level, msg string, fields ...string) draftLog {
	return l.every(second, second+1, 1, level, msg, fields...)
}

func (l draftLog) plain(second int, text string) draftLog {
	return append(slices.Clone(l), draftLine{second, text + "\n"})
}

func (l draftLog) idle(from, to int) draftLog { return l.every(from, to, 900, "info", "nothing to do") }

func (l draftLog) controllerStarts(second int, id string) draftLog {
	return l.at(second, "info", "starting ziti-controller", "nodeId", id, "version", "v1.6.8").
		at(second, "info", "edge initialized").
		at(second+5, "info", "accepted new router connection", "routerId", "er1")
}

func (l draftLog) routerStarts(second int, id string) draftLog {
	return l.at(second, "info", "starting ziti router", "routerId", id, "version", "v1.6.8").connects(second + 5)
}

func (l draftLog) connects(second int) draftLog {
	return l.at(second, "info", "successfully connected to controller",
		"endpoint", "tls:hub.example:1280", "func", "github.com/openziti/ziti/router/env.connect")
}

// reconnects adds a loss of the control channel, and its recovery.
func (l draftLog) reconnects(lost, back int) draftLog {
	const channel = "u{reconnecting}->i{hub/fmlZ}"
	return l.at(lost, "error", "rx error. closed peer and starting reconnection process", "_context", channel).
		at(back, "info", "reconnected", "_context", channel).
		at(back, "info", "resending link states after reconnect", "ctrlId", "hub")
}

func (l draftLog) cannotConnect(from, to int, err string) draftLog {
	return l.every(from, to, 20, "error", "unable to connect controller",
		"endpoint", "tls:hub.example:1280", "error", "error connecting ctrl ("+err+")")
}

// inJournal returns l as journalctl prints it. Lines about the unit are systemd's.
func (l draftLog) inJournal() (out draftLog) {
	for _, line := range l {
		writer := "ziti[824]"
		if strings.Contains(line.text, "ziti-controller.service") {
			writer = "systemd[1]"
		}
		text := fmt.Sprintf("2026-04-02T%s+00:00 hub %s: %s", clockAt(line.second), writer, line.text)
		out = append(out, draftLine{line.second, text})
	}
	return out
}

type draftLogs map[string]draftLog

func (logs draftLogs) answer(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	for name, log := range logs {
		var text strings.Builder
		bySecond := func(a, b draftLine) int { return a.second - b.second }
		for _, line := range slices.SortedStableFunc(slices.Values(log), bySecond) {
			text.WriteString(line.text)
		}
		if err := os.WriteFile(filepath.Join(dir, name+".log"), []byte(text.String()), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	_, out, _ := zlogtest.Run(t, "", dir)
	return out
}

// A refutation is some logs that would make a sentence of the answer false.
type refutation struct {
	name      string
	logs      draftLogs
	want, not string
}

func checkRefutations(t *testing.T, all []refutation) {
	t.Helper()
	for _, c := range all {
		t.Run(c.name, func(t *testing.T) { zlogtest.CheckText(t, c.logs.answer(t), c.want, c.not) })
	}
}

func TestStatements_Shutdown(t *testing.T) {
	t.Parallel()
	stopped := draftLog{}.controllerStarts(sixAM, "hub").idle(sixAM, sevenAM).
		at(sevenAM, "info", "shutting down ziti-controller")
	router := draftLog{}.routerStarts(sixAM, "er1").idle(sixAM, eightAM)
	refused := router.cannotConnect(sevenAM+1, eightAM, hubRefuses)
	unnamed := draftLog{}.idle(sixAM, sevenAM).
		at(sixAM, "info", "edge initialized", "func", "github.com/openziti/ziti/controller/server.Run").
		at(sevenAM, "info", "shutting down ziti-controller")
	next := draftLog{}.controllerStarts(sevenAM+5, "other").idle(sevenAM+10, eightAM)

	checkRefutations(t, []refutation{
		{"nothing follows", draftLogs{"hub": stopped, "er1": refused}, "did not restart", ""},
		{"a panic follows", draftLogs{"hub": stopped.plain(sevenAM, "panic: close of closed channel"), "er1": refused},
			"hub crashed", "not crash"},
		{"systemd starts it", draftLogs{
			"hub": stopped.plain(sevenAM+30, "Started ziti-controller.service - OpenZiti Controller.").inJournal(),
			"er1": refused,
		}, "shut down at 07:00 and restarted", "not restart"},
		{"a router reconnects", draftLogs{"hub": stopped, "er1": router.reconnects(sevenAM, sevenAM+20)},
			"No problems found", "not restarted"},
		{"the next file may be its own", draftLogs{"old": unnamed, "new": next}, "No problems found", "not restarted"},
		{"the next file is another's", draftLogs{"hub": stopped, "other": next}, "hub shut down .* not restarted", ""},
	})
}

func TestStatements_Exits(t *testing.T) {
	t.Parallel()
	running := draftLog{}.controllerStarts(sixAM, "hub").idle(sixAM, tenAM+1000)
	killedAt := func(seconds ...int) draftLogs {
		log := running
		for _, s := range seconds {
			log = log.plain(s, "ziti-controller.service: Main process exited, code=killed, status=9/KILL").
				plain(s, "ziti-controller.service: Failed with result 'oom-kill'.").
				controllerStarts(s+5, "hub")
		}
		return draftLogs{"hub": log.inJournal()}
	}
	const fatal = "out of widgets"
	twice := running.at(sevenAM, "fatal", fatal).controllerStarts(sevenAM+5, "hub").
		at(eightAM, "fatal", fatal).controllerStarts(eightAM+5, "hub")

	fastLoop := draftLog{}.controllerStarts(sixAM, "hub").idle(sixAM+840, sevenAM).
		every(sevenAM, sevenAM+120, 3, "info", "starting ziti-controller", "nodeId", "hub").
		every(sevenAM+1, sevenAM+120, 3, "fatal", fatal)

	checkRefutations(t, []refutation{
		{"one OOM kill", killedAt(sevenAM), "was killed by the OOM killer .*resolved", "without logging|no rule"},
		{"OOM kills recur", killedAt(sevenAM, eightAM+400, nineAM, tenAM),
			"ongoing .* hub has exited 4 times since 2 Apr 07:00:00", ""},
		{"OOM kills come in pairs", killedAt(sevenAM, sevenAM+600, sevenAM+5400, sevenAM+6000, tenAM),
			"ongoing .* ×5", "3 times"},
		{"two brief exits are no long outage", draftLogs{"hub": twice},
			"2 times, last 2 Apr 08:00:00 to 08:00:05 .*×2", ""},
		{"a fast loop after a power cut", draftLogs{"hub": fastLoop}, "exited 40 times", ""},
	})
}

func TestStatements_FastLoopCountsEveryPanic(t *testing.T) {
	t.Parallel()
	var log draftLog
	for s := sevenAM; s < sevenAM+180; s += 3 {
		log = log.plain(s, "Started ziti-controller.service - OpenZiti Controller.").
			at(s, "error", "error loading config", "error", "bad config").plain(s, "panic: bad config").
			plain(s, "ziti-controller.service: Main process exited, code=exited, status=2/INVALIDARGUMENT")
	}
	var text strings.Builder
	for _, line := range log.inJournal() {
		text.WriteString(line.text)
	}

	if crash := zlogtest.Diagnose(t, text.String()).Crashes[0]; crash.Count != 60 {
		t.Errorf("want 60 crashes; got %+v", crash)
	}
}

func TestStatements_Connections(t *testing.T) {
	t.Parallel()
	router := func(id string) draftLog { return draftLog{}.routerStarts(sixAM, id).idle(sixAM, tenAM) }
	cutOff := func(id string) draftLog { return router(id).cannotConnect(nineAM, tenAM, hubTimesOut) }
	hub := draftLog{}.controllerStarts(sixAM, "hub")

	checkRefutations(t, []refutation{
		{"all lose the controller", draftLogs{
			"hub": hub.idle(sixAM, eightAM), "er1": cutOff("er1"), "er2": cutOff("er2"),
		}, "went down", ""},
		{"another router connects", draftLogs{
			"hub": hub.idle(sixAM, eightAM), "er1": cutOff("er1"), "er2": cutOff("er2"),
			"er3": router("er3").reconnects(nineAM+900, nineAM+901),
		}, "er1 and er2 cannot reach", "went down"},
		{"the log of the controller only ends", draftLogs{
			"hub": hub.idle(sixAM, nineAM).at(nineAM-5, "warning", "widget cache is cold"), "er1": cutOff("er1"),
		}, "timed out", "before it stopped"},
		{"a lookup failed before the certificate did", draftLogs{
			"hub": hub.idle(sixAM, tenAM),
			"er1": router("er1").cannotConnect(sevenAM, sevenAM+600, hubUnknown).
				cannotConnect(sevenAM+600, sevenAM+1800, "x509: certificate signed by unknown authority").
				connects(sevenAM + 1800),
		}, "for (about|at least) (19|20)m", "about 30m"},
		{"interfaces change all the time", draftLogs{
			"er1": router("er1").
				every(sixAM+3400, nineAM, 3600, "info", "reporting 7 interfaces because interfaces changed").
				every(nineAM, tenAM, 30, "error", "accept failed", "error", "accept4: too many open files"),
		}, "too many open files", "interfaces"},
	})
}

func TestStatements_UnknownErrorAfterAPause(t *testing.T) {
	t.Parallel()
	failing := func(l draftLog, from, to int) draftLog {
		return l.every(from, to, 30, "error", "could not frobnicate", "error", "widget is bent")
	}
	ongoing := failing(draftLog{}.controllerStarts(sixAM, "hub").idle(sixAM, nineAM), nineAM, nineAM+900)

	checkRefutations(t, []refutation{
		{"an earlier run", draftLogs{"hub": failing(ongoing, sevenAM, sevenAM+900)}, "×60", "30 times"},
		{"an earlier line", draftLogs{"hub": failing(ongoing, sixAM+500, sixAM+501)}, "×31", "other type of error"},
	})
}

func TestStatements_HowItEnded(t *testing.T) {
	t.Parallel()
	running := draftLog{}.routerStarts(sixAM, "er1").idle(sixAM, tenAM)
	failing := draftLog{}.idle(sixAM, tenAM).cannotConnect(sevenAM, eightAM, hubUnknown)
	restarted := running.cannotConnect(sevenAM, eightAM, hubUnknown).at(eightAM, "info", "shutting down ziti router").
		at(eightAM+5, "info", "starting ziti router", "routerId", "er1")
	checkRefutations(t, []refutation{
		{"a success proves the recovery", draftLogs{"er1": failing.connects(eightAM)}, "connected at 08:00:00|← the recovery", "only sign"},
		{"a start does not", draftLogs{"er1": restarted}, "er1", "← the recovery|Nothing is left|No repair is needed"},
		{"a relapse", draftLogs{"er1": failing.connects(eightAM).cannotConnect(nineAM, tenAM, hubUnknown)}, "ongoing", "Nothing is left|No repair is needed"},
		{"the error outlasts a restart", draftLogs{"er1": restarted.cannotConnect(eightAM+10, tenAM, hubUnknown)}, "Restarting .* at 08:00:05 did not help", "Nothing is left"},
		{"it helped for a while", draftLogs{"er1": restarted.connects(eightAM+10).cannotConnect(eightAM+200, tenAM, hubUnknown)}, "ongoing", "did not help"},
		{"another error follows it", draftLogs{"er1": restarted.cannotConnect(eightAM+10, tenAM, hubRefuses)}, "ongoing", "did not help"},
	})
}

func TestStatements_StartBySystemdIsNoProof(t *testing.T) {
	t.Parallel()
	const generated = "this environment is using a default generated trust domain [spiffe://174b35fe]"
	killed := draftLog{}.idle(sixAM, tenAM).at(sevenAM-20, "error", "handshake failed", "error", "EOF").
		plain(sevenAM, "ziti-controller.service: Main process exited, code=killed, status=9/KILL").
		plain(sevenAM, "ziti-controller.service: Failed with result 'oom-kill'.").
		plain(sevenAM+8, "Started ziti-controller.service - OpenZiti Controller.").
		at(sevenAM+8, "warning", generated).at(sevenAM+9, "info", "starting ziti-controller", "nodeId", "hub")

	checkRefutations(t, []refutation{
		{"a warning precedes the startup line", draftLogs{"hub": killed.inJournal()}, "out of memory",
			"(Controller\\.|\\)) +← the recovery|without logging a shutdown"},
	})
}

func TestStatements_FailedReloadBeforeFailedStart(t *testing.T) {
	t.Parallel()
	const denied = "open /pki/server.key: permission denied"
	startsFail := func(err string) draftLogs {
		log := draftLog{}.idle(sixAM, nineAM).at(sevenAM, "error", "could not reload identity configuration: "+denied)
		return draftLogs{"hub": log.every(nineAM, nineAM+20, 5, "error", "error starting ziti-controller", "error", err)}
	}

	checkRefutations(t, []refutation{
		{"the same file", startsFail("unable to load identity (" + denied + ")"), "unreadable", "Other findings"},
		{"another file", startsFail("unable to load identity (open /pki/ca.pem: permission denied)"),
			"Other findings.*reload failed", "resolved"},
	})
}

func TestStatements_ExitAfterTheQuotedError(t *testing.T) {
	t.Parallel()
	const denied = "open /var/lib/ziti-controller/raft/raft.db: permission denied"
	log := draftLog{}.at(sevenAM, "info", "starting ziti-controller", "nodeId", "hub", "version", "v2.0.3").
		at(sevenAM, "error", "failed to initialize raft bolt storage", "error", denied).
		at(sevenAM, "panic", "error starting raft", "error", denied)

	checkRefutations(t, []refutation{{"it stays down", draftLogs{"hub": log}, "exited with a fatal error|the process exits", ""}})
}

func TestStatements_CloneIsTurnedOff(t *testing.T) {
	t.Parallel()
	log := draftLog{}.controllerStarts(sixAM, "hub").every(sixAM, tenAM, 120, "info", "nothing to do")
	for turn := range 20 {
		from := sevenAM + turn*60
		rejected := fmt.Sprintf("connection handler error for [tls:192.0.2.%d:40000] "+
			"(router already connected id: er1, name: er1)", 1+turn%2)
		log = log.at(from, "warning", "router already connected, but churn threshold met. replacing connection", "routerId", "er1").
			at(from, "info", "accepted new router connection", "routerId", "er1").
			every(from+5, from+60, 5, "error", "router already connected and churn threshold not met", "routerId", "er1").
			every(from+5, from+60, 5, "error", rejected)
	}

	checkRefutations(t, []refutation{{"the other stays connected", draftLogs{"hub": log}, "Two hosts used", "ongoing"}})
}

func TestStatements_KillAfterFullDisk(t *testing.T) {
	t.Parallel()
	restartsAt := func(second int) draftLogs {
		return draftLogs{"hub": draftLog{}.controllerStarts(sixAM, "hub").every(sixAM+60, tenAM+900, 20, "info", "nothing to do").
			every(sevenAM, sevenAM+300, 60, "error", "unhandled error returned to REST API",
				"error", "write /data/bbolt.db: no space left on device").
			controllerStarts(second, "hub")}
	}

	checkRefutations(t, []refutation{
		{"during the errors", restartsAt(sevenAM + 305), "had a full disk", "2 earlier incidents"},
		{"hours later", restartsAt(tenAM + 5), "2 earlier incidents.*without logging a shutdown", ""},
	})
}

func TestStatements_OneOfTwoControllersIsRepaired(t *testing.T) {
	t.Parallel()
	const expired = "x509: certificate has expired or is not yet valid: current time 2026-04-02T07:00:00Z is after " +
		"2026-04-02T06:59:00Z"
	rejects := func(id string, until int) draftLog {
		return draftLog{}.controllerStarts(sixAM, id).idle(sixAM, nineAM).
			every(sevenAM, until, 120, "error", "error verifying client certificate via static trust anchor pool, trying other pools",
				"error", expired).
			every(sevenAM+10, until, 60, "error", "connection handler error for [tls:192.0.2.31:42710] ("+expired+")")
	}
	restarted := func(l draftLog) draftLog {
		return l.at(eightAM, "info", "shutting down ziti-controller").
			at(eightAM+5, "info", "starting ziti-controller", "nodeId", "one", "version", "v1.6.8")
	}

	checkRefutations(t, []refutation{
		{"only the other still fails", draftLogs{"one": restarted(rejects("one", eightAM-30)), "two": rejects("two", nineAM)},
			"ongoing", "did not help"},
		{"both still fail", draftLogs{"one": restarted(rejects("one", nineAM)), "two": rejects("two", nineAM)},
			"did not help", ""},
	})
}

func TestStatements_ReloadNamesTheChangedFile(t *testing.T) {
	t.Parallel()
	reloads := func(event string) draftLogs {
		return draftLogs{"hub": draftLog{}.controllerStarts(sixAM, "hub").every(sixAM, nineAM, 60, "info", "nothing to do").
			at(eightAM-1, "info", "identity file watcher received event, queuing reload: "+event).
			at(eightAM, "info", "reloading identity configuration").
			at(eightAM, "error", "could not reload identity configuration: failed to reload identity: no certificate found")}
	}

	checkRefutations(t, []refutation{
		{"a certificate", reloads(`WRITE "pki/server.chain.pem"`), "server.chain.pem", ""},
		{"no file", reloads("WRITE"), "reload failed", "file watcher"},
	})
}

func TestStatements_ResolverStartsAgain(t *testing.T) {
	t.Parallel()
	failed := draftLog{}.routerStarts(sixAM, "er1").idle(sixAM, tenAM).
		at(sixAM+6, "error", "failed to start DNS resolver. using dummy resolver",
			"error", "dns server failed to start: listen udp 127.0.0.1:53: bind: address already in use").
		at(sevenAM, "info", "shutting down ziti router").routerStarts(sevenAM+5, "er1")

	checkRefutations(t, []refutation{
		{"it listens", draftLogs{"er1": failed.at(sevenAM+7, "info", "dns server running at 127.0.0.1:53")},
			"dns server running at 127.0.0.1:53 ← the recovery", "only sign"},
		{"it then fails its test", draftLogs{"er1": failed.at(sevenAM+7, "info", "dns server running at 127.0.0.1:53").
			at(sevenAM+8, "error", "system resolver test failed: failed to resolve ziti-tunnel.resolver.test: no such host")},
			"resolver", "← the recovery|Nothing is left"},
		{"only the start is logged", draftLogs{"er1": failed}, "^●", "Nothing is left"},
	})
}

func TestStatements_HalfRepairs(t *testing.T) {
	t.Parallel()
	hosts := func(l draftLog, from, to int, level, outcome string) draftLog {
		for s := from; s < to; s += 120 {
			l = l.plain(s, fmt.Sprintf("(7)[2026-04-02T%s.000Z] %7s tunnel-cbs:ziti_hosting.c:735 on_hosted_client_connect() "+
				"hosted_service[git] client[laptop] %s", clockAt(s), level, outcome))
		}
		return l
	}
	const works = "client_src_addr[tcp:100.64.0.1:40423] dst_addr[tcp:10.0.0.4:443]: incoming connection"
	rejected := hosts(nil, sevenAM, eightAM, "ERROR",
		"failed to compute destination port: requested port '22' is not in allowedPortRanges")
	timedOut := hosts(nil, sevenAM, eightAM, "ERROR",
		"client_src_addr[tcp:100.64.0.1:40422]: connect to 10.0.0.4:443 failed: connection timed out")

	const invalid = "yaml: line 4: did not find expected key"
	loops := func(id string, until int) (l draftLog) {
		for s := sevenAM; s < until; s += 10 {
			l = l.at(s, "error", "error loading ziti router config", "error", invalid, "routerId", id).
				plain(s, "panic: "+invalid)
		}
		return l
	}
	repaired := loops("er1", sevenAM+300).routerStarts(sevenAM+300, "er1").idle(sevenAM+310, eightAM)

	checkRefutations(t, []refutation{
		{"dials work again", draftLogs{"gw": hosts(rejected, eightAM+60, tenAM, "INFO", works)}, "A dial to git succeeded", "only sign"},
		{"the only later dial may yet time out",
			draftLogs{"gw": hosts(timedOut.idle(eightAM, nineAM), nineAM, nineAM+1, "INFO", works).idle(nineAM+40, nineAM+41)},
			"git", "succeeded|Nothing is left"},
		{"the last dial fails again", draftLogs{"gw": hosts(hosts(rejected, eightAM+60, nineAM, "INFO", works).idle(nineAM, tenAM+900),
			tenAM-900, tenAM-899, "ERROR", "failed to compute destination port: requested port '22' is not in allowedPortRanges")},
			"failed again|ongoing", "Nothing is left|No repair is needed"},
		{"another port always worked", draftLogs{"gw": hosts(rejected, sevenAM+60, tenAM, "INFO", works)}, "git", "succeeded|Nothing is left"},
		{"another port works after a change", draftLogs{"gw": hosts(hosts(rejected, sevenAM+60, eightAM+120, "INFO", works).
			plain(eightAM+130, "(7)[2026-04-02T"+clockAt(eightAM+130)+".000Z]    INFO ziti-edge-tunnel:ziti-edge-tunnel.c:566 "+
				"on_event() =============== service event (removed) - git:s1 ==============="),
			eightAM+180, tenAM, "INFO", works)}, "git", "Nothing is left"},
		{"one of two routers returns", draftLogs{"er1": repaired, "er2": loops("er2", sevenAM+100)}, "er2 (is|was) in a restart loop", "Nothing is left"},
	})
}
