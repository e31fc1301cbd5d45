package describe

import (
	"maps"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// onFailingNodes is the host of a step that covers every node with the fault, so that its plan needs no repeating.
const onFailingNodes = "{failing-nodes}"

// otherNodes returns the nodes that still have the same fault of their own as the one that a diagnosis rule repairs.
func otherNodes(c *finding.Linked) []string {
	if c.Kind != finding.Rule || c.Past() || c.Incident == nil || !c.Incident.Lead().Own {
		return nil
	}
	if !repairsOn(c, "{node}") && !repairsFailingNodes(c) {
		return nil
	}

	others := unrecoveredNodes(c)
	first := c.Scope.Node(c.Scope.Value("node", c.Best))
	maps.DeleteFunc(others, func(name string, _ bool) bool { // two processes with the same ID are one controller
		return name == first.Name || first.ID != "" && c.Scope.Node(name).ID == first.ID
	})
	return textutil.SortedKeys(others)
}

// repairsOn reports whether the diagnosis rule of c has a repair with the given run-on.
func repairsOn(c *finding.Linked, host string) bool {
	return slices.ContainsFunc(c.Rule.Remedy.Get(),
		func(s rules.RemediationStep) bool { return s.RunOn == host && s.Purpose == diagnosis.ToRepair })
}

// repairsFailingNodes reports whether the diagnosis rule of c, or a recipe of it, repairs every node with the fault.
func repairsFailingNodes(c *finding.Linked) bool {
	passesThem := func(s rules.RemediationStep) bool {
		return slices.ContainsFunc(s.With, func(argument rules.Term) bool { return argument.Value == onFailingNodes })
	}
	return repairsOn(c, onFailingNodes) || slices.ContainsFunc(c.Rule.Remedy.Get(), passesThem)
}

// failingNodes returns the node that a diagnosis rule reports, and the others that still have the same fault.
func failingNodes(c *finding.Linked) []string {
	nodes := unrecoveredNodes(c)
	nodes[c.Scope.Value("node", c.Best)] = true
	return textutil.SortedKeys(nodes)
}

// isOnlyAboutNode reports whether a headline begins with its node, and has no value that may differ on another.
func isOnlyAboutNode(template string) bool {
	return strings.HasPrefix(template, "{node} ") && strings.Count(template, "{") == 1
}

// unrecoveredNodes returns the nodes at fault for which the reported variant of c holds, with no recovery since.
func unrecoveredNodes(c *finding.Linked) map[string]bool {
	nodes := map[string]bool{}
	for _, subject := range c.Subjects {
		if subject.Recovered() {
			continue
		}
		for _, solution := range subject.Solutions {
			name := c.Scope.Value("node", solution)
			if solution.Variant == c.Best.Variant && slices.Contains(c.Place, name) {
				nodes[name] = true
			}
		}
	}
	return nodes
}
