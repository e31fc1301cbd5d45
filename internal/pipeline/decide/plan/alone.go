package plan

import (
	"cmp"
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/rules"
)

// ForInstallation adapts steps that are about no particular node, and warns of what their upgrades may break. The
// installation may be unknown.
func ForInstallation(set *rules.Set, steps []diagnosis.Step, in rules.DetectedInstallation) []diagnosis.Step {
	return newStepAdapter(set, rules.GivenInstallations{All: in}).finishAlone(asExplanation, steps)
}

// ForRule returns the steps of a rule for its page. The installation may be unknown.
func ForRule(set *rules.Set, list []rules.RemediationStep, in rules.DetectedInstallation) []diagnosis.Step {
	as := asInstalledRule
	if in.ID() == "" {
		as = asRule
	}
	return newStepAdapter(set, rules.GivenInstallations{All: in}).finishAlone(as, set.ExpandSteps(list))
}

// ForCluster adapts steps for the controllers among some nodes. about is the one that the steps call the affected host.
func ForCluster(
	set *rules.Set, steps []diagnosis.Step, nodes []diagnosis.Node, about string, given rules.GivenInstallations,
) []diagnosis.Step {
	given.All.Clustered = true
	a := newStepAdapter(set, given)
	a.nodes = nodes
	for _, n := range nodes {
		if in, err := a.detector.ByID(cmp.Or(n.Tool, n.Installation)); err == nil {
			in.Clustered = true
			a.installations[n.Name] = in
		}
	}

	return a.finishAlone(asPreflight, steps, about)
}

// finishAlone applies the edits of a use to steps that belong to no finding, but may be about some nodes.
func (a *stepAdapter) finishAlone(as use, steps []diagnosis.Step, about ...string) []diagnosis.Step {
	d := &draft{Planner: &Planner{set: a.set, adapter: a}, use: as}
	d.Nodes = about
	d.Remediation = slices.Clone(steps)

	applyEdits(as, d)
	return d.Remediation
}
