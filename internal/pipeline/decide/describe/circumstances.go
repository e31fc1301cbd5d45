package describe

import (
	"slices"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
	"zlog/rules/fill"
)

// describeCircumstances adds the sentence and the steps of each circumstance of the incident of c.
func describeCircumstances(d *diagnosis.Diagnosis, advice *finding.Advice, c *finding.Linked, nodes []diagnosis.Node) {
	for _, one := range circumstancesOf(c, nodes) {
		text := c.Scope.Rules.FaultText(one.ID)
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
			quoteTrigger(d, c, one.Proof, noteOfProof(one.Proof))
		}
		installation := commonInstallation(nodes, place)
		at := rules.LineContext{
			Text: one.Line.Text, Installation: installation, Shows: sharedCauses(c), Names: c.KnownAs,
		}
		for _, open := range c.Scope.Rules.OpenCauses(text.Causes.Get(), value, at) {
			addAside(d, open.Cause)
		}
		steps := &finding.Procedure{Steps: text.Steps.Get(), Value: value, At: at}
		advice.Circumstances = append(advice.Circumstances, steps)
	}
}

// noteOfProof returns the address in a router's hello, which a quotation would omit, or "" for another line.
func noteOfProof(line *event.Match) string {
	if address := line.Capture(capture.EdgeAddress); address != "" {
		return "advertises " + address
	}
	return ""
}

// circumstancesOf returns the circumstances of the incident of c that apply to the installations of its nodes.
func circumstancesOf(c *finding.Linked, nodes []diagnosis.Node) []finding.Circumstance {
	isInContainer := func(name string) bool { return diagnosis.IsContainer(commonInstallation(nodes, name)) }

	return generic.Filter(c.Incident.Circumstances, func(one finding.Circumstance) bool {
		applies := one.InContainer == nil || slices.ContainsFunc(one.InContainer, isInContainer)
		return applies && c.Scope.Rules.FaultText(one.ID) != nil
	})
}
