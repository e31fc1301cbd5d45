package rules

import (
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/rules/fill"
)

// maxRemedySteps limits the steps of a remedy after recipes are expanded. It counts the branches for every version and
// installation, with which the longest built-in remedy has about 250.
const maxRemedySteps = 500

var purposes = []diagnosis.Purpose{
	diagnosis.ToRestore, diagnosis.ToCheck, diagnosis.ToInvestigate, diagnosis.ToRepair,
	diagnosis.ToConfirm, diagnosis.ToPrevent,
}

// checkRecipes validates every recipe.
func (c *checker) checkRecipes() {
	for _, id := range textutil.SortedKeys(c.set.recipes) {
		r := c.set.recipes[id]
		if !c.needsAdviceCheck(r.pos) {
			continue
		}

		if !IsID(id) {
			c.fail(r.pos, id, "invalid id; use lowercase letters, digits and hyphens")
		}
		if len(r.Steps.Get()) == 0 {
			c.fail(r.pos, id, "recipe has no steps")
		}
		if r.Purpose != "" && !slices.Contains(purposes, r.Purpose) {
			c.fail(r.pos, id,
				"invalid purpose %q; use restore, check, investigate, repair, confirm or prevent", r.Purpose)
		}

		c.checkRemedy(r.pos, id, "steps", r.Steps.Get())
		c.checkRemedy(r.pos, id, "prepare", r.Prepare)
	}
}

// checkRemedy validates the remediation steps in list, which the rule with the given ID defines under the YAML key
// named key.
func (c *checker) checkRemedy(p position, id, key string, list []RemediationStep) {
	c.checkStepConditions(p, id, list)
	for _, step := range list {
		c.checkCalls(p, id, step.Command)
		c.checkGuards(p, id, step)
		if _, ok := ParseVersionRange(step.Versions); !ok {
			c.fail(p, id, "%s: invalid versions %q; use comparisons such as \">=1.2 <2.1\"", key, step.Versions)
		}

		switch {
		case step.Impact != "" && !slices.Contains(validImpacts, step.Impact):
			c.fail(p, id, "%s: invalid impact %q; use stop, remove or reset", key, step.Impact)
		case step.Impact == "" && step.Member != "":
			c.fail(p, id, "%s: member %q needs an impact: stop, remove or reset", key, step.Member)
		}
		c.checkUpgrade(p, id, key, step)
		replacesRest := step.Replaces == diagnosis.RestOfProcedure || step.Replaces == diagnosis.RestOfRepair
		if step.Replaces != "" && !replacesRest {
			c.fail(p, id, "%s: invalid replaces %q; use procedure or repair", key, step.Replaces)
		}

		inserted := c.set.recipes[step.Recipe]
		referred := c.set.recipes[referenceIn(step.Command)]
		switch {
		case step.Recipe == "" && step.Do == "":
			c.fail(p, id, "%s: a step needs do or recipe", key)
		case step.Recipe == "" && referred != nil:
			c.checkRecipeArgs(p, id, referred, step.With)
		case step.Recipe == "" && len(step.With) > 0 && step.FollowedBy == "":
			c.fail(p, id, "%s: with is allowed only together with recipe, or a command that shows one", key)
		case step.Recipe == "", step.Recipe == InnerError:
		case step.Command+step.Write+step.Expect+step.RunOn+step.Member+string(step.Impact)+string(step.Upgrades) != "":
			c.fail(p, id, "%s: a step with recipe may only add do, warning, with, versions and conditions", key)
		case inserted == nil:
			c.fail(p, id, "%s: unknown recipe %q%s", key, step.Recipe, didYouMean(step.Recipe, c.set.recipes))
		default:
			c.checkRecipeArgs(p, id, inserted, step.With)
		}
	}

	if c.countExpandedSteps(list, 0) > maxRemedySteps {
		c.fail(p, id, "%s: recipes expand to more than %d steps, or a recipe includes itself", key, maxRemedySteps)
	}
}

// countExpandedSteps adds the number of expanded steps in list to n. It stops above maxRemedySteps, so it ends on
// cycles.
func (c *checker) countExpandedSteps(list []RemediationStep, n int) int {
	for _, t := range list {
		n++
		if n > maxRemedySteps {
			break
		}
		if r := c.set.recipes[t.Recipe]; r != nil {
			n = c.countExpandedSteps(r.Steps.Get(), n)
		}
	}
	return n
}

// checkRecipeArgs checks that the recipe r has a placeholder for each argument that a step passes to it in with.
func (c *checker) checkRecipeArgs(p position, id string, r *Recipe, with Terms) {
	if c.set.builtin[p.file] && !c.set.builtin[r.pos.file] {
		return // a user's version of a recipe need not use what the pack passes to it
	}

	names := map[string]bool{}
	use := func(name string) {
		head, _, _ := strings.Cut(name, ".")
		names[name] = true
		names[head] = true
	}
	for _, t := range r.Steps.Get() {
		for _, text := range stepTexts([]RemediationStep{t}) {
			for _, name := range fill.Names(text) {
				use(name)
			}
		}
		if t.If != nil {
			for _, name := range slices.Concat(t.If.Known, t.If.Unknown) {
				use(name)
			}
		}
	}

	for _, t := range with {
		if !names[t.Name] {
			c.fail(p, id, "with: recipe %s has no placeholder {%s}%s", r.ID, t.Name, didYouMean(t.Name, names))
		}
	}
}

func (ts Terms) values() []string {
	var out []string
	for _, t := range ts {
		out = append(out, t.Value)
	}
	return out
}
