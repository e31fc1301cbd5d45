package netmap

import (
	"cmp"
	"slices"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// mapGraph is an incident map reduced to a few boxes: similar elements share one, however many there are.
type mapGraph struct {
	boxes []mapGroup // in the order of a dial
	edges []mapEdge
}

// mapGroup is the content of one box.
type mapGroup struct {
	mapKey
	names  []string
	others int  // for a box that only counts the elements that have no part in the incident
	more   bool // other boxes have the same role
}

// mapKey is what the elements of one box have in common.
type mapKey struct {
	tier  mapTier
	role  diagnosis.MapRole
	state diagnosis.MapState
	noLog bool
	note  string
	fails bool // of a host: its connection to a backend server fails
	alone int  // from 1, the element that has the box to itself
}

// mapEdge stands for the connections in one state between the elements of two boxes.
type mapEdge struct {
	from, to int
	kind     diagnosis.ConnectionKind
	state    diagnosis.MapState
}

// mapTier is a stage of a dial.
type mapTier int

const (
	clientTier mapTier = iota
	nearRouterTier
	controlTier
	farRouterTier // the routers on the side of the service
	hostTier
	serviceTier
)

var roleTiers = map[diagnosis.MapRole]mapTier{
	diagnosis.MapRouter: nearRouterTier, diagnosis.MapController: controlTier,
	diagnosis.MapIdentityProvider: controlTier, diagnosis.MapHost: hostTier, diagnosis.MapService: serviceTier,
	diagnosis.MapBackend: serviceTier,
}

// maxSeparate is how many similar elements get a box each, if that shows the connections between them.
const maxSeparate = 3

// groupMap reduces a map to boxes. notes has a remark for some nodes, by name.
func groupMap(m *diagnosis.IncidentMap, notes map[string]string) *mapGraph {
	failsAtBackend := map[int]bool{}
	for _, c := range m.Connections {
		if c.Kind == diagnosis.BackendConnection && c.State == diagnosis.MapFailed {
			failsAtBackend[c.From] = true
		}
	}

	keys := make([]mapKey, len(m.Elements))
	tiers := assignTiers(m)
	size := map[mapKey]int{}
	for i, e := range m.Elements {
		keys[i] = mapKey{
			tier: tiers[i], role: e.Role, state: e.State, noLog: e.Role.IsNode() && !e.Logged,
			note: cmp.Or(e.Error, notes[e.Name]), fails: failsAtBackend[i],
		}
		size[keys[i]]++
	}

	separate := map[mapKey]bool{}
	for _, c := range m.Connections {
		if a, b := keys[c.From], keys[c.To]; a == b || a.tier == controlTier && len(m.Elements) <= maxSeparate {
			separate[a], separate[b] = size[a] <= maxSeparate, size[b] <= maxSeparate
		}
	}

	g := &mapGraph{}
	for i, e := range m.Elements {
		if separate[keys[i]] {
			keys[i].alone = i + 1
		}
		if g.indexOf(keys[i]) < 0 {
			g.boxes = append(g.boxes, mapGroup{mapKey: keys[i]})
		}
		b := &g.boxes[g.indexOf(keys[i])]
		b.names = append(b.names, e.Name)
	}
	g.addOthers(m.Others)
	slices.SortStableFunc(g.boxes, func(a, b mapGroup) int { return cmp.Compare(a.tier, b.tier) })

	for _, c := range m.Connections {
		from, to := g.indexOf(keys[c.From]), g.indexOf(keys[c.To])
		if e := (mapEdge{min(from, to), max(from, to), c.Kind, c.State}); from != to && !slices.Contains(g.edges, e) {
			g.edges = append(g.edges, e)
		}
	}
	// Failing connections are drawn last, on top of the others.
	slices.SortStableFunc(g.edges, func(a, b mapEdge) int { return cmp.Compare(a.state.Rank(), b.state.Rank()) })
	return g
}

func (g *mapGraph) indexOf(key mapKey) int {
	return slices.IndexFunc(g.boxes, func(b mapGroup) bool { return b.others == 0 && b.mapKey == key })
}

// addOthers adds a box for each group, in the first tier that has its role.
func (g *mapGraph) addOthers(groups []diagnosis.MapGroup) {
	for _, o := range groups {
		box := mapGroup{tier: roleTiers[o.Role], role: o.Role, others: o.Count}
		for _, b := range g.boxes {
			if b.role == o.Role && (!box.more || b.tier < box.tier) {
				box.tier = b.tier
				box.more = true
			}
		}
		g.boxes = append(g.boxes, box)
	}
}

// assignTiers returns the tier of each element. A router is on the far side if it serves a host and no client. The two
// ends of a link are on different sides where that is possible, by default with the one at fault on the far side.
func assignTiers(m *diagnosis.IncidentMap) []mapTier {
	tiers := make([]mapTier, len(m.Elements))
	for i, e := range m.Elements {
		tiers[i] = roleTiers[e.Role]
	}

	placed := map[int]bool{}
	place := func(i int, tier mapTier) {
		if m.Elements[i].Role == diagnosis.MapRouter && !placed[i] {
			tiers[i] = tier
			placed[i] = true
		}
	}

	for _, c := range m.Connections {
		if tiers[c.From] == clientTier {
			place(c.To, nearRouterTier)
		}
	}
	for _, c := range m.Connections {
		if tiers[c.From] == hostTier {
			place(c.To, farRouterTier)
		} else if tiers[c.To] == serviceTier {
			place(c.From, farRouterTier)
		}
	}

	opposite := map[mapTier]mapTier{nearRouterTier: farRouterTier, farRouterTier: nearRouterTier}
	for _, c := range m.Connections {
		if c.Kind == diagnosis.LinkConnection {
			if !placed[c.To] && m.Elements[c.From].State == diagnosis.MapFailed {
				place(c.From, farRouterTier)
			}
			if placed[c.To] {
				place(c.From, opposite[tiers[c.To]])
			}
			place(c.From, nearRouterTier)
			place(c.To, opposite[tiers[c.From]])
		}
	}
	return tiers
}

// roleNoun returns the name of a role for a number of elements.
func roleNoun(role diagnosis.MapRole, n int) string {
	noun := string(role)
	switch role {
	case diagnosis.MapIdentityProvider:
		noun = "identity provider"
	case diagnosis.MapBackend:
		noun = "backend server"
	}
	return textutil.Plural(n, noun, noun+"s")
}

// caption returns the first line of a box: "router", "3 routers" or "4 other routers".
func (b *mapGroup) caption() string {
	switch n := len(b.names); {
	case b.more:
		return textutil.Thousands(b.others) + " other " + roleNoun(b.role, b.others)
	case b.others > 0:
		return textutil.Thousands(b.others) + " " + roleNoun(b.role, b.others)
	case n > 1:
		return textutil.Thousands(n) + " " + roleNoun(b.role, n)
	}
	return roleNoun(b.role, 1)
}
