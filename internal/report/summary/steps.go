package summary

import (
	"fmt"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
)

// NextSteps returns the steps of the default answer. It omits none, but only refers to a last resort.
func (a *Answer) NextSteps() (steps []diagnosis.Step) {
	for _, st := range a.Steps {
		if st.IsLastResort() {
			reference := diagnosis.Step{Do: st.Summary, Summary: st.Summary, Versions: st.Versions, Purpose: st.Purpose}
			st = reference.WithCase(st.Case)
		}
		steps = append(steps, st)
	}
	return steps
}

// ReferToProcedure sends the reader of each collapsed procedure to the place that has it with the names and paths in
// the logs. where completes "(8 steps, ...)".
func ReferToProcedure(steps []diagnosis.Step, where string) []diagnosis.Step {
	steps = slices.Clone(steps)
	for i := range steps {
		if s := &steps[i]; s.Collapsed > 0 {
			s.Do = fmt.Sprintf("%s (%d steps, %s).", strings.TrimRight(s.Do, ".:"), s.Collapsed, where)
			s.Command = ""
		}
	}
	return steps
}

// Plan returns the steps of the default answer, for a view that goes on to show the rest. a must have a finding.
func (a *Answer) Plan() (next, rest []Section) {
	d, steps := a.Finding, a.NextSteps()
	if slices.ContainsFunc(steps, func(s diagnosis.Step) bool { return s.Collapsed > 0 || s.IsLastResort() }) {
		rest = StepList("Full procedure", d.Remediation)
		rest[0].Label = "Procedure step"
	}
	next = StepList(StepsTitle(d), ReferToProcedure(steps, "in the full procedure below"))
	if len(rest) > 0 && next[0].Note != "" {
		rest[0].Note = ""
	}
	return next, append(rest, nonEmpty(confirmation(d))...)
}

// StepsTitle returns the heading for the steps of d. Those of a resolved incident that do not investigate it are for
// its next occurrence.
func StepsTitle(d *diagnosis.Diagnosis) string {
	if d.Past() && !d.AfterRecovery {
		return "Next steps, if it recurs"
	}
	return "Next steps"
}

// losesData reports whether the first of steps discards a controller's data, so that its warning must stand out from
// the others. A step without a command may introduce the procedure that follows it, and then stands for all of it.
func losesData(steps []diagnosis.Step) bool {
	n := 1
	for steps[0].Command == "" && steps[0].Recipe == nil && n < len(steps) && steps[n].Recipe != nil {
		n++
	}
	return diagnosis.HasImpact(steps[:n], diagnosis.ImpactReset)
}

// collapseProcedures replaces each long recipe with one step that refers to it, so that a summary never stops halfway
// through a procedure.
func collapseProcedures(steps []diagnosis.Step, nodes []diagnosis.Node) []diagnosis.Step {
	return diagnosis.ReplaceRecipes(steps, func(reference *diagnosis.Step, recipe []diagnosis.Step) bool {
		reference.Command += diagnosis.RecipeFlags(hostsOf(recipe, nodes))
		reference.Collapsed = diagnosis.RecipeLength(recipe)
		return reference.Collapsed > diagnosis.MaxInlineSteps
	})
}

// hostsOf returns the nodes that the steps of a procedure name or, if they name none, the only node.
func hostsOf(steps []diagnosis.Step, nodes []diagnosis.Node) []diagnosis.Node {
	return slices.DeleteFunc(slices.Clone(nodes), func(n diagnosis.Node) bool {
		return !slices.ContainsFunc(steps, func(s diagnosis.Step) bool {
			isOnlyMember := len(nodes) == 1 && n.Kind == diagnosis.Controller && s.Impact != ""
			return n.Name == s.RunOn.Place || isOnlyMember
		})
	})
}

// queriesBeforeStart reports whether a step needs a running node before any step starts one.
func queriesBeforeStart(steps []diagnosis.Step) bool {
	for _, st := range steps {
		if st.Calls(diagnosis.StartProcess | diagnosis.RestartProcess) {
			return false
		}
		if st.Calls(diagnosis.CallAgent | diagnosis.Connect) {
			return true
		}
	}
	return false
}
