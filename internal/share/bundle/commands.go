package bundle

import (
	"slices"

	"zlog/rules"
)

// ruleCommands returns the commands that the rules can suggest, with their placeholders.
func ruleCommands(set *rules.Set) []string {
	var commands []string
	var steps []rules.RemediationStep
	for _, d := range set.Diagnoses {
		steps = append(steps, d.Remedy.Get()...)
		for _, c := range d.Confirm.Get() {
			commands = append(commands, c.Command)
		}
	}
	for _, s := range set.Signatures {
		steps = append(steps, s.Steps.Get()...)
	}
	for _, r := range set.Reasons() {
		steps = append(steps, r.Steps.Get()...)
	}
	for _, r := range set.Recipes() {
		steps = append(steps, r.Steps.Get()...)
	}
	for _, s := range steps {
		commands = append(commands, s.Command)
	}
	for _, a := range set.Actions() {
		commands = append(commands, a.Command)
		for _, form := range a.Forms {
			commands = append(commands, form.Command)
		}
	}
	slices.Sort(commands)
	return slices.Compact(commands)
}
