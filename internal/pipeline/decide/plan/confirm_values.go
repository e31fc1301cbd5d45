package plan

import (
	"cmp"
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/rules/fill"
)

// confirmationValues are the placeholders of the recipes in the table of proofs.
var confirmationValues = fill.Table[*draft]{
	Context: "The recipes that confirm a fix",
	Rows: []fill.Row[*draft]{
		{Name: "nodes", Says: "The affected nodes, or the kind of the only one if it has no name",
			Value: (*draft).affectedNodes},
		{Name: "named-hosts", Says: "The affected nodes, if they have names", Value: (*draft).namedHosts},
		{Name: "unit", Says: "The systemd unit of the affected controller or router", Value: (*draft).serverUnit},
		{Name: "left-down", Says: "The affected nodes, if one has exited and nothing starts it again",
			Value: (*draft).leftDown},
		{Name: "operation", Says: "What failed, such as `enroll an identity`", Value: (*draft).operation},
		{Name: "services", Says: "The services whose dials failed",
			Value: func(d *draft) string { return listNames(d.Identity().Services) }},
		{Name: "hosts", Says: "The nodes that log the incoming dials of those services",
			Value: func(d *draft) string { return listNames(d.hostsThatLog(d.Identity().Services)) }},
		{Name: "client", Says: "The only affected client", Value: (*draft).onlyClient},
		{Name: "from", Says: "The node that dials the first failed connection",
			Value: func(d *draft) string { return diagnosis.Mention(d.nodes, d.firstConnection().From) }},
		{Name: "to", Says: "Its target", Value: func(d *draft) string { return d.firstConnection().To }},
		{Name: "all-from", Says: "All nodes that fail to connect to that target in the same way",
			Value: func(d *draft) string { return listNames(d.dialersOfFirst()) }},
	},
}

func (d *draft) affectedNodes() string {
	if diagnosis.OnlyNameless(d.nodes) != "" {
		return "the " + cmp.Or(d.set.ComponentNoun(d.nodes[0].Kind, "", ""), "process")
	}
	return listNames(d.Nodes)
}

func (d *draft) namedHosts() string {
	if diagnosis.OnlyNameless(d.nodes) != "" {
		return ""
	}
	return listNames(d.Nodes)
}

func (d *draft) leftDown() string {
	if !d.leavesProcessDown() {
		return ""
	}
	return d.affectedNodes()
}

func (d *draft) onlyClient() string {
	clients := d.Identity().Clients
	if len(clients) != 1 {
		return ""
	}

	node := d.Finding.Scope.History.Node(clients[0])
	if isFileName := node != nil && node.ZitiName == "" && node.StatedName() == ""; isFileName {
		return ""
	}
	return diagnosis.Mention(d.nodes, clients[0])
}

// firstConnection returns the first failed connection, or the zero value.
func (d *draft) firstConnection() (first diagnosis.FailedConnection) {
	if failed := d.Identity().Connections; len(failed) > 0 {
		return failed[0]
	}
	return first
}

// dialersOfFirst returns the nodes whose failed connection has the kind and the target of the first.
func (d *draft) dialersOfFirst() (names []string) {
	first := d.firstConnection()
	for _, c := range d.Identity().Connections {
		if c.Kind == first.Kind && c.To == first.To {
			names = append(names, diagnosis.Mention(d.nodes, c.From))
		}
	}
	return names
}

// serverUnit returns the systemd unit of the finding's node, if that is one controller or router.
func (d *draft) serverUnit() string {
	if len(d.Nodes) != 1 {
		return ""
	}

	kind := d.Finding.Scope.Node(d.Nodes[0]).Kind
	if kind != diagnosis.Controller && kind != diagnosis.Router {
		return ""
	}
	return d.set.UnitOf(kind, "")
}

// operation returns what failed, such as "enroll an identity", or "" if the rule does not say. The operation of
// a supervisor's line, such as "stay running", is nothing that the reader could attempt.
func (d *draft) operation() string {
	if sig := d.Finding.Signature; sig != nil && sig.Program != "deployment" {
		return sig.Operation
	}
	return ""
}

// hostsThatLog returns the nodes that have logged an incoming dial of the services, or nil if a service has none.
func (d *draft) hostsThatLog(services []string) (hosts []string) {
	h := d.Finding.Scope.History
	for _, service := range services[:min(len(services), maxNamed)] {
		known := len(hosts)
		for _, n := range h.Nodes {
			if _, logged := h.Dials.HostSuccesses(n.Name, service, n.Last); logged {
				hosts = append(hosts, n.Name)
			}
		}
		if len(hosts) == known {
			return nil
		}
	}

	return slices.Compact(slices.Sorted(slices.Values(hosts)))
}
