package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// A phase is a line that a tunneler repeats every 20 seconds between two minutes of its four-hour log.
type phase struct {
	from, to int
	line     string
}

func apiFails(from, to int, reason string) phase {
	return phase{from, to, "   WARN ziti-sdk:ziti_ctrl.c:179 ctrl_resp_cb() ctrl[https://ctrl.test:1280] request[/current-identity] failed: " + reason}
}

func routerFails(from, to int, router, reason string) phase {
	return phase{from, to, "  ERROR ziti-sdk:channel.c:943 on_tls_connect() ch[" + router[2:] + "] failed to connect to ER[" + router + "] [" + reason + "]"}
}

func backendFails(from, to int, service, reason string) phase {
	return phase{from, to, "  ERROR tunnel-cbs:ziti_hosting.c:275 on_hosted_tcp_connector_connect() hosted_service[" + service +
		"] client[laptop] client_src_addr[tcp:100.64.0.1:" + fmt.Sprint(4000+len(service)) + "]: connect to " + service + ".test:80 failed: " + reason}
}

// writeTunnelers writes one log per tunneler, and returns their directory.
func writeTunnelers(t *testing.T, logs map[string][]phase) string {
	const minutes = 240
	dir, start := t.TempDir(), time.Date(2026, 3, 2, 8, 0, 0, 0, time.UTC)
	for name, phases := range logs {
		var b strings.Builder
		for second := 0; second <= minutes*60; second += 20 {
			pid := int(name[0]) // also a delay, so that no log is a copy of another
			at := fmt.Sprintf("(%d)", pid) + start.Add(time.Duration(second*1000+pid)*time.Millisecond).Format("[2006-01-02T15:04:05.000Z] ")
			if second == 0 {
				fmt.Fprintln(&b, at+"   INFO tunnel-cbs:ziti_tunnel_ctrl.c:1042 on_ziti_event() ziti_ctx["+name+"] connected to controller")
			}
			if second%600 == 0 {
				fmt.Fprintln(&b, at+"   INFO ziti-sdk:legacy_auth.c:322 legacy_session_cb() legacy_auth[ctrl.test]: refresh in 600 s")
			}
			for _, p := range phases {
				if p.from*60 <= second && second <= p.to*60 {
					fmt.Fprintln(&b, at+p.line)
				}
			}
		}
		if err := os.WriteFile(filepath.Join(dir, name+".log"), []byte(b.String()), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestIncidents_CauseAndPlace(t *testing.T) {
	t.Parallel()
	const refused, timeout, noName = "-111(connection refused)", "-110(connection timed out)", "-3008(unknown node or service)"
	cases := map[string]struct {
		logs map[string][]phase
		want []string // the headline and the start of each incident
	}{
		"many observers blame their target": {
			map[string][]phase{"a": {apiFails(180, 240, refused)}, "b": {apiFails(181, 240, refused)}},
			[]string{"Connections from a and b to controller ctrl.test are refused, from 11:00"},
		},
		"a name that nobody resolves": {
			map[string][]phase{"a": {apiFails(180, 240, noName)}, "b": {apiFails(180, 240, noName)}},
			[]string{"a and b cannot resolve the hostname of controller ctrl.test, from 11:00"},
		},
		"one observer of many targets is blamed": {
			map[string][]phase{"a": {
				apiFails(180, 240, timeout), routerFails(180, 240, "er1", "-110/connection timed out"),
				routerFails(180, 240, "er2", "-110/connection timed out"),
			}, "b": nil, "c": nil},
			[]string{"Tunneler a lost the network connection, from 11:00"},
		},
		"also in a single log": {
			map[string][]phase{"a": {
				apiFails(180, 240, timeout), routerFails(180, 240, "er1", "-110/connection timed out"),
				routerFails(180, 240, "er2", "-110/connection timed out"),
			}},
			[]string{"Tunneler a lost the network connection, from 11:00"},
		},
		"a local resolver explains the backend": {
			map[string][]phase{"a": {apiFails(180, 240, noName), backendFails(185, 240, "wiki", "unknown node or service")}, "b": nil, "c": nil},
			[]string{"DNS resolution fails on tunneler a, from 11:00"},
		},
		"a resource error explains its node's other errors": {
			map[string][]phase{"a": {backendFails(180, 200, "wiki", "too many open files"), apiFails(180, 240, noName)}, "b": nil},
			[]string{"Tunneler a has run out of file descriptors: too many open files, from 11:00"},
		},
		"unrelated faults at the same time stay apart": {
			map[string][]phase{
				"a": {backendFails(180, 240, "wiki", "connection refused"), routerFails(180, 240, "er1", "-111/connection refused")},
				"b": {routerFails(180, 240, "er1", "-111/connection refused")},
			},
			[]string{
				"Tunneler a cannot connect to the backend server of wiki: connection refused, from 11:00",
				"Connections from a and b to router er1 are refused, from 11:00",
			},
		},
		"retries that stop imply recovery": {
			map[string][]phase{"a": {apiFails(60, 90, refused)}, "b": {apiFails(60, 90, refused)}},
			[]string{"Connections to controller ctrl.test were refused for about 30m, from 09:00"},
		},
		"a brief error does not decide the cause": {
			map[string][]phase{
				"a": {routerFails(120, 240, "er1", "-111/connection refused")},
				"b": {routerFails(120, 240, "er1", "-111/connection refused"), routerFails(200, 201, "er1", "-3008/unknown node or service")},
			},
			[]string{"Connections from a and b to router er1 are refused, from 10:00"},
		},
	}
	for name, c := range testscope.SampleMap(t, cases, 3) {
		t.Run(name, func(t *testing.T) {
			var got []string
			for _, d := range summary.Findings(zlogtest.Diagnose(t, "", writeTunnelers(t, c.logs))) {
				got = append(got, summary.Title(d)+d.From.Format(", from 15:04"))
			}
			if !slices.Equal(got, c.want) {
				t.Errorf("got %q\nwant %q", got, c.want)
			}
		})
	}
}

func TestIncidents_Fixtures(t *testing.T) {
	t.Parallel()
	for dir, want := range map[string]diagnosis.Status{
		"networks/site-uplink-down":                diagnosis.Resolved,
		"networks/router-machine-dead":             diagnosis.Ongoing,
		"networks/partial-upgrade":                 diagnosis.Ongoing,
		"tunnelers/controller-certificate-expired": diagnosis.Ongoing,
		"tunnelers/controller-down-and-back":       diagnosis.Resolved,
		"tunnelers/one-router-down":                diagnosis.Ongoing,
		"tunnelers/router-certificates-expired":    diagnosis.Ongoing,
		"tunnelers/no-edge-routers":                diagnosis.Ongoing,
	} {
		r := zlogtest.DiagnoseFixture(t, "testdata/"+dir)
		if found := summary.Findings(r); len(found) != 1 || found[0].Impact == nil || found[0].Status != want {
			t.Errorf("%s: want one incident that is %s and has an impact, got %s", dir, want, describeDecision(r))
		}
	}
}

func TestIncidents_ImpactRaisesSeverity(t *testing.T) {
	t.Parallel()
	for dir, want := range map[string]diagnosis.Severity{
		"tunnelers/one-router-down":             diagnosis.Warning,
		"tunnelers/router-certificates-expired": diagnosis.Error,
		"networks/partial-upgrade":              diagnosis.Critical,
	} {
		if d := zlogtest.Diagnose(t, "", "testdata/"+dir).Diagnoses[0]; d.Severity != want {
			t.Errorf("%s is %s, want %s", dir, d.Severity, want)
		}
	}
}

// A lost connection is logged once, and the attempts to restore it under another signature.
func TestIncidents_CountAndLastTimeCoverTheIncident(t *testing.T) {
	t.Parallel()
	r := zlogtest.Diagnose(t, "", "testdata/tunnelers/one-router-down")
	lead := r.Diagnoses[0]
	i := slices.IndexFunc(r.Diagnoses, func(d diagnosis.Diagnosis) bool { return d.ID == "client-edge-router-lost" })
	const retries = 24
	if lost := r.Diagnoses[i]; lead.ID == lost.ID || lead.Count != retries+lost.Count || !lead.From.Equal(lost.From.Time) {
		t.Errorf("%s: %d lines since %s, and %d losses since %s", lead.ID, lead.Count, lead.From, lost.Count, lost.From)
	}
}

func TestAnswer_RepeatsAreThoseOfTheQuotedMessage(t *testing.T) {
	t.Parallel()
	const abort = "[-103/software caused connection abort]\n"
	log := "(9)[  120.018]    INFO ziti-sdk:channel.c:948 on_channel_data() ch[1] channel disconnected " + abort +
		"(9)[  120.018]    WARN ziti-sdk:channel.c:872 on_channel_close() ch[1] disconnected from edge router[er2] " + abort
	if _, out, _ := zlogtest.Run(t, log); !strings.Contains(out, "disconnected") || strings.Contains(out, "×2") {
		t.Error(out)
	}
}

func TestIncidents_ShortFaultThatEndedIsNoAlarm(t *testing.T) {
	t.Parallel()
	if r := zlogtest.Diagnose(t, "", "testdata/tunnelers/backend-redeployed"); r.Verdict != diagnosis.Healthy || r.Interruptions == nil {
		t.Errorf("verdict %s, interruptions %+v", r.Verdict, r.Interruptions)
	}
}

// The inventory puts names into headlines, steps and the impact, also of nodes that have no log.
func TestIncidents_StrictRedactionHidesNames(t *testing.T) {
	t.Parallel()
	cases := map[string][]string{
		"testdata/tunnelers/one-router-down":                {"gw-dc1", "laptop-17", "er1", "er2", "corp.example"},
		"testdata/tunnelers/controller-certificate-expired": {"gw-dc1", "laptop-17", "er1", "er2", "corp.example"},
		"testdata/networks/partial-upgrade":                 {"billing-api", "pacs"},
	}
	for dir, names := range testscope.SampleMap(t, cases, 1) {
		_, out, _ := zlogtest.Run(t, "", "report", "--level", "strict", "-o", "json", dir)
		for _, name := range names {
			if i := strings.Index(out, name); i >= 0 || out == "" {
				t.Errorf("%s: %s is in %q", dir, name, out[max(0, i-100):min(len(out), max(i, 0)+100)])
			}
		}
	}
}

// Routers log each other's IDs, and the ID of a service, where an operator expects names.
func TestIncidents_NamesReplaceIDs(t *testing.T) {
	t.Parallel()
	id := regexp.MustCompile(`\b(?:\w*[a-z]\w*[A-Z]\w*){2}\b`)
	for _, dir := range []string{"site-uplink-down", "router-machine-dead", "backend-stopped"} {
		for _, d := range summary.Findings(zlogtest.Diagnose(t, "", "testdata/networks/"+dir)) {
			if found := id.FindString(d.Headline + " " + d.Impact.Statement); found != "" {
				t.Errorf("%s: %s is in %q, %q", dir, found, d.Headline, d.Impact.Statement)
			}
		}
	}
}

func TestIncidents_DialReportsTheSameCause(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	const dir = "testdata/networks/partial-upgrade"
	lead := summary.Findings(zlogtest.Diagnose(t, "", dir))[0]
	code, out, _ := zlogtest.Run(t, "", "dial", lead.Impact.Services[0], dir)
	if code != 1 || !strings.Contains(out, "The cluster is read-only") || !strings.Contains(out, lead.ID) {
		t.Errorf("exit status %d:\n%s", code, out)
	}
}

func TestIncidents_RestartEndsAnExhaustedResource(t *testing.T) {
	t.Parallel()
	line := func(clock, level, rest string) string {
		return `{"level":"` + level + `",` + rest + `,"time":"2026-03-02T` + clock + `:00.000Z"}` + "\n"
	}
	const start = `"msg":"starting ziti router","routerId":"ra","version":"v1.6.8"`
	failed := line("07:00", "info", start) +
		line("08:00", "error", `"msg":"accept failed, exiting","error":"accept tcp [::]:3022: accept4: too many open files"`)
	later := line("11:00", "info", `"msg":"circuit unrouted"`)
	for log, resolved := range map[string]bool{failed + later: false, failed + line("09:00", "info", start) + later: true} {
		if d := summary.Findings(zlogtest.Diagnose(t, log))[0]; (d.Status == diagnosis.Resolved) != resolved {
			t.Errorf("%s is %s in\n%s", d.ID, d.Status, log)
		}
	}
}

func TestIncidents_MistypedPasswordDoesNotOutrankAnOutage(t *testing.T) {
	t.Parallel()
	const refused = "-111(connection refused)"
	dir := writeTunnelers(t, map[string][]phase{"a": {apiFails(60, 90, refused)}, "b": {apiFails(60, 90, refused)}, "c": nil})
	log := `{"level":"info","msg":"running","time":"2026-03-02T08:00:00.000Z"}` + "\n" +
		`{"level":"error","msg":"could not authenticate, password does not match","time":"2026-03-02T11:59:50.000Z"}` + "\n"
	if err := os.WriteFile(filepath.Join(dir, "ctrl.log"), []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	if found := summary.Findings(zlogtest.Diagnose(t, "", dir)); len(found) != 1 || found[0].Status != diagnosis.Resolved {
		t.Errorf("got %d findings, first %s", len(found), found[0].ID)
	}
}

func TestIncidents_OneRejectionAtTheEndOfAQuietRouterLogIsNoAlarm(t *testing.T) {
	t.Parallel()
	dir := writeTunnelers(t, map[string][]phase{"a": nil, "b": nil})
	log := `{"level":"info","msg":"starting ziti router","routerId":"ra","version":"v1.6.8","time":"2026-03-02T08:00:00.000Z"}` + "\n" +
		`{"level":"error","func":"github.com/openziti/ziti/router/xgress_edge.accept","msg":"failure accepting edge channel u1 with underlay",` +
		`"error":"no api session found for token [t], fingerprint: [f], subjects [s]","time":"2026-03-02T11:30:00.000Z"}` + "\n"
	if err := os.WriteFile(filepath.Join(dir, "er1.log"), []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	if r := zlogtest.Diagnose(t, "", dir); r.Verdict == diagnosis.Problem || r.Interruptions == nil {
		t.Errorf("verdict %s, interruptions %+v", r.Verdict, r.Interruptions)
	}
}

func TestAnswer_DialPathEndsAtTheHostThatIsOutOfDescriptors(t *testing.T) {
	t.Parallel()
	out := zlogtest.AnalyzeOnce(t, "testdata/tunnelers/host-out-of-descriptors").Answer
	if out = zlogtest.Unwrap(out); !strings.Contains(out, "✘ host gw-dc1") || strings.Contains(out, "✘ server") {
		t.Error(out)
	}
}

func TestAnswer_ExcerptThatShowsARecoverySaysSo(t *testing.T) {
	t.Parallel()
	const failed = `{"level":"error","msg":"unable to get or connect raft peer channel","address":"tls:c2:6262",` +
		`"error":"error dialing peer tls:c2:6262: dial tcp 10.0.0.2:6262: connect: connection refused","time":"2026-03-02T08:00:00.000Z"}` + "\n"
	connected := func(peer string) string {
		return `{"level":"info","msg":"peer connected","peerId":"` + peer + `","peerAddr":"tls:` + peer + `:6262","time":"2026-03-02T08:00:05.000Z"}` + "\n"
	}
	for log, recovered := range map[string]bool{failed: false, failed + connected("c3"): false, failed + connected("c2"): true} {
		if _, out, _ := zlogtest.Run(t, log); strings.Contains(zlogtest.Unwrap(out), "a retry succeeded") != recovered {
			t.Errorf("want recovered %v:\n%s", recovered, out)
		}
	}
}

func TestAnswer_LongUptimeIsNoTimeOfDay(t *testing.T) {
	t.Parallel()
	const log = "(9)[    90000.500]   ERROR ziti-sdk:channel.c:903 on_tls_connect() ch[0] failed to connect to ER[er1] [-111/connection refused]\n"
	if _, out, _ := zlogtest.Run(t, log); !strings.Contains(out, "+25h0m0s") || strings.Contains(out, "01:00:00") {
		t.Error(out)
	}
}

func TestAnswer_ResetDoesNotUseAFileNameAsANodeName(t *testing.T) {
	t.Parallel()
	const log = `{"level":"info","msg":"acting as leader, updating controllers with peers, self: aa, peers: bb","time":"2026-03-02T08:00:00.000Z"}
{"level":"warning","msg":"failed to get previous log","error":"log not found","last-index":12,"previous-index":17,"time":"2026-03-02T08:00:00.100Z"}
`
	file := filepath.Join(t.TempDir(), "controller.log")
	if err := os.WriteFile(file, []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	_, out, _ := zlogtest.Run(t, "", file)
	zlogtest.CheckText(t, out, "This controller acted.*Reset the controller whose", `([Rr]eset|[Oo]n|--node) controller\b`)
}

func TestAnswer_ManyAttemptsRuleOutARestart(t *testing.T) {
	t.Parallel()
	for attempt, hedged := range map[int]bool{2: true, 17: false} {
		log := "(9)[  964.835]   ERROR ziti-sdk:channel.c:903 on_tls_connect() ch[0] failed to connect to ER[er1] [-111/connection refused]\n" +
			fmt.Sprintf("(9)[  964.835]    INFO ziti-sdk:channel.c:775 reconnect_channel() ch[0] reconnecting in 900ms (attempt = %d)\n", attempt)
		if d := zlogtest.Diagnose(t, log).Diagnoses[0]; (d.Caveat != "") != hedged {
			t.Errorf("attempt %d: caveat %q", attempt, d.Caveat)
		}
	}
}

func TestAnswer_EvidenceCountsEveryLine(t *testing.T) {
	t.Parallel()
	const dir = "testdata/networks/partial-upgrade"
	r := zlogtest.Diagnose(t, "", dir)
	counted := 0
	for _, e := range r.Diagnoses[0].Evidence {
		if e.Signature == "readonly-write-refused" {
			counted += e.Count
		}
	}
	i := slices.IndexFunc(r.Signatures, func(s diagnosis.Signature) bool { return s.ID == "readonly-write-refused" })
	if want := r.Signatures[i].Count; counted != want {
		t.Errorf("the evidence stands for %d rejected writes of %d", counted, want)
	}
}

func TestIncidents_UpgradeThatKeepsRejectingWritesIsAnOutage(t *testing.T) {
	t.Parallel()
	line := func(minute int, level, rest string) string {
		at := time.Date(2026, 3, 2, 8, minute, 0, 0, time.UTC).Format(time.RFC3339)
		return `{"level":"` + level + `",` + rest + `,"time":"` + at + `"}` + "\n"
	}
	for rejected, want := range map[int]diagnosis.Verdict{2: diagnosis.Healthy, 30: diagnosis.Problem} {
		log := line(-60, "info", `"msg":"starting ziti-controller","nodeId":"ctrl1","version":"v1.6.8"`) +
			line(0, "info", `"msg":"peer ctrl2 has version v1.6.9, not matching local version v1.6.8, entering read-only mode"`)
		for minute := range rejected {
			log += line(1+minute, "error", `"msg":"responded with error","error":"unable to execute command. In a readonly state: different versions detected in cluster"`)
		}
		log += line(40, "info", `"msg":"cluster back at uniform version, exiting read-only mode"`) + line(120, "info", `"msg":"running"`)
		if r := zlogtest.Diagnose(t, log); r.Verdict != want {
			t.Errorf("%d rejected writes: %s (%s), want %s", rejected, r.Verdict, r.Reason, want)
		}
	}
}

// An outage that returns on a schedule makes its rare symptoms periodic. They must not join its occurrences into one.
func TestIncidents_OutageThatReturnsOnASchedule(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	const turns = 6
	date := regexp.MustCompile(`20\d\d-\d\d-\d\d`)
	dir := t.TempDir()
	for _, path := range zlogtest.LogsIn(t, filepath.Join("testdata", "networks", "site-uplink-down")) {
		name, data := readLog(t, path)
		var all strings.Builder
		for turn := 0; turn == 0 || turn < turns && date.Match(data); turn++ {
			all.WriteString(date.ReplaceAllStringFunc(string(data), func(s string) string {
				day, _ := time.Parse(time.DateOnly, s)
				return day.AddDate(0, 0, 4*turn).Format(time.DateOnly)
			}))
		}
		if err := os.WriteFile(filepath.Join(dir, name), []byte(all.String()), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	r, _ := diagnoseDir(t, dir)
	i := slices.IndexFunc(r.Diagnoses, func(d diagnosis.Diagnosis) bool { return len(d.Place) > 0 })
	if i < 0 || len(r.Diagnoses[i].Occurrences) != turns {
		t.Fatalf("want %d occurrences of the outage:\n%+v", turns, r.Diagnoses[max(i, 0)].Occurrences)
	}
}

// Frequent lines are folded into counts, but never those of two messages of one signature.
func TestAnswer_FoldedCountsKeepMessagesApart(t *testing.T) {
	t.Parallel()
	var log strings.Builder
	start := time.Date(2026, 3, 2, 8, 0, 0, 0, time.UTC)
	for i := range 1200 {
		message := "latency timeout after [10s]"
		if i%3 == 1 {
			message = "no read traffic on channel since before latency probe was sent, closing channel"
		}
		fmt.Fprintf(&log, `{"file":"github.com/openziti/sdk-golang/ziti/ziti.go:1508","level":"error","msg":%q,"time":%q}`+"\n",
			message, start.Add(time.Duration(i)*time.Second).Format(time.RFC3339))
	}
	if _, out, _ := zlogtest.Run(t, log.String(), "diagnose"); !strings.Contains(out, "×800") || !strings.Contains(out, "×400") {
		t.Errorf("want 800 of one message and 400 of the other:\n%s", out)
	}
}

func TestNodes_TunnelerThatRestartedIsRunning(t *testing.T) {
	t.Parallel()
	r, _ := diagnoseDir(t, filepath.Join("testdata", "networks", "partial-upgrade"))
	i := slices.IndexFunc(r.Nodes, func(n diagnosis.Node) bool { return n.Name == "turku-app01" })
	if n := r.Nodes[i]; n.LastState != "running" || n.Starts != 1 {
		t.Errorf("%+v", n)
	}
}

func TestIncidents_OneFailedCommandDoesNotCauseAnother(t *testing.T) {
	t.Parallel()
	var log strings.Builder
	for i, message := range []string{
		"An error occurred (open /dev/tty: no such device or address)",
		"unable to create share (unable to create share: [POST /share][401] shareUnauthorized)",
		"unable to create share (unable to load environment; did you 'zrok enable'?)",
	} {
		fmt.Fprintf(&log, `{"level":"error","msg":%q,"time":"2026-03-02T08:00:%d0Z"}`+"\n", message, i)
	}
	r := zlogtest.Diagnose(t, log.String())
	if len(r.Diagnoses) != 3 || slices.ContainsFunc(r.Diagnoses, func(d diagnosis.Diagnosis) bool { return d.ExplainedBy != "" }) {
		t.Errorf("want three independent findings: %+v", r.Diagnoses)
	}
}

func TestNodes_LogWithoutAMatchIsANode(t *testing.T) {
	t.Parallel()
	dir := writeTunnelers(t, map[string][]phase{"gw": nil})
	quiet := `{"file":"github.com/openziti/ziti/tunnel/tunnel.go:1","func":"github.com/openziti/ziti/tunnel.myCopy",` +
		`"level":"info","msg":"stopping pipe","time":"2026-03-02T09:00:00.000Z"}` + "\n"
	if err := os.WriteFile(filepath.Join(dir, "batch.log"), []byte(quiet), 0o600); err != nil {
		t.Fatal(err)
	}
	r, _ := diagnoseDir(t, dir)
	if len(r.Nodes) != 2 {
		t.Errorf("nodes: %+v", r.Nodes)
	}
	if lane := (&views{Result: r}).lane("batch"); len(lane.Spans) == 0 || lane.Spans[0].State != "up" {
		t.Errorf("lane: %+v", lane)
	}
}

func TestSignatures_UnconfirmedBugIsNotStatedAsAFact(t *testing.T) {
	t.Parallel()
	r, _ := diagnoseDir(t, filepath.Join("testdata", "networks", "site-uplink-down"))
	i := slices.IndexFunc(r.Signatures, func(s diagnosis.Signature) bool { return strings.HasPrefix(s.ID, "defect-") })
	if i < 0 || !strings.HasPrefix(r.Signatures[i].Title, "Resembles a known bug: ") {
		t.Errorf("signatures: %+v", r.Signatures)
	}
}

func TestIncident_ControlChannelIsNotALink(t *testing.T) {
	t.Parallel()
	const endpoint = "tls:ctrl1.example:6262"
	r := diagnoseFiles(t, dialLogs{"router.log": zlogtest.GoLine("08:00:00", "info", "starting ziti router", "routerId", "ra") +
		zlogtest.GoLine("08:00:01", "error", "unable to connect controller", "endpoint", endpoint, "error", "connection refused") +
		zlogtest.GoLine("08:03:00", "info", "successfully connected to controller", "endpoint", endpoint)})
	for _, d := range r.Diagnoses {
		if strings.HasPrefix(d.ID, "link-") {
			t.Error(describeDecision(r))
		}
	}
}
