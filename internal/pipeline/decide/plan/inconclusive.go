package plan

import (
	"cmp"
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// stepsOfUnknown returns the steps for a message that no rule matches.
func (d *draft) stepsOfUnknown() (steps []diagnosis.Step) {
	group := d.Finding.Unknown
	var alternatives []diagnosis.AlternativeCause
	if m := d.Advice.Meaning; m != nil {
		steps = m.Steps
		_, alternatives = rules.SplitCauses(m)
	} else if d.Advice.Similar != nil {
		steps = stepsOfSimilar(d.set, d.Advice.Similar, group.Text)
	}
	if hasOneRemedy := len(steps) > 0 && len(alternatives) <= 1; hasOneRemedy {
		return steps
	}
	program := cmp.Or(group.Program, finding.Parse(group.Text).Program)
	return slices.Concat(steps, d.set.UnknownErrorSteps(program))
}

// stepsOfSimilar returns the first steps of a rule that may not apply, up to one that has a risk, and then a pointer.
func stepsOfSimilar(set *rules.Set, sig *rules.Signature, text string) (steps []diagnosis.Step) {
	const maxSteps = 3
	for _, st := range set.Describe(sig, nil, rules.LineContext{Text: text}, func(string) string { return "" }).Steps {
		hasRisk := st.Danger != "" || st.Recipe != nil || st.Impact != ""
		if hasRisk || len(steps) == maxSteps {
			break
		}
		steps = append(steps, st)
	}
	return append(steps, diagnosis.Step{Do: "Compare it with that rule.", Command: "zlog rules show " + sig.ID})
}

// stepsOfDoubt returns the steps that would settle whether the lines of an excerpt are a problem.
func (d *draft) stepsOfDoubt() []diagnosis.Step {
	steps := stepsOrRemedy(d.Advice.Meaning.Steps, d.Advice.Meaning.Remedy)
	if d.Advice.IsNotice || d.set.HasUserSteps(d.ID) {
		return steps
	}
	if d.Advice.Retried {
		return nil
	}
	export := fullLogExportSteps(d.Finding.Scope.Node(d.Nodes[0]).Kind)
	if len(steps) == 0 {
		return export
	}
	first := steps[0]
	d.set.SimplifyReadOnly(&first)
	if first.ReadOnly { // a look at the system may settle it sooner than a longer log
		return slices.Concat(steps[:1], export)
	}
	return export
}

// fullLogExportSteps returns the steps that fetch the complete log of a kind of node.
func fullLogExportSteps(kind diagnosis.Kind) []diagnosis.Step {
	export := diagnosis.Step{Do: "Export the full log of the process that logged these lines."}
	switch kind {
	case diagnosis.Controller:
		export = journalStep("Export the full log on each controller.", "ziti-controller")
	case diagnosis.Router:
		export = journalStep("Export the router's full log.", "ziti-router")
	case diagnosis.Tunneler:
		export.Do = "Export the tunneler's full log."
	}
	return []diagnosis.Step{
		export,
		{Do: "Copy the files to one directory and analyze them together.", Command: "zlog *.log"},
	}
}

func journalStep(do, unit string) diagnosis.Step {
	return diagnosis.Step{Do: do, Command: "sudo journalctl -u " + unit + ` > "$(hostname).log"`}
}
