package summary

import (
	"slices"

	"zlog/internal/data/diagnosis"
)

// An Outline is a plan for a view that opens a long procedure in place.
type Outline struct {
	Steps        []Section      // at most one, numbered as in the default answer
	Procedures   map[int][]Item // the steps that an item of Steps stands for, by its index
	Confirmation []Section
}

// Outline returns the whole plan of a, which must have a finding.
func (a *Answer) Outline() Outline {
	o := Outline{Procedures: map[int][]Item{}, Confirmation: nonEmpty(confirmation(a.Finding))}
	steps, procedures := a.NextSteps(), a.procedures()
	for i := range procedures {
		steps[i].Command = "" // it only prints the procedure
	}
	o.Steps = StepList(StepsTitle(a.Finding), steps)
	if len(o.Steps) == 0 {
		return o
	}
	o.Steps[0].Note = Assumption(a.Finding.Remediation)
	items, step := o.Steps[0].Items, 0
	for i := range items {
		if headsChoice(items[i:]) {
			continue
		}
		o.Procedures[i] = StepItems(procedures[step])
		step++
	}
	return o
}

// headsChoice reports whether the first of items is the heading of a choice, rather than a step.
func headsChoice(items []Item) bool {
	return len(items) > 1 && items[0].Alternative == 0 && items[1].Alternative == 1
}

// procedures returns the steps that NextSteps only refers to, by the index of the reference.
func (a *Answer) procedures() map[int][]diagnosis.Step {
	var recipes [][]diagnosis.Step
	diagnosis.ReplaceRecipes(a.Finding.Remediation, func(_ *diagnosis.Step, recipe []diagnosis.Step) bool {
		recipes = append(recipes, recipe)
		return false
	})
	found := map[int][]diagnosis.Step{}
	for i, st := range a.Steps {
		hasItsLength := func(recipe []diagnosis.Step) bool { return diagnosis.RecipeLength(recipe) == st.Collapsed }
		if next := slices.IndexFunc(recipes, hasItsLength); next >= 0 {
			found[i], recipes = withoutCase(recipes[next], st.Case), recipes[next+1:]
		} else if st.IsLastResort() {
			found[i] = withoutCase(a.Steps[i:i+1], st.Case)
		}
	}
	return found
}

// withoutCase removes from steps a condition that their reference already states.
func withoutCase(steps []diagnosis.Step, condition string) []diagnosis.Step {
	steps = slices.Clone(steps)
	for i := range steps {
		if steps[i].Case == condition {
			steps[i] = steps[i].WithoutCase()
		}
	}
	return steps
}
