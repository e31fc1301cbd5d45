package report

import (
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/report/netmap"
)

// newPageMap lays out the map of the incident that d leads. It returns nil if there is none, or if it shows no
// failure.
func newPageMap(r *diagnosis.Result, d *diagnosis.Diagnosis) *netmap.Picture {
	m := mapOf(r, d)
	if m == nil || !showsFailure(m) {
		return nil
	}
	return netmap.Draw(m, nodeNotes(r, d), d.Past())
}

// showsFailure reports whether m marks the place of a fault, or an element whose own operations fail.
func showsFailure(m *diagnosis.IncidentMap) bool {
	isFailing := func(e diagnosis.MapElement) bool { return e.State.Rank() >= diagnosis.MapAffected.Rank() }
	hasFailed := func(c diagnosis.MapConnection) bool { return c.State == diagnosis.MapFailed }
	return slices.ContainsFunc(m.Elements, isFailing) || slices.ContainsFunc(m.Connections, hasFailed)
}

// mapOf returns the map of d. A failed check has none of its own, and takes that of the incident that it explains.
func mapOf(r *diagnosis.Result, d *diagnosis.Diagnosis) *diagnosis.IncidentMap {
	for _, c := range withConsequences(r, d) {
		if c.Map != nil && len(c.Map.Elements) > 0 {
			return c.Map
		}
	}
	return nil
}

// withConsequences returns d and the problems that it explains. It returns nil if d is nil.
func withConsequences(r *diagnosis.Result, d *diagnosis.Diagnosis) []*diagnosis.Diagnosis {
	if d == nil {
		return nil
	}

	all := []*diagnosis.Diagnosis{d}
	for i := range r.Diagnoses {
		if c := &r.Diagnoses[i]; c != d && c.IsExplainedBy(d) && c.Alarming() {
			all = append(all, c)
		}
	}
	return all
}

// describeFinalExit returns a label for a node whose log ends with an exit.
func describeFinalExit(n *diagnosis.Node) string { return n.DescribeState() + " at end of log" }

// nodeNotes returns what the map says about the nodes of an ongoing incident: their versions if those differ, or else
// that they have stopped.
func nodeNotes(r *diagnosis.Result, d *diagnosis.Diagnosis) map[string]string {
	if versions := differingVersions(r, d); versions != nil || d.Status != diagnosis.Ongoing {
		return versions
	}

	notes := map[string]string{}
	for _, n := range r.Nodes {
		if n.LastState == "stopped" && (slices.Contains(d.Nodes, n.Name) || slices.Contains(d.Place, n.Name)) {
			notes[n.Name] = describeFinalExit(&n)
		}
	}
	return notes
}

// differingVersions returns the version of each controller of an ongoing Raft incident, unless all have the same. A
// node's version is that at the end of its log, so it says nothing about an earlier incident.
func differingVersions(r *diagnosis.Result, d *diagnosis.Diagnosis) map[string]string {
	versions := map[string]string{}
	distinct := map[string]bool{}
	for _, n := range r.Nodes {
		if n.Kind == diagnosis.Controller && n.Version != "" && slices.Contains(d.Nodes, n.Name) {
			versions[n.Name] = n.Version
			distinct[n.Version] = true
		}
	}

	if d.Status != diagnosis.Ongoing || len(distinct) < 2 {
		return nil
	}
	return versions
}
