package nodes

import (
	"cmp"
	"maps"
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/inventory"
	"zlog/internal/model/connection"
)

// Routers holds the names and the IDs of the routers that the logs mention, with or without logs of their own.
type Routers struct {
	inventory.Pairs
	LinkEnds map[string][2]string // the IDs of the dialing and the dialed router, by link ID

	logged map[string]*Node // by the name of the router, or else by its ID
}

func newRouters(logs []*Identifiers, names inventory.Pairs) *Routers {
	r := &Routers{Pairs: names, LinkEnds: findLinkEnds(logs), logged: map[string]*Node{}}
	for _, l := range logs {
		if id := l.Node.RouterID; id != "" {
			r.logged[names.Name(id)] = l.Node
		}
	}
	return r
}

// MergeRouters returns the routers of several clusters.
func MergeRouters(parts []*Routers) *Routers {
	all := newRouters(nil, inventory.NewNames().Routers)
	for _, p := range parts {
		maps.Copy(all.NameOf, p.NameOf)
		maps.Copy(all.IDOf, p.IDOf)
		maps.Copy(all.LinkEnds, p.LinkEnds)
		maps.Copy(all.logged, p.logged)
	}
	return all
}

// Label returns what to call a router that is given by ID. If its name is unknown, that is the Label of its node, and
// failing that the ID.
func (r *Routers) Label(id string) string {
	if n := r.logged[id]; n != nil && r.NameOf[id] == "" {
		return cmp.Or(n.Label(), id)
	}
	return r.Name(id)
}

// NodeName returns the name of the node of a router that is given by name or ID, or the name of the router if it has no
// log.
func (r *Routers) NodeName(router string) string {
	name := r.Name(router)
	return cmp.Or(cmp.Or(r.logged[name], &Node{}).Name, name)
}

// findLinkEnds returns the two routers of each link ID, from the line that names them best. A router's line omits that
// router itself, and a line about a link fault names only one end.
func findLinkEnds(logs []*Identifiers) map[string][2]string {
	ends := map[string][2]string{}
	best := map[string]int{}
	for _, l := range logs {
		for _, e := range l.Connections.Events() {
			isLink := e.Kind == diagnosis.RouterLink || e.Kind == connection.ReportedLink
			if !isLink || e.Instance == "" || e.State != connection.Up {
				continue
			}

			from, to := cmp.Or(e.Origin, l.Node.RouterID), cmp.Or(e.Peer, l.Node.RouterID)
			named := slices.DeleteFunc([]string{e.Origin, e.Peer, from, to}, func(id string) bool { return id == "" })
			if len(named) > best[e.Instance] {
				ends[e.Instance] = [2]string{from, to}
				best[e.Instance] = len(named)
			}
		}
	}
	return ends
}
