package dial

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"zlog/internal/connection"
	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/inventory"
	"zlog/internal/textutil"
	"zlog/rules"
)

// FillInventory adds the names, IDs and dependencies that the logs of some nodes and the evidence files show. in
// reports whether a node belongs to the inventory.
func (n *Network) FillInventory(inv *inventory.Inventory, in func(node string) bool) {
	n.correlate()
	router := func(id string) *inventory.Entity {
		return inv.Add(rules.Reference{Kind: string(inventory.Router), ID: id, Name: n.names.routers.nameOf[id]}, "")
	}
	service := func(nameOrID string) *inventory.Entity {
		name := n.names.services.name(nameOrID)
		if id := n.names.services.idOf[name]; id != "" {
			return inv.Add(rules.Reference{Kind: string(inventory.Service), ID: id, Name: name}, "")
		}
		return inv.Add(rules.Reference{Kind: string(inventory.Service), ID: name}, "")
	}
	for _, l := range n.orderedLogs {
		name := n.nodeOf(l.source, l.stream)
		if !in(name) {
			continue
		}
		node := inv.Node(name)
		if l.router != "" {
			inv.AddNode(inventory.Router, name, l.router, n.names.routers.nameOf[l.router])
		}
		for _, channel := range textutil.SortedKeys(l.connections.Channels()) {
			if peer := l.connections.Channels()[channel]; peer != "" {
				node.Needs(inv.Add(rules.Reference{Kind: string(inventory.Router), Name: peer, Channel: channel}, name))
			}
		}
		hosted := map[string]bool{}
		for s := range l.hosts {
			hosted[s] = true
		}
		for _, o := range l.observations {
			if o.service != "" && stepIndex(o.loggedBy) >= stepIndex("egress-router") {
				hosted[o.service] = true
			}
		}
		for _, s := range textutil.SortedKeys(hosted) {
			if node.Kind != inventory.Controller {
				service(s).Needs(node)
			}
		}
	}
	for _, id := range textutil.SortedKeys(n.names.routers.nameOf) {
		router(id)
	}
	for _, name := range textutil.SortedKeys(n.routerHosts) { // several routers may share a host, so it is no alias
		inv.Add(rules.Reference{Kind: string(inventory.Router), Name: name}, "").Host = n.routerHosts[name]
	}
	for _, id := range textutil.SortedKeys(n.names.services.nameOf) {
		service(id)
	}
	for _, s := range textutil.SortedKeys(n.terminators) {
		for id := range n.terminators[s] {
			service(s).Needs(router(id))
		}
	}
}

// Successes returns the times, in order, at which dials of a service succeeded.
func (n *Network) Successes(service string) []time.Time {
	n.correlate()
	all := n.byService[n.names.services.name(service)]
	superseded := supersededObservations(all)
	var times []time.Time
	for _, o := range all {
		// A router reports that it passed a dial on, whatever becomes of it.
		if o.ok && !superseded[o] && o.loggedBy != "egress-router" && !o.firstTime().IsZero() {
			times = append(times, o.firstTime(), o.lastTime())
		}
	}
	slices.SortFunc(times, time.Time.Compare)
	return times
}

// UseClocks puts the logs on the common clock of the nodes. offsetOf returns how far a log's clock is ahead of it.
func (n *Network) UseClocks(offsetOf func(source, stream string) time.Duration) {
	for _, l := range n.orderedLogs {
		if offset := offsetOf(l.source, l.stream); offset != l.nodeOffset {
			l.nodeOffset, n.correlated = offset, false
		}
	}
}

// AllSucceeded reports whether dials were made between two times, and none of them failed.
func (n *Network) AllSucceeded(from, to time.Time) bool {
	n.correlate()
	made := false
	for _, l := range n.orderedLogs {
		for _, o := range l.observations {
			if t := o.firstTime(); t.After(from.Add(event.Nearby)) && t.Before(to) {
				if made = true; !o.ok {
					return false
				}
			}
		}
	}
	return made
}

// EdgeRouters returns the routers to which a tunneler was connected throughout a period, and at any time in it. ok is
// false if its log does not go back to its startup, so that it may have had others.
func (n *Network) EdgeRouters(node string, from, to time.Time) (always, ever []string, ok bool) {
	for _, l := range n.orderedLogs {
		if l.started && n.nodeOf(l.source, l.stream) == node {
			always, ever, ok = l.connections.Connected(diagnosis.EdgeRouter,
				from.Add(l.nodeOffset), to.Add(l.nodeOffset))
		}
	}
	return always, ever, ok
}

// Connections returns what a log says about the connections of its process. A router whose log was provided is
// named after its node.
func (n *Network) Connections(source, stream string) []connection.Event {
	l := n.logs[logKey{source, stream}]
	if l == nil {
		return nil
	}
	n.correlate()
	nodes := map[string]string{}
	for _, other := range n.orderedLogs {
		if other.router != "" {
			nodes[n.names.routers.name(other.router)] = n.nodeOf(other.source, other.stream)
		}
	}
	nodeOf := func(router string) string {
		name := n.names.routers.name(router)
		return cmp.Or(nodes[name], name)
	}
	events := slices.Concat(l.connections.Events(), l.reportedLinks.Events())
	for i := range events {
		if e := &events[i]; e.Kind != diagnosis.HostedService {
			e.Peer, e.Origin = nodeOf(e.Peer), nodeOf(e.Origin)
		}
	}
	return events
}

// FailingClients returns the sorted names of the clients whose dials failed during a period, for each of some services.
// A router logs only the hostname of a client, which counts if some log shows an identity of that name.
func (n *Network) FailingClients(services []string, from, to time.Time) map[string][]string {
	n.correlate()
	identities, nodes := map[string]string{}, map[string]string{}
	for _, l := range n.orderedLogs {
		if node := n.nodeOf(l.source, l.stream); l.client != "" && node != diagnosis.ThisNode {
			nodes[n.names.clients.find(l.clientKey())] = node
		}
		for _, o := range l.observations {
			if o.client != "" {
				identities[strings.ToLower(o.client)] = o.client
			}
		}
	}
	out := map[string][]string{}
	for _, service := range services {
		failing := map[string]bool{}
		for _, o := range n.byService[n.names.services.name(service)] {
			if !o.ok && o.loggedBy == "ingress-router" && !o.firstTime().After(to) && !o.lastTime().Before(from) {
				failing[cmp.Or(nodes[o.clientKey], identities[strings.ToLower(o.peer)])] = true
			}
		}
		delete(failing, "")
		out[service] = textutil.SortedKeys(failing)
	}
	return out
}
