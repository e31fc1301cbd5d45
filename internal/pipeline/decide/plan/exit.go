package plan

import (
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/rules"
)

// hasCrashed reports whether the log of one of the nodes ends in a crash.
func (d *draft) hasCrashed() bool {
	return d.hasNode(func(n diagnosis.Node) bool { return n.State == diagnosis.MemberCrashed || n.CrashLoop != nil })
}

// isExit reports whether a node's final crash is the fault. After any other fault, a process can stay up and still not
// work.
func (d *draft) isExit() bool {
	if !d.hasCrashed() {
		return false
	}
	return d.Layer == diagnosis.ProcessLayer || d.hasNode(d.neverRan) || d.hasNode(d.hasCrashLine)
}

// wouldExitAgain reports whether starting the process is futile before the repair: it was over before it had finished
// starting, it cannot be launched, or a known bug keeps crashing it.
func (d *draft) wouldExitAgain() bool {
	if d.Defect == nil {
		if d.Layer == diagnosis.HostLayer {
			return d.hasNode(d.failsToLaunch)
		}
		return d.Layer == diagnosis.ProcessLayer && (d.hasNode(d.neverRan) || d.hasNode(d.failsToLaunch))
	}
	return d.isExit() && d.hasNode(func(n diagnosis.Node) bool { return n.CrashLoop != nil || d.neverRan(n) })
}

// startsProcess reports whether a step starts or restarts a process, with a command or as the repair of a stopped one.
func startsProcess(st diagnosis.Step) bool {
	return st.Calls(diagnosis.StartProcess|diagnosis.RestartProcess) || st.StartsStopped
}

// leavesProcessDown reports whether a process has exited, and neither its supervisor nor a step starts it again.
func (d *draft) leavesProcessDown() bool {
	return d.hasNode(staysDown) && !slices.ContainsFunc(d.Remediation, startsProcess)
}

// staysDown reports whether a node has exited, and no supervisor keeps restarting it.
func staysDown(n diagnosis.Node) bool {
	return n.State == diagnosis.MemberCrashed && n.CrashLoop == nil
}

// startExitedRouter ends the repair with a start, if a fault such as an unreachable controller made a router exit. The
// router would otherwise never make the connection that the plan confirms.
func (d *draft) startExitedRouter() {
	isDownRouter := func(n diagnosis.Node) bool { return n.Kind == diagnosis.Router && staysDown(n) }
	unit := d.serverUnit()
	if d.Past() || !d.leads() || d.Layer == diagnosis.ProcessLayer || unit == "" || !d.hasNode(isDownRouter) {
		return
	}

	startsRouter := func(st diagnosis.Step) bool {
		return st.Case == "" && startsProcess(st) && strings.Contains(st.Command, unit)
	}
	recipe := d.set.Recipe("recipe-start-exited-router")
	if recipe == nil || slices.ContainsFunc(d.Remediation, startsRouter) {
		return
	}

	values := map[string]string{"unit": unit}
	at := rules.LineContext{Installation: d.adapter.installations[d.Nodes[0]].ID()}
	start := d.set.Steps(recipe.Steps.Get(), func(name string) string { return values[name] }, at)
	d.Remediation = slices.Concat(d.Remediation, start)
}

// rerunExitedCommand ends the plan with another attempt, if a command exited with an error that a running client would
// have retried.
func (d *draft) rerunExitedCommand() {
	if !d.Finding.GaveUp() || d.Past() || d.set.HasUserSteps(d.ID) {
		return
	}

	d.Remediation = slices.DeleteFunc(d.Remediation, withPurpose(diagnosis.ToConfirm))
	d.Remediation = append(d.Remediation, d.recipeSteps("recipe-rerun-exited-command", nil)...)
}

// hasNode reports whether one of the finding's nodes passes a test.
func (d *draft) hasNode(passes func(diagnosis.Node) bool) bool {
	return slices.ContainsFunc(d.nodes, func(n diagnosis.Node) bool {
		return slices.Contains(d.Nodes, n.Name) && passes(n)
	})
}

func (d *draft) neverRan(node diagnosis.Node) bool {
	n := d.Finding.Scope.History.Node(node.Name)
	return n != nil && n.LastLifetime() != nil && n.LastLifetime().NeverRan()
}

// failsToLaunch reports whether the finding's operation failed on a node whose process had already exited, as it does
// in a script that precedes each start.
func (d *draft) failsToLaunch(node diagnosis.Node) bool {
	c := d.Finding
	if c.Signature == nil || c.Signature.Operation == "" || d.hasCrashLine(node) {
		return false
	}

	last := c.LastLine()
	period := c.Scope.History.PeriodsOf(node.Name).Last()
	return last.Node == node.Name && period.State.IsDown() && last.LastAt.After(period.Since)
}

// hasCrashLine reports whether one of the finding's own lines reports a crash of a node.
func (d *draft) hasCrashLine(node diagnosis.Node) bool {
	n := d.Finding.Scope.History.Node(node.Name)
	if n == nil {
		return false
	}

	var reports event.LineSet
	for _, run := range n.Lifetimes {
		if first := run.CrashLine(); first != nil {
			reports.Add(first.Position())
			reports.Add(run.Ended().Line.Position())
		}
	}

	return slices.ContainsFunc(d.Finding.AllLines(), func(m *event.Match) bool { return reports.Has(m.Position()) })
}
