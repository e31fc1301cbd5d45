package plan

import (
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/decide/finding"
	"zlog/internal/pipeline/logtest"
)

func TestConfirmation(t *testing.T) {
	proof := func(log string, setups ...setup) string { return instructions(newDraft(log, setups...).confirmation()) }
	affects := func(services ...string) setup {
		return func(d *draft) { d.Impact = &diagnosis.Impact{Services: services} }
	}
	quiet := func(d *draft) { d.Finding.Scope.Quiet = map[string]bool{"r1": true, "t1": true} }
	loses := func(kind diagnosis.ConnectionKind, layer diagnosis.Layer) setup {
		return func(d *draft) {
			d.Layer, d.Map = layer, &diagnosis.IncidentMap{
				Elements:    []diagnosis.MapElement{{Name: "r1"}, {Name: "r2", Role: diagnosis.MapRouter}},
				Connections: []diagnosis.MapConnection{{To: 1, Kind: kind, State: diagnosis.MapFailed}},
			}
		}
	}
	isPanic := func(d *draft) {
		d.nodes[0].State, d.Finding.Lines = diagnosis.MemberCrashed, list(d.history.Node("c1").LastLifetime().End())
	}
	const hosted = "failed 5; dial@t2 0 at=host went=ok service=s1"

	check(t, []row{
		{"a check is repeated on the files", proof("failed 0", func(d *draft) { d.Finding.Kind = finding.Check }), "files"},
		{"the CLI keeps no log", proof("command 0"), "by-command"},
		{"a cluster lists its members", proof("failed 0", func(d *draft) { d.Members = d.history.Now().Table() }), "cluster"},
		{"a control channel", proof("failed@r1 0", loses(diagnosis.ControlConnection, "control")), "by-router-list"},
		{"a link", proof("failed@r1 0", loses(diagnosis.LinkConnection, "link")), "by-link-list"},
		{"a link that another fault broke", proof("failed@r1 0", loses(diagnosis.LinkConnection, "process")), "by-connection this node r2"},
		{"no list has an edge connection", proof("failed@r1 0", loses(diagnosis.EdgeConnection, "edge")), "by-connection this node r2"},
		{"a host logs the dials", proof(hosted, affects("s1")), "by-host-log t2"},
		{"but not those of every service", proof(hosted, affects("s1", "s2")), "by-dial anyone"},
		{"a crashed server has a status", proof("failed@r1 0", crashed, quiet), "start by-status ziti-router"},
		{"a step starts it", proof("failed@r1 0", crashed, having(step{Does: diagnosis.RestartProcess})), "by-status ziti-router"},
		{"a word does not", proof("failed@r1 0", crashed, having(step{Do: "It cannot start."})), "start by-status ziti-router"},
		{"its supervisor does", proof("failed@r1 0", crashed, loops), "by-status ziti-router"},
		{"a crashed process must stay up", proof("failed@t1 0", crashed), "by-start"},
		{"its log would not show a start", proof("failed@t1 0", crashed, quiet), ""},
		{"the crash is not the fault", proof("unenrolled@r1 0", crashed, func(d *draft) { d.Layer = "" }), "by-retry"},
		{"its own line says so", proof("failed 1; panicked 2; started 0 id=c1", isPanic), "start by-status ziti-controller"},
		{"another node crashed", proof("failed@r1 1; up 0", crashed), ""},
		{"the program logs a success", proof("lost@r1 0"), "by-line"},
		{"its log level hides that", proof("lost@r1 0", quiet), "by-retry"},
		{"only another program logs one", proof("offline 1; up@r1 0"), "by-retry"},
		{"this node has logged it before", proof("offline 1; up 0"), "by-line"},
		{"a diagnosis names its recovery", newDraft("failed 0", func(d *draft) { d.ID = "outage" }).chooseProof().recipe, generalRecipe},
		{"an operation without a success line", proof("unenrolled 0"), "by-retry"},
		{"a supervisor's operation cannot be retried", proof("script 0"), ""},
	})
}

func TestConfirmation_UsersRecipeGetsReleasedFlags(t *testing.T) {
	own := logtest.LoadRules(`
recipes:
  - id: recipe-confirm-fix
    title: Confirm
    steps:
      - {confirm: "Ask the NOC about {unit}.", if: {known: by-status, unknown: started}}
      - {confirm: Dial., if: {known: by-dial}}
`)()
	d := newDraft("failed@r1 0", crashed)
	value := confirmationValues.Values(d, nil)
	values := map[string]string{"unit": value("unit"), "left-down": value("left-down")}

	d.Finding.Scope.Rules = own
	steps := d.formerConfirmation(d.chooseProof().name, func(name string) string { return values[name] })
	check(t, []row{
		{"the override is noticed", own.HasUserSteps(generalRecipe), "true"},
		{"its conditions hold", instructions(steps), "Ask the NOC about ziti-router."},
	})
}

func TestJoinComparison_KeepsHostAndWarning(t *testing.T) {
	retry := step{Do: "Print.", Machine: "the kiosk", Danger: "it is billed."}
	joined := joinComparison(list(retry, step{Do: "Compare.", Does: diagnosis.CompareLogs}))[0]
	check(t, []row{
		{"the host", joined.Do, "On the kiosk, print. Compare."},
		{"the warning", joined.Danger, retry.Danger},
	})
}
