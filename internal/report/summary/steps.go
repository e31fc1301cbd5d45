package summary

import (
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
)

// maxInlineSteps is the length of the longest recipe that is shown step by step in a summary.
const maxInlineSteps = 2

// maxNextSteps is how many steps an answer shows, not counting those that restore the service or confirm the fix.
const maxNextSteps = 3

// NextSteps returns the steps of the default answer: the first of the plan, which go on until one of them acts, and its
// confirmation.
func (a *Answer) NextSteps() (steps []diagnosis.Step) {
	counted, acts := 0, false
	for _, st := range a.Steps {
		switch {
		case st.Purpose == diagnosis.ToRestore || st.Purpose == diagnosis.ToConfirm:
		case counted >= maxNextSteps && acts || counted >= 2*maxNextSteps:
			continue
		default:
			counted, acts = counted+1, acts || !st.ReadOnly && !st.Purpose.Looks()
		}
		steps = append(steps, st)
	}
	return steps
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
			host, _, _ := strings.Cut(s.Machine, ", ")
			return n.Name == host || len(nodes) == 1 && n.Kind == diagnosis.Controller && s.Impact != ""
		})
	})
}
