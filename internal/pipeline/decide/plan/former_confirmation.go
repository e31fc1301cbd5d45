package plan

import (
	"zlog/internal/data/diagnosis"
	"zlog/rules/fill"
)

// formerConfirmation returns the steps of a user's own generalRecipe. Released versions took every confirmation from
// that recipe, and told it which to give by setting a placeholder with the name of the proof.
func (d *draft) formerConfirmation(proof string, value fill.ValueFunc) []diagnosis.Step {
	isSet := map[string]bool{
		proof:          true,
		"started":      value("left-down") == "",
		"no-host":      value("named-hosts") == "",
		"no-operation": value("operation") == "",
	}

	return d.recipeStepsWith(generalRecipe, func(name string) string {
		if isSet[name] {
			return "yes"
		}
		return value(name)
	})
}
