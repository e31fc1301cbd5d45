package summary

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
)

// RecommendedPlan is like Plan, but omits the parts of the other alternatives if a choice has a recommended one. Such
// an alternative keeps its instruction and its warning. where completes "(8 steps, ...)".
func (a *Answer) RecommendedPlan(where string) []Section {
	var shown []diagnosis.Step
	at := diagnosis.Positions(a.Steps)
	recommended := map[string]int{} // the alternative, by the number of its choice
	for i, st := range a.Steps {
		if st.Recommended {
			recommended[at[i].Numeral()] = at[i].Alternative
		}
	}

	for i := 0; i < len(a.Steps); i++ {
		st := a.Steps[i]
		parts := partsOf(a.Steps, i)
		best := recommended[at[i].Numeral()]
		isNotRecommended := best > 0 && at[i].Alternative != best
		if isNotRecommended && isLong(a.Steps, at, i) && !isReferredTo(a.Steps, i) {
			st.Do = fmt.Sprintf("%s (%d steps, %s).", strings.TrimRight(st.Do, ".:"), at[i].Parts, where)
			st.Danger = cmp.Or(st.Danger, st.PartsWarning)
			i += len(parts)
		}
		shown = append(shown, st)
	}
	return append(StepList(StepsTitle(a.Finding), shown), Confirmation(a.Finding)...)
}

// isReferredTo reports whether a later step points to steps[i] or to one of its parts, instead of repeating it.
func isReferredTo(steps []diagnosis.Step, i int) bool {
	end := i + 1 + len(partsOf(steps, i))
	for _, later := range steps[end:] {
		isTarget := func(st diagnosis.Step) bool { return st.Procedure == later.SameAs }
		if later.SameAs != 0 && slices.ContainsFunc(steps[i:end], isTarget) {
			return true
		}
	}
	return false
}
