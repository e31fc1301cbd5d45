package dial

import (
	"cmp"

	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/dialstep"
	"zlog/internal/input/inventory"
	"zlog/internal/model/nodes"
)

// Identifiers returns what package nodes needs to identify the writer of each log, and the router names that the lines
// show. The lines must already be correlated.
func (lines *Lines) Identifiers() (all []*nodes.Identifiers, routerNames inventory.Pairs) {
	for _, l := range lines.orderedLogs {
		ids := &nodes.Identifiers{
			Node: l.node, Connections: &l.connections,
			RouterID: l.statedRouterID, Clients: map[string]bool{}, RouterAt: map[nodes.Hop]string{},
			Identity: l.client, ClientKey: lines.names.Clients.Find(l.clientKey()), EdgeRouter: l.ingress,
			Renewals: l.renewals,
		}
		for _, o := range l.observations {
			o.addIdentifiers(ids)
		}
		all = append(all, ids)
	}
	return all, lines.names.Routers
}

// addIdentifiers adds what o shows of a router to the identifiers of its log.
func (o *observation) addIdentifiers(ids *nodes.Identifiers) {
	if o.loggedBy == dialstep.Ingress {
		ids.Clients[o.clientKey] = true
		ids.LacksController = ids.LacksController || o.controllerUnreachable()
	}

	if o.ok || o.circuit == 0 {
		return
	}
	switch o.loggedBy {
	case dialstep.Ingress, dialstep.Egress:
		hop := nodes.Hop{Circuit: o.circuit, IsTerminating: o.loggedBy == dialstep.Egress}
		ids.FailedHops = append(ids.FailedHops, hop)
	case dialstep.Controller:
		for key, isTerminating := range map[string]bool{capture.Router: false, capture.Egress: true} {
			hop := nodes.Hop{Circuit: o.circuit, IsTerminating: isTerminating}
			if id := cmp.Or(ids.RouterAt[hop], o.capture(key)); id != "" {
				ids.RouterAt[hop] = id
			}
		}
	}
}
