package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

// mapFacts returns what the map of a finding says about each element and connection, as in "failed router er2 no-log"
// and "failed edge laptop er2".
func mapFacts(m *diagnosis.IncidentMap) []string {
	var facts []string
	for _, e := range m.Elements {
		fact := fmt.Sprint(e.State, " ", e.Role, " ", e.Name)
		if e.Role.IsNode() && !e.Logged {
			fact += " no-log"
		}
		facts = append(facts, fact)
	}
	for _, c := range m.Connections {
		facts = append(facts, fmt.Sprint(c.State, " ", c.Kind, " ", m.Elements[c.From].Name, " ", m.Elements[c.To].Name))
	}
	return facts
}

func TestIncidentMap(t *testing.T) {
	t.Parallel()
	for dir, want := range map[string]string{
		"logs/two-bootstrapped-join": `
			failed controller ctrl1; failed controller ctrl2; related raft ctrl1 ctrl2`,
		"logs/disk-full": `
			failed controller ctrl3`,
		"logs/quorum-loss": `
			affected controller ctrl1; failed controller ctrl2; failed controller ctrl3; failed raft ctrl1 ctrl2;
			failed raft ctrl1 ctrl3`,
		"networks/site-uplink-down": `
			affected client batch-01; affected client laptop-chen; affected client laptop-goran no-log;
			affected client laptop-jules; affected client monitor; affected client user-017 no-log;
			related router er-ams; failed router er-bergen;
			related router er-sin; related router er-syd; related controller ctrl1;
			related controller ctrl2; related controller ctrl3;
			failed host bergen-app01; affected service grafana; affected service pacs; failed dial batch-01 grafana;
			failed dial batch-01 pacs; failed dial laptop-chen grafana; failed dial laptop-chen pacs;
			failed dial laptop-goran grafana; failed dial laptop-goran pacs;
			failed dial laptop-jules pacs; failed dial monitor grafana; failed dial monitor pacs;
			failed dial user-017 grafana; failed dial user-017 pacs;
			failed link er-bergen er-sin; failed link er-bergen er-syd; failed control er-bergen ctrl1;
			failed control er-bergen ctrl2; failed control er-bergen ctrl3;
			failed api bergen-app01 ctrl1; failed api bergen-app01 ctrl2;
			failed api bergen-app01 ctrl3; related hosting bergen-app01 grafana; related hosting bergen-app01 pacs`,
		"networks/partial-upgrade": `
			affected client ci-runner; affected client laptop-ivo no-log; affected client user-017 no-log;
			related router er-ams; related router er-syd; related router er-turku;
			failed controller ctrl1; failed controller ctrl2; failed controller ctrl3;
			affected host turku-app01; affected service billing-api;
			affected service inventory; affected service pacs; working edge ci-runner er-ams;
			working control er-ams ctrl3; related raft ctrl1 ctrl2; related raft ctrl1 ctrl3; related raft ctrl2 ctrl3;
			related edge turku-app01 er-turku; related hosting turku-app01 billing-api;
			related hosting turku-app01 inventory; related hosting turku-app01 pacs`,
		"networks/backend-stopped": `
			affected client batch-01 no-log; affected client user-017 no-log; related router er-brno; related router er-fra;
			related controller ctrl-syd; related host srv-brno; affected service jenkins;
			failed backend 10.20.0.3:8080; working edge batch-01 er-fra; working link er-fra er-brno;
			working control er-fra ctrl-syd; working edge srv-brno er-brno; related hosting srv-brno jenkins;
			failed backend srv-brno 10.20.0.3:8080`,
		"networks/jwks-unreachable": `
			affected controller ctrl-lhr; related identity-provider login.northwind.example;
			failed api ctrl-lhr login.northwind.example`,
		"tunnelers/one-router-down": `
			affected client laptop-17; related router er1 no-log; failed router er2 no-log; affected host gw-dc1;
			working edge laptop-17 er1; failed edge laptop-17 er2; working edge gw-dc1 er1; failed edge gw-dc1 er2`,
		"../cmd/testdata/network/link-down": `
			affected router er-east; related router er-west; related controller ctrl1; affected service sv1;
			failed link er-east er-west; working control er-east ctrl1`,
	} {
		t.Run(dir, func(t *testing.T) {
			r, _ := diagnoseDir(t, filepath.Join("testdata", dir))
			if r.Diagnoses[0].Map == nil {
				t.Fatal("no map")
			}
			if got := strings.Join(mapFacts(r.Diagnoses[0].Map), "; "); got != strings.Join(strings.Fields(want), " ") {
				t.Errorf("got %s", got)
			}
		})
	}
}

func TestIncidentMap_200Nodes(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	dir := t.TempDir()
	for i := range 200 {
		var b strings.Builder
		for second := 0; second < 1800; second += 30 {
			at := fmt.Sprintf("(%d)[2026-03-02T08:%02d:%02d.%03dZ] ", i+1, second/60, second%60, i)
			fmt.Fprintf(&b, "%s   INFO ziti-sdk:legacy_auth.c:322 legacy_session_cb() legacy_auth[ctrl.test]: refresh in 600 s\n", at)
			if second == 0 {
				fmt.Fprintf(&b, "%s   INFO tunnel-cbs:ziti_tunnel_ctrl.c:1042 on_ziti_event() ziti_ctx[laptop-%03d] connected to controller\n", at, i)
			}
			if i < 60 && second >= 300 {
				fmt.Fprintln(&b, at+routerFails(0, 0, "er2", "-111/connection refused").line)
			}
		}
		if err := os.WriteFile(filepath.Join(dir, fmt.Sprintf("laptop-%03d.log", i)), []byte(b.String()), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	_, page, _ := zlogtest.Run(t, "", "diagnose", dir, "-o", "html")
	_, drawing, _ := strings.Cut(page, `<svg class="map wide"`)
	drawing, _, _ = strings.Cut(drawing, "</svg>")
	for _, want := range []string{">60 clients<", ">and 57 more<", ">140 other clients<", ">er2<", ">no log<"} {
		if !strings.Contains(drawing, want) {
			t.Errorf("the map lacks %s", want)
		}
	}
	if boxes := strings.Count(drawing, `<g class="box`); boxes != 3 {
		t.Errorf("%d boxes, want 3", boxes)
	}
}

// At level strict, no name on a map survives anywhere in the page, whether or not its node has a log. The map uses the
// same aliases as the headline.
func TestIncidentMap_Redacted(t *testing.T) {
	t.Parallel()
	dirs := []string{"networks/router-machine-dead", "networks/backend-stopped", "tunnelers/one-router-down"}
	for _, dir := range testscope.Sample(t, dirs, 1) {
		t.Run(dir, func(t *testing.T) {
			dir := filepath.Join("testdata", dir)
			plain, _ := diagnoseDir(t, dir)
			report := append([]string{"report", "--level", "strict"}, zlogtest.LogsIn(t, dir)...)
			_, page, _ := zlogtest.Run(t, "", append(report, "-o", "html")...)
			_, place, _ := strings.Cut(page, `<div class="place">`)
			place, _, _ = strings.Cut(place, "</div>")
			for _, e := range plain.Diagnoses[0].Map.Elements {
				if place == "" || strings.Contains(place, e.Name) {
					t.Errorf("%s is on the map, or there is no map", e.Name)
				}
				if strings.ContainsAny(e.Name, "-.") && strings.Contains(page, e.Name) {
					t.Errorf("%s is in the page", e.Name)
				}
			}
			headline, _, _ := strings.Cut(page, "</title>")
			named := func(e diagnosis.MapElement) bool { return strings.Contains(plain.Diagnoses[0].Headline, e.Name) }
			if !slices.ContainsFunc(plain.Diagnoses[0].Map.Elements, named) || !slices.ContainsFunc(strings.Fields(headline),
				func(word string) bool { return strings.Contains(word, "-") && strings.Contains(place, ">"+word+"<") }) {
				t.Errorf("the map has none of the aliases in %q", headline[strings.Index(headline, "<title>"):])
			}
		})
	}
}

func TestDialPath_InEveryReport(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	logs := zlogtest.LogsIn(t, filepath.Join("testdata", "networks", "partial-upgrade")) // the path of a consequence ends at the fault
	formats := []string{"html", "md", "brief"}
	for _, format := range formats {
		_, out, _ := zlogtest.Run(t, "", append([]string{"report", "--level", "off", "-o", format}, logs...)...)
		for _, want := range []string{"Dial path to billing-api:", "✔ router er-ams", "✘ ctrl3"} {
			if !strings.Contains(out, want) {
				t.Errorf("%s lacks %q", format, want)
			}
		}
	}
}

// The top of the report has the same clients as the map, and the fix as well as the backup.
func TestIncidentMap_AgreesWithTheText(t *testing.T) {
	t.Parallel()
	dir := filepath.Join("testdata", "networks", "partial-upgrade")
	_, page, _ := zlogtest.Run(t, "", "diagnose", dir, "-o", "html")
	top, _, _ := strings.Cut(page, "</header>")
	for _, want := range []string{"including those from ci-runner", "hosting tunneler:", "Upgrade ctrl1 and ctrl3"} {
		if !strings.Contains(top, want) {
			t.Errorf("the top of the report lacks %q", want)
		}
	}
	r, _ := diagnoseDir(t, dir)
	i := slices.IndexFunc(r.Diagnoses, func(d diagnosis.Diagnosis) bool { return d.Dial != nil })
	if i < 0 || !slices.Equal(r.Diagnoses[i].Nodes, []string{"ctrl1", "ctrl2", "ctrl3"}) {
		t.Errorf("all three controllers rejected dials: %v", r.Diagnoses[max(i, 0)].Nodes)
	}
}

// The consequences of an outage last as long as they say, and claim no more than their lines show.
func TestIncident_ConsequencesAgreeWithTheirLines(t *testing.T) {
	t.Parallel()
	r, _ := diagnoseDir(t, filepath.Join("testdata", "networks", "site-uplink-down"))
	i := slices.IndexFunc(r.Diagnoses, func(d diagnosis.Diagnosis) bool { return d.ID == "link-was-down" })
	if i < 0 || r.Diagnoses[i].Until.Sub(r.Diagnoses[i].From.Time).Minutes() < 50 {
		t.Fatal("want a link that was down for the 50 minutes of the outage")
	}
	if headline := r.Diagnoses[i].Headline; strings.Count(headline, "→") != 2 {
		t.Errorf("the finding covers two links, but says: %s", headline)
	}
	if slices.ContainsFunc(r.Diagnoses, func(d diagnosis.Diagnosis) bool { return d.ID == "client-login-refused" }) {
		t.Error("a tunneler that could not reach a controller is reported as failing to authenticate")
	}
}

// Hosting is not on demand, so failing to get a Bind session is an outage although no dial fails in the log.
func TestIncident_BindSessionFailuresAreAnOutage(t *testing.T) {
	t.Parallel()
	var log strings.Builder
	for i := range 40 {
		fmt.Fprintf(&log, `{"error":"context deadline exceeded","level":"warning","msg":"failure creating Bind session `+
			`to service wiki","time":"2026-03-04T08:%02d:%02d.000Z"}`+"\n", i/3, i%3*20)
	}
	if _, out, _ := zlogtest.Run(t, log.String(), "diagnose"); !strings.Contains(out, "go-host-offer-trouble") {
		t.Errorf("got:\n%s", out)
	}
}

// The timeline takes the end of an incident from its occurrence, and the answer from the finding.
func TestIncident_OccurrenceEndsWhenItsLastFailureDoes(t *testing.T) {
	t.Parallel()
	var log strings.Builder
	line := func(minute int, level, msg string) {
		fmt.Fprintf(&log, `{"error":"dial tcp: lookup ctrl.example: i/o timeout","level":%q,"msg":%q,"time":"2026-03-04T%02d:%02d:00.000Z"}`+"\n",
			level, msg, 8+minute/60, minute%60)
	}
	for minute := range 50 {
		if minute < 30 {
			line(minute, "error", "failed to check if service list update is available")
		}
		line(minute, "warning", "failure creating Bind session to service wiki")
	}
	line(200, "info", "still running")
	_, out, _ := zlogtest.Run(t, log.String(), "timeline", "--json")
	if strings.Contains(out, "T08:29:00") || !strings.Contains(out, "T08:49:00") {
		t.Errorf("want the incident to end at 08:49:\n%s", out)
	}
}
