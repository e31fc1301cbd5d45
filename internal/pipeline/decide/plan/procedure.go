package plan

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
	"zlog/rules/fill"
)

// withClusterState adds to value what the cluster's history shows about the controllers that it names, such as
// {joiner.datadir}.
func withClusterState(c *finding.Linked, value fill.ValueFunc) fill.ValueFunc {
	h := c.Scope.History
	return func(name string) string {
		if v := cmp.Or(value(name), eachOf(listedMembers(c, name, value))); v != "" {
			return v
		}
		switch controller, property := splitProperty(name, value); {
		case controller == "":
			return ""
		case property == "earlier-writes":
			return h.WritesBefore(controller, cmp.Or(h.JoinedAt(c.Nodes), c.From.Time))
		default:
			return h.Property(controller, property)
		}
	}
}

// splitProperty divides a placeholder such as joiner.datadir into the value of joiner and "datadir".
func splitProperty(name string, value fill.ValueFunc) (controller, property string) {
	dot := strings.LastIndexByte(name, '.')
	if dot <= 0 {
		return "", ""
	}
	return value(name[:dot]), name[dot+1:]
}

// listedMembers returns the controllers that a placeholder lists, if the cluster's history supplies it.
func listedMembers(c *finding.Linked, name string, value fill.ValueFunc) []string {
	h := c.Scope.History
	if name == "stopped-voters" {
		return h.StoppedVoters(c.Nodes)
	}
	switch controller, property := splitProperty(name, value); {
	case controller == "":
	case property == "other-foreign":
		return otherForeign(c, controller, value)
	case property == "stopped-foreign":
		isRunning := func(name string) bool { return h.Property(name, "stopped") == "" }
		return slices.DeleteFunc(otherForeign(c, controller, value), isRunning)
	}
	return nil
}

// eachOf names the hosts of a step that must be done on all of them.
func eachOf(names []string) string {
	if len(names) > 1 {
		return "each of " + textutil.And(names)
	}
	return strings.Join(names, "")
}

// otherForeign returns the controllers, besides first, that must be reset to keep the data that the rule of c keeps.
func otherForeign(c *finding.Linked, first string, value fill.ValueFunc) []string {
	if c.Rule == nil {
		return nil
	}
	h, keep := c.Scope.History, fill.Substitute(c.Rule.Keeps, value.First)
	if keep == "" {
		return nil
	}
	return slices.DeleteFunc(h.ForeignTo(keep), func(name string) bool { return name == h.Controller(first).Name })
}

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
	if s.Node(node).Kind != diagnosis.Controller {
		return steps
	}
	return fitVersions(steps, []rules.VersionRange{s.PossibleVersions(node)})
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
		if st.Recipe != nil && !slices.ContainsFunc(possible, uncertain) {
			st.Versions = "" // the reader of a procedure need not check them at each step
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
