package plan

import (
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// warnInShortRecipes gives the first step of a short recipe the warning of the step that includes it. Such a recipe is
// never summarized, so nothing else would show that warning.
func (d *draft) warnInShortRecipes() {
	d.Remediation = diagnosis.ReplaceRecipes(d.Remediation, func(_ *diagnosis.Step, recipe []diagnosis.Step) bool {
		if diagnosis.RecipeLength(recipe) <= diagnosis.MaxInlineSteps {
			addWarning(recipe, recipe[0].Risk)
		}
		return false
	})
}

// addWarning adds to the first of some steps the sentences of a warning that none of them has.
func addWarning(steps []diagnosis.Step, warning string) {
	for sentence := range strings.SplitAfterSeq(warning, ". ") {
		sentence = strings.TrimSpace(sentence)
		hasSentence := func(st diagnosis.Step) bool {
			return strings.Contains(strings.ToLower(st.Danger), strings.ToLower(strings.TrimSuffix(sentence, ".")))
		}
		switch first := &steps[0]; {
		case slices.ContainsFunc(steps, hasSentence):
		case first.Danger == "":
			first.Danger = diagnosis.LowerFirstWord(sentence)
		default:
			first.Danger = textutil.AppendSentence(first.Danger, diagnosis.UpperFirst(sentence))
		}
	}
}
