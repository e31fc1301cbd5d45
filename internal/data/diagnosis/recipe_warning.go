package diagnosis

import (
	"slices"
	"strings"

	"zlog/internal/base/textutil"
)

// WarnInRecipes gives the first step of each recipe of at most maxLength steps the warning of the step that includes
// it. Otherwise, only a summary of the recipe shows that warning. Guards do not count. It modifies steps.
func WarnInRecipes(steps []Step, maxLength int) []Step {
	for recipe := range recipeRuns(steps) {
		if recipe[0].Recipe != nil && RecipeLength(recipe) <= maxLength {
			first := max(0, slices.IndexFunc(recipe, func(st Step) bool { return !st.IsGuard() }))
			addWarning(recipe[first:], recipe[0].Risk)
		}
	}
	return steps
}

// addWarning adds to the first of some steps the sentences of a warning that none of them has.
func addWarning(steps []Step, warning string) {
	for sentence := range strings.SplitAfterSeq(warning, ". ") {
		sentence = strings.TrimSpace(sentence)
		hasSentence := func(st Step) bool {
			return strings.Contains(strings.ToLower(st.Danger), strings.ToLower(strings.TrimSuffix(sentence, ".")))
		}

		switch first := &steps[0]; {
		case slices.ContainsFunc(steps, hasSentence):
		case first.Danger == "":
			first.Danger = LowerFirstWord(sentence)
		default:
			first.Danger = textutil.AppendSentence(first.Danger, textutil.Capitalize(sentence))
		}
	}
}
