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

// withhold ends a list of steps at one that has no command for an installation. The earlier steps of its recipe go too,
// because they may have stopped something that only the later ones start again.
func withhold(before []diagnosis.Step, missing diagnosis.Step, home rules.DetectedInstallation) []diagnosis.Step {
	notice := missing
	notice.Do = textutil.AppendSentence(missing.Do,
		"zlog has no command for this step in this installation ("+home.ID()+
			"), so it omits the remaining steps. See OpenZiti's documentation: "+rules.DocumentationURL)
	if recipe := missing.Recipe; recipe != nil {
		for len(before) > 0 && before[len(before)-1].Recipe != nil && *before[len(before)-1].Recipe == *recipe {
			before = before[:len(before)-1]
		}
		before, notice = diagnosis.SummarizeRecipe(before, missing)
		notice.Do = textutil.AppendSentence(notice.Do,
			"zlog has no complete procedure for this installation ("+home.ID()+
				"). Follow OpenZiti's documentation: "+rules.DocumentationURL)
	}
	return append(before, notice)
}
