package describe

import (
	"slices"

	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
	"zlog/rules/fill"
)

var inferredPlaceholders = fill.Table[*finding.Linked]{
	Context: "A read-only command, if its line lacks the value",
	Prefix:  ".",
	Rows: []fill.Row[*finding.Linked]{
		{Name: "time", Says: "A minute before the finding began, for `journalctl`",
			Value: journalStart},
		{Name: "configuration", Says: "The configuration file of the only affected node",
			Value: unlessRelayed(ownConfiguration)},
		{Name: "datadir", Says: "The data directory of the only affected node",
			Value: unlessRelayed(ownDataDir)},
		{Name: "controller", Says: "The address of the controller that the affected tunneler has used, if only one",
			Value: ownController},
		{Name: "service", Says: "An affected service",
			Value: anyOf(failingServices)},
		{Name: "identity", Says: "An affected identity",
			Value: anyOf(failingIdentities)},
		{Name: "router", Says: "The router that cannot be reached, if there is only one",
			Value: soleOf(targetRouters)},
		{Name: "host", Says: "The host that cannot be reached, if there is only one",
			Value: soleOf(targetHosts)},
		{Name: "name", Says: "The same as `{.host}`",
			Value: soleOf(targetHosts)},
		{Name: "port", Says: "The port that cannot be reached, if there is only one",
			Value: soleOf(targetPorts)},
		{Name: "server-host", Says: "The host at which peers fail to reach the only affected node",
			Value: hostThatPeersDial},
		{Name: "dialed-port", Says: "The port that they dial there",
			Value: portThatPeersDial},
	},
}

// inferredValues returns the values that other lines supply for the read-only commands of c.
func inferredValues(c *finding.Linked) fill.ValueFunc { return inferredPlaceholders.Values(c, nil) }

// unlessRelayed withholds a path of the node that logged a line if the step may be for another host.
func unlessRelayed(path func(*finding.Linked) string) func(*finding.Linked) string {
	return func(c *finding.Linked) string {
		if c.Signature == nil || c.Scope.Rules.MayRelay(c.Signature) {
			return ""
		}
		return path(c)
	}
}

// anyOf selects the first of an incident's subjects. They fail for one reason, so any of them will do.
func anyOf(subjects func(*finding.Linked) []string) func(*finding.Linked) string {
	return soleOf(func(c *finding.Linked) []string {
		all := subjects(c)
		return all[:min(len(all), 1)]
	})
}

// soleOf selects an incident's subject, unless it has several.
func soleOf(subjects func(*finding.Linked) []string) func(*finding.Linked) string {
	return func(c *finding.Linked) string {
		if c.Incident == nil {
			return ""
		}
		if all := slices.Compact(subjects(c)); len(all) == 1 {
			return all[0]
		}
		return ""
	}
}

func failingServices(c *finding.Linked) []string {
	if names := c.Incident.Lead().Targets.OfKind(inventory.Service).Names(); len(names) > 0 {
		return names
	}
	return c.Incident.Services.Names()
}

func targetRouters(c *finding.Linked) []string {
	return c.Incident.Lead().Targets.OfKind(inventory.Router).Names()
}

func targetHosts(c *finding.Linked) (hosts []string) {
	for _, e := range c.Incident.Lead().Edges {
		if e.Port != "" {
			hosts = append(hosts, e.Host)
		}
	}
	if len(hosts) > 0 {
		return hosts
	}

	for _, router := range c.Incident.Lead().Targets.OfKind(inventory.Router).Sorted() {
		hosts = append(hosts, router.Host) // as the controller listed it
	}
	return hosts
}

// targetPorts returns the ports in the lines of the lead or else, for the same targets, in those of the next failure at
// its layer that has any.
func targetPorts(c *finding.Linked) (ports []string) {
	lead := c.Incident.Lead()
	for i := 0; len(ports) == 0 && i < len(c.Incident.Members); i++ {
		f := c.Incident.Members[i]
		for _, e := range f.Edges {
			if e.Port != "" && (f == lead || f.Layer == lead.Layer && lead.Targets[e.Target]) {
				ports = append(ports, e.Port)
			}
		}
	}
	return ports
}

func hostThatPeersDial(c *finding.Linked) string {
	host, _ := failingAddress(c.Scope.Rules, edgesFromPeers(c))
	return host
}

func portThatPeersDial(c *finding.Linked) string {
	_, port := failingAddress(c.Scope.Rules, edgesFromPeers(c))
	return port
}

// edgesFromPeers returns the failed handshakes with the only node of c that other nodes have logged.
func edgesFromPeers(c *finding.Linked) (edges []finding.Edge) {
	if c.Incident == nil || len(c.Nodes) != 1 {
		return nil
	}

	for _, member := range c.Incident.Members {
		for _, e := range member.Edges {
			isInbound := e.Target != nil && e.Target.Name == c.Nodes[0] && e.Line.Node != c.Nodes[0]
			if isInbound && (e.Class == rules.Trust || e.Class == rules.TLS) {
				edges = append(edges, e)
			}
		}
	}
	if len(edges) == 0 {
		return edgesToOnlyController(c)
	}
	return edges
}

// edgesToOnlyController returns the last failed handshakes with a controller, if the node of c is the only one that the
// logs show, and all of them have one address. No line may show that this address is that node's.
func edgesToOnlyController(c *finding.Linked) (edges []finding.Edge) {
	h := c.Scope.History
	controllers := h.Controllers()
	if len(controllers) != 1 || controllers[0].Name != c.Nodes[0] || len(h.MemberNames()) > 1 {
		return nil
	}

	for _, id := range c.Scope.IDs() {
		if sig := c.Scope.Rules.Signature(id); sig == nil || !c.Scope.Rules.IsOwnConnection(sig) {
			continue
		}

		lines := c.Scope.Of(id)
		last := lines[len(lines)-1]
		r := c.Scope.Read(last)[0]
		isHandshake := r.Reason != nil && (r.Reason.Class == rules.Trust || r.Reason.Class == rules.TLS)
		for _, ref := range r.References {
			if isHandshake && ref.Kind == string(inventory.Controller) && ref.Host != "" {
				edges = append(edges, finding.Edge{Host: ref.Host, Port: ref.Port, Line: last})
			}
		}
	}

	if slices.ContainsFunc(edges, func(e finding.Edge) bool { return e.Host != edges[0].Host }) {
		return nil
	}
	return edges
}
