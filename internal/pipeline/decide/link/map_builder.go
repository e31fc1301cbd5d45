package link

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/inventory"
	"zlog/rules"
)

// A mapBuilder collects the elements and the connections of an incident's map. If one is added several times, it keeps
// the most serious state.
type mapBuilder struct {
	inventory   *inventory.Inventory
	class       rules.Class // the class of the fault's error, or else of the lead's
	elements    map[*inventory.Entity]*diagnosis.MapElement
	connections map[ends]*mapConnection
	clients     inventory.Set // the tunnelers at the start of a dial path, even if they also host services
	dials       map[ends]bool // from a client to a service that it fails to dial
}

// ends identifies a connection. from is the side that opens the connection or, between peers, that first
// reported it.
type ends struct{ from, to *inventory.Entity }

// A mapConnection is a connection on the map, with the errors that were logged about it.
type mapConnection struct {
	kind   diagnosis.ConnectionKind
	state  diagnosis.MapState
	errors map[string]int // the number of lines, by summary
}

// connectionKinds has the kind of connection that one kind of entity opens to another.
var connectionKinds = map[[2]inventory.Kind]diagnosis.ConnectionKind{
	{inventory.Controller, inventory.Controller}:       diagnosis.RaftConnection,
	{inventory.Router, inventory.Controller}:           diagnosis.ControlConnection,
	{inventory.Tunneler, inventory.Controller}:         diagnosis.APIConnection,
	{inventory.Controller, inventory.IdentityProvider}: diagnosis.APIConnection,
	{inventory.Router, inventory.Router}:               diagnosis.LinkConnection,
	{inventory.Tunneler, inventory.Router}:             diagnosis.EdgeConnection,
	{inventory.Tunneler, inventory.Service}:            diagnosis.HostingConnection,
	{inventory.Router, inventory.Service}:              diagnosis.HostingConnection,
	{inventory.Tunneler, inventory.Backend}:            diagnosis.BackendConnection,
	{inventory.Router, inventory.Backend}:              diagnosis.BackendConnection,
	{inventory.Service, inventory.Backend}:             diagnosis.BackendConnection,
}

func newMapBuilder(inv *inventory.Inventory, class rules.Class) *mapBuilder {
	return &mapBuilder{
		inventory: inv, class: class, elements: map[*inventory.Entity]*diagnosis.MapElement{},
		connections: map[ends]*mapConnection{}, clients: inventory.Set{}, dials: map[ends]bool{},
	}
}

// add adds an element and returns it. It ignores an entity that has no name.
func (m *mapBuilder) add(e *inventory.Entity, state diagnosis.MapState) *diagnosis.MapElement {
	e = e.Resolve()
	if e == nil || e.Name == "" {
		return nil
	}

	if m.elements[e] == nil {
		m.elements[e] = &diagnosis.MapElement{Name: e.Name, State: state, Logged: e.Logged}
	}
	element := m.elements[e]
	if state.Rank() > element.State.Rank() {
		element.State = state
	}
	return element
}

// connect adds a connection with both of its ends, and returns it. It returns nil if there can be no such connection.
func (m *mapBuilder) connect(from, to *inventory.Entity, state diagnosis.MapState) *mapConnection {
	from, to = from.Resolve(), to.Resolve()
	isNamed := func(e *inventory.Entity) bool { return e != nil && e.Name != "" }
	if !isNamed(from) || !isNamed(to) || from == to {
		return nil
	}

	if connectionKinds[[2]inventory.Kind{from.Kind, to.Kind}] == "" || m.connections[ends{to, from}] != nil {
		from, to = to, from
	}
	c := m.connections[ends{from, to}]
	if c == nil {
		c = &mapConnection{connectionKinds[[2]inventory.Kind{from.Kind, to.Kind}], state, map[string]int{}}
		if c.kind == "" {
			return nil
		}
		m.connections[ends{from, to}] = c
		m.add(from, diagnosis.MapRelated)
		m.add(to, diagnosis.MapRelated)
	}

	if state.Rank() > c.state.Rank() {
		c.state = state
	}
	return c
}

// fail adds a failing connection, and counts some lines with the given reason, which may be nil. The map shows the most
// frequent error, but prefers any error of its own class.
func (m *mapBuilder) fail(from, to *inventory.Entity, reason *rules.Reason, lines int) {
	c := m.connect(from, to, diagnosis.MapFailed)
	if c == nil || reason == nil || reason.Class == "" {
		return
	}

	if c.errors[reason.Summary] == 0 && reason.Class == m.class {
		c.errors[reason.Summary] = math.MaxInt32 / 2
	}
	c.errors[reason.Summary] += max(lines, 1)
}

// isCutOff reports whether a connection of an entity fails.
func (m *mapBuilder) isCutOff(e *inventory.Entity) bool {
	for at, c := range m.connections {
		if c.state == diagnosis.MapFailed && (at.from == e || at.to == e) {
			return true
		}
	}
	return false
}

// entities returns the entities that have been added to the map.
func (m *mapBuilder) entities() inventory.Set {
	return inventory.NewSet(slices.Collect(maps.Keys(m.elements))...)
}

// addDependencies connects each service to its hosts or, if those are unknown, to its terminating routers, and each
// host to its only router, or to those that failed or have its terminators. If no dial path is known, each client is
// connected to its service.
func (m *mapBuilder) addDependencies() {
	for _, service := range m.entities().OfKind(inventory.Service).Sorted() {
		providers := service.Providers()
		if hosts := providers.OfKind(inventory.Tunneler); len(hosts) > 0 {
			providers = hosts
		}
		for _, p := range providers.Sorted() {
			m.connect(p, service, diagnosis.MapRelated)
			for _, router := range p.Providers().Sorted() {
				e := m.elements[router]
				isInvolved := e != nil && (service.Providers()[router] || e.State == diagnosis.MapFailed)
				if isInvolved || len(p.Providers()) == 1 {
					m.connect(p, router, diagnosis.MapRelated)
				}
			}
		}
	}

	for at := range m.dials {
		hasBothEnds := m.elements[at.from] != nil && m.elements[at.to] != nil
		if len(m.clients) == 0 && hasBothEnds && m.connections[at] == nil {
			m.connections[at] = &mapConnection{kind: diagnosis.DialConnection, state: diagnosis.MapFailed}
		}
	}
}

// roleOf returns the role of an entity. hosts are the tunnelers that host a service.
func (m *mapBuilder) roleOf(e *inventory.Entity, hosts inventory.Set) diagnosis.MapRole {
	switch {
	case e.Kind == "":
		return diagnosis.MapNode
	case e.Kind != inventory.Tunneler:
		return diagnosis.MapRole(e.Kind)
	case hosts[e] && !m.clients[e]:
		return diagnosis.MapHost
	}
	return diagnosis.MapClient
}

// hostsAndServices returns the tunnelers that host a service, and the services that a node with a log hosts.
func (m *mapBuilder) hostsAndServices() (hosts, services inventory.Set) {
	hosts = inventory.Set{}
	services = inventory.Set{}
	for service := range m.inventory.Services() {
		for host := range service.Providers().OfKind(inventory.Tunneler) {
			hosts.Add(host)
			services.Add(service)
		}
	}

	for at, c := range m.connections {
		if c.kind == diagnosis.HostingConnection || c.kind == diagnosis.BackendConnection {
			hosts.Add(at.from)
		}
	}
	return hosts, services
}

// build returns the map, or nil if there is nothing to place the incident among.
func (m *mapBuilder) build() *diagnosis.IncidentMap {
	out := &diagnosis.IncidentMap{Connections: []diagnosis.MapConnection{}, Others: []diagnosis.MapGroup{}}
	hosts, services := m.hostsAndServices()
	involved := m.entities().Sorted()

	others := map[diagnosis.MapRole]int{}
	for e := range inventory.Union(m.inventory.Nodes(), services).Without(m.entities()) {
		others[m.roleOf(e, hosts)]++
	}

	index := map[*inventory.Entity]int{}
	for _, role := range diagnosis.MapRoles {
		for _, e := range involved {
			if element := m.elements[e]; m.roleOf(e, hosts) == role {
				element.Role = role
				index[e] = len(out.Elements)
				out.Elements = append(out.Elements, *element)
			}
		}
		if others[role] > 0 {
			out.Others = append(out.Others, diagnosis.MapGroup{Role: role, Count: others[role]})
		}
	}
	if len(out.Elements) == 0 || len(out.Elements) == 1 && len(out.Others) == 0 {
		return nil
	}

	for at, c := range m.connections {
		connection := diagnosis.MapConnection{From: index[at.from], To: index[at.to], Kind: c.kind, State: c.state}
		for _, summary := range textutil.SortedKeys(c.errors) {
			if c.errors[summary] > c.errors[connection.Error] {
				connection.Error = summary
			}
		}
		out.Connections = append(out.Connections, connection)
	}
	slices.SortFunc(out.Connections, func(a, b diagnosis.MapConnection) int {
		return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.To, b.To))
	})
	return out
}
