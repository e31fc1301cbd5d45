package plan

import (
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestTargetInstallation(t *testing.T) {
	target := func(log, command, host string) string {
		d := newDraft(log)
		home, _ := d.adapter.targetInstallation(command, runOn(host), d.Nodes)
		return home.ID()
	}
	const windows, router = "failed@t1 0 | on Windows", "failed@r1 0 | in a container"
	check(t, []row{
		{"the reader's shell is that of the only log", target(windows, "ls", "the client"), "windows"},
		{"there are other logs", target(windows+"; up 1", "ls", "the client"), ""},
		{"the step is for another host", target(windows, "ls", "the proxy"), ""},
		{"it needs a controller", target(windows, "ctl restart", ""), ""},
		{"or a router", target(windows, "rtr restart", ""), ""},
		{"the ziti CLI runs anywhere", target(windows, "ziti ctl", ""), "windows"},
		{"a router's built-in tunneler", target(router, "rtr restart", "the tunneler"), "docker"},
		{"a package's command that names no component", target(router, "journal", "each host"), "docker"},
		{"if the nodes differ", target(router+"; up 1", "journal", "each host"), ""},
		{"another tunneler", target(router, "ls", "the tunneler"), ""},
	})
}

func TestIsLeftCrashed(t *testing.T) {
	a := newDraft("failed 0; panicked@c2 5; unreachable 6 15 1 peer=c2 why=refused;" + strings.Join(threeVoters(), ";")).adapter
	check(t, []row{
		{"a step for the crashed member", a.isLeftCrashed(on("c2", restore), list(look)), true},
		{"for another", a.isLeftCrashed(on("c1", restore), nil), false},
		{"after a step that stops it", a.isLeftCrashed(on("c2", restore), list(step{Impact: diagnosis.ImpactStop})), false},
	})
}

func TestAdaptSteps_ChangedCommands(t *testing.T) {
	d := newDraft("failed 0 | in a container")
	adapt := func(steps ...step) []step { return d.adapter.adaptSteps(steps, d.Nodes) }
	restart := on("c1", step{Command: "ctl restart", Case: "it hangs"})
	dropped := adapt(on("c1", step{Command: "wipe", Write: "a: b", Expect: "nothing"}))[0]
	check(t, []row{
		{"a command becomes that of another step", len(adapt(restart, step{Command: "docker restart", Case: "it hangs"})), 1},
		{"which is in another alternative", len(adapt(restart, step{Command: "docker restart", Case: "otherwise"})), 2},
		{"nothing of a dropped command remains", dropped.Command + dropped.Write + dropped.Expect, ""},
	})
}

func TestNameInput(t *testing.T) {
	named := func(in Input, do, command string, before ...step) []any {
		d := diagnosis.Diagnosis{Remediation: joinComparison(append(before, step{Do: do, Command: command, Does: diagnosis.CompareLogs}))}
		NameInput(&d, in)
		return each(d.Remediation, func(st step) any { return st.Do + st.Command })
	}
	files, pipe := Input{Arguments: "a b", After: "--after a --after b"}, Input{Arguments: "-", Note: "Pipe.", Transient: true}
	const compare = "zlog new/ --after <logs>"
	check(t, []row{
		{"files are compared", named(files, "", compare), "[zlog new/ --after a --after b]"},
		{"a pipe leaves the operation", named(pipe, "Wait. Export.", compare, confirm), "[Confirm.]"},
		{"which files join to the comparison", named(files, "Export.", compare, confirm), "[Confirm. Export.zlog new/ --after a --after b]"},
		{"or nothing", named(pipe, "Export.", compare), "[]"},
		{"other commands read it again", named(pipe, "", "zlog dial <logs>"), "[Pipe.zlog dial -]"},
		{"a logged value is no placeholder", named(files, "", "zlog dial 'x <logs>' <logs>"), "[zlog dial 'x <logs>' a b]"},
	})
}

func TestOverrule_KeepsCollectedName(t *testing.T) {
	a := newDraft("failed 0 | in a container").adapter
	given, _ := a.detector.ByID("docker")
	collected := given
	collected.Collected = true

	a.overrule("c1", collected)
	a.overrule("c1", given)

	if !a.installations["c1"].Collected {
		t.Error("the container is no longer known to have been collected")
	}
}
