package describe

import (
	"cmp"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
	"zlog/rules/fill"
)

var incidentPlaceholders = fill.Table[*finding.Linked]{
	Context: "The headline of a signature's incident, and a fault",
	Rows: []fill.Row[*finding.Linked]{
		{Name: "nodes", Says: "The nodes that log the failure",
			Value: func(c *finding.Linked) string { return listNames(incidentObservers(c).Names()) },
			List:  func(c *finding.Linked) []string { return incidentObservers(c).Names() }},
		{Name: "subject", Says: "The same nodes, with their kinds",
			Value: func(c *finding.Linked) string { return withKinds(c.Scope, incidentObservers(c)) },
			List:  func(c *finding.Linked) []string { return incidentObservers(c).Names() }},
		{Name: "peers", Says: "The controllers and routers that they cannot reach",
			Value: func(c *finding.Linked) string { return listNames(incidentPeers(c).Names()) },
			List:  func(c *finding.Linked) []string { return incidentPeers(c).Names() }},
		{Name: "services", Says: "The services that fail",
			Value: func(c *finding.Linked) string { return listNames(failingServices(c)) }},
		{Name: "servers", Says: "The backend servers and identity providers that fail",
			Value: targetsOfKind(inventory.Backend, inventory.IdentityProvider)},
		{Name: "error", Says: "The underlying error",
			Value: func(c *finding.Linked) string { return cmp.Or(c.Incident.Lead().Reason, &rules.Reason{}).Summary }},
		{Name: "duration", Says: "How long the cause lasted, once the incident has ended",
			Value: func(c *finding.Linked) string { return incidentDuration(c.Incident, c.PredatesLogs()) }},
	},
}

// incidentValues returns the placeholders of a headline that are about an incident.
func incidentValues(c *finding.Linked) fill.ValueFunc { return incidentPlaceholders.Values(c, nil) }

// incidentLists returns the lists that go with incidentValues.
func incidentLists(c *finding.Linked) fill.ListFunc { return incidentPlaceholders.Lists(c, nil) }

func incidentObservers(c *finding.Linked) inventory.Set {
	if c.Incident == nil || diagnosis.OnlyNameless(c.Scope.Nodes) != "" {
		return nil
	}
	return c.Incident.Lead().Observers
}

// incidentPeers returns the peers that fail. An ongoing incident omits those that have reconnected.
func incidentPeers(c *finding.Linked) inventory.Set {
	if c.Incident == nil {
		return nil
	}
	peers := c.Incident.Lead().Targets.OfKind(inventory.Controller, inventory.Router)
	if rest := peers.Without(reconnectedPeers(c)); c.Incident.Status == diagnosis.Ongoing && len(rest) > 0 {
		return rest
	}
	return peers
}

func targetsOfKind(kinds ...inventory.Kind) func(*finding.Linked) string {
	return func(c *finding.Linked) string { return listNames(c.Incident.Lead().Targets.OfKind(kinds...).Names()) }
}
