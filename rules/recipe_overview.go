package rules

import (
	"cmp"

	"zlog/internal/data/diagnosis"
)

// A RecipeOverview is what holds for a recipe whatever its target. It is shared, so callers must not modify it.
type RecipeOverview struct {
	Steps []diagnosis.Step // with the branches for every version and installation
	Kind  diagnosis.Kind   // of the nodes that the recipe acts on; may be ""
}

// Overview returns the overview of a recipe. It expands each recipe once, because many findings refer to the same few,
// and a followed log is diagnosed repeatedly.
func (s *Set) Overview(id string) *RecipeOverview {
	overview, ok := s.overviews.Load(id)
	if !ok {
		overview = &RecipeOverview{Steps: s.Procedure(s.Recipe(id), Target{}).Steps, Kind: s.targetKind(id)}
		s.overviews.Store(id, overview)
	}
	return overview.(*RecipeOverview)
}

// targetKind returns the kind of node that a recipe acts on, or "".
func (s *Set) targetKind(id string) (kind diagnosis.Kind) {
	detector := s.InstallationDetector()
	for _, st := range s.ExpandSteps([]RemediationStep{{Recipe: id}}) {
		target, _ := detector.StepTargetKind(st.Command, st.Machine)
		byCommand, _ := detector.StepTargetKind(st.Command, "")
		kind = cmp.Or(kind, target, byCommand)
	}
	return kind
}
