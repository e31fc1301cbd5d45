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

// stepsOfSimilar returns the checks with which a rule that may not apply begins, and then a pointer to that rule.
func stepsOfSimilar(set *rules.Set, sig *rules.Signature, text string) (steps []diagnosis.Step) {
	const maxSteps = 3
	for _, st := range set.Describe(sig, nil, rules.LineContext{Text: text}, func(string) string { return "" }).Steps {
		hasRisk := st.Danger != "" || st.Recipe != nil || st.Impact != ""
		if hasRisk || !st.Purpose.Looks() || len(steps) == maxSteps {
			break
		}
		steps = append(steps, st)
	}

	return append(steps, diagnosis.Step{Do: "Compare it with that rule.", Command: diagnosis.ShowCommand + sig.ID})
}

// stepsOfDoubt returns the steps of the rule that matches the lines of an excerpt, and one that asks for the full logs.
// That step follows a plan that begins by looking at the system, and precedes any other.
func (d *draft) stepsOfDoubt() []diagnosis.Step {
	if d.Advice.Retried {
		return nil
	}

	steps := stepsOrRemedy(d.Advice.Meaning.Steps, d.Advice.Meaning.Remedy)
	asksForLogs := func(st diagnosis.Step) bool { return st.Calls(diagnosis.AnalyzeLogs) }
	switch {
	case d.Advice.IsNotice || slices.ContainsFunc(steps, asksForLogs):
		return steps
	case len(steps) > 0 && steps[0].Purpose.Looks():
		return slices.Concat(steps, d.exportSteps())
	}
	return slices.Concat(d.exportSteps(), steps)
}

// exportRecipe has the step that fetches a complete log.
const exportRecipe = "recipe-export-full-log"

// exportSteps returns the steps of exportRecipe for the kind of the finding's node.
func (d *draft) exportSteps() []diagnosis.Step {
	kind := d.Finding.Scope.Node(d.Nodes[0]).Kind
	if !slices.Contains([]diagnosis.Kind{diagnosis.Controller, diagnosis.Router, diagnosis.Tunneler}, kind) {
		kind = "other"
	}

	steps := d.recipeSteps(exportRecipe, map[string]string{"of-" + string(kind): "yes"})
	for i := range steps {
		steps[i].FetchesLog = true
	}
	return steps
}
