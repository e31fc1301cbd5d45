package cmd

import (
	"archive/zip"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

// identityDump returns the dump of a healthy identity, after replacing pairs of texts.
func identityDump(replacements ...string) string {
	return strings.NewReplacer(replacements...).Replace(`
======= Application Info ==========
Device ID: 0f3c9a11-device
Hostname:     DESK-771/acme
Current time: 2026-05-04T08:30:00.000Z (1777883400.0)
=================
Ziti Context:
ID:	1
enabled[true] uptime[60s]
Config Source:	quillon.json
Identity:	quillon[a1B2c3D4e]
Secondary JWT:
	auth_state[FullyAuthenticated]
ext signers[0]:
	issuer[https://sso.example] expiration[1] EXPIRED claims{ "name": "Zebedee Quillon" }
Services:
ledgerbook: id[s1] perm(dial=true,bind=false)
	posture queries[2]:		posture query set[p1]
			query_id[q1] type[MAC] is_passing[false] timeout[-1] timeoutRemaining[-1]
		posture query set[p2]
			query_id[q2] type[OS] is_passing[true] timeout[-1] timeoutRemaining[-1]
Channels:
ch[0] gatehouse
	connected[Y] version[v1.6.8] address[tls://gatehouse.example:3022]
Connections:
`)
}

func tunnelStatus(replacements ...string) string {
	return strings.NewReplacer(replacements...).Replace(`{"Success":true,"Data":{"Duration":9,"Identities":[{"Name":"quillon",` +
		`"ControllerVersion":"v1.6.8","Active":true,"Loaded":true,"NeedsExtAuth":false,"MfaNeeded":false,"Services":[{"Name":"ledgerbook",` +
		`"PostureChecks":[{"IsPassing":true,"QueryType":"OS"}],"IsAccessible":true}]}]},"Code":0}`)
}

// tunnelerLog returns the log of a day in May, in which the controller may become unreachable.
func tunnelerLog(day int, outage bool) string {
	line := func(minute int, text string) string {
		return fmt.Sprintf("[2026-05-%02dT08:%02d:00.120Z] %s\n", day, minute, text)
	}
	log := line(0, "   INFO tunnel-sdk:ziti_tunnel.c:63 create_tunneler_ctx() Ziti Tunneler SDK (v1.16.1)") +
		line(0, "   INFO tunnel-cbs:ziti_tunnel_ctrl.c:1014 on_ziti_event() ziti_ctx[quillon] connected to controller")
	for minute := 1; minute < 30; minute++ {
		text := "   INFO ziti-sdk:posture.c:206 ziti_send_posture_data() ztx[1] sending posture data"
		if outage && minute > 10 {
			text = "   WARN ziti-sdk:ziti_ctrl.c:177 ctrl_resp_cb() ctrl[https://ctrl.example:1280] request[/version] failed: -4078(connection refused)"
		}
		log += line(minute, text)
	}
	return log
}

type archiveFiles map[string]string

func (files archiveFiles) with(name, text string) archiveFiles {
	files[name] = text
	return files
}

func (files archiveFiles) zip(t *testing.T) string {
	var b strings.Builder
	z := zip.NewWriter(&b)
	for name, text := range files {
		w, err := z.Create(name)
		must(t, err)
		io.WriteString(w, text)
	}
	must(t, z.Close())
	return b.String()
}

const (
	ownRoutes    = "IPv4 Route Table\r\n 0.0.0.0 0.0.0.0 10.0.0.1 10.0.0.7 25\r\n 100.64.0.0 255.192.0.0 Auf Verbindung 100.64.0.1 255\r\n"
	linuxCapture = "ziti-edge-tunnel-1.16.1-2026-05-04T0830Z"
	stackSample  = "goroutine 7 [running]:\nruntime/pprof.writeGoroutineStacks({0x1})\n\truntime/pprof/pprof.go:764 +0x6a\n"
)

func windowsCapture(host string, day int, outage bool) archiveFiles {
	return archiveFiles{
		fmt.Sprintf("service/ziti-tunneler.log.202605%02d0000.log", day): tunnelerLog(day, outage),

		"UI/ZitiDesktopEdge.log": fmt.Sprintf("[2026-05-%02dT07:59:00.000Z]  INFO\tZitiDesktopEdge.MainWindow\tService is started\t\n", day),
		"ipconfig.all.txt":       "Windows IP Configuration\r\n\r\n   Host Name . . . . : " + host + "\r\n",
		"network-routes.txt":     ownRoutes, "tasklist.txt": "solitaire.exe  12 Console\r\n", "NrptRule.txt": "",
	}
}

type supportCase struct {
	name  string
	files archiveFiles
	want  string // the number of nodes, and the verdict or the findings
}

func supportCases(t *testing.T) []supportCase {
	dump := func(edits ...string) archiveFiles { return archiveFiles{"quillon.ziti": identityDump(edits...)} }
	status := func(edits ...string) archiveFiles { return archiveFiles{"status.json": tunnelStatus(edits...)} }
	windows := func(day int, outage bool) archiveFiles { return windowsCapture("DESK-771", day, outage) }
	route := func(row string) archiveFiles { return windows(4, false).with("network-routes.txt", ownRoutes+row) }
	linux := func(routes string) archiveFiles {
		return archiveFiles{
			linuxCapture + ".log": tunnelerLog(4, false), linuxCapture + ".strace": "read(9, \"solitaire\", 9)\n",
			linuxCapture + ".host":                           "100.64.0.0/10 dev ziti0 metric 9\n" + routes,
			"backtrace/1_of_10-2026-05-04T083000Z.backtrace": "#0  0x00007f00 in epoll_wait ()\n",
		}
	}

	disconnected := identityDump("connected[Y]", "connected[N]")
	failing := func(controller string, edits ...string) archiveFiles {
		return dump(append(edits, "passing[true", "passing[false", "Secondary", controller+" https://ctrl.example\nSecondary")...)
	}
	failingStatus := func(version string) string {
		return tunnelStatus(`ing":true`, `ing":false`, `ible":true`, `ible":false`, "v1.6.8", version)
	}

	// A status that asks for MFA, from a tunneler that started some days before the dump and has run for others.
	afterUptime := func(started, ran int) archiveFiles {
		const day = 24 * time.Hour
		start := time.Date(2026, 5, 4, 8, 30, 0, 0, time.UTC).AddDate(0, 0, -started).Format(time.RFC3339)
		uptime := fmt.Sprintf(`"StartTime":%q,"Duration":%d`, start, int32((time.Duration(ran) * day).Milliseconds()))
		return dump().with("status.json", tunnelStatus(`Needed":false`, `Needed":true`, `"Duration":9`, uptime))
	}

	denials := func(service string) (log string) {
		for minute := 20; minute < 30; minute++ {
			log += fmt.Sprintf("[2026-05-04T08:%d:00.120Z]   ERROR ziti-sdk:connect.c:1071 connect_reply_cb() conn[1.%d/Ab3dEf9%d/Connecting](%s) "+
				"failed to connect, reason=no policies provided access, policy wiki-dial failed due to 1 error(s): posture check laptops failed\n", minute, minute, minute, service)
		}
		return log
	}

	return []supportCase{
		{"Windows", windows(4, false).with("service/quillon.ziti", identityDump()), "1 healthy"},
		{"two devices with the same lines", archiveFiles{"a.zip": windows(4, false).zip(t), "b.zip": windowsCapture("DESK-772", 4, false).zip(t)}, "2 healthy"},
		{"before and after", archiveFiles{"b.zip": windows(4, true).with("service/quillon.ziti", disconnected).zip(t), "a.zip": windows(5, false).zip(t)}, "1 client-controller-unreachable over"},
		{"the log explains the dump", windows(4, true).with("service/quillon.ziti", disconnected), "1 client-controller-unreachable ongoing"},
		{"a better route", route("100.64.0.0 255.192.0.0 On-link 172.16.0.2 1"), "1 client-route-taken"},
		{"a narrower route", route("100.64.0.0 255.255.0.0 On-link 172.16.0.2 999"), "1 client-route-taken"},
		{"a worse route", route("100.64.0.0 255.192.0.0 On-link 172.16.0.2 999"), "1 healthy"},
		{"another VPN's own peer", route("100.99.1.1 255.255.255.255 On-link 172.16.0.2 1"), "1 healthy"},
		{"Linux", linux(""), "1 healthy"},
		{"a route on Linux", linux("100.64.0.0/10 dev wg0\n"), "1 client-route-taken"},
		{"Apple", archiveFiles{
			"appex.log.1": tunnelerLog(4, false) + identityDump(), "appex.log": tunnelerLog(5, false),
			"app.log": "[2026-05-04T08:00:00.000Z]    INFO App:Net.swift:4 logPath() Network Path Update:\nStatus:satisfied, DNS:true\n",
		}, "1 healthy"},
		{"Android", archiveFiles{
			"logs/ziti-20260504-0800.log": tunnelerLog(4, false), "a1B2c3D4e": identityDump("DESK-771", "localhost"), "App Info": "App: solitaire\n",
			"log": "05-04 10:00:00.120  95  96 I tunnel-sdk:ziti_tunnel.c:63 create_tunneler_ctx(): Ziti Tunneler SDK (v1.16.1)\n",
		}, "1 healthy"},
		{"NetFoundry", archiveFiles{"tmp/tmpab12cd34/ziti-tunnel.log": tunnelerLog(4, false), "tmp/tmpab12cd34/top.log": "solitaire\n", "tmp/tmpab12cd34/router-stack-2026.dump": stackSample}, "1 healthy"},
		{"a log with the name of a standard file", archiveFiles{"netstat.txt": tunnelerLog(4, true)}, "1 client-controller-unreachable ongoing"},
		{"a dump", dump(), "0 healthy"},
		{"disabled", dump("enabled[true] uptime[60s]\n", "enabled[false]"), "0 client-identity-turned-off"},
		{"MFA", dump("Fully", "Partially"), "0 client-awaits-mfa"},
		{"a secondary JWT", dump("Fully", "Partially", "JWT:", "JWT: https://sso.example"), "0 client-awaits-external-login"},
		{"a primary JWT", dump("FullyAuth", "Unauth", "signers[0", "signers[1"), "0 client-awaits-external-login"},
		{"no session", dump("FullyAuth", "Unauth"), "0 client-has-no-api-session"},
		{"posture", dump("passing[true", "passing[false"), "0 client-fails-posture-check"},
		{"posture on 1.6", failing("Controller:\t[v1.6.8]"), "0 client-fails-posture-check"},
		{"posture on 2.0", failing("Controller:\t[v2.0.3]"), "0 healthy"},
		{"posture with HA", failing("Controller[HA]:\t[v1.6.8]"), "0 healthy"},
		{"posture sent to a router", failing("Controller:\t[v1.6.8]", "Connections:", "\tcapabilities: posture[Y]\nConnections:"), "0 healthy"},
		{"posture and a denial", failing("Controller:\t[v2.0.3]").with("quillon.log", denials("ledgerbook")), "1 client-fails-posture-check ongoing"},
		{"posture and another denial", failing("Controller:\t[v2.0.3]").with("quillon.log", denials("wiki")), "1 dial-posture-refused ongoing"},
		{"posture in a status with HA", failing("Controller[HA]:\t[v1.6.8]").with("status.json", failingStatus("v1.6.8")), "0 healthy"},
		{"posture in a status of 2.0", archiveFiles{"status.json": failingStatus("v2.0.3")}, "0 not-assessable"},
		{"posture in a status without a version", archiveFiles{"status.json": failingStatus("")}, "0 not-assessable"},
		{"one of two routers", dump("Connections:", "ch[1] annex\n\tconnected[N]\nConnections:"), "0 client-has-router-disconnected"},
		{"the dump of 1.1", dump("auth_state[FullyAuthenticated]", "api_session_state[3]", " gatehouse\n\tconnected[Y]", "(gatehouse@tls://a:1) Disconnected\n"), "0 client-has-no-router-connected"},
		{"a dump in a reply", archiveFiles{"dump.json": fmt.Sprintf(`{"Success":true,"Data":{"q":%q}}`, disconnected)}, "0 client-has-no-router-connected"},
		{"a status", status(), "0 not-assessable"},
		{"a status and a dump", status().with("quillon.ziti", identityDump()), "0 healthy"},
		{"a status and a log", status().with("quillon.log", tunnelerLog(4, false)), "1 healthy"},
		{"a status after 10 days", afterUptime(10, 10), "0 client-awaits-mfa"},
		{"a status after 30 days", afterUptime(30, 30), "0 client-awaits-mfa"},
		{"a status after 160 days", afterUptime(160, 160), "0 client-awaits-mfa"},
		{"a status from 40 days before the dump", afterUptime(70, 30), "0 healthy"},
		{"an old status", status(`{"Success`, `received response <{"Success`, `:0}`, `:0}>`, `"Active":true`, `"Active":false`), "0 client-identity-turned-off"},
		{"MFA in a status", status(`Needed":false`, `Needed":true`), "0 client-awaits-mfa"},
		{"login in a status", status(`Auth":false`, `Auth":true`), "0 client-awaits-external-login"},
		{"posture in a status", status(`ing":true`, `ing":false`, `ible":true`, `ible":false`), "0 client-fails-posture-check"},
		{"a hosted service", status(`ible":true`, `ible":false`), "0 not-assessable"},
	}
}

// nodesAndFindings returns the diagnosis of a path in the form of supportCase.want.
func nodesAndFindings(t *testing.T, path string) string {
	out, _, _ := zlog(t, "", "diagnose", "-o", "json", path)
	var r diagnosis.Result
	must(t, json.Unmarshal([]byte(out), &r))
	var found []string
	for _, d := range r.Diagnoses {
		if d.Role != diagnosis.Consequence {
			found = append(found, strings.TrimSuffix(d.ID+" "+string(d.Status), " "+string(diagnosis.UnknownStatus)))
		}
	}
	return fmt.Sprint(len(r.Nodes), " ", cmp.Or(strings.Join(found, ", "), string(r.Verdict)))
}

func TestSupportArchives(t *testing.T) {
	t.Parallel()
	for _, c := range testscope.Sample(t, supportCases(t), 3) {
		t.Run(c.name, func(t *testing.T) {
			input := filepath.Join(t.TempDir(), "feedback.zip")
			must(t, os.WriteFile(input, []byte(c.files.zip(t)), 0o600))
			if got := nodesAndFindings(t, input); got != c.want {
				t.Fatalf("got %q, want %q", got, c.want)
			}
			if text, _, _ := zlog(t, "", input); regexp.MustCompile(`(?i)not parsed|not read|skipped|empty`).MatchString(text) {
				t.Errorf("a warning about a standard file:\n%s", text)
			}
		})
	}
}

func TestSupportArchives_SayWhatIsNotAnalyzed(t *testing.T) {
	t.Parallel()
	for input, want := range map[string]string{
		stackSample:                                "`ziti agent stack`, not a crash",
		"Results: (1)\nctrl1.links\nlinks: []\n":   "`ziti fabric inspect`",
		identityDump("Connections:", ""):           "the output is incomplete",
		tunnelStatus(`"Code":0}`, ""):              "the output is incomplete",
		`{"Data":{"Duration":9,"Identities":[]}}`:  "has no identities",
		windowsCapture("a", 4, false).zip(t)[:400]: "damaged or incomplete",
		tunnelStatus():                             "does not show whether an identity is authenticated",
		ownRoutes:                                  "No logs to analyze",
	} {
		if out, errOut, _ := zlog(t, input, "diagnose"); !strings.Contains(strings.Join(strings.Fields(out+errOut), " "), want) || out[0] != '?' {
			t.Errorf("want %q, got:\n%s%s", want, out, errOut)
		}
	}
}

func TestSupportArchives_ShareOnlyRedactedSummaries(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	private := regexp.MustCompile(`(?i).{0,40}(quillon|zebedee|desk-77|0f3c9a11|a1B2c3D4e|solitaire|ledgerbook|gatehouse|172\.16\.0).{0,20}`)
	for i, c := range testscope.Sample(t, supportCases(t), 1) {
		input, ticket := filepath.Join(t.TempDir(), "feedback.zip"), filepath.Join(t.TempDir(), "ticket.tar.gz")
		must(t, os.WriteFile(input, []byte(c.files.zip(t)), 0o600))
		_, errOut, _ := zlog(t, "", "bundle", "--full", "--level", []string{"standard", "strict"}[i%2], input, "-o", ticket)
		data, err := os.ReadFile(ticket)
		if err != nil {
			t.Fatalf("%s: %s", c.name, errOut)
		}
		for name, text := range untar(t, data) {
			if found := private.FindString(name + text); found != "" {
				t.Errorf("%s: %s has %q", c.name, name, found)
			}
		}
		if got := nodesAndFindings(t, ticket); got != c.want {
			t.Errorf("%s: the recipient gets %q, want %q", c.name, got, c.want)
		}
	}
}

func TestSupportArchives_DeviceAnswersToItsFiles(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for name, host := range map[string]string{"a.zip": "DESK-771", "b.zip": "DESK-772"} {
		must(t, os.WriteFile(filepath.Join(dir, name), []byte(windowsCapture(host, 4, name == "a.zip").zip(t)), 0o600))
	}
	expectExit(t, exitFound, filepath.Join(dir, "a.zip"), "--node", "ZitiDesktopEdge")
	expectExit(t, exitError, dir, "--node", "ZitiDesktopEdge") // both devices have that file
}

func TestStackSample_ShowsKnownBug(t *testing.T) {
	t.Parallel()
	const blocked = stackSample + "\ngoroutine 20 [semacquire, 9 minutes]:\nsync.(*RWMutex).Lock(0x1)\n\tsync/rwmutex.go:147 +0x36\n" +
		"github.com/openziti/edge/router/fabric.(*StateManagerImpl).AddEdgeSessionRemovedListener(0x1)\n\tmanager.go:1 +0x1\n"
	for _, name := range []string{"stack.txt", "er1.stackdump", "tmp/tmpab12cd34/router-stack-2026.dump"} {
		input, ticket := filepath.Join(t.TempDir(), "dumps.zip"), filepath.Join(t.TempDir(), "ticket.tar.gz")
		must(t, os.WriteFile(input, []byte(archiveFiles{name: blocked}.zip(t)), 0o600))
		expectExit(t, exitOK, "bundle", input, "-o", ticket)
		for _, path := range []string{input, ticket} {
			if out := expectExit(t, exitFound, path); !strings.Contains(out, "openziti/edge#1350") {
				t.Errorf("%s in %s:\n%s", name, filepath.Base(path), out)
			}
		}
	}
}
