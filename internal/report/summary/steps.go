package summary

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/diagnosis"
)

// maxInlineSteps is the length of the longest recipe that is shown step by step in a summary.
const maxInlineSteps = 2

// collapseProcedures replaces each long recipe with one step that refers to it, so that a summary never stops halfway
// through a procedure. The reference keeps the recipe's most serious warning. A step that ends with a colon
// introduces the recipe after it, and supplies the reference's text.
func collapseProcedures(steps []diagnosis.Step) []diagnosis.Step {
	var out []diagnosis.Step
	for len(steps) > 0 {
		n, recipe := 1, steps[0].Recipe
		for recipe != nil && n < len(steps) && steps[n].Recipe != nil && *steps[n].Recipe == *recipe {
			n++
		}
		if n > maxInlineSteps {
			reference := diagnosis.Step{Do: Sentence(recipe.Title)}
			if last := len(out) - 1; last >= 0 && out[last].Command == "" && strings.HasSuffix(out[last].Do, ":") {
				reference, out = out[last], out[:last]
			}
			reference.Command = "zlog rules show " + recipe.ID
			reference.Danger = cmp.Or(reference.Danger, mostSeriousWarning(steps[:n]))
			out = append(out, reference)
		} else {
			out = append(out, steps[:n]...)
		}
		steps = steps[n:]
	}
	return out
}

// mostSeriousWarning returns the warning of the step that takes the most from the cluster, or else the first one.
func mostSeriousWarning(steps []diagnosis.Step) string {
	byImpact := []diagnosis.Taking{"", diagnosis.TakesProcess, diagnosis.TakesVote, diagnosis.TakesData}
	warning, worst := "", -1
	for _, s := range steps {
		if impact := slices.Index(byImpact, s.Takes); s.Danger != "" && impact > worst {
			warning, worst = s.Danger, impact
		}
	}
	return warning
}
