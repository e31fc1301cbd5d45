package dial

import (
	"slices"
	"time"

	"zlog/internal/event"
	"zlog/internal/inventory"
	"zlog/internal/textutil"
	"zlog/rules"
)

// FillInventory adds the names, IDs and dependencies that the logs of some nodes and the evidence files show. in
// reports whether a node belongs to the inventory.
func (n *Network) FillInventory(inv *inventory.Inventory, in func(node string) bool) {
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
		for key, c := range l.connections {
			if key.kind == toEdgeRouter && c.peer != "" {
				node.Needs(inv.Add(rules.Reference{Kind: string(inventory.Router), Name: c.peer, Channel: key.id},
					name))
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
