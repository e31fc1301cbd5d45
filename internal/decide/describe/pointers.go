package describe

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/diagnosis"
	"zlog/internal/textutil"
	"zlog/rules"
)

// recipePointer matches a reference to a recipe, and whether it has flags already.
var recipePointer = textutil.LazyRegexp(`zlog rules show (recipe-[\w-]+)( --)?`)

// addContextToPointers passes what the logs show about versions and installations to the recipes that a step refers to.
func (a *stepAdapter) addContextToPointers(st diagnosis.Step) diagnosis.Step {
	for _, text := range []*string{&st.Do, &st.Command} {
		if strings.Contains(*text, "zlog rules show") {
			*text = recipePointer().ReplaceAllStringFunc(*text, func(pointer string) string {
				if m := recipePointer().FindStringSubmatch(pointer); m[2] == "" {
					return pointer + a.recipeFlags(m[1])
				}
				return pointer
			})
		}
	}
	return st
}

// recipeFlags returns the flags of "rules show" for the kind of node that a recipe acts on.
func (a *stepAdapter) recipeFlags(id string) string {
	if a.set.Recipe(id) == nil {
		return ""
	}
	var kind diagnosis.Kind
	for _, st := range a.set.ExpandSteps([]rules.RemediationStep{{Recipe: id}}) {
		target, _ := a.detector.StepTargetKind(st.Command, st.Machine)
		kind = cmp.Or(kind, target)
	}
	return diagnosis.RecipeFlags(slices.DeleteFunc(slices.Clone(a.nodes),
		func(n diagnosis.Node) bool { return kind == "" || n.Kind != kind }))
}
