package rules

import (
	"cmp"
	"regexp"
	"slices"

	"go.yaml.in/yaml/v3"
)

// add appends more, the clue patterns of one rule file, to c. It reports invalid regular expressions to d, at their
// place under the file's root node.
func (c *clues) add(d *decoder, root *yaml.Node, more clues) {
	patterns := slices.Concat(more.Stages, more.Platforms, more.Versions, more.Routine)
	for _, p := range more.Programs {
		patterns = append(patterns, Term{p.Program, p.Pattern})
	}
	c.UnknownError = cmp.Or(more.UnknownError, c.UnknownError)
	c.Programs, c.Trackers = append(c.Programs, more.Programs...), slices.Concat(more.Trackers, c.Trackers)
	for _, t := range patterns {
		if _, err := regexp.Compile(t.Value); err != nil {
			d.fail(mappingValue(root, "clues"), "%s: %v", t.Name, err)
		}
	}
	for _, t := range more.Versions {
		if _, ok := ParseVersionRange(t.Name); !ok {
			d.fail(mappingValue(root, "clues"), "invalid versions %q; use comparisons such as \">=1.2 <2.1\"", t.Name)
		}
	}
	c.Versions, c.Routine = append(c.Versions, more.Versions...), append(c.Routine, more.Routine...)
	c.Stages, c.Platforms = append(c.Stages, more.Stages...), append(c.Platforms, more.Platforms...)
}

// checkCauseAndStepGuards checks the conditions of the causes and steps of a signature or a reason.
func (c *checker) checkCauseAndStepGuards(p position, id string, causes []Cause, steps []RemediationStep) {
	for _, cause := range causes {
		c.checkGuard(p, id, cause.If, cause.Stage)
		c.checkPremise(p, id, cause.Assumes)
		for _, change := range cause.After {
			if c.set.byID[change] == nil {
				c.fail(p, id, "after: unknown signature %q", change)
			}
		}
	}
	for _, step := range steps {
		c.checkStepConditions(p, id, step)
		c.checkCalls(p, id, step.Command)
	}
}

func (c *checker) checkStepConditions(p position, id string, step RemediationStep) {
	if step.Finds != "" && !slices.Contains(questions, step.Finds) {
		c.fail(p, id, "invalid finds %q; use reason, peer-reason, running or recovery", step.Finds)
	}
	c.checkPremise(p, id, step.Assumes)
	c.checkGuard(p, id, step.If, step.Stage)
}

func (c *checker) checkPremise(p position, id string, premise Premise) {
	if premise != "" && !slices.Contains(premises, premise) {
		c.fail(p, id, "invalid assumes %q; use server-down, just-began or router-offline", premise)
	}
}

// checkGuard checks that the conditions of a cause or a step use known names.
func (c *checker) checkGuard(p position, id string, g *Guard, stage Stage) {
	if stage != "" && !slices.Contains(stages, stage) {
		c.fail(p, id, "invalid stage %q; use dns, connect, tls or response", stage)
	}
	if g == nil {
		return
	}
	for _, name := range g.Program {
		if programKinds[name] == nil {
			c.fail(p, id, "if: unknown program %q%s", name, didYouMean(name, programKinds))
		}
	}
	for _, name := range g.Operation {
		if c.set.operations[name] == nil {
			c.fail(p, id, "if: unknown operation %q%s", name, didYouMean(name, c.set.operations))
		}
	}
	for _, name := range g.Platform {
		if platformNames[name] == "" {
			c.fail(p, id, "if: invalid platform %q; use linux, windows, macos, docker or kubernetes", name)
		}
	}
	for _, name := range slices.Concat(g.OnlyFor, g.ExceptFor) {
		if programKinds[name] == nil && platformNames[name] == "" {
			c.fail(p, id, "if: %q is neither a program nor a platform", name)
		}
	}
	if _, ok := ParseVersionRange(g.Versions); !ok {
		c.fail(p, id, "if: invalid versions %q; use comparisons such as \">=1.2 <2.1\"", g.Versions)
	}
	if slices.Contains(g.Text, "") || slices.Contains(g.NotText, "") || slices.Contains(g.Field, "") {
		c.fail(p, id, "if: a text or field name is empty")
	}
}
