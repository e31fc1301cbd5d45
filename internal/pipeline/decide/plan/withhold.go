package plan

import (
	"slices"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/rules"
)

// isProcedure reports whether the first of some steps is one on which the others depend: it is part of a recipe, or it
// or a later one takes a member out of the cluster. Other lists are alternatives, of which any can be left out.
func isProcedure(steps []diagnosis.Step) bool {
	return steps[0].Recipe != nil || slices.ContainsFunc(steps, func(s diagnosis.Step) bool { return s.Impact != "" })
}

// restOfAlternative returns how many of some steps belong to the alternative of the first, or 0 if it is in none. A
// choice inside a recipe does not count, because a recipe is withheld whole.
func restOfAlternative(steps []diagnosis.Step) (n int) {
	first := steps[0]
	if first.Case == "" || first.Recipe != nil && first.RecipeCase == "" {
		return 0
	}

	for n < len(steps) && steps[n].Case == first.Case {
		n++
	}
	return n
}

// dependentSteps returns the first of some steps and those that may depend on it. Other alternatives do not, and the
// steps after a choice are needed for them too.
func dependentSteps(steps []diagnosis.Step) []diagnosis.Step {
	if n := restOfAlternative(steps); n > 0 {
		return steps[:n]
	}
	return steps
}

// withhold ends a list of steps at one that has no command for an installation. The earlier steps of its recipe go too,
// because they may have stopped something that only the later ones start again. omitted counts the later ones.
func withhold(
	before []diagnosis.Step, missing diagnosis.Step, omitted int, home rules.DetectedInstallation,
) []diagnosis.Step {
	consequence := ""
	if omitted > 0 {
		consequence = ", so it omits the steps that depend on it"
	}
	notice := missing
	notice.Do = textutil.AppendSentence(missing.Do,
		"zlog has no command for this step in this installation ("+home.ID()+
			")"+consequence+". See OpenZiti's documentation: "+rules.DocumentationURL)

	if missing.Recipe != nil {
		for len(before) > 0 && before[len(before)-1].SharesRecipeWith(missing) {
			before = before[:len(before)-1]
		}
		before, notice = diagnosis.SummarizeRecipe(before, missing)
		notice.Do = textutil.AppendSentence(notice.Do,
			"zlog has no complete procedure for this installation ("+home.ID()+
				"). Follow OpenZiti's documentation: "+rules.DocumentationURL)
	}
	return append(before, notice)
}
