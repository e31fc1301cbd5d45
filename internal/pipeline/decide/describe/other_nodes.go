package describe

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// addOtherNodes extends the headline and the procedure for one node to the others that still have the same fault of
// their own. The steps have the values of the first node, so they cannot simply name all.
func addOtherNodes(d *diagnosis.Diagnosis, advice *finding.Advice, c *finding.Linked) {
	if c.Kind != finding.Rule || advice.Rule == nil || c.Past() || !c.Incident.Lead().Own {
		return
	}
	repairsOne := func(s rules.RemediationStep) bool { return s.RunOn == "{node}" && s.Purpose == diagnosis.ToRepair }
	others := unrecoveredNodes(c)
	first := c.Scope.Node(advice.Rule.Value("node"))
	maps.DeleteFunc(others, func(name string, _ bool) bool { // two processes with the same ID are one controller
		return name == first.Name || first.ID != "" && c.Scope.Node(name).ID == first.ID
	})
	if len(others) == 0 || !slices.ContainsFunc(advice.Rule.Steps, repairsOne) {
		return
	}
	if template := cmp.Or(c.Best.Variant.Headline, c.Rule.Headline); isOnlyAboutNode(template) {
		all := listNames(append([]string{first.Name}, textutil.SortedKeys(others)...))
		d.Headline = strings.Replace(d.Headline, fillComplete(template, advice.Rule.Value),
			fillComplete(template, func(string) string { return all }), 1)
	}
	advice.Rule.Steps = append(slices.Clone(advice.Rule.Steps), rules.RemediationStep{
		Do: "Repeat these steps, because the same fault is logged there.", Purpose: diagnosis.ToRepair,
		RunOn: "{other-nodes}",
	})
	value := advice.Rule.Value
	advice.Rule.Value = func(name string) string {
		if name == "other-nodes" {
			return textutil.And(textutil.SortedKeys(others))
		}
		return value(name)
	}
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
