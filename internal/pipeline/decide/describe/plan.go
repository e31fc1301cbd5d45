package describe

import (
	"slices"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// The recipes for an incident whose rule has no step with their purpose.
const (
	confirmRecipe     = "recipe-confirm-fix"
	investigateRecipe = "recipe-find-past-cause"
)

// withPurpose returns a test for the steps that have one of some purposes.
func withPurpose(purposes ...diagnosis.Purpose) func(diagnosis.Step) bool {
	return func(st diagnosis.Step) bool { return slices.Contains(purposes, st.Purpose) }
}

// planSteps chooses and orders the steps of a finding by their purposes. An ongoing incident gets what restores the
// service, then the rule's other steps in their order, and then one confirmation. A resolved one gets only what finds
// its cause or prevents it. A step without a purpose is always kept.
func planSteps(d *diagnosis.Diagnosis, c *finding.Linked) {
	var advice []string
	for _, st := range generic.Filter(d.Remediation, withPurpose(diagnosis.ToPrevent)) {
		if st.Command == "" {
			advice = append(advice, st.Instruction())
		}
	}
	d.Prevention = strings.Join(advice, " ")
	leads := c.Origin == nil && !c.Transient
	if d.Past() {
		d.AfterRecovery = !generic.Every(d.Remediation, withPurpose(""))
		d.Remediation = slices.DeleteFunc(d.Remediation,
			withPurpose(diagnosis.ToRestore, diagnosis.ToCheck, diagnosis.ToRepair, diagnosis.ToConfirm))
		isExplained := d.Defect != nil || slices.ContainsFunc(d.Remediation, withPurpose(diagnosis.ToInvestigate))
		if leads && d.AfterRecovery && !isExplained {
			d.Remediation = append(standardSteps(d, c, investigateRecipe), d.Remediation...)
		}
		return
	}
	confirmations := generic.Filter(d.Remediation, withPurpose(diagnosis.ToConfirm))
	if len(confirmations) == 0 && leads {
		confirmations = standardSteps(d, c, confirmRecipe)
	}
	restores := generic.Filter(d.Remediation, withPurpose(diagnosis.ToRestore))
	others := slices.DeleteFunc(d.Remediation, withPurpose(diagnosis.ToRestore, diagnosis.ToConfirm))
	d.Remediation = append(append(append([]diagnosis.Step{}, restores...), others...), confirmations...)
}

// standardSteps returns the steps of a recipe that fits any incident.
func standardSteps(d *diagnosis.Diagnosis, c *finding.Linked, id string) []diagnosis.Step {
	recipe := c.Scope.Rules.Recipe(id)
	if recipe == nil {
		return nil
	}
	values := map[string]string{
		"start": journalTime(c.From.Add(-time.Minute)), "end": journalTime(c.Until.Add(time.Minute)),
		"place": listNames(d.Place),
	}
	var services []string
	if d.Impact != nil {
		services = d.Impact.Services
	}
	switch {
	case c.Kind == finding.Check:
		values["files"] = "yes"
	case d.Members != nil:
		values["cluster"] = "yes"
	case len(services) > 0:
		values["services"] = listNames(services)
	}
	value := func(name string) string { return values[name] }
	return c.Scope.Rules.Steps(recipe.Steps.Get(), value, rules.LineContext{})
}

// consequencesOf returns the descriptions of the findings that follow from c, if c leads an incident. all describes
// found.
func consequencesOf(c *finding.Linked, found []*finding.Linked, all []diagnosis.Diagnosis) []*diagnosis.Diagnosis {
	var out []*diagnosis.Diagnosis
	for i := 0; c.Origin == nil && i < len(found); i++ {
		if follows(found[i], c, len(found)) && found[i].IsProblem() {
			out = append(out, &all[i])
		}
	}
	return out
}

// follows reports whether effect is a consequence of c, in at most maxDepth links.
func follows(effect, c *finding.Linked, maxDepth int) bool {
	origin := effect.Origin
	for depth := 0; origin != nil && origin != c && depth < maxDepth; depth++ {
		origin = origin.Origin
	}
	return origin == c
}

// completePlan puts first what restores the service after the ongoing consequences of an ongoing finding. It then drops
// the steps that repeat an earlier one, and all confirmations but the first.
func completePlan(d *diagnosis.Diagnosis, consequences []*diagnosis.Diagnosis) {
	var all []diagnosis.Step
	for _, effect := range consequences {
		if !d.Past() && !effect.Past() {
			all = append(all, generic.Filter(effect.Remediation, withPurpose(diagnosis.ToRestore))...)
		}
	}
	all = append(all, d.Remediation...)
	plan := []diagnosis.Step{}
	for i, st := range all {
		decidesNext := i+1 < len(all) && all[i+1].Risky
		repeats := slices.ContainsFunc(plan, func(earlier diagnosis.Step) bool {
			if st.Purpose == diagnosis.ToConfirm {
				return earlier.Purpose == diagnosis.ToConfirm
			}
			isSame := earlier.Command == st.Command && (st.Command != "" || earlier.Do == st.Do)
			return isSame && earlier.Machine == st.Machine && earlier.Versions == st.Versions &&
				(st.ReadOnly || st.Danger == "" || earlier.Danger == st.Danger) && !isRepeatedOnPurpose(earlier, st)
		})
		if !repeats || st.Recipe != nil || decidesNext {
			plan = append(plan, st)
		}
	}
	d.Remediation = plan
}

// isRepeatedOnPurpose reports whether a step has the command of an earlier one for another end, such as a restart that
// applies a second change.
func isRepeatedOnPurpose(earlier, st diagnosis.Step) bool {
	return !st.Purpose.Looks() && earlier.Purpose != diagnosis.ToRestore && earlier.Do != st.Do
}
