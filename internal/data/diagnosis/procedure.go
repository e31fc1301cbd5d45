package diagnosis

import (
	"cmp"
	"iter"
	"slices"
	"strings"
)

// maxMixedSteps is the length of the longest procedure that is shown for several versions or installations at once.
const maxMixedSteps = 5

// MaxInlineSteps is the length of the longest recipe that is shown step by step in a summary.
const MaxInlineSteps = 3

// RecipeLength counts the steps of a recipe as a reader sees them, apart from its guards.
func RecipeLength(recipe []Step) int {
	if recipe[0].RecipeCase != "" {
		return len(WithoutGuards(recipe))
	}
	return len(Numbered(WithoutGuards(recipe)))
}

// Branches reports whether a reader must give a version or an installation before a procedure can be followed.
func Branches(steps []Step) bool { return BranchesByVersion(steps) || BranchesByInstallation(steps) }

// BranchesByVersion reports whether a procedure has steps for different versions, and is too long to show them all.
func BranchesByVersion(steps []Step) bool {
	steps = tooLongToMix(steps)
	return slices.ContainsFunc(steps, func(s Step) bool { return s.Versions != steps[0].Versions })
}

// BranchesByInstallation is BranchesByVersion for types of installation.
func BranchesByInstallation(steps []Step) bool {
	return slices.ContainsFunc(tooLongToMix(steps), func(s Step) bool { return s.OpenPlatform })
}

// tooLongToMix returns the steps of a procedure without its setup and guards, or nil if they are few.
func tooLongToMix(steps []Step) []Step {
	steps = slices.DeleteFunc(WithoutGuards(steps), func(s Step) bool { return s.Setup })
	if len(steps) <= maxMixedSteps {
		return nil
	}
	return steps
}

// ReferToBranches replaces each recipe that Branches by a reference to it.
func ReferToBranches(steps []Step) []Step {
	return ReplaceRecipes(steps, func(_ *Step, recipe []Step) bool { return Branches(recipe) })
}

// ReplaceRecipes replaces the steps of a recipe by one that refers to it, if replace returns true. replace may complete
// that reference.
func ReplaceRecipes(steps []Step, replace func(reference *Step, recipe []Step) bool) []Step {
	out := steps[:0:0]
	for run := range recipeRuns(steps) {
		first := run[0]
		if first.Recipe == nil {
			out = append(out, first)
			continue
		}

		before, reference := SummarizeRecipe(out, first)
		reference.PointTo(first.Recipe.ID)
		reference.Arguments = first.RecipeArguments
		reference.Purpose = first.Purpose
		reference.Danger = cmp.Or(reference.Danger, ProcedureWarning(run))
		if i := slices.IndexFunc(run, func(s Step) bool { return s.Impact == ImpactReset }); i >= 0 {
			reference.Impact = ImpactReset
			reference.Member = run[i].Member
		}

		if replace(&reference, run) {
			out = slices.Concat(before, []Step{reference})
		} else {
			out = append(out, run...)
		}
	}
	return out
}

// HeadRecipes makes each recipe of more than MaxInlineSteps one step, with the steps of the recipe as its parts.
func HeadRecipes(steps []Step) []Step {
	out := steps[:0:0]
	for run := range recipeRuns(steps) {
		if run[0].Recipe == nil || RecipeLength(run) <= MaxInlineSteps {
			out = append(out, run...)
			continue
		}

		before, heading := SummarizeRecipe(out, run[0])
		heading.PartsWarning = ProcedureWarning(run)
		heading.IsOptional = heading.Conditional

		out = slices.Concat(before, []Step{heading})
		for _, part := range run {
			if part.RecipeCase != "" {
				part = part.WithoutCase()
			}
			part.Level = 1
			part.OwnCase = part.Case
			out = append(out, part)
		}
	}
	return out
}

// recipeRuns yields the steps of each recipe together, and every other step alone.
func recipeRuns(steps []Step) iter.Seq[[]Step] {
	return func(yield func([]Step) bool) {
		for len(steps) > 0 {
			n := 1
			for n < len(steps) && steps[n].SharesRecipeWith(steps[0]) {
				n++
			}

			if !yield(steps[:n]) {
				return
			}
			steps = steps[n:]
		}
	}
}

// SharesRecipeWith reports whether s is in the same recipe and alternative as first.
func (s Step) SharesRecipeWith(first Step) bool {
	if s.Recipe == nil || first.Recipe == nil {
		return false
	}
	return *s.Recipe == *first.Recipe && s.RecipeCase == first.RecipeCase
}

// SummarizeRecipe returns one step without a command in place of the recipe that st belongs to. If the last of the
// earlier steps introduces the recipe, it becomes that summary, and is not among those before it.
func SummarizeRecipe(earlier []Step, st Step) (before []Step, summary Step) {
	summary = Step{Do: cmp.Or(st.Summary, st.Recipe.Title), Danger: st.Risk, Purpose: st.Purpose}
	summary = summary.WithCase(st.RecipeCase)

	before = earlier
	if last := len(earlier) - 1; last >= 0 && earlier[last].Introduces {
		before, summary = earlier[:last], earlier[last]
	}

	summary.Do = strings.TrimRight(summary.Do, ".:") + "."
	summary.Introduces = false
	return before, summary
}

// HasImpact reports whether any of the steps has the given impact.
func HasImpact(steps []Step, impact StepImpact) bool {
	return slices.ContainsFunc(steps, func(s Step) bool { return s.Impact == impact })
}

// ProcedureWarning says what is at stake in a procedure. If no step affects a member, that is its first warning.
func ProcedureWarning(steps []Step) string {
	switch {
	case HasImpact(steps, ImpactReset):
		return "this procedure replaces a controller's data. Read all of it before you start."
	case HasImpact(steps, ImpactRemove) || HasImpact(steps, ImpactStop):
		return "this procedure takes a controller offline. Read all of it before you start."
	}

	for _, s := range steps {
		if s.Danger != "" {
			return s.Danger
		}
	}
	return ""
}
