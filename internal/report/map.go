package report

import (
	"slices"

	"zlog/internal/data/diagnosis"
)

// pageMap is an incident map with everything that the page shows around it.
type pageMap struct {
	Drawings  []mapDrawing
	Label     string          // the text alternative of a drawing
	Sentences []string        // the whole map as text
	Legend    map[string]bool // the symbols that occur
	Past      bool
}

// newPageMap lays out the map of the incident that d leads. It returns nil if there is none.
func newPageMap(r *diagnosis.Result, d *diagnosis.Diagnosis) *pageMap {
	m := mapOf(r, d)
	if m == nil {
		return nil
	}
	g := groupMap(m, nodeNotes(r, d))
	p := &pageMap{
		Drawings: []mapDrawing{layoutWideMap(g), layoutNarrowMap(g)}, Sentences: describeMap(m),
		Legend: map[string]bool{}, Past: d.Past(),
	}
	p.Label = "Incident map. " + p.Sentences[0]
	for _, b := range g.boxes {
		p.Legend[string(b.state)] = true
		p.Legend["others"] = p.Legend["others"] || b.others > 0
		p.Legend["nolog"] = p.Legend["nolog"] || b.noLog
	}
	for _, e := range g.edges {
		p.Legend[string(e.state)+"Line"] = true
		p.Legend["grouped"] = p.Legend["grouped"] || len(g.boxes[e.from].names)+len(g.boxes[e.to].names) > 2
	}
	return p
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
	versions, distinct := map[string]string{}, map[string]bool{}
	for _, n := range r.Nodes {
		if n.Kind == diagnosis.Controller && n.Version != "" && slices.Contains(d.Nodes, n.Name) {
			versions[n.Name], distinct[n.Version] = n.Version, true
		}
	}
	if d.Status != diagnosis.Ongoing || len(distinct) < 2 {
		return nil
	}
	return versions
}
