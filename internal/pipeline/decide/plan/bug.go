package plan

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// addBugFix adds what a known bug calls for to the steps of a signature.
func (d *draft) addBugFix() {
	c := d.Finding
	if c.Kind != finding.Signature {
		return
	}
	bug, version := c.Signature.Bug, c.Scope.Node(c.LastLine().Node).Version
	switch confirmed := d.Advice.Bug; {
	case c.Bugs.RuledOut: // the rule's steps presume the bug
		do := "Read the lines before the first occurrence, and the other components' logs from the same time."
		if bug.Unaffected != nil {
			do = cmp.Or(bug.Unaffected.Remedy, do)
		}
		d.Remediation = []diagnosis.Step{{Do: do}}
	case bug != nil:
		d.Remediation = withUpgrade(d.Remediation, bug, version)
	case confirmed != nil: // the ordinary cause remains possible, so its steps follow
		d.prepend(withUpgrade(stepsOrRemedy(confirmed.Steps, confirmed.Remedy), confirmed.Signature.Bug, version)...)
	case c.Bugs.Likely != nil:
		d.Remediation = withVersionCheck(d.Remediation, c.Bugs.Likely.Bug)
	}
}

// startRecipe has the step that starts a process that a known bug has crashed.
const startRecipe = "recipe-start-after-bug"

// startAfterBug begins the plan for a crash with starting the process, if the steps of its bug only prevent the next.
func (d *draft) startAfterBug() {
	acts := withPurpose(diagnosis.ToRestore, diagnosis.ToRepair, "")
	c := d.Finding
	isKnownCrash := c.Kind == finding.Signature && d.Defect != nil && d.hasCrashed()
	if !isKnownCrash || d.cannotStart() || slices.ContainsFunc(d.Remediation, acts) {
		return
	}
	unit := ""
	if n := c.Scope.Node(c.LastLine().Node); n.Kind != diagnosis.Client { // an app only embeds the program
		unit = c.Scope.UnitOf(n.Name, n.Kind, c.Signature.Program)
	}
	d.prepend(d.recipeSteps(startRecipe, map[string]string{"unit": unit})...)
}

// withUpgrade adds the upgrade that fixes a bug, unless a step names that version already.
func withUpgrade(steps []diagnosis.Step, bug *rules.Bug, version string) []diagnosis.Step {
	fix := bug.NearestFix(version)
	if fix == "" || bug.IsAbsentFrom(version) {
		return steps
	}
	if slices.ContainsFunc(steps, func(s diagnosis.Step) bool { return strings.Contains(s.Do, fix) }) {
		return steps
	}
	if version == "" && len(bug.Fixed) > 1 {
		return withFix(steps, "Upgrade to at least "+bug.WithProduct(textutil.Or(bug.Fixed))+
			", whichever is in or follows your release series.")
	}
	return withFix(steps, "Upgrade to "+bug.WithProduct(fix)+" or a later patch release.")
}

// withVersionCheck adds the upgrade for a bug that an unknown version probably has.
func withVersionCheck(steps []diagnosis.Step, bug *rules.Bug) []diagnosis.Step {
	upgrades := func(s diagnosis.Step) bool { return s.Upgrades }
	if len(bug.Fixed) == 0 || slices.ContainsFunc(steps, upgrades) {
		return steps
	}
	return withFix(steps, "Check the version, and upgrade if it lacks the fix for "+bug.Issue+
		", which is in "+bug.WithProduct(textutil.And(bug.Fixed))+".")
}

// withFix inserts an instruction as the second step, because a fix belongs on the first screen. It keeps a check
// together with the step that depends on its result.
func withFix(steps []diagnosis.Step, do string) []diagnosis.Step {
	at := min(len(steps), 1)
	if len(steps) > 1 && steps[0].Purpose.Looks() && steps[1].Conditional && steps[1].Recipe == nil {
		at = 2
	}
	return slices.Insert(steps, at, diagnosis.Step{Do: do, Purpose: diagnosis.ToPrevent})
}
