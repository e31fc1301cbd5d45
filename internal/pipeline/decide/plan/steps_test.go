package plan

import (
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/streams"
	"zlog/internal/pipeline/logtest"
	"zlog/rules"
	"zlog/rules/solve"
)

type step = diagnosis.Step

const voters = "configured@c1 3s servers={Suffrage:Voter~ID:c1~Address:a:1}{Suffrage:Voter~ID:c2~Address:b:1}{Suffrage:Voter~ID:c3~Address:c:1}"

func threeVoters(more ...string) []string {
	return append(list("started@c1 0s id=c1", "started@c2 0s id=c2", "started@c3 0s id=c3", "became-leader@c1 2s", voters, "working@c1 900s"), more...)
}

// newAdapter detects the installations of the nodes in a log.
func newAdapter(log string) *stepAdapter {
	c := linked(log, withHistory())
	c.Scope.History.Matches = c.Scope.Matches
	return detectInstallations(list(c), &diagnosis.Result{Nodes: c.Scope.Nodes}, c.Scope, nil)
}

func TestAdaptSteps(t *testing.T) {
	const docker, mixed = "failed 0 id=a | in a container; up 1", "failed 0 | in a container; up@c10 1"
	commands := func(log string, steps ...step) any {
		return each(newAdapter(log).adaptSteps(steps, list("c1")), func(s step) any {
			do, _, withheld := strings.Cut(s.Do, "zlog has no")
			return show(do, s.Command, map[bool]string{true: "(withheld)"}[withheld])
		})
	}
	restartOn := func(machine string) step {
		return step{Command: "ctl restart", Machine: machine, RunOn: runOn(machine)}
	}

	recipe, other := &diagnosis.Recipe{Title: "Reset"}, &diagnosis.Recipe{Title: "Other"}
	wipe, stop, reset := step{Do: "Wipe.", Command: "ctl wipe"}, step{Do: "Stop.", Recipe: recipe}, step{Command: "ctl wipe", Recipe: recipe}

	check(t, []row{
		{"all controllers agree", commands(docker+"; up@r1 0", restartOn("")), "[docker restart]"},
		{"they differ", commands(mixed, restartOn("")), "[ctl restart]"},
		{"the named node", commands(mixed, restartOn("on c1, as root")), "[docker restart]"},
		{"a node with a longer name", commands(mixed, restartOn("c10")), "[ctl restart]"},
		{"the affected controller", commands(mixed, restartOn("the controller")), "[docker restart]"},
		{"the affected node of any kind", commands(mixed, restartOn("the affected host")), "[docker restart]"},
		{"a step for other installations", commands(docker, restartOn("bare metal")), "[]"},
		{"a duplicate", commands(docker, restartOn(""), step{Command: "docker restart"}), "[docker restart]"},
		{"an alternative loses only its command", commands(docker, wipe, step{Do: "Next."}), "[Wipe. Next.]"},
		{"a procedure ends there", commands(docker, wipe, step{Impact: diagnosis.ImpactStop}), "[Wipe. (withheld)]"},
		{"in a choice, only its alternative ends", commands(docker, wipe.WithCase("a"), step{Case: "a", Do: "Stop.", Impact: diagnosis.ImpactStop},
			step{Case: "b", Do: "Other."}, step{Do: "Next."}), "[If a, wipe. (withheld) Other. Next.]"},
		{"a recipe is withheld whole", commands(docker, step{Do: "Look.", Recipe: other}, stop, reset), "[Look. Reset. (withheld)]"},
		{"with its introduction", commands(docker, step{Do: "Start over:", Introduces: true}, stop, reset), "[Start over. (withheld)]"},
		{"the commands of one recipe on one host", commandsOnHost(step{RunOn: runOn("h"), Recipe: recipe}, []step{{Command: "a", RunOn: runOn("h, as root"), Recipe: recipe},
			{Command: "b", RunOn: runOn("h2"), Recipe: recipe}, {Command: "c", RunOn: runOn("h"), Recipe: other}, {Command: "d", RunOn: runOn("h")}}), "a"},
		{"Raft messages mark a cluster", newAdapter(docker + "; wrapper 2; up 3").installations["c1"].Clustered, true},
		{"others do not", newAdapter(docker).installations["c1"].Clustered, false},
	})
}

func TestNameHosts(t *testing.T) {
	host := func(log string, machines ...string) any {
		c := linked(log)
		d := draft{
			Planner: &Planner{set: testRules(), nodes: c.Scope.Nodes},
			Nodes:   c.Nodes,
		}
		for _, m := range machines {
			d.Remediation = append(d.Remediation, step{RunOn: runOn(m)})
		}
		d.nameHosts()
		return d.Remediation[0].Machine
	}
	const one, two, affected = "failed 0; up@r1 0", "failed 0; failed@c2 0", "the affected host, as root"
	check(t, []row{
		{"the affected node", host(one, affected), "c1, as root"},
		{"several", host(two, affected), "c1 and c2, as root"},
		{"a file name is no host", host("failed 0", affected), "as root"},
		{"an ID is", host("failed 0 id=a", affected), "c1, as root"},
		{"a generic name", host("failed@router 0; up 0", affected), "the router, as root"},
		{"loopback", host(one, "localhost"), "c1"},
		{"a role that the node has", host(one, "the controller"), "c1"},
		{"a role that it does not have", host("failed@r1 0; up 0", "the controller"), "the controller"},
		{"a role that several have", host(two, "the controller"), "the controller"},
		{"a role among other hosts", host(one, "the controller", "the proxy"), "c1"},
		{"unless the node has no name", host("failed 0", "the controller", "the proxy"), "the controller"},
	})
}

func TestSteps_ClusterState(t *testing.T) {
	remove, reset := step{Do: "Remove.", Impact: diagnosis.ImpactRemove, Member: "c2"}, step{Do: "Reset.", Impact: diagnosis.ImpactReset, Member: "c2"}
	remaining := func(line string, status diagnosis.Status, causeWasReset bool, steps ...step) any {
		d := diagnosis.Diagnosis{Status: status, Until: stamp(1), Remediation: steps}
		done := dropCompletedSteps(&d, newHistory(threeVoters(line)...), causeWasReset)
		return show(instructions(d.Remediation), done)
	}
	value := func(name string, more ...string) any {
		return withClusterState(linked("failed 1", withHistory(threeVoters(more...)...)), func(name string) string {
			return map[string]string{"joiner": "c2", "joiner.address": "logged"}[name]
		})(name)
	}

	risky := diagnosis.Diagnosis{Remediation: []step{{Impact: diagnosis.ImpactStop, Member: "c2", Danger: "Careful"}}}
	warnOfQuorumRisk(&risky, newHistory(threeVoters("working@c2 900s", "stopped@c3 50s")...), "", false)
	const rejoined, removed = "blank@c2 59s; log-short@c2 60s last=0; applied@c2 60s index=1 type=Create", "members-changed@c1 60s member=c2 command=RemoveServer"

	check(t, []row{
		{"a reset resolved it", remaining(rejoined, diagnosis.Resolved, false, reset), "true"},
		{"the reset of its cause did", remaining(rejoined, diagnosis.Resolved, true, remove), "true"},
		{"it called for no reset", remaining(rejoined, diagnosis.Resolved, false, remove), "Remove. false"},
		{"it is ongoing", remaining(rejoined, diagnosis.Ongoing, false, reset), "Reset. false"},
		{"only the removal is done", remaining(removed, diagnosis.Resolved, false, remove, reset), "Reset. false"},
		{"quorum is added to a warning", strings.HasPrefix(risky.Remediation[0].Danger, "Careful. While c3 is disconnected"), true},
		{"a property from the history", value("joiner.id"), "c2"},
		{"a logged value takes precedence", value("joiner.address"), "logged"},
		{"an unknown controller", value("other.id"), ""},
		{"writes before the join", value("joiner.earlier-writes", "applied@c2 1s index=1 type=Create", "applied@c2 9s index=2 type=Update"), "1 write"},
		{"one stopped voter", value("stopped-voters", "stopped@c2 50s"), "c2"},
		{"two", value("stopped-voters", "stopped@c2 50s", "stopped@c3 50s"), "each of c2 and c3"},
	})
}

func TestSteps_Versions(t *testing.T) {
	fitted := func(log string) any {
		c := linked(log)
		steps := []step{{Do: "old", Versions: "<2.0.0"}, {Do: "new", Versions: ">=2.0.0", Recipe: &diagnosis.Recipe{}}}
		return each(fitNodeVersion(steps, c.Scope, c.Nodes[0]), func(s step) any { return s.Do + s.Versions })
	}
	check(t, []row{
		{"an old controller", fitted("failed 0 version=v1.6.0"), "[old]"},
		{"a recipe omits a settled version", fitted("failed 0 version=v2.0.0"), "[new]"},
		{"an unknown version", fitted("failed 0"), "[old<2.0.0 new>=2.0.0]"},
		{"a router's version does not count in a recipe", fitted("failed@r1 0 version=v1.6.0"), "[old new>=2.0.0]"},
		{"each node has its versions", len(possibleVersions(linked("failed 0; failed@c2 0").Scope, []string{"c1", "c2"})), 2},
	})
}

func TestDetectInstallations_Wrappers(t *testing.T) {
	detected := func(all ...diagnosis.Stream) any {
		c := linked("failed 0", withHistory("started@c1 0s id=c1"))
		h := c.Scope.History
		h.Plan.Pieces = nil
		for _, s := range all {
			h.Plan.Pieces = append(h.Plan.Pieces, &streams.Piece{Stream: s, Source: "c1.log"})
		}
		New(&diagnosis.Result{Nodes: c.Scope.Nodes}, c.Scope, list(c), nil)
		return c.Scope.Nodes[0].Installation
	}
	docker := diagnosis.Stream{Wrapper: "docker"}
	check(t, []row{
		{"a stream of unknown kind does not override the first", detected(docker, diagnosis.Stream{}), "docker"},
		{"the program's own does", detected(docker, diagnosis.Stream{Kind: diagnosis.Controller}), ""},
	})
}

func TestSteps_SpareHealthyMembers(t *testing.T) {
	now := logtest.Build(threeVoters("became-follower@c2 4s leader=c1", "working@c2 900s", "stopping@c3 500s", "stopped@c3 500s")...).Now()
	for _, c := range []struct {
		member, blamed string
		want           int
	}{{"c2", "c1", 1}, {"c2", "c2", 3}, {"c3", "c1", 3}} {
		d := &diagnosis.Diagnosis{Nodes: list(c.blamed), Remediation: []step{
			{Do: "Look."}, {Do: "Remove it.", Impact: diagnosis.ImpactRemove, Member: c.member}, {Do: "Add it again."},
		}}
		if dropStepsAgainstHealthyMembers(d, now, false); len(d.Remediation) != c.want {
			t.Errorf("%+v: %d steps remain", c, len(d.Remediation))
		}
	}
}

func TestStepsOfSimilar(t *testing.T) {
	check(t, []row{
		{"its steps end before a risk", instructions(stepsOfSimilar(testRules(), testRules().Signature("caused"), "")), "List. Compare it with that rule."},
		{"and before a recipe", instructions(stepsOfSimilar(testRules(), testRules().Signature("units"), "")), "Compare it with that rule."},
	})
}

func TestSteps_SpareMembersWithoutALog(t *testing.T) {
	now, recipe := newHistory("started 0 id=c1", "became-leader 2s", voters).Now(), &diagnosis.Recipe{}
	remaining := func(last step, hasUnmatchedLogs bool) string {
		last.Do, last.Recipe = "Act.", recipe
		d := diagnosis.Diagnosis{Remediation: list(look, step{Do: "Prepare.", Recipe: recipe}, last)}
		dropStepsAgainstHealthyMembers(&d, now, hasUnmatchedLogs)
		return instructions(d.Remediation)
	}
	reset := step{Impact: diagnosis.ImpactReset, Member: "c2"}
	check(t, []row{
		{"an unmatched log may be its own, so the whole recipe goes", remaining(reset, true), "Look."},
		{"all logs are matched", remaining(reset, false), "Look. Prepare. Act."},
		{"a stop destroys nothing", remaining(step{Impact: diagnosis.ImpactStop, Member: "c2"}, true), "Look. Prepare. Act."},
	})
}

func TestSteps_ControllersToReset(t *testing.T) {
	c := linked("failed 1", withHistory(threeVoters("founded@c2 1s", "founded@c3 1s", "stopped@c3 50s")...))
	c.Rule, c.Best = &rules.Diagnosis{Keeps: "c1"}, &solve.Solution{}
	listed := func(name string) []string { return listedMembers(c, name, func(name string) string { return name }) }
	check(t, []row{
		{"the others that have data of their own", listed("c3.other-foreign"), "[c2]"},
		{"those of them that are stopped", listed("c2.stopped-foreign"), "[c3]"},
		{"the other one runs", listed("c3.stopped-foreign"), "[]"},
	})
}
