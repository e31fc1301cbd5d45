package analysis

import (
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/evidence"
	"zlog/rules"
)

// stoppedUnitRecipe has the steps for a unit that is known to be stopped.
const stoppedUnitRecipe = "recipe-stopped-unit"

// unitName matches the units that "zlog collect" reads. The name comes from an archive, and goes into commands.
var unitName = textutil.LazyRegexp(`^ziti-(?:controller|router|edge-tunnel)$`)

// useUnitStates answers the steps that ask whether a process is running with the state that "zlog collect" recorded.
// That state says nothing about an incident that has ended.
func (o *Outcome) useUnitStates() {
	for i := range o.Result.Diagnoses {
		d := &o.Result.Diagnoses[i]
		at := slices.IndexFunc(d.Remediation, func(st diagnosis.Step) bool {
			_, known := o.unitOn(st.Machine)
			return st.AsksRunning && known
		})
		if at >= 0 && d.Status != diagnosis.Resolved {
			d.Remediation = slices.Concat(d.Remediation[:at], o.answerStep(d.Remediation[at], d.Remediation[at+1:]))
		}
	}
}

// answerStep returns what replaces a question and the steps after it. A later step that starts the unit is dropped,
// because it is either needless or part of the answer. The warning of the question passes to the last step of the
// answer or, without one, to the next step.
func (o *Outcome) answerStep(question diagnosis.Step, later []diagnosis.Step) []diagnosis.Step {
	unit, _ := o.unitOn(question.Machine)
	var steps []diagnosis.Step
	if recipe := o.Rules.Recipe(stoppedUnitRecipe); unit.IsStopped() && recipe != nil {
		values := map[string]string{"unit": unit.Name, "state": unit.State}
		steps = o.Rules.Steps(recipe.Steps.Get(), func(name string) string { return values[name] }, rules.LineContext{})
	}
	for i := range steps {
		steps[i].Machine, steps[i].Script = question.Machine, ""
	}
	warned := max(0, len(steps)-1)
	start := o.Rules.DefaultCommand("@start " + unit.Name)
	for _, st := range later {
		if st.Machine != question.Machine || st.Command != start || st.Danger != "" {
			steps = append(steps, st)
		}
	}
	if len(steps) == 0 {
		return []diagnosis.Step{question}
	}
	steps[warned].Danger = strings.TrimSpace(question.Danger + " " + steps[warned].Danger)
	return steps
}

// unitOn returns the unit of the nodes that a step is run on, such as "ctrl2 and ctrl3", if all have the same state.
func (o *Outcome) unitOn(machine string) (unit evidence.Unit, known bool) {
	for name := range strings.SplitSeq(strings.ReplaceAll(machine, " and ", ", "), ", ") {
		found, n := evidence.Unit{}, o.History.Node(name)
		for i := 0; n != nil && i < len(n.Sources) && found.Name == ""; i++ {
			found, _ = o.Evidence.UnitOf(n.Sources[i])
		}
		if !unitName().MatchString(found.Name) || known && found != unit {
			return unit, false
		}
		unit, known = found, true
	}
	return unit, known
}
