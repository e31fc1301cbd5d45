package describe

import (
	"slices"
	"strings"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// inferredValues returns the values that the incident of c supplies for read-only commands: when it began, an
// affected service, and the router or address that it is about, if that is only one.
func inferredValues(c *finding.Linked) rules.ValueFunc {
	return func(name string) string {
		if name == "time" {
			return journalTime(c.From.Add(-time.Minute))
		}
		if c.Incident == nil {
			return ""
		}
		lead := c.Incident.Lead()
		var values []string
		switch name {
		case "service":
			values = lead.Targets.OfKind(inventory.Service).Names()
			if len(values) == 0 {
				values = c.Incident.Services.Names()
			}
			values = values[:min(len(values), 1)] // they fail for one reason, so any of them will do
		case "router":
			values = lead.Targets.OfKind(inventory.Router).Names()
		case "host", "port", "name":
			for _, e := range lead.Edges {
				if e.Port != "" {
					values = append(values, map[string]string{"host": e.Host, "name": e.Host, "port": e.Port}[name])
				}
			}
		}
		if values = slices.Compact(values); len(values) != 1 {
			return ""
		}
		return values[0]
	}
}

// evidenceContext returns what the evidence of a finding shows, for choosing its steps and filling them in.
func evidenceContext(d *diagnosis.Diagnosis, c *finding.Linked, nodes []diagnosis.Node) rules.LineContext {
	var text strings.Builder
	for i := range d.Evidence {
		text.WriteString(d.Evidence[i].Text + "\n")
	}
	return rules.LineContext{
		Text: text.String(), Inferred: inferredValues(c), Installation: commonInstallation(nodes, c.Nodes...),
		Answered: answeredQuestions(c), Refuted: refutedPremises(c),
	}
}

// answeredQuestions returns what no step for c needs to ask.
func answeredQuestions(c *finding.Linked) (answered []rules.Question) {
	if c.Status == diagnosis.Resolved {
		answered = append(answered, rules.AsksRecovery)
	}
	if c.Incident == nil {
		return answered
	}
	peers := inventory.Union(c.Incident.Lead().Targets)
	for service := range peers.OfKind(inventory.Service) {
		peers.Add(service.Providers().OfKind(inventory.Tunneler).Sorted()...)
	}
	atPeer := func(f *finding.Failure) bool { return !f.Of.Symptom && f.Observers.Meets(peers) }
	atHost := func(m *event.Match) bool { return m.Capture("at") == "host" && m.Capture("error") != "" }
	if slices.ContainsFunc(c.Incident.Members[1:], atPeer) || slices.ContainsFunc(c.Lines, atHost) {
		answered = append(answered, rules.AsksPeerReason)
	}
	return answered
}

// refutedPremises returns what no cause or step for c may take for granted. A server that refuses connections is down
// at times, whatever else it accepts.
func refutedPremises(c *finding.Linked) (refuted []rules.Premise) {
	if c.Status != diagnosis.Resolved && !c.From.IsZero() && c.Last.Sub(c.From.Time) > time.Minute {
		refuted = append(refuted, rules.JustBegan)
	}
	inc := c.Incident
	if inc == nil || inc.Lead().Class == rules.Refused {
		return refuted
	}
	if inc.Lead().Own || c.Scope.Dials.ServerAccepted(inc.Services.Names(), inc.From.Time, inc.Last.Time) {
		refuted = append(refuted, rules.ServerDown)
	}
	if len(inc.OnlineRouters) > 0 {
		refuted = append(refuted, rules.RouterOffline)
	}
	return refuted
}
