package summary

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/diagnosis"
)

// maxInlineSteps is the length of the longest recipe that is shown step by step in a summary.
const maxInlineSteps = 2

// StepsUpToFix returns at most n steps. If the first n only look, the last of them gives way to the first that acts.
func (a *Answer) StepsUpToFix(n int) []diagnosis.Step {
	fix := slices.IndexFunc(a.Steps, func(s diagnosis.Step) bool { return !s.ReadOnly })
	if fix < n || n < 2 {
		return a.Steps[:min(len(a.Steps), n)]
	}
	return append(slices.Clone(a.Steps[:n-1]), a.Steps[fix])
}

// StepsTitle returns the heading for the steps of d. Those of a resolved incident that do not investigate it are for
// its next occurrence.
func StepsTitle(r *diagnosis.Result, d *diagnosis.Diagnosis) string {
	if statusOf(r, d) == StatusResolved && !d.AfterRecovery {
		return "Next steps, if it recurs"
	}
	return "Next steps"
}

// LosesData reports whether the first of steps discards a controller's data, so that its warning must stand out from
// the others. A step without a command may introduce the procedure that follows it, and then stands for all of it.
func LosesData(steps []diagnosis.Step) bool {
	n := 1
	for steps[0].Command == "" && steps[0].Recipe == nil && n < len(steps) && steps[n].Recipe != nil {
		n++
	}
	return hasImpact(steps[:n], diagnosis.ImpactReset)
}

func hasImpact(steps []diagnosis.Step, impact diagnosis.StepImpact) bool {
	return slices.ContainsFunc(steps, func(s diagnosis.Step) bool { return s.Impact == impact })
}

// collapseProcedures replaces each long recipe with one step that refers to it, so that a summary never stops halfway
// through a procedure. A step that ends with a colon introduces the recipe after it, and supplies the
// reference's text and warning.
func collapseProcedures(steps []diagnosis.Step, nodes []diagnosis.Node) []diagnosis.Step {
	var out []diagnosis.Step
	for len(steps) > 0 {
		n, recipe := 1, steps[0].Recipe
		for recipe != nil && n < len(steps) && steps[n].Recipe != nil && *steps[n].Recipe == *recipe {
			n++
		}
		if n > maxInlineSteps {
			reference := diagnosis.Step{Do: EnsurePeriod(cmp.Or(steps[0].Purpose, recipe.Title)), Danger: steps[0].Risk}
			if last := len(out) - 1; last >= 0 && out[last].Command == "" && strings.HasSuffix(out[last].Do, ":") {
				reference, out = out[last], out[:last]
			}
			reference.Command = "zlog rules show " + recipe.ID + diagnosis.RecipeFlags(hostsOf(steps[:n], nodes))
			reference.Collapsed = n
			reference.Danger = cmp.Or(reference.Danger, procedureWarning(steps[:n]))
			if hasImpact(steps[:n], diagnosis.ImpactReset) {
				reference.Impact = diagnosis.ImpactReset
			}
			out = append(out, reference)
		} else {
			out = append(out, steps[:n]...)
		}
		steps = steps[n:]
	}
	return out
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

// procedureWarning says what is at stake in a procedure. If no step affects a member, that is its first warning.
func procedureWarning(steps []diagnosis.Step) string {
	switch {
	case hasImpact(steps, diagnosis.ImpactReset):
		return "this procedure replaces a controller's data. Read all of it before you start."
	case hasImpact(steps, diagnosis.ImpactRemove) || hasImpact(steps, diagnosis.ImpactStop):
		return "this procedure takes a controller offline. Read all of it before you start."
	}
	for _, s := range steps {
		if s.Danger != "" {
			return s.Danger
		}
	}
	return ""
}
