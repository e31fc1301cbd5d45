package decide

import (
	"slices"

	"zlog/internal/pipeline/decide/describe"
	"zlog/internal/pipeline/decide/plan"
	"zlog/rules/fill"
)

// Placeholders returns the placeholders that the stages supply to signatures and diagnoses, by context.
func Placeholders() []fill.Reference {
	return slices.Concat(describe.Placeholders(), plan.Placeholders())
}
