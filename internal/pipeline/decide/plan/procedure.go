package plan

import (
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
	"zlog/rules/fill"
)

// procedure returns the steps of a diagnosis rule for the versions and the installation of the nodes of c.
func procedure(
	c *finding.Linked, list []rules.RemediationStep, value fill.ValueFunc, at rules.LineContext,
	nodes []diagnosis.Node,
) []diagnosis.Step {
	assumed := assumedInstallation(c, nodes)
	if assumed.ID() != "" {
		at.Installation = assumed.ID()
	}

	ofRule := at.Lists
	at.Lists = func(name string) []string { return slices.Concat(ofRule.Of(name), listedMembers(c, name, value)) }

	out := []diagnosis.Step{}
	for _, st := range fitVersions(c.Scope.Rules.Steps(list, withClusterState(c, value), at), possibleVersions(c)) {
		needed := true
		if assumed.ID() != "" {
			st, needed = assumed.AdaptStep(st, c.Scope.Node(c.Nodes[0]).Version)
		}
		if needed {
			out = append(out, st)
		}
	}
	return out
}

// fitNodeVersion returns the steps that apply to a node. The versions in recipes are those of controllers.
func fitNodeVersion(steps []diagnosis.Step, s *finding.Scope, node string) []diagnosis.Step {
	n := s.Node(node)
	showsVersion := n.Kind == diagnosis.Router || n.Version != ""

	out := steps[:0:0]
	for i, st := range steps {
		knowsVersion := n.Kind == diagnosis.Controller || showsVersion && st.Recipe == nil
		if st.Versions != "" && knowsVersion {
			out = append(out, fitVersions(steps[i:i+1], []rules.VersionRange{s.PossibleVersions(node)})...)
		} else {
			out = append(out, st)
		}
	}
	return out
}

// fitVersions returns the steps that apply to any of the possible versions.
func fitVersions(steps []diagnosis.Step, possible []rules.VersionRange) []diagnosis.Step {
	out := steps[:0:0]
	for _, st := range steps {
		versions, _ := rules.ParseVersionRange(st.Versions)
		if !slices.ContainsFunc(possible, versions.Overlaps) {
			continue
		}

		uncertain := func(r rules.VersionRange) bool { return !versions.Covers(r) }
		if !slices.ContainsFunc(possible, uncertain) {
			st.Versions = "" // the logs have answered the condition
		}
		out = append(out, st)
	}
	return out
}

// possibleVersions returns the versions that each node of c can have.
func possibleVersions(c *finding.Linked) []rules.VersionRange {
	if len(c.Nodes) == 0 {
		return []rules.VersionRange{{}}
	}

	var out []rules.VersionRange
	for _, name := range c.Nodes {
		out = append(out, c.Scope.PossibleVersions(name))
	}
	return out
}

// assumedInstallation returns the rule's default installation if no log shows one, and a log names a data directory.
// That directory would have revealed the image or the chart.
func assumedInstallation(c *finding.Linked, nodes []diagnosis.Node) (in rules.DetectedInstallation) {
	h := c.Scope.History
	if c.Rule.DefaultInstallation == "" {
		return in
	}

	namesDataDir := func(name string) bool { return h.Property(name, "datadir") != "" }
	showsInstallation := func(n diagnosis.Node) bool { return n.Kind == diagnosis.Controller && n.Installation != "" }
	if !slices.ContainsFunc(c.Nodes, namesDataDir) || slices.ContainsFunc(nodes, showsInstallation) {
		return in
	}

	in, _ = c.Scope.Rules.InstallationDetector().ByID(c.Rule.DefaultInstallation)
	return in
}
