package acceptance

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/base/logic"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/evidence"
)

// cli returns the concatenation of some files of testdata/cli.
func cli(names ...string) (text string) {
	for _, name := range names {
		data, err := os.ReadFile(filepath.Join("../../../../testdata/cli", name))
		if err != nil {
			panic(err)
		}
		text += string(data)
	}
	return text
}

// wrapAt breaks lines as a terminal does, and trims the spaces at their ends as copying does.
func wrapAt(width int, text string) string {
	var out strings.Builder
	for line := range strings.Lines(text) {
		runes := []rune(strings.TrimSuffix(line, "\n"))
		for ; len(runes) > width; runes = runes[width:] {
			out.WriteString(strings.TrimRight(string(runes[:width]), " ") + "\n")
		}
		out.WriteString(string(runes) + "\n")
	}
	return out.String()
}

func checkText(t *testing.T, text string) *evidence.Report {
	t.Helper()
	var set evidence.Set
	if err := set.Add("out.txt", evidence.Detect("out.txt", []byte(text)), []byte(text)); err != nil {
		t.Fatal(err)
	}
	return set.Check(evidence.Logs{}, time.Now)
}

const (
	laptop = "Kowari Laptop"
	wiki   = "quokka-wiki"
	orders = "numbat orders"
)

const allValid = "$ ziti fabric validate terminators\nstarted validation of 2 terminators\n$\n"

type question func(*evidence.LiveNetwork) evidence.Answer

func ask1(method func(*evidence.LiveNetwork, string) evidence.Answer, a string) question {
	return func(n *evidence.LiveNetwork) evidence.Answer { return method(n, a) }
}

func ask2(method func(*evidence.LiveNetwork, string, string) evidence.Answer, a, b string) question {
	return func(n *evidence.LiveNetwork) evidence.Answer { return method(n, a, b) }
}

func TestState_Answers(t *testing.T) {
	type state = evidence.LiveNetwork
	hosted := func(service string) question { return ask1((*state).HasTerminator, service) }
	hasHost := ask1((*state).HasHostConfig, wiki)
	allows := func(port int) question { return func(s *state) evidence.Answer { return s.AllowsPort(orders, port) } }
	_, emptyTable, _ := strings.Cut(cli("terminators-none.txt"), "\n")
	secondPage := strings.NewReplacer("4kQw", "9aBc", "1-1 of", "2-2 of").Replace(cli("terminators-page.txt"))
	const list = "$ ziti edge list terminators "
	advice := cli("advisor.txt")
	for _, test := range []struct {
		name, text string
		ask        question
		want       string
	}{
		{"a row", cli("terminators.txt"), hosted(orders), "yes"},
		{"the fabric's row", cli("terminators-fabric.txt"), hosted(orders), "yes"},
		{"an unfiltered list", list + "\n" + cli("terminators.txt"), hosted("crm"), "no"},
		{"a list without its command", entityList(2, terminator("a", "r"), terminator("b", "r")), hosted("crm"), "unknown"},
		{"rows from jq", list + "-j | jq '.data[:1]'\n[" + terminator("a", "r") + "]", hosted("crm"), "unknown"},
		{"a later empty list", cli("terminators.txt", "terminators-none.txt"), hosted(wiki), "no"},
		{"a later list of another service", cli("terminators.txt", "terminators-none.txt"), hosted(orders), "yes"},
		{"a router that went offline", cli("edge-routers.txt", "edge-routers-offline.txt"), ask1((*state).RouterOnline, "Qw9Er3Ty7U"), "no"},
		{"a host that later advice lacks", advice + "\n" + strings.ReplaceAll(strings.ReplaceAll(advice, "gw-dibbler", "x"), "N Bind: Y", "Y Bind: N"),
			ask1((*state).HasBinder, wiki), "no"},
		{"a port of all hosts in host.v2", cli("service-configs-v2.txt"), allows(443), "yes"},
		{"a port of one host in host.v2", cli("service-configs-v2.txt"), allows(8080), "no"},
		{"the first page", cli("terminators-page.txt"), hosted(orders), "unknown"},
		{"both pages", list + "'limit 1'\n" + cli("terminators-page.txt") + list + "'skip 1 limit 1'\n" + secondPage, hosted(orders), "no"},
		{"a page twice", list + "\n" + cli("terminators-page.txt") + list + "\n" + cli("terminators-page.txt"), hosted(orders), "unknown"},
		{"no total", strings.TrimSuffix(cli("terminators.txt"), "results: 1-2 of 2\n"), hosted("crm"), "unknown"},
		{"an empty list of the service", cli("terminators-none.txt"), hosted(wiki), "no"},
		{"an empty list of another service", cli("terminators-none.txt"), hosted(orders), "unknown"},
		{"an empty list without its command", emptyTable, hosted(wiki), "unknown"},
		{"a root prompt", "# ziti edge list service terminators quokka-wiki\n" + emptyTable, hosted(wiki), "no"},
		{"a filter by name or ID", list + `'service.name="crm" or service="crm"'` + "\n" + emptyTable, hosted("crm"), "no"},
		{"another filter", list + `'router="x"'` + "\n" + cli("terminators.txt"), hosted("crm"), "unknown"},
		{"empty JSON", list + "-j\n" + entityList(0), hosted(wiki), "no"},

		{"an offline router", cli("edge-routers-offline.txt"), ask1((*state).RouterOnline, "Qw9Er3Ty7U"), "no"},
		{"a transit router", cli("routers-fabric.txt"), ask1((*state).RouterOnline, "transit-quoll"), "yes"},
		{"an unlisted router", cli("edge-routers.txt"), ask1((*state).RouterOnline, "transit-quoll"), "unknown"},
		{"the identity's routers", cli("routers-of-pair.txt"), ask1((*state).IdentityHasOnlineRouter, laptop), "no"},
		{"the service's routers", cli("routers-of-pair.txt"), ask1((*state).ServiceHasRouter, wiki), "yes"},
		{"the routers of both", cli("routers-of-pair.txt"), ask2((*state).ShareRouter, laptop, wiki), "no"},

		{"a link", cli("links.txt"), ask2((*state).Linked, "er-dunnart", "er-bilby"), "yes"},
		{"a link in JSON", cli("links.json"), ask2((*state).Linked, "er-bilby", "er-dunnart"), "yes"},
		{"a failed link", strings.Replace(cli("links.txt"), "Connected", "Failed   ", 1), ask2((*state).Linked, "er-bilby", "er-dunnart"), "no"},
		{"no link", cli("routers-fabric.txt", "links.txt"), ask2((*state).Linked, "er-bilby", "transit-quoll"), "no"},
		{"no link to an unknown name", cli("links.txt"), ask2((*state).Linked, "er-bilby", "router-b"), "unknown"},
		{"some links", strings.Replace(cli("links.txt"), "of 1", "of 12", 1), ask2((*state).Linked, "er-bilby", "x"), "unknown"},

		{"dial", advice, ask2((*state).CanDial, laptop, wiki), "yes"},
		{"bind", advice, ask2((*state).CanBind, laptop, wiki), "no"},
		{"no row for the pair", advice, ask2((*state).CanDial, laptop, orders), "no"},
		{"rows that are cut off", advice[:strings.Index(advice, "OKAY : gw")], ask2((*state).CanDial, laptop, orders), "unknown"},
		{"rows from grep", strings.Replace(advice, "-q", "-q | grep OKAY", 1), ask2((*state).CanDial, laptop, orders), "unknown"},
		{"no services", advice, ask2((*state).CanDial, "Default Admin", wiki), "no"},
		{"the identity has no router", cli("advisor-identity-no-router.txt"), ask1((*state).IdentityHasRouter, laptop), "no"},
		{"the service has no router", cli("advisor-service-no-router.txt"), ask1((*state).ServiceHasRouter, wiki), "no"},
		{"no common router", cli("advisor-no-common-router.txt"), ask2((*state).ShareRouter, laptop, wiki), "no"},
		{"other routers may be online", cli("advisor-no-common-router.txt"), ask1((*state).IdentityHasOnlineRouter, laptop), "unknown"},
		{"all its routers are offline", cli("advisor-routers-offline.txt"), ask1((*state).IdentityHasOnlineRouter, laptop), "no"},
		{"repaired", cli("advisor-routers-offline.txt", "advisor.txt"), ask2((*state).ShareOnlineRouter, laptop, wiki), "yes"},

		{"a service's configs", cli("service-configs.txt"), hasHost, "yes"},
		{"a bare config", cli("show-config.json"), hasHost, "unknown"},
		{"another type of config", strings.Replace(cli("service-configs.txt"), "host.v1", "ziti-tunneler-server.v1", 1), hasHost, "unknown"},
		{"no configs", "$ ziti edge list service configs quokka-wiki -j\n" + entityList(0), hasHost, "no"},
	} {
		report := checkText(t, test.text)
		same := func(s string) string { return s }
		forms := map[string]*evidence.Report{
			"as printed": report, "CRLF": checkText(t, strings.ReplaceAll(test.text, "\n", "\r\n")),
			"quoted": checkText(t, eachLine("> ", test.text)),
			"summary": checkText(t, string(report.RedactedJSON(false, evidence.AliasFuncs{File: same, Node: same, Host: same,
				Service: same, Router: same, Identity: same, Name: same, ID: same, Fingerprint: same, Text: same}))),
		}
		for form, r := range forms {
			a := test.ask(r.State)
			got := a.Truth.String()
			if got != test.want || (len(a.Cited) == 0) != (got == "unknown") {
				t.Errorf("%s, %s: got %s with %v, want %s", test.name, form, got, a.Cited, test.want)
			}
		}
		if a := test.ask(&state{}); a.Truth != logic.Unknown {
			t.Errorf("%s: the zero State answers %s", test.name, a.Truth)
		}
	}
}

func TestState_CitesHostConfig(t *testing.T) {
	cited := checkText(t, cli("service-configs.txt")).State.HasHostConfig(wiki).Cited
	if len(cited) != 1 || !strings.Contains(cited[0].Text, "address=wiki.potoroo.example.com port=8080") {
		t.Errorf("cited = %+v", cited)
	}
}

func TestTables_WrappedAtAnyWidth(t *testing.T) {
	text := "$ ziti edge list terminators\n" + cli("terminators.txt", "edge-routers-offline.txt", "links.txt", "advisor-no-access.txt", "advisor-routers-offline.txt")
	for width := 50; width < 200; width++ {
		n := checkText(t, wrapAt(width, text)).State
		got := []logic.Truth{n.HasTerminator(orders).Truth, n.Linked("er-bilby", "er-dunnart").Truth,
			n.HasTerminator("crm").Truth, n.RouterOnline("er-dunnart").Truth, n.ShareOnlineRouter(laptop, wiki).Truth}
		if !slices.Equal(got, []logic.Truth{logic.Yes, logic.Yes, logic.No, logic.No, logic.No}) {
			t.Errorf("width %d: %v", width, got)
		}
	}
}

func TestCLIOutput_Findings(t *testing.T) {
	outage := cli("terminators.txt") + "$ ziti edge list edge-routers\n" + cli("edge-routers-offline.txt")
	guide := "\nPolicy General Guidelines\n  STATUS = Will be OKAY or ERROR. \n" + strings.Repeat("-", 79) + "\n"
	orphan := "ERROR: laptop \n  - Identity does not have access to any services. Adjust service policies.\n\n"
	const memberList = "$ ziti agent cluster list --app-id east\n"
	down, invalid := memberList+members("east leader", "west", "north down"), cli("validate-terminators.txt")
	log := strings.Repeat(dated["other.log"], 200)
	for _, test := range []struct {
		name, text string
		want       evidence.Check
		skipped    evidence.Reason
	}{
		{"a healthy network", cli("terminators.txt", "routers-fabric.txt", "links.txt", "advisor.txt"), "", ""},
		{"online routers", cli("edge-routers.txt"), "", ""},
		{"an unused identity", cli("advisor-unused-identity.txt"), "", evidence.IdentityMayBeUnused},
		{"the only client has no router", strings.Replace(cli("advisor-unused-identity.txt"), "Dial: Y", "Dial: N", 1), evidence.NoCommonRouter, ""},
		{"the leader's list", down, evidence.VoterDisconnected, ""},
		{"the leader's list in a log", log + down + log, evidence.VoterDisconnected, ""},
		{"a voter that came back", down + memberList + members("east leader", "west", "north"), "", ""},
		{"a wrapped member list", strings.Replace(cli("members-wrapped.txt"), "list", "list -i echidna", 1), evidence.VoterDisconnected, ""},
		{"a wrapped validation", wrapAt(60, invalid), evidence.InvalidTerminator, ""},
		{"a later validation", invalid + allValid, "", ""},
		{"a removed terminator", strings.Replace(invalid, "false", "true", 1), "", ""},
		{"an unanswered validation", strings.Replace(invalid, "InvalidBadState", "Unknown", 1), "", evidence.NotValidated},
		{"an unfinished validation", strings.TrimSuffix(allValid, "$\n"), "", evidence.NothingChecked},
		{"another tool", outage + "$ nc -vz localhost 6262\nConnection timed out\n", evidence.OfflineRouters, evidence.ToolOutputUnread},
		{"the guide", guide + orphan + cli("advisor.txt")[strings.Index(cli("advisor.txt"), "ERROR"):], "", ""},
		{"beside log lines", log + cli("advisor.txt"), "", ""},
		{"the administrator alone", strings.Replace(orphan, "laptop", "Default Admin", 1), "", evidence.NothingChecked},
		{"another identity alone", orphan, evidence.NoAccess, ""},
		{"no router", cli("advisor-service-no-router.txt"), evidence.NoCommonRouter, ""},
		{"tables", outage, evidence.OfflineRouters, ""},
		{"a pager", strings.Replace(outage, "│ 7sFg", "--More--\n│ 7sFg", 1), evidence.OfflineRouters, ""},
		{"tables after log lines", log + outage, evidence.OfflineRouters, ""},
		{"an unused table", outage + cli("identities.txt"), evidence.OfflineRouters, evidence.OutputUnused},
		{"an unused table in a log", log + cli("identities.txt"), "", evidence.OutputUnused},
		{"a long log", strings.Repeat(log, 20) + outage, "", evidence.InsideLog},
		{"a page", cli("terminators-page.txt", "edge-routers-offline.txt"), "", evidence.ListIncomplete},
		{"no terminators", cli("terminators-none.txt"), evidence.NoTerminatorListed, ""},
		{"no terminators at all", "$ ziti edge list terminators\n" + strings.SplitN(cli("terminators-none.txt"), "\n", 2)[1], "", evidence.NoTerminators},
		{"a failed link", strings.Replace(cli("links.txt"), "│ up  ", "│ down", 1), "", evidence.LinkDown},
	} {
		result := analyze(t, filepath.Join(files{"out.txt": test.text}.write(t), "out.txt")).Result
		var ids, skipped string
		for _, d := range result.Diagnoses {
			ids += d.ID
		}
		for _, reason := range result.Sources[0].Skipped {
			skipped += string(reason)
		}
		healthy := test.want == "" && !evidence.MayHideProblem(test.skipped)
		if ids != string(test.want) || skipped != string(test.skipped) || len(result.Sources) != 1 ||
			healthy != (result.Verdict == diagnosis.Healthy) {
			t.Errorf("%s: %s, findings %q, skipped %q", test.name, result.Verdict, ids, skipped)
		}
	}
}

// Output that is cut off anywhere may leave a question open, but never gives the opposite answer.
func TestCLIOutput_TruncatedProvesNoAbsence(t *testing.T) {
	questions := map[string]question{
		"terminators.txt":     ask1((*evidence.LiveNetwork).HasTerminator, orders),
		"links.txt":           ask2((*evidence.LiveNetwork).Linked, "er-bilby", "er-dunnart"),
		"routers-of-pair.txt": ask1((*evidence.LiveNetwork).ServiceHasRouter, wiki),
		"advisor.txt":         ask2((*evidence.LiveNetwork).CanBind, "gw-dibbler", orders),
		"service-configs.txt": ask1((*evidence.LiveNetwork).HasHostConfig, wiki),
	}
	for name, ask := range testscope.SampleMap(t, questions, 1) {
		text := []byte(cli(name))
		for end := range text {
			var set evidence.Set
			set.Add(name, evidence.Detect(name, text[:end]), text[:end])
			if ask(set.Check(evidence.Logs{}, time.Now).State).Truth == logic.No {
				t.Errorf("%s: the first %d bytes answer no", name, end)
			}
		}
	}
}
