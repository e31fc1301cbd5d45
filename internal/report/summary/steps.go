package summary

import (
	"fmt"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
)

// maxInlineSteps is the length of the longest recipe that is shown step by step in a summary.
const maxInlineSteps = 2

// longPlan is the number of steps after which the default answer has no room for optional ones.
const longPlan = 3

// NextSteps returns the steps of the default answer: every check, repair and confirmation. A long plan omits only
// prevention, and the investigations on which no later step depends. A last resort is only referred to.
func (a *Answer) NextSteps() (steps []diagnosis.Step) {
	length := 0
	for i, st := range a.Steps {
		if length >= longPlan && isOptional(st, a.Steps[i+1:]) {
			continue
		}
		if st.Purpose != diagnosis.ToRestore {
			length += max(1, st.Collapsed)
		}
		if st.IsLastResort() {
			st = diagnosis.Step{Do: st.Summary, Summary: st.Summary, Versions: st.Versions, Purpose: st.Purpose}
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
	further := Section{Kind: KindSteps, Title: "Full procedure", Label: "Procedure step"}
	further.Items = StepItems(d.Remediation)
	if !slices.ContainsFunc(steps, func(s diagnosis.Step) bool { return s.Collapsed > 0 || s.IsLastResort() }) {
		shown := StepItems(steps)
		further.Title, further.Label = "Optional steps", "Optional step"
		further.Items = slices.DeleteFunc(further.Items, func(item Item) bool { return slices.Contains(shown, item) })
	}
	next = StepList(StepsTitle(d), ReferToProcedure(steps, "in the full procedure below"))
	return next, nonEmpty(further, confirmation(d))
}

// isOptional reports whether a repair is complete without st, given the steps after it.
func isOptional(st diagnosis.Step, later []diagnosis.Step) bool {
	if st.Purpose != diagnosis.ToInvestigate {
		return st.Purpose == diagnosis.ToPrevent
	}
	mayRepair := func(s diagnosis.Step) bool { return s.Purpose == diagnosis.ToRepair || s.Purpose == "" }
	return !slices.ContainsFunc(later, mayRepair)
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
		reference.Collapsed = len(recipe)
		return len(recipe) > maxInlineSteps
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
