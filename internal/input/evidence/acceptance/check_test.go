package acceptance

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/evidence"
)

// checkCase is a set of files and the only check that may fail for it.
type checkCase struct {
	name  string
	files files
	want  evidence.Check // "" if nothing may fail
	node  string         // that the finding must name
}

const withDB = "db: /srv/ziti/old.db\nidentity:"

func memberCases() []checkCase {
	leaderElected := files{"east.log": logLine("info", "entering leader state",
		`"leader":"Node at tls:east:6262 [Leader]",`)}
	return []checkCase{
		{"two leaders", files{"a.txt": members("east leader", "west nonvoter"),
			"b.txt": members("west leader", "east nonvoter")},
			evidence.SeparateClusters, "west"},
		{"unrelated clusters", files{"a.txt": members("east leader"), "b.txt": members("west leader")}, "", ""},
		{"unrelated clusters with the same IDs", files{
			"a.txt": members("east leader", "west"),
			"b.txt": strings.ReplaceAll(members("east", "north leader"), "quarry", "staging"),
		}, "", ""},
		{"only the leader differs", files{"a.txt": members("east leader", "west"),
			"b.txt": members("east", "west leader")}, "", ""},

		{"voter down in the leader's list", files{"east-members.txt": members("east leader", "west", "north down")},
			evidence.VoterDisconnected, "north"},
		{"list attributed by its directory", files{"east/members.txt": members("east leader", "west", "north down")},
			evidence.VoterDisconnected, "north"},
		{"follower's list", files{"west-members.txt": members("east leader", "west", "north down")}, "", ""},
		{"unattributed list", files{"members.txt": members("east leader", "west", "north down")}, "", ""},
		{"list named after two members", files{"east-west.txt": members("east leader", "west", "north down")}, "", ""},
		{"non-voter down", files{"east.txt": members("east leader", "west", "north nonvoter down")}, "", ""},

		{"mixed versions", files{"m.txt": members("east leader v1.6.9", "west v1.6.12")}, evidence.MixedVersions,
			"west"},
		{"no leader", files{"m.txt": members("east", "west down", "north down")}, evidence.NoLeader, "east"},
		{"no leader, as JSON", files{"m.json": `{"data":[{"address":"tls:a:1","connected":true,` +
			`"id":"east","leader":false,"version":"v1.1.9","voter":true}]}` + "\n╭──╮\n╰──╯\n"}, evidence.NoLeader, "east"},
		{"logs show an election", leaderElected.with(files{"m.txt": members("east", "west down", "north down")}), "",
			""},
		{"uninitialized controller", files{"west.txt": members()}, "", ""},
	}
}

func configCases() []checkCase {
	east, west := controllerConfig("east"), controllerConfig("west")
	raft := west.edit("west.yml", "cluster:\n", "raft:\n")
	waiting := raft.edit("west.yml", "raft:\n", "raft:\n  minClusterSize: 3\n").edit("west.yml", "identity:", withDB)
	split := func(version string) files {
		return files{"east.txt": members("east leader "+version, "west nonvoter "+version),
			"west.txt": members("west leader " + version)}
	}
	joining := func(version string) files {
		return files{"east.txt": members("east leader "+version, "west nonvoter "+version)}.with(refusedJoin)
	}
	return []checkCase{
		{"joining controller has db", west.edit("west.yml", "identity:", withDB).with(refusedJoin),
			evidence.SelfBootstrap, "west"},
		{"minClusterSize 1", raft.edit("west.yml", "raft:\n", "raft:\n  minClusterSize: 1\n").with(refusedJoin),
			evidence.SelfBootstrap, "west"},
		{"minClusterSize unset in 1.1", raft.with(split("v1.1.9")), evidence.SelfBootstrap, "west"},
		{"minClusterSize 3", raft.edit("west.yml", "raft:\n", "raft:\n  minClusterSize: 3\n").with(refusedJoin), "",
			""},
		{"db and minClusterSize 3 in 1.1", waiting.with(joining("v1.1.15")), "", ""},
		{"db and minClusterSize 3 in 1.2", waiting.with(joining("v1.2.2")), evidence.SelfBootstrap, "west"},
		{"db and minClusterSize 3 in an unknown version", waiting.with(refusedJoin), "", ""},
		{"db without minClusterSize in 1.1", raft.edit("west.yml", "identity:", withDB).with(split("v1.1.15")),
			evidence.SelfBootstrap, "west"},
		{"first controller has db", east.edit("east.yml", "identity:", withDB).with(west, refusedJoin), "", ""},
		{"established member has db", west.edit("west.yml", "identity:", withDB).with(refusedJoin,
			files{"m.txt": members("north leader", "west")}), "", ""},
		{"db without a failed join", west.edit("west.yml", "identity:", withDB), "", ""},

		{"raft section in 1.6", raft.with(files{"m.txt": members("east leader", "west")}), evidence.SectionIgnored,
			"west"},
		{"cluster section and db in 1.3",
			west.edit("west.yml", "identity:", withDB).with(files{"m.txt": members("west leader v1.3.3")}),
			evidence.SectionIgnored, "west"},
		{"raft section, version unknown", raft, "", ""},
		{"raft section in a local build", raft.with(files{"m.txt": members("west leader v0.0.0")}), "", ""},

		{"no dataDir", west.edit("west.yml", "dataDir", "datadir"), evidence.SettingMissing, "west"},
		{"no advertiseAddress", west.edit("west.yml", "advertiseAddress", "newListener"), evidence.SettingMissing,
			"west"},
		{"standalone", west.edit("west.yml", "cluster:\n  dataDir", "db").edit("west.yml", "advertiseAddress", "x"), "",
			""},
		{"settings from a YAML anchor", west.edit("west.yml", "cluster:\n  dataDir: /srv/ziti/raft",
			"x: &x {dataDir: /d}\ncluster:\n  <<: *x"), "", ""},

		{"API address has another port", west.edit("west.yml", "1280\nweb:", "443\nweb:"), evidence.APIAddress, "west"},
		{"no edge-client bind point", west.edit("west.yml", "edge-client", "edge-management"), evidence.APIAddress,
			"west"},
		{"API address is a variable", west.edit("west.yml", "1280\nweb:", "${PORT}\nweb:"), "", ""},
		{"no edge section", west.edit("west.yml", "edge:", "other:"), "", ""},
	}
}

func certificateCases() []checkCase {
	east, west, ca := controller("east"), controller("west"), signer(root, "east")
	alternate := east.with(server("east", sans("localhost"))).
		edit("east.yml", "  key:", "  alt_server_certs:\n    - server_cert: /srv/public.pem\n  key:")
	webIdentity := east.edit("east.yml", "    apis:",
		"    identity: {server_cert: web.pem, ca: web-ca.pem}\n    apis:").
		with(files{"web-ca.pem": otherRoot.pem()})
	inline := "server_cert: |\n    pem:" + strings.ReplaceAll(server("east", expired)["east-server.pem"], "\n",
		"\n    ")
	noConfigs := files{"east.yml": "", "west.yml": ""}
	oldCA := signer(root, "east", expired)
	return []checkCase{
		{"healthy cluster and router", east.with(west, router(), dated), "", ""},

		{"host not in SANs", east.with(server("east", sans("old.quarry.example"))), evidence.HostNotInSANs, "east"},
		{"router host not in SANs", router().edit("gate.yml", "gate.quarry", "port.quarry"), evidence.HostNotInSANs,
			"gate"},
		{"wildcard covers one label only", east.with(server("east", sans("*.example"))), evidence.HostNotInSANs,
			"east"},
		{"web host not in its own identity",
			webIdentity.with(files{"web.pem": issue(otherRoot, "web", "", sans("x.example")).pem()}),
			evidence.HostNotInSANs, "east"},
		{"wildcard", east.with(server("east", sans("*.Quarry.example"))), "", ""},
		{"IP SAN", east.with(server("east", sans("2001:db8::7"))).
			edit("east.yml", "east.quarry.example:1280", `"[2001:db8::7]:1280"`).
			edit("east.yml", "east.quarry.example", "[2001:db8::7]"), "", ""},
		{"alternate certificate", alternate.with(files{"public.pem": issue(otherRoot, "p", "",
			sans("east.quarry.example")).pem()}), "", ""},
		{"alternate certificate not provided", alternate, "", ""},
		{"host is a variable", east.with(server("east", sans("localhost"))).edit("east.yml", "east.quarry.example",
			"$HOST"), "", ""},
		{"server certificate not provided", east.with(files{"east-server.pem": ""}), "", ""},

		{"expired leaf", east.with(server("east", expired), dated), evidence.Expired, "east"},
		{"expired leaf alone", server("east", expired).with(dated), evidence.Expired, "east"},
		{"expired inline leaf", east.edit("east.yml", "server_cert: pki/east-server.pem", inline).with(dated,
			files{"east-server.pem": ""}),
			evidence.Expired, "east"},
		{"expired intermediate", east.with(files{"east-server.pem": leaf(oldCA, "east").chain()}, dated),
			evidence.Expired, "east"},
		{"expired root", east.with(files{"east-ca.pem": issue(nil, "Quarry Root", "", authority, expired).pem()},
			dated), evidence.Expired, "east"},
		{"leaf not yet valid", east.with(server("east", notYetValid), dated), evidence.NotYetValid, "east"},
		{"unused expired CA in the bundle", east.with(dated, files{
			"east-ca.pem": issue(nil, "Old Root", "", authority, expired).pem() + root.pem()}), "", ""},
		{"renewed root beside the expired one", east.with(dated, files{
			"east-ca.pem": issue(nil, "Quarry Root", "", authority, expired).pem() + root.pem()}), "", ""},
		{"superseded copy", east.with(dated, files{"old.pem": leaf(ca, "east", expired).chain()}), "", ""},

		{"no SPIFFE ID", east.with(server("east", spiffe(""))), evidence.SPIFFEID, "east"},
		{"malformed SPIFFE ID", controller("east", spiffe("spiffe://quarry.example/east")), evidence.SPIFFEID, "east"},
		{"SPIFFE ID of another node", controller("east", spiffe("spiffe://quarry.example/controller/x")),
			evidence.SPIFFEID, "east"},
		{"standalone without a SPIFFE ID", controller("east", spiffe("")).edit("east.yml", "cluster:\n  dataDir", "db"),
			"", ""},
		{"separate web root", webIdentity.with(west,
			files{"web.pem": issue(otherRoot, "web", "", sans("east.quarry.example")).pem()}), "", ""},

		{"same ID at two addresses", east.with(west, files{
			"west-client.pem": leaf(ca, "east", sans(), renewed).chain(),
			"west-server.pem": leaf(ca, "east", sans("west.quarry.example")).chain(),
		}), evidence.DuplicateID, "west"},
		{"two copies of one configuration", east.with(files{"east-old.yml": east["east.yml"]}), "", ""},

		{"different root with the same name", east.with(controller("north"), controllerUnder(otherRoot, "west")),
			evidence.Untrusted, "west"},
		{"intermediate missing from the chain",
			east.with(west, files{"west-server.pem": leaf(signer(root, "west"), "west").pem()}),
			evidence.Untrusted, "west"},
		{"router does not trust its controller", east.with(router(), files{"gate.cas": otherRoot.pem()}),
			evidence.Untrusted, "east"},
		{"different roots, no configurations", east.with(controllerUnder(otherRoot, "west"), noConfigs),
			evidence.Untrusted, "west"},
		{"same root, no configurations",
			east.with(west, noConfigs, files{"a-web.pem": leaf(signer(otherRoot, "web"), "east").chain()}), "", ""},
		{"intermediates as anchors", east.with(west, files{"east-ca.pem": signer(root, "west").pem()}), "", ""},
		{"only the trust domains differ",
			east.with(controller("west", spiffe("spiffe://other.example/controller/west"))), "", ""},
		{"certificates in another node's directory", files{
			"a/config.yml":          east["east.yml"],
			"b/config.yml":          strings.ReplaceAll(east["east.yml"], "east.quarry", "west.quarry"),
			"a/pki/east-server.pem": east["east-server.pem"], "a/pki/east-client.pem": east["east-client.pem"],
		}, "", ""},
	}
}

func routerCases() []checkCase {
	stale, current := `"fingerprint": "00ff"`, `"fingerprint": "`+routerClient.fingerprint()+`"`
	lists := func(total int, terminators ...string) files {
		return files{
			"terminators.json": entityList(total, terminators...),
			"routers.json": entityList(3, edgeRouter("pier", false), edgeRouter("dock", false),
				edgeRouter("quay", true)),
		}
	}
	return []checkCase{
		{"fingerprint differs", router().with(enrolled(stale)), evidence.Fingerprint, "gate"},
		{"fingerprint differs, no configuration", router().with(enrolled(stale), files{"gate.yml": ""}),
			evidence.Fingerprint, "gate"},
		{"fingerprint matches", router().with(enrolled(current)), "", ""},
		{"renewal awaits verification",
			router().with(enrolled(stale + ", " + strings.Replace(current, `"f`, `"unverifiedF`, 1))), "", ""},
		{"only the server certificate", router().with(enrolled(stale), files{"gate.cert": ""}), "", ""},

		{"all terminators offline", lists(2, terminator("payroll", "pier"), terminator("payroll", "dock")),
			evidence.OfflineRouters, "pier"},
		{"one terminator online", lists(2, terminator("payroll", "pier"), terminator("payroll", "quay")), "", ""},
		{"partial list", lists(11, terminator("payroll", "pier")), "", ""},
		{"unlisted router", lists(2, terminator("payroll", "pier"), terminator("payroll", "transit")), "", ""},
		{"online to another controller", lists(1, terminator("payroll", "pier")).with(files{
			"routers2.json": entityList(1, edgeRouter("pier", true))}), "", ""},
	}
}

func allCases() []checkCase {
	return slices.Concat(memberCases(), configCases(), certificateCases(), routerCases(), adviceCases())
}

func adviceCases() []checkCase {
	advice := func(name string) files { return files{"advice.txt": cli(name)} }
	return []checkCase{
		{"invalid terminator", advice("validate-terminators.txt"), evidence.InvalidTerminator, "Zx4Cv8Bn2M"},
		{"all routers offline", files{"r.json": entityList(1, edgeRouter("pier", false))}, evidence.AllRoutersOffline, "pier"},
		{"no terminators", files{"advice.txt": inASCII(cli("terminators-none.txt"))}, evidence.NoTerminatorListed, wiki},
		{"healthy policies", advice("advisor.txt"), "", ""},
		{"no access", advice("advisor-no-access.txt"), evidence.NoAccess, laptop},
		{"identity without a router", advice("advisor-identity-no-router.txt"), evidence.NoCommonRouter, laptop},
		{"no common router", advice("advisor-no-common-router.txt"), evidence.NoCommonRouter, laptop},
		{"common routers offline", advice("advisor-routers-offline.txt"), evidence.CommonRoutersOffline, laptop},
	}
}

// inASCII draws a table with characters that every encoding has.
var inASCII = strings.NewReplacer("│", "|", "─", "-", "╭", "+", "┬", "+", "╮", "+", "├", "+", "┼", "+", "┤", "+",
	"╰", "+", "┴", "+", "╯", "+").Replace

// failures returns the root causes that come from evidence checks.
func failures(r *diagnosis.Result) []diagnosis.Diagnosis {
	return slices.DeleteFunc(slices.Clone(r.Diagnoses), func(d diagnosis.Diagnosis) bool {
		return !slices.Contains(evidence.CheckNames, d.ID) || d.Role != diagnosis.RootCause || d.Severity == diagnosis.Info
	})
}

// unfilled matches what is left of a placeholder whose value is unknown.
var unfilled = regexp.MustCompile(`<[a-z ]+>|\{f\.`)

func TestChecks(t *testing.T) {
	for _, test := range testscope.Sample(t, allCases(), 15) {
		t.Run(test.name, func(t *testing.T) {
			result := analyze(t, test.files.write(t)).Result
			for _, source := range result.Sources {
				if source.Error != "" {
					t.Error(source.Error)
				}
			}
			if len(result.Sources) != len(test.files) {
				t.Errorf("read %d of %d files", len(result.Sources), len(test.files))
			}
			found := failures(result)
			if test.want == "" {
				if len(found) > 0 {
					t.Errorf("unexpected %s: %s", found[0].ID, found[0].Summary)
				}
				return
			}
			if len(found) != 1 || found[0].ID != string(test.want) || result.Diagnoses[0].ID != found[0].ID {
				t.Fatalf("got %+v, want only %s, ranked first", result.Diagnoses, test.want)
			}
			d := found[0]
			if !slices.Contains(d.Nodes, test.node) || result.Verdict != diagnosis.Problem {
				t.Errorf("nodes = %v and verdict = %s, want %s and a problem", d.Nodes, result.Verdict, test.node)
			}
			if len(d.Evidence) == 0 || d.Evidence[0].Line < 1 || len(d.Remediation) == 0 {
				t.Errorf("evidence = %+v, steps = %+v", d.Evidence, d.Remediation)
			}
			text := d.Summary + d.Cause
			for _, step := range d.Remediation {
				text += step.Instruction()
			}
			if unfilled.MatchString(text) {
				t.Errorf("unfilled placeholder in %q", text)
			}
		})
	}
}

func TestChecks_EveryCheckHasACaseAndADiagnosis(t *testing.T) {
	cases := allCases()
	for _, name := range evidence.CheckNames {
		covered := slices.ContainsFunc(cases, func(c checkCase) bool { return string(c.want) == name })
		isClients := strings.HasPrefix(name, "client-") // see TestSupportArchives in cmd
		if !covered && !isClients && name != string(evidence.TrustDomains) {
			t.Errorf("no case fails %s", name)
		}
		if newRun(t).Rules.Diagnosis(name) == nil {
			t.Errorf("the pack has no diagnosis %s", name)
		}
	}
}

func TestChecks_DifferentTrustDomainsAreInformation(t *testing.T) {
	input := controller("east").with(controller("west", spiffe("spiffe://other.example/controller/west")))
	result := analyze(t, input.write(t)).Result
	if len(result.Diagnoses) != 1 || result.Diagnoses[0].ID != string(evidence.TrustDomains) ||
		result.Verdict != diagnosis.Healthy {
		t.Errorf("verdict = %s, diagnoses = %+v", result.Verdict, result.Diagnoses)
	}
}

func TestChecks_FailureExplainsLogFinding(t *testing.T) {
	result := analyze(t, controller("east").with(server("east", expired), rejectedCertificate()).write(t)).Result
	if len(result.Diagnoses) != 2 {
		t.Fatalf("got %+v, want a cause and its consequence", result.Diagnoses)
	}
	cause, consequence := result.Diagnoses[0], result.Diagnoses[1]
	if cause.ID != string(evidence.Expired) || consequence.Role != diagnosis.Consequence ||
		consequence.ExplainedBy != cause.ID {
		t.Errorf("got %s, then %s (%s)", cause.ID, consequence.ID, consequence.Role)
	}
	if !slices.ContainsFunc(cause.Evidence,
		func(e diagnosis.Evidence) bool { return strings.HasSuffix(e.Source, "east.log") }) {
		t.Errorf("the log is not cited: %+v", cause.Evidence)
	}
}

func TestChecks_FailureOnAnotherNodeExplainsNothing(t *testing.T) {
	result := analyze(t, controller("west").with(server("west", expired), rejectedCertificate()).write(t)).Result
	for _, d := range result.Diagnoses {
		if d.Role != diagnosis.RootCause {
			t.Errorf("%s is a %s", d.ID, d.Role)
		}
	}
}

func TestChecks_PassRulesOutCause(t *testing.T) {
	result := analyze(t, controller("east").with(rejectedCertificate()).write(t)).Result
	var ids []string
	for _, excluded := range result.Diagnoses[0].RuledOut {
		ids = append(ids, excluded.ID)
	}
	// Trust is not ruled out, because no peer's CA bundle was provided.
	if want := []string{string(evidence.Expired), string(evidence.NotYetValid),
		string(evidence.HostNotInSANs)}; !slices.Equal(ids, want) {
		t.Errorf("ruled out %v, want %v", ids, want)
	}
}

func TestCircuitEvents_RepeatedFailuresNameTheService(t *testing.T) {
	for _, test := range []struct {
		name   string
		events []string // circuit ID and event type
		fails  bool
	}{
		{"three failures", []string{"a created", "b failed", "c failed", "d failed"}, true},
		{"two failures", []string{"a created", "b failed", "c failed"}, false},
		{"retries of one circuit", []string{"a failed", "a failed", "a failed"}, false},
		{"last retry succeeded", []string{"a failed", "b failed", "c failed", "c created"}, false},
		{"later circuit succeeded", []string{"a failed", "b failed", "c failed", "d created"}, false},
	} {
		var events string
		for i, e := range test.events {
			id, kind, _ := strings.Cut(e, " ")
			cause := map[string]string{"failed": `,"failure_cause":"ROUTER_ERR_DIAL_TIMED_OUT"`}[kind]
			events += fmt.Sprintf(`{"namespace":"fabric.circuits","event_type":%q,"circuit_id":%q,`+
				`"timestamp":"2026-05-04T12:00:%02dZ","service_id":"s-payroll",`+
				`"terminator_id":"t-payroll-quay"%s}`+"\n",
				kind, id, 5*i, cause)
		}
		input := files{"events.json": events, "terminators.json": entityList(1, terminator("payroll", "quay"))}
		result := analyze(t, input.write(t)).Result
		if failed := result.Verdict == diagnosis.Problem; failed != test.fails ||
			failed && !strings.Contains(result.Diagnoses[0].Summary, " payroll") {
			t.Errorf("%s: verdict = %s, diagnoses = %+v", test.name, result.Verdict, result.Diagnoses)
		}
	}
}

func TestChecks_ReferenceTime(t *testing.T) {
	manifest := func(at string) files {
		return files{"collection.json": `{"schema": "zlog.collection/v1", "time": "` + at + `"}`}
	}
	for _, test := range []struct {
		source  string
		files   files
		expired bool
	}{
		{"logs", dated, true},
		{"collection", manifest("2026-05-01T00:00:00Z"), false},
		{"collection", manifest("2026-05-09T00:00:00Z").with(dated), true},
	} {
		outcome := analyze(t, server("east", expired).with(test.files).write(t))
		if outcome.Evidence.TimeSource != test.source || (len(failures(outcome.Result)) > 0) != test.expired ||
			!outcome.Result.CheckedAt.IsZero() {
			t.Errorf("%s: judged by the %s: %+v", test.source, outcome.Evidence.TimeSource, outcome.Result.Diagnoses)
		}
	}
	if analyze(t, server("east").write(t)).Result.CheckedAt.IsZero() {
		t.Error("the result does not say that the current time was used")
	}
}
