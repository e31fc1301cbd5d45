package finding

import (
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/fact"
	"zlog/internal/input/inventory"
	"zlog/internal/model/nodes"
	"zlog/rules/fill"
)

// KnownAs is the rules.NameFunc for the commands of c. It replaces what zlog calls a node by what OpenZiti calls it.
func (c *Linked) KnownAs(entity fill.Entity, placeholder, value string) (fill.Known, bool) {
	if c == nil { // a pasted message has no nodes
		return fill.Known{}, false
	}

	n := c.Scope.History.Node(value)
	isNode := n != nil && n.Name == value
	switch {
	case entity == fill.Service: // a file may be named after one
		name, isID := c.Scope.Dials.ServiceWithID(value)
		return fill.Known{Name: name, ID: value}, isID
	case entity == fill.NoEntity && isNode && n.HasMadeUpName():
		return fill.Known{}, true
	case entity == fill.NoEntity:
		return fill.Known{Name: diagnosis.Unmarked(value)}, isNode
	case !isNode:
		return c.routerWithoutName(entity, value)
	case entity == fill.Member && n.ID != "":
		return fill.Known{ID: n.ID}, true
	case c.captures(placeholder, value):
		return fill.Known{}, false
	case entity == fill.Member:
		return fill.Known{}, c.Scope.History.Inventory.ControllerName(value) == ""
	}
	return c.identityOf(n, entity), true
}

// identityOf returns how OpenZiti knows the router or the identity that has the name of a node. The identity of a
// router has the name and the ID of that router.
func (c *Linked) identityOf(n *nodes.Node, entity fill.Entity) fill.Known {
	own := fill.Known{Name: n.StatedName(), ID: n.RouterID}
	servers := c.Scope.Dials.ServersOf(n.Name)
	isClient := inventory.KindOf(n.Kind()) == inventory.Tunneler
	isRouter := c.Scope.Dials.NamesRouter(n.Name) && (entity == fill.Router || !isClient)
	switch {
	case isClient && isRouter: // it shares its host with that router
		return fill.Known{Name: n.Name}
	case own.Name == n.Name, servers == nil && !isRouter:
		return own
	case own.Name != "", slices.Contains(servers, n): // its file is named after another node, so either may be meant
		return fill.Known{}
	}
	return fill.Known{Name: n.Name}
}

// routerWithoutName returns what is known about a router that goes by its ID or its address.
func (c *Linked) routerWithoutName(entity fill.Entity, value string) (fill.Known, bool) {
	if name := c.Scope.Dials.RouterWithID(value); name != "" {
		return fill.Known{Name: name, ID: value}, true
	}

	router := c.Scope.History.Inventory.Find(inventory.Router, value)
	if entity == fill.Member || router == nil || router.HasName() || router.Name != value {
		return fill.Known{}, false
	}

	hasAddress := func(e Edge) bool { return e.Host == value || e.Host+":"+e.Port == value }
	if c.Incident != nil && slices.ContainsFunc(c.Incident.Lead().Edges, hasAddress) {
		return fill.Known{}, true
	}
	return fill.Known{ID: value}, true
}

// captures reports whether a line of c, or the output of the ziti CLI, gives a placeholder its value.
func (c *Linked) captures(placeholder, value string) bool {
	isSettled := slices.ContainsFunc(c.Settled, func(s Settlement) bool { return s.Values[placeholder] == value })
	if isSettled && slices.Contains(c.Scope.History.ListedIdentities, value) {
		return true
	}

	lines := c.Lines[max(len(c.Lines)-1, 0):]
	if c.Best != nil {
		lines = c.Best.Evidence
	}

	key := placeholder[strings.LastIndexByte(placeholder, '.')+1:]
	return slices.ContainsFunc(lines, func(m *event.Match) bool {
		if m.Because != nil || m.Signature == fact.ServiceNotOffered.ID { // zlog has put its own names in such a fact
			return false
		}
		sig := c.Scope.Rules.Signature(m.Signature)
		return m.Capture(key) == value || sig != nil && sig.ValuesIn(Parse(m.Text))(placeholder) == value
	})
}
