package diagnosis

import (
	"cmp"
	"slices"
	"strings"
)

// maxMixedSteps is the length of the longest procedure that is shown for several versions or installations at once.
const maxMixedSteps = 5

// MaxInlineSteps is the length of the longest recipe that is shown step by step in a summary.
const MaxInlineSteps = 3

// RecipeLength counts the steps of a recipe as a reader sees them.
func RecipeLength(recipe []Step) int {
	if recipe[0].RecipeCase != "" {
		return len(recipe)
	}
	return len(Numbered(recipe))
}

// MissingFlags returns the flags of "zlog rules show" that the reader must supply to select one branch of a procedure,
// each with a placeholder. It returns none if the steps can be followed as they are.
func MissingFlags(steps []Step) []string {
	steps = slices.DeleteFunc(slices.Clone(steps), func(s Step) bool { return s.Setup })
	if len(steps) <= maxMixedSteps {
		return nil
	}
	var flags []string
	if slices.ContainsFunc(steps, func(s Step) bool { return s.Versions != steps[0].Versions }) {
		flags = append(flags, "--ziti-version <version>")
	}
	if slices.ContainsFunc(steps, func(s Step) bool { return s.OpenPlatform }) {
		flags = append(flags, "--installation <type>")
	}
	return flags
}

// AddFlags appends to a command those of some flags, each with its value, that it does not have yet.
func AddFlags(command string, flags []string) string {
	for _, flag := range flags {
		if name, _, _ := strings.Cut(flag, " "); !strings.Contains(command, " "+name+" ") {
			command += " " + flag
		}
	}
	return command
}

// AskForBranch replaces each recipe that has MissingFlags by a reference that asks for them. addKnown, which may be
// nil, adds to a reference the flags that are known.
func AskForBranch(steps []Step, addKnown func(Step) Step) []Step {
	return ReplaceRecipes(steps, func(reference *Step, recipe []Step) bool {
		missing := MissingFlags(recipe)
		if len(missing) > 0 && addKnown != nil {
			*reference = addKnown(*reference)
		}
		reference.Command = AddFlags(reference.Command, missing)
		return len(missing) > 0
	})
}

// ReplaceRecipes replaces the steps of a recipe by one that refers to it, if replace returns true. replace may complete
// that reference.
func ReplaceRecipes(steps []Step, replace func(reference *Step, recipe []Step) bool) []Step {
	out := steps[:0:0]
	for len(steps) > 0 {
		n, recipe := 1, steps[0].Recipe
		if recipe == nil {
			out, steps = append(out, steps[0]), steps[1:]
			continue
		}
		for n < len(steps) && steps[n].SharesRecipeWith(steps[0]) {
			n++
		}
		before, reference := SummarizeRecipe(out, steps[0])
		reference.Command, reference.Purpose = "zlog rules show "+recipe.ID, steps[0].Purpose
		reference.RefersTo = recipe.ID
		reference.Danger = cmp.Or(reference.Danger, procedureWarning(steps[:n]))
		if i := slices.IndexFunc(steps[:n], func(s Step) bool { return s.Impact == ImpactReset }); i >= 0 {
			reference.Impact, reference.Member = ImpactReset, steps[i].Member
		}
		if replace(&reference, steps[:n]) {
			out = slices.Concat(before, []Step{reference})
		} else {
			out = append(out, steps[:n]...)
		}
		steps = steps[n:]
	}
	return out
}

// SharesRecipeWith reports whether s is in the same recipe and alternative as first, which must have a recipe.
func (s Step) SharesRecipeWith(first Step) bool {
	return s.Recipe != nil && *s.Recipe == *first.Recipe && s.RecipeCase == first.RecipeCase
}

// SummarizeRecipe returns one step without a command in place of the recipe that st belongs to. If the last of the
// earlier steps introduces the recipe, it becomes that summary, and is not among those before it.
func SummarizeRecipe(earlier []Step, st Step) (before []Step, summary Step) {
	summary = Step{Do: cmp.Or(st.Summary, st.Recipe.Title), Danger: st.Risk, Purpose: st.Purpose}
	before, summary = earlier, summary.WithCase(st.RecipeCase)
	if last := len(earlier) - 1; last >= 0 && earlier[last].Introduces {
		before, summary = earlier[:last], earlier[last]
	}
	summary.Do, summary.Introduces = strings.TrimRight(summary.Do, ".:")+".", false
	return before, summary
}

// HasImpact reports whether any of the steps has the given impact.
func HasImpact(steps []Step, impact StepImpact) bool {
	return slices.ContainsFunc(steps, func(s Step) bool { return s.Impact == impact })
}

// procedureWarning says what is at stake in a procedure. If no step affects a member, that is its first warning.
func procedureWarning(steps []Step) string {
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
