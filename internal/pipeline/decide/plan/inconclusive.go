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
	if d.Advice.IsNotice {
		return steps
	}
	if d.Advice.Retried {
		return nil
	}
	export := d.exportSteps()
	if len(steps) == 0 {
		return export
	}
	if d.set.HasUserSteps(d.ID) && !slices.ContainsFunc(steps, isDestructive) { // or the user's edit would seem ignored
		return slices.Concat(export, steps)
	}
	first := steps[0]
	d.set.SimplifyReadOnly(&first)
	if first.ReadOnly { // a look at the system may settle it sooner than a longer log
		return slices.Concat(steps[:1], export)
	}
	return export
}

// exportRecipe has the steps that fetch a complete log.
const exportRecipe = "recipe-export-full-log"

// exportSteps returns the steps of exportRecipe for the kind of the finding's node.
func (d *draft) exportSteps() []diagnosis.Step {
	kind := d.Finding.Scope.Node(d.Nodes[0]).Kind
	if !slices.Contains([]diagnosis.Kind{diagnosis.Controller, diagnosis.Router, diagnosis.Tunneler}, kind) {
		kind = "other"
	}
	return d.recipeSteps(exportRecipe, map[string]string{"of-" + string(kind): "yes"})
}
