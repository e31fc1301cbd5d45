package e2e

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// suggestedChecks are outages whose answer leaves the cause open. Their directory in testdata/checks has, as output.txt,
// a terminal session in which the user runs what the answer suggests. It is written from the CLI's source.
var suggestedChecks = []struct {
	name string
	logs []string // the arguments, if the logs are not in the same directory

	typed         string // the identity that the user fills in, because the logs do not name it
	headline, fix string
}{
	{
		name: "no-edge-routers", logs: []string{"testdata/tunnelers/no-edge-routers"},
		headline: "No edge router policy gives laptop-17 an edge router",
		fix:      "create edge-router-policy laptop-17-routers --identity-roles '@laptop-17'",
	},
	{
		name:     "dial-access-revoked",
		headline: "No Dial policy allows laptop-17 to dial wiki",
		fix:      "create service-policy wiki-dial Dial \\\n  --identity-roles '@laptop-17' --service-roles @wiki",
	},
	{
		name: "bind-policy-deleted",
		logs: []string{"--until", "2026-08-24 04:00", "testdata/networks/bind-policy-deleted/ctrl-syd.log.gz",
			"testdata/networks/bind-policy-deleted/ci-runner.log.gz"},
		headline: "no Bind policy allows an identity to host it", fix: "create service-policy billing-api-bind Bind",
	},
	{
		name: "router-policy-narrowed", typed: "ci-runner",
		headline: "The router policies give ci-runner no edge router in common with gitlab",
		fix:      "--service-roles @gitlab --edge-router-roles @er-ams",
	},
	{name: "host-killed", headline: "Service orders-db has no terminators", fix: "systemctl start ziti-edge-tunnel"},
	{name: "host-config-missing", headline: "orders-db has no host config", fix: "update service orders-db --configs"},
	{name: "port-not-allowed", headline: "its host config does not allow: 8080", fix: "Add 8080 to `allowedPortRanges`"},
	{name: "dial-identity-unmatched", headline: "disagree on whether to use instance IDs", fix: "service configs wiki"},
}

func TestChecks_OutputDecidesTheCause(t *testing.T) {
	t.Parallel()
	for _, c := range suggestedChecks {
		t.Run(c.name, func(t *testing.T) {
			dir := filepath.Join("testdata", "checks", c.name)
			logs, output := c.logs, filepath.Join(dir, "output.txt")
			if logs == nil {
				logs = zlogtest.LogsIn(t, dir)
			}
			before := zlogtest.Diagnose(t, "", logs...).Diagnoses[0]
			prompt, _, _ := strings.Cut(readText(t, output), "\n")
			_, command, _ := strings.Cut(prompt, "$ ")
			asTyped := strings.NewReplacer("<identity>", c.typed, `"${MY_IDENTITY}"`, c.typed, " 'limit none'", "", "\n", "; ")
			asks := func(st diagnosis.Step) bool {
				return st.Purpose != diagnosis.ToConfirm && strings.Contains(asTyped.Replace(st.Command)+";", command+";")
			}
			if !slices.ContainsFunc(before.Remediation, asks) {
				t.Fatalf("the answer does not ask for the output of %q: %+v", command, before.Remediation)
			}

			findings := summary.Findings(zlogtest.Diagnose(t, "", append(slices.Clone(logs), output)...))
			d := findings[0]
			if len(findings) != 1 || d.ID != before.ID || !strings.Contains(d.Headline, c.headline) {
				t.Errorf("%d findings, of which the first is %s: %s", len(findings), d.ID, d.Headline)
			}
			answered := slices.ContainsFunc(d.Remediation, asks)
			createsPolicy := zlogtest.Matches(`create \S*policy`, zlogtest.StepsText(d.Remediation))
			if answered || zlogtest.StepWith(d.Remediation, c.fix) < 0 || d.Fault == "" && createsPolicy {
				t.Errorf("want %q, and no step that the output has answered: %+v", c.fix, d.Remediation)
			}
			if !slices.ContainsFunc(d.Evidence, func(e diagnosis.Evidence) bool { return e.Source == output }) {
				t.Errorf("the output is not cited: %+v", d.Evidence)
			}
		})
	}
}

func adviceRow(identity string, own int, service string, other, online, common int, access string) string {
	return fmt.Sprintf("OKAY : %s (%d) -> %s (%d) Common Routers: (%d/%d) %s \n\n",
		identity, own, service, other, online, common, access)
}

func terminatorTable(service, instance string) string {
	return fmt.Sprintf(`$ ziti edge list terminators 'service.name=%[1]q'
{"data": [{"id": "t1", "serviceId": "s1", "service": {"name": %[1]q}, "routerId": "r1", "binding": "edge", "identity": %[2]q}]}
`, service, instance)
}

func TestChecks_PipedOutput(t *testing.T) {
	t.Parallel()
	const (
		noRouter, noHost = "testdata/tunnelers/no-edge-routers", "testdata/checks/host-killed/laptop-17.log.gz"
		noInstance       = "testdata/checks/dial-identity-unmatched/laptop-17.log.gz"
		dials, binds     = "Dial: Y Bind: N", "Dial: N Bind: Y"
	)
	whole := func(rows string) string { return "$ ziti edge policy-advisor services orders-db -q\n" + rows + "$\n" }
	const noAccess, noPort = "testdata/checks/dial-access-revoked/laptop-17.log.gz", "testdata/checks/port-not-allowed/gw-dc1.log.gz"
	client := adviceRow("laptop-17", 2, "orders-db", 2, 2, 2, dials)
	cases := []struct{ name, logs, output, fault string }{
		{"the service has no router", noRouter, adviceRow("laptop-17", 2, "wiki", 0, 0, 0, dials), "service-router-policy-missing"},
		{"the routers are offline", noRouter, adviceRow("laptop-17", 2, "wiki", 2, 0, 2, dials), "allowed-routers-offline"},
		{"another identity", noRouter, adviceRow("Anna", 0, "wiki", 2, 0, 0, dials), ""},
		{"another service", noRouter, adviceRow("laptop-17", 2, "crm", 0, 0, 0, dials), ""},
		{"other identities", noRouter,
			adviceRow("a", 0, "wiki", 2, 0, 0, dials) + adviceRow("b", 0, "wiki", 2, 0, 0, dials), ""},
		{"the host has no router", noHost, whole(client + adviceRow("gw", 0, "orders-db", 2, 0, 0, binds)), "edge-router-policy-missing"},
		{"one of two hosts has a router", noHost,
			adviceRow("gw1", 0, "orders-db", 2, 0, 0, binds) + adviceRow("gw2", 2, "orders-db", 2, 2, 2, binds), ""},
		{"nobody may bind", noHost, whole(client), "bind-policy-missing"},
		{"the host's row may be missing", noHost, client, ""},
		{"the router is back", noRouter, client, "router-available-now"},
		{"the access is back", noAccess, adviceRow("laptop-17", 2, "wiki", 2, 2, 2, dials), "access-granted-now"},
		{"a host without a config", noHost,
			readText(t, "testdata/checks/host-config-missing/output.txt") + terminatorTable("orders-db", ""), "terminator-listed-now"},
		{"only one service is hosted", noHost,
			strings.Replace(terminatorTable("orders-db", ""), `'service.name="orders-db"'`, "-j", 1), "terminator-still-missing"},
		{"the port is allowed", noPort,
			strings.Replace(readText(t, "testdata/checks/port-not-allowed/output.txt"), "443", "8080", 1), "port-allowed-now"},
		{"the client's row says nothing about hosts", noHost,
			"$ ziti edge policy-advisor identities laptop-17 orders-db -q\n" + client, ""},
		{"another host is connected", noInstance, terminatorTable("wiki", "wiki-2"), "instance-not-bound"},
		{"the host is back", noInstance, terminatorTable("wiki", "wiki.corp.ziti"), ""},
	}
	for _, c := range testscope.Sample(t, cases, 5) {
		findings := zlogtest.Diagnose(t, c.output, c.logs, "-").Diagnoses
		i := slices.IndexFunc(findings, func(d diagnosis.Diagnosis) bool { return !d.First.IsZero() })
		if i < 0 || findings[i].Fault != c.fault {
			t.Errorf("%s: want the fault %q in %+v", c.name, c.fault, findings)
		}
	}
}

// The output has no time, so it says nothing about an incident that is over.
func TestChecks_ResolvedIncidentKeepsItsCause(t *testing.T) {
	t.Parallel()
	d := zlogtest.Diagnose(t, "", "testdata/networks/bind-policy-deleted", "testdata/checks/bind-policy-deleted").Diagnoses[0]
	if d.ID != "service-withdrawn" || d.Fault != "" {
		t.Errorf("%s: %s", d.Label(), d.Headline)
	}
}

func TestChecks_LeaderInSessionHasRestarted(t *testing.T) {
	t.Parallel()
	const exit = `{"msg":"database restore requires controller restart. exiting...","time":"2026-03-03T10:00:00.000Z"}` + "\n"
	isDown := func(d diagnosis.Diagnosis) bool { return d.ID == "exited-for-snapshot" }
	for log, want := range map[string]bool{exit: true, exit + `{"msg":"entering leader state"}` + "\n": false} {
		if got := slices.ContainsFunc(zlogtest.Diagnose(t, log, "-").Diagnoses, isDown); got != want {
			t.Errorf("down = %t for\n%s", got, log)
		}
	}
}
