package rules

import (
	"slices"

	"zlog/internal/diagnosis"
	"zlog/internal/textutil"
)

// Procedure is a recipe expanded for an operator to follow.
type Procedure struct {
	*Recipe
	Setup []diagnosis.Step // the steps of the nested recipes that are marked once
	Steps []diagnosis.Step
}

// Procedure expands a recipe. If version is not empty, it omits the steps for other OpenZiti versions.
func (s *Set) Procedure(r *Recipe, version string) *Procedure {
	applies := func(versions string) bool {
		parsed, _ := ParseVersionRange(versions)
		return parsed.Contains(version)
	}
	expand := func(id string, skip map[string]bool) []diagnosis.Step {
		steps := (&LineContext{set: s}).expand([]RemediationStep{{Recipe: id}}, skip)
		return slices.DeleteFunc(s.prepareUnfilledSteps(steps),
			func(st diagnosis.Step) bool { return !applies(st.Versions) })
	}
	included, setup := map[string]bool{}, map[string]bool{}
	expand(r.ID, included)
	p := &Procedure{Recipe: r}
	for _, id := range textutil.SortedKeys(included) {
		if id != r.ID && s.recipes[id].Once {
			p.Setup = append(p.Setup, expand(id, setup)...)
		}
	}
	p.Steps = expand(r.ID, setup)
	if version != "" {
		for _, steps := range [][]diagnosis.Step{p.Setup, p.Steps} {
			for i := range steps {
				steps[i].Versions = ""
			}
		}
	}
	return p
}
