package plan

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
func (d *draft) useUnitStates() {
	if d.evidence == nil || d.Status == diagnosis.Resolved {
		return
	}

	at := slices.IndexFunc(d.Remediation, func(st diagnosis.Step) bool {
		_, known := d.unitOn(st.RunOn)
		return st.AsksRunning && known
	})
	if at >= 0 {
		d.Remediation = slices.Concat(d.Remediation[:at], d.answerStep(d.Remediation[at], d.Remediation[at+1:]))
	}
}

// answerStep returns what replaces a question and the steps after it. A later step that starts the unit is dropped,
// because it is either needless or part of the answer. The warning of the question passes to the last step of the
// answer or, without one, to the next step.
func (p *Planner) answerStep(question diagnosis.Step, later []diagnosis.Step) []diagnosis.Step {
	unit, _ := p.unitOn(question.RunOn)
	var steps []diagnosis.Step
	if recipe := p.set.Recipe(stoppedUnitRecipe); unit.IsStopped() && recipe != nil {
		values := map[string]string{"unit": unit.Name, "state": unit.State}
		steps = p.set.Steps(recipe.Steps.Get(), func(name string) string { return values[name] }, rules.LineContext{})
	}
	for i := range steps {
		steps[i].SetRunOn(question.RunOn)
		steps[i].Script = ""
	}

	warned := max(0, len(steps)-1)
	start := p.set.DefaultCommand("@start " + unit.Name)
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

// unitOn returns the unit of the nodes that a step is run on, if all have the same state.
func (p *Planner) unitOn(on diagnosis.RunOn) (unit evidence.Unit, known bool) {
	if on.Manner != "" { // such as "with kubectl", which the steps for a unit do not fit
		return unit, false
	}

	for _, name := range on.Hosts {
		found := p.unitOf(name)
		differs := known && found != unit
		if differs || !unitName().MatchString(found.Name) {
			return unit, false
		}
		unit = found
		known = true
	}
	return unit, known
}

// unitOf returns the unit from which the log of a node was collected, or the zero Unit.
func (p *Planner) unitOf(name string) evidence.Unit {
	node := p.history.Node(name)
	if node == nil {
		return evidence.Unit{}
	}

	for _, source := range node.Sources {
		if unit, _ := p.evidence.UnitOf(source); unit.Name != "" {
			return unit
		}
	}
	return evidence.Unit{}
}
