package plan

import (
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/rules"
)

// leaveToOperator takes out the repairs of a controller or router that a provider hosts, which the reader cannot reach.
// A reader who has a controller's log runs that controller, whatever its name.
func (d *draft) leaveToOperator() {
	isController := func(n diagnosis.Node) bool { return n.Kind == diagnosis.Controller }
	if len(d.Finding.Lines) == 0 || d.set.HasUserSteps(d.ID) || slices.ContainsFunc(d.nodes, isController) {
		return
	}

	line := d.Finding.LastLine().Text
	host := d.set.ValueIn("hosted", line)
	mayDialOwnNode := d.Layer == diagnosis.LinkLayer || d.Layer == diagnosis.BackendLayer
	if host == "" || mayDialOwnNode {
		return
	}

	values := map[string]string{
		"host": host, "port": d.set.ValueIn("hostedport", line), "diverted": d.set.ValueIn("diverted", line),
	}

	if reason := d.set.InnermostReason(line); reason != nil && meansNoAnswer(reason) {
		d.replace(d.recipeSteps("recipe-reach-hosted-server", values))
		return
	}

	first := slices.IndexFunc(d.Remediation, d.actsOnController)
	if first < 0 {
		return
	}
	d.Remediation = slices.DeleteFunc(d.Remediation, d.actsOnController)

	end := len(d.Remediation)
	if at := slices.IndexFunc(d.Remediation[first:], withPurpose(diagnosis.ToConfirm)); at >= 0 {
		end = first + at
	}
	d.Remediation = slices.Insert(d.Remediation, end, d.recipeSteps("recipe-ask-operator", values)...)
}

// meansNoAnswer reports whether an error says only that a server was not found, or did not answer. A failing resolver
// is the reader's own.
func meansNoAnswer(r *rules.Reason) bool {
	if r.Class == rules.DNS {
		return !r.Transient
	}
	return r.Transient && (r.Class != "" || r.Owner != "self")
}

// actsOnController reports whether a step needs a controller's host, or refers to a procedure that does.
func (d *draft) actsOnController(st diagnosis.Step) bool {
	isOnController := func(st diagnosis.Step) bool {
		kind, _ := d.adapter.detector.StepTargetKind(st.Script, st.RunOn.String())
		return kind == diagnosis.Controller
	}
	if d.set.Recipe(st.RefersTo) != nil {
		return slices.ContainsFunc(d.set.Overview(st.RefersTo).Steps, isOnController)
	}
	return isOnController(st)
}
