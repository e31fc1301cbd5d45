package diagnosis

import (
	"slices"
	"strings"

	"zlog/internal/base/textutil"
)

// An Identity is what an incident is about. The rule that explains an incident best changes as evidence arrives, but
// its subjects stay. They follow from the fields of a saved finding, so that reports of any release have them.
type Identity struct {
	Services    []string // whose dials or binds fail
	Clients     []string
	Connections []FailedConnection
	Places      []string // the nodes at fault
	Members     []string // of the Raft cluster, if that is what fails
}

// A FailedConnection is a connection between two nodes that fails in an incident.
type FailedConnection struct {
	Kind     LinkKind
	From, To string
}

// linkKinds maps the connections of a map to those whose state the logs show.
var linkKinds = map[ConnectionKind]LinkKind{
	ControlConnection: ControlChannel, APIConnection: Authentication, LinkConnection: RouterLink,
	EdgeConnection: EdgeRouter,
}

// Identity returns the subjects of the incident that d leads.
func (d *Diagnosis) Identity() Identity {
	id := Identity{Places: d.Place}
	if d.Dial != nil {
		id.Services = slices.Clone(d.Dial.Services)
	}
	if d.Impact != nil {
		id.Services = append(id.Services, d.Impact.Services...)
		id.Clients = d.Impact.Clients
	}

	if d.Layer == RaftLayer || d.Members != nil {
		id.Members = slices.Concat(d.Place, d.Nodes)
	}
	if d.Map != nil {
		id.addConnections(d.Map)
	}

	for i := 0; d.Members != nil && i < len(id.Members); i++ {
		id.Members[i] = d.Members.nameAt(id.Members[i])
	}

	id.Services = slices.Compact(slices.Sorted(slices.Values(id.Services)))
	id.Members = slices.Compact(slices.Sorted(slices.Values(id.Members)))
	return id
}

// nameAt returns the name of the one member at a host, or at a host and port, or else the argument. Only failures log
// the address.
func (t *MemberTable) nameAt(address string) string {
	var names []string
	for i := range t.Members {
		own := strings.TrimPrefix(t.Members[i].Address, "tls:")
		if own == address || strings.HasPrefix(own, address+":") {
			names = append(names, t.Members[i].Name)
		}
	}

	if len(names) != 1 {
		return address
	}
	return names[0]
}

func (id *Identity) addConnections(m *IncidentMap) {
	for _, c := range m.Connections {
		// A saved report may have been edited.
		if c.State != MapFailed || min(c.From, c.To) < 0 || max(c.From, c.To) >= len(m.Elements) {
			continue
		}

		from, to := m.Elements[c.From], m.Elements[c.To]
		if c.Kind == RaftConnection && len(id.Places) == 0 { // the map may have only the address of a named place
			id.Members = append(id.Members, from.Name, to.Name)
		} else if kind := linkKinds[c.Kind]; kind != "" && to.Role.IsNode() {
			id.Connections = append(id.Connections, FailedConnection{kind, from.Name, to.Name})
		}
	}
}

// Renamed returns id with other names for its nodes.
func (id Identity) Renamed(name func(string) string) Identity {
	for _, list := range []*[]string{&id.Clients, &id.Places, &id.Members} {
		*list = slices.Clone(*list)
		for i, node := range *list {
			(*list)[i] = name(node)
		}
	}

	id.Connections = slices.Clone(id.Connections)
	for i, c := range id.Connections {
		id.Connections[i] = FailedConnection{c.Kind, name(c.From), name(c.To)}
	}
	return id
}

// Intersects reports whether two incidents have a service, a connection, a place or a member in common.
func (id Identity) Intersects(other Identity) bool {
	isShared := func(c FailedConnection) bool { return slices.Contains(other.Connections, c) }
	if slices.ContainsFunc(id.Connections, isShared) {
		return true
	}
	return textutil.Intersect(id.Services, other.Services) || textutil.Intersect(id.Places, other.Places) ||
		textutil.Intersect(id.Members, other.Members)
}

// Differs reports whether two incidents are about different things: both name services or places, and share nothing.
func (id Identity) Differs(other Identity) bool {
	bothHaveServices := len(id.Services) > 0 && len(other.Services) > 0
	bothHavePlaces := len(id.Places) > 0 && len(other.Places) > 0
	return (bothHaveServices || bothHavePlaces) && !id.Intersects(other)
}
