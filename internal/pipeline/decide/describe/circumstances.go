package describe

import (
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
	"zlog/rules/fill"
)

// describeCircumstances adds the sentence and the steps of each circumstance of the incident of c.
func describeCircumstances(d *diagnosis.Diagnosis, advice *finding.Advice, c *finding.Linked, nodes []diagnosis.Node) {
	isInContainer := func(name string) bool {
		in := commonInstallation(nodes, name)
		return in == "docker" || in == "kubernetes"
	}

	for _, one := range c.Incident.Circumstances {
		text := c.Scope.Rules.FaultText(one.ID)
		if text == nil || one.InContainer != nil && !slices.ContainsFunc(one.InContainer, isInContainer) {
			continue
		}

		place := one.Values["place"]
		own := map[string]string{"unit": c.Scope.UnitOf(place, c.Scope.Node(place).Kind, "")}
		if services := c.Incident.Services.Names(); len(services) == 1 {
			own["service"] = services[0]
		}
		value := func(name string) string { return one.Values[name] + own[name] }

		if now := value("new"); now == "" || !strings.Contains(d.Headline+d.Summary, now) {
			addAside(d, fill.Prose(text.Summary, value))
		}
		if one.Proof != nil {
			quoteTrigger(d, c, one.Proof, "")
		}
		installation := commonInstallation(nodes, place)
		at := rules.LineContext{Text: one.Line.Text, Installation: installation, Shows: sharedCauses(c)}
		for _, open := range c.Scope.Rules.OpenCauses(text.Causes.Get(), value, at) {
			addAside(d, open.Cause)
		}
		steps := &finding.Procedure{Steps: text.Steps.Get(), Value: value, At: at}
		advice.Circumstances = append(advice.Circumstances, steps)
	}
}
