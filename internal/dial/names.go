package dial

import (
	"cmp"
	"slices"

	"zlog/internal/diagnosis"
)

// names resolves the different ways in which logs refer to services, routers and clients.
type names struct {
	services, routers pairs
	clients           sets // see mark.who
}

// pairs maps between names and IDs.
type pairs struct{ nameOf, idOf map[string]string }

func newPairs() pairs { return pairs{map[string]string{}, map[string]string{}} }

func (p pairs) join(name, id string) {
	if name != "" && id != "" {
		p.nameOf[id], p.idOf[name] = name, id
	}
}

// name returns the name for an ID. Any other argument is returned unchanged.
func (p pairs) name(called string) string {
	if name, known := p.nameOf[called]; known {
		return name
	}
	return called
}

// sets is a union-find structure over names.
type sets map[string]string

func (s sets) find(x string) string {
	for s[x] != "" && s[x] != x {
		x = s[x]
	}
	return x
}

func (s sets) join(a, b string) {
	if a, b = s.find(a), s.find(b); a != b {
		s[max(a, b)] = min(a, b)
	}
}

// nameOf returns the name of the process that wrote a log: its router or identity name, or else the name of its node.
func (n *Network) nameOf(l *log) string {
	if name := n.zitiName(l); name != "" || n.nodeOf == nil {
		return cmp.Or(name, l.stream)
	}
	if node := n.nodeOf(l.source, l.stream); node != diagnosis.ThisNode {
		return cmp.Or(node, l.stream)
	}
	return ""
}

// zitiName returns the router or identity name of the process that wrote a log, or "" if it is unknown.
func (n *Network) zitiName(l *log) string {
	return cmp.Or(n.names.routers.nameOf[l.router], l.client)
}

// routerName returns the name of a router that is given by ID. If that is unknown, it falls back to the name of the
// router's node, and then to the ID.
func (n *Network) routerName(id string) string {
	if name := n.names.routers.name(id); name != id || id == "" {
		return name
	}
	for _, l := range n.order {
		if l.router == id {
			return cmp.Or(n.nameOf(l), id)
		}
	}
	return id
}

// LogName returns the router or identity name of the process that wrote a log, or "" if it is unknown. A single log
// gets no name, because no other log refers to it.
func (n *Network) LogName(source, stream string) string {
	l := n.logs[logKey{source, stream}]
	if l == nil || len(n.order) < 2 {
		return ""
	}
	if n.failed {
		n.join() // identifies more routers
	}
	return n.zitiName(l)
}

// SetNodes provides the names of nodes, which are used for logs that have no router or identity name.
func (n *Network) SetNodes(nodeOf func(source, stream string) string) { n.nodeOf = nodeOf }

// identifyRouters finds the IDs of routers whose logs do not include it. It uses the controller's line about the same
// circuit, or else the log of a client that has only one edge router.
func (n *Network) identifyRouters() {
	routers := map[[2]string]string{} // by step, and circuit or client
	for _, l := range n.order {
		for _, k := range l.marks {
			if k.at == "controller" && k.circuit != "" {
				for step, capture := range map[string]string{"ingress-router": "router", "egress-router": "egress"} {
					key := [2]string{step, k.circuit}
					routers[key] = cmp.Or(routers[key], k.capture(capture))
				}
			}
		}
		if l.ingress != "" && len(l.connections) <= 1 {
			id := cmp.Or(n.names.routers.idOf[l.ingress], l.ingress)
			routers[[2]string{"ingress-router", n.names.clients.find(l.self())}] = id
		}
	}
	for _, l := range n.order {
		for i := 0; i < len(l.marks) && l.router == ""; i++ {
			if k := l.marks[i]; !k.ok { // after a retry, another router may have succeeded with the circuit
				l.router = cmp.Or(routers[[2]string{k.at, k.circuit}], routers[[2]string{k.at, k.by}])
			}
		}
	}
	n.identifyDisconnectedRouter()
	n.nameRoutersByClients()
}

// identifyDisconnectedRouter identifies a router whose circuit requests get no response, provided that it is the only
// such router and that the controllers have lost only one.
func (n *Network) identifyDisconnectedRouter() {
	var unanswered []*log
	offline := map[string]bool{}
	for _, l := range n.order {
		if slices.ContainsFunc(l.marks, func(k *mark) bool { return k.at == "ingress-router" && k.noController() }) {
			unanswered = append(unanswered, l)
		}
		for key, c := range l.connections {
			if key.kind == fromRouter && c.lost != nil && c.restored.IsZero() {
				offline[key.id] = true
			}
		}
	}
	if len(unanswered) != 1 || len(offline) != 1 || unanswered[0].router != "" {
		return
	}
	for id := range offline {
		if len(n.logsOfRouter(n.names.routers.name(id))) == 0 {
			unanswered[0].router = id
		}
	}
}

func (k *mark) noController() bool {
	return k.step == "controller" && (k.why == "no-answer" || k.why == "no-controller")
}

// nameRoutersByClients names the routers of which only the ID is known, using clients that have a single edge router.
func (n *Network) nameRoutersByClients() {
	for _, l := range n.order {
		if l.ingress == "" || n.names.routers.idOf[l.ingress] != "" {
			continue
		}
		for _, router := range n.order {
			if n.names.routers.nameOf[router.router] == "" && len(l.connections) <= 1 && n.servesClient(router, l) {
				n.names.routers.join(l.ingress, router.router)
			}
		}
	}
}

// servesClient reports whether a router logged a dial by a client.
func (n *Network) servesClient(router, client *log) bool {
	id := n.names.clients.find(client.self())
	return router.places["ingress-router"] &&
		slices.ContainsFunc(router.marks, func(k *mark) bool { return k.at == "ingress-router" && k.by == id })
}
