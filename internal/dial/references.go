package dial

import (
	"zlog/internal/inventory"
	"zlog/internal/textutil"
	"zlog/rules"
)

// References returns the pairs of ID and name that the logs reveal for services, routers and clients. A node whose log
// was provided has the name of that node.
func (n *Network) References() []rules.Reference {
	var refs []rules.Reference
	add := func(kind inventory.Kind, name, id string) {
		refs = append(refs, rules.Reference{Kind: string(kind), Name: name, ID: id})
	}
	for _, id := range textutil.SortedKeys(n.names.services.nameOf) {
		add(inventory.Service, n.names.services.nameOf[id], id)
	}
	for _, id := range textutil.SortedKeys(n.names.routers.nameOf) {
		add(inventory.Router, n.names.routers.nameOf[id], id)
	}
	clients := map[string]string{} // node names, by canonical key
	for _, l := range n.orderedLogs {
		if node := n.nodeOf(l.source, l.stream); l.router != "" {
			add(inventory.Router, node, l.router)
		} else if l.client != "" {
			clients[n.names.clients.find(l.clientKey())] = node
		}
	}
	seen := map[string]bool{"": true}
	for _, l := range n.orderedLogs {
		for _, o := range l.observations {
			if seen[o.clientID] {
				continue
			}
			seen[o.clientID] = true
			if node := clients[n.names.clients.find("id "+o.clientID)]; node != "" {
				add(inventory.Tunneler, node, o.clientID)
			}
		}
	}
	return refs
}
