package tui

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
)

// involvement is a node's part in an incident, from the closest to none.
type involvement int

const (
	atFault        involvement = iota // the place of the fault
	reporting                         // the finding is about it
	affectedHost                      // it hosts a service that the incident leaves without terminators
	affectedClient                    // its dials or requests fail
	observing                         // it logged evidence or an effect, or is on the path of a failing dial
	unlogged                          // it is affected, but has no log and therefore an empty lane
	peer                              // a controller that is not involved, although another one is
	uninvolved
)

var involvements = map[diagnosis.Involvement]involvement{
	diagnosis.AtFault: atFault, diagnosis.Observer: reporting,
	diagnosis.AffectedClient: affectedClient, diagnosis.AffectedHost: affectedHost,
}

func (p involvement) isAffected() bool { return p == affectedHost || p == affectedClient }

// involvedNodes returns the part of each node in the incident that root leads. Other nodes are absent.
func involvedNodes(r *diagnosis.Result, root *chainLink) map[string]involvement {
	parts := map[string]involvement{}
	if root == nil {
		return parts
	}

	add := func(part involvement, nodes ...string) {
		for _, n := range nodes {
			if old, ok := parts[n]; n != "" && (!ok || part < old) {
				parts[n] = part
			}
		}
	}

	for _, lane := range r.Timeline.Lanes {
		for _, in := range lane.Incidents {
			if string(in.Finding) == root.finding.ID {
				add(involvements[in.Part], lane.Node)
			}
		}
	}
	add(reporting, root.finding.Nodes...) // a finding that leads no incident has no spans

	for _, l := range append(root.descendants(), root) {
		d := l.finding
		add(observing, d.Nodes...)
		for i := range d.Evidence {
			add(observing, d.Evidence[i].Node)
		}
		for _, hop := range cmp.Or(d.Dial, &diagnosis.DialIncident{}).Path {
			add(observing, hop.Node)
		}
	}
	return parts
}

// rankedLane is a lane with its node's part in the selected incident.
type rankedLane struct {
	*diagnosis.Lane
	part involvement
}

// rankLanes returns the lanes in order of their part in the incident that root leads, which may be nil, and then by
// name. With several clusters, it returns only the lanes of the incident's cluster.
func rankLanes(r *diagnosis.Result, root *chainLink) []rankedLane {
	parts := involvedNodes(r, root)
	nodes := map[string]*diagnosis.Node{}
	aboutController := false
	for i := range r.Nodes {
		n := &r.Nodes[i]
		nodes[n.Name] = n
		if part, ok := parts[n.Name]; ok && part <= reporting && n.Kind == diagnosis.Controller {
			aboutController = true
		}
	}

	var out []rankedLane
	for i := range r.Timeline.Lanes {
		l := &r.Timeline.Lanes[i]
		n := cmp.Or(nodes[l.Node], &diagnosis.Node{})
		if len(r.Clusters) > 1 && root != nil && root.finding.Cluster != "" && n.Cluster != root.finding.Cluster {
			continue
		}

		part, ok := parts[l.Node]
		switch {
		case ok && part.isAffected() && n.Name == "":
			part = unlogged
		case ok:
		case n.Kind == diagnosis.Controller && (aboutController || root == nil):
			part = peer
		default:
			part = uninvolved
		}
		out = append(out, rankedLane{l, part})
	}

	slices.SortFunc(out, func(a, b rankedLane) int {
		return cmp.Or(cmp.Compare(a.part, b.part), strings.Compare(a.Node, b.Node))
	})
	return out
}

// chooseLanes returns at most room of the ranked lanes. If they do not all fit, the last lane goes to an affected node
// rather than to one more of those that report the fault.
func chooseLanes(ranked []rankedLane, room int) []rankedLane {
	if len(ranked) <= room {
		return ranked
	}
	out := slices.Clone(ranked[:room])
	if i := slices.IndexFunc(ranked, func(l rankedLane) bool { return l.part.isAffected() }); i >= room && room > 1 {
		out[room-1] = ranked[i]
	}
	return out
}

// isUninvolved reports whether an incident is selected and node has no part in it.
func (m *Model) isUninvolved(node string) bool {
	lanes := m.answer.lanes
	return slices.ContainsFunc(lanes,
		func(l rankedLane) bool { return l.Node == node && l.part == uninvolved && lanes[0].part < peer })
}
